
#include "sim/lib/kernel/sim_random.h"
#include "sim/store/real/calibrate/play_sources.h"

namespace paxosstore::paxsim::calibrate {
namespace {

constexpr size_t kSteps = 40;
constexpr uint64_t kFileBytesMax = 48 << 10;
// The limit on unsynced directory operations. It is small because every subset of them is tried.
constexpr uint32_t kNamesMax = 6;

class Author {
 public:
  explicit Author(uint64_t seed) : random_(sim::SubSeed(seed, "play"), nullptr) {}

  Play Write() {
    while (play_.size() < kSteps) AddStep();
    return std::move(play_);
  }

 private:
  void AddStep() {
    const uint64_t draw = random_.Below(100);
    if (names_changed_ >= kNamesMax || (draw >= 94 && names_changed_ > 0)) {
      names_changed_ = 0;
      return Add({.kind = DiskStep::Kind::kSyncDirectory});
    }
    if (files_.empty() || (draw < 8 && files_.size() < 4)) return Create();
    const size_t which = random_.Below(files_.size());
    if (draw < 60) return AddWrite(files_[which].number);
    if (draw < 66) {
      return Add({.kind = DiskStep::Kind::kTruncate,
                  .file = files_[which].number,
                  .offset = random_.Below(kFileBytesMax)});
    }
    if (draw < 84) return Add({.kind = DiskStep::Kind::kSync, .file = files_[which].number});
    ++names_changed_;
    if (draw < 91) return Rename(which);
    Add({.kind = DiskStep::Kind::kRemove, .name = files_[which].name});
    files_.erase(files_.begin() + static_cast<ptrdiff_t>(which));
  }

  void Create() {
    ++names_changed_;
    const uint32_t number = ++last_;
    files_.push_back({number, "file-" + std::to_string(number)});
    Add({.kind = DiskStep::Kind::kOpen, .file = number, .name = files_.back().name});
  }

  // Adds a write at a random offset: unaligned bytes, whole pages, or pages of zeros. Except for
  // the zeros, each write uses its own fill byte.
  void AddWrite(uint32_t file) {
    const auto mark = static_cast<char>('!' + play_.size());
    const bool whole_pages = random_.Chance({1, 3});
    const uint64_t unit = whole_pages ? 4096 : 1;
    const uint64_t length = whole_pages ? 4096 * (1 + random_.Below(4)) : 1 + random_.Below(6000);
    const bool zeros = whole_pages && random_.Chance({1, 4});
    Add({.kind = DiskStep::Kind::kWrite,
         .file = file,
         .offset = random_.Below((kFileBytesMax - length) / unit) * unit,
         .bytes = std::string(length, zeros ? '\0' : mark)});
  }

  // Renames a file. About half of the renames replace an existing file, if there is another one.
  void Rename(size_t which) {
    const std::string from = files_[which].name;
    const size_t other = random_.Below(files_.size());
    std::string to = "named-" + std::to_string(play_.size());
    if (other != which && random_.Chance({1, 2})) {
      to = files_[other].name;
      files_[which].name = to;
      files_.erase(files_.begin() + static_cast<ptrdiff_t>(other));
    } else {
      files_[which].name = to;
    }
    Add({.kind = DiskStep::Kind::kRename, .name = from, .to = to});
  }

  void Add(DiskStep step) { play_.push_back(std::move(step)); }

  struct Named {
    uint32_t number;
    std::string name;
  };

  sim::RandomStream random_;
  Play play_;
  std::vector<Named> files_;
  uint32_t last_ = 0;
  uint32_t names_changed_ = 0;
};

}  // namespace

Play DrawPlay(uint64_t seed) { return Author(seed).Write(); }

}  // namespace paxosstore::paxsim::calibrate
