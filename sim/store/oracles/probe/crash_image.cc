#include "sim/store/oracles/probe/crash_image.h"

#include <paxsim/sim_disk_writeback.h>

#include <cstdint>
#include <vector>

namespace paxosstore::sim {
namespace {

class FileCrash {
 public:
  FileCrash(const SimDiskFile& file, const std::string& name, Choices& choices)
      : file_(file), name_(name), choices_(choices), writeback_(file) {}

  ImageFile Build(std::string* story) {
    ImageFile image(&file_.platter(), file_.platter_size());
    if (writeback_.count() == 0) return image;
    for (auto& [page, fate] : writeback_.pages()) Choose(page, fate, story);
    const uint64_t journal = ChooseJournal(story);
    const uint64_t size = ChooseEnd(writeback_.growth(journal), story);
    writeback_.Replay(journal, size, [&image](const SimDiskFile::Unsynced& op) {
      using Kind = SimDiskFile::Unsynced::Kind;
      if (op.kind == Kind::kWrite) image.Write(op.offset, op.bytes);
      if (op.kind == Kind::kZero) image.Zero(op.offset, op.length);
      if (op.kind == Kind::kTruncate) image.SetSize(op.offset);
    });
    return image;
  }

 private:
  // Chooses the fate of a page: it is lost, is kept, has only its first few writes, or is torn at a
  // sector inside the written range. Either side of a tear may survive.
  void Choose(uint64_t page, PageFate& fate, std::string* story) {
    std::vector<uint64_t> cuts;
    for (uint64_t at = (fate.low / kSectorBytes + 1) * kSectorBytes; at < fate.high;
         at += kSectorBytes) {
      cuts.push_back(at);
    }
    const std::string where = " " + name_ + " page " + std::to_string(page);
    const uint32_t parts = (cuts.empty() ? 0 : 1) + (fate.writes > 1 ? 1 : 0);
    const uint32_t choice = choices_.Choose(2 + parts);
    if (choice == 0) {
      fate.spans = {{kPageBytes, 0}};
      *story += where + " lost;";
    } else if (choice == 1) {
      fate.spans = {{kPageBytes, fate.writes}};
    } else if (choice == 2 && !cuts.empty()) {
      const uint64_t cut = cuts[choices_.Choose(static_cast<uint32_t>(cuts.size()))];
      const bool below = choices_.Choose(2) == 0;
      fate.spans = {{cut, below ? fate.writes : 0}, {kPageBytes, below ? 0 : fate.writes}};
      *story += where + (below ? " kept below byte " : " lost below byte ") + std::to_string(cut) +
                " only;";
    } else {
      const uint32_t writes = 1 + choices_.Choose(fate.writes - 1);
      fate.spans = {{kPageBytes, writes}};
      *story += where + " has the first " + std::to_string(writes) + " writes;";
    }
  }

  uint64_t ChooseJournal(std::string* story) {
    const uint64_t count = writeback_.count();
    std::vector<uint64_t> moments = {count};
    // Each moment just before a change of size is a candidate.
    for (uint64_t i = 0; i < count; ++i) {
      if (writeback_.growth(i).to != writeback_.growth(i + 1).to) moments.push_back(i);
    }
    const uint64_t moment = moments[choices_.Choose(static_cast<uint32_t>(moments.size()))];
    if (moment < count) *story += " " + name_ + " has an earlier size;";
    return moment;
  }

  uint64_t ChooseEnd(const Growth& growth, std::string* story) {
    const uint32_t choice = choices_.Choose(static_cast<uint32_t>(growth.page_ends()) + 1);
    if (choice == 0) return growth.to;
    *story += " " + name_ + " has grown only in part;";
    return growth.PageEnd(choice - 1);
  }

  const SimDiskFile& file_;
  const std::string& name_;
  Choices& choices_;
  Writeback writeback_;
};

}  // namespace

CrashImage BuildCrashImage(const SimDirectory& directory, Choices& choices) {
  CrashImage image;
  const SimDirectory::Names names = directory.NamesAfterCrash([&](std::string_view name) {
    const bool survives = choices.Choose(2) == 1;
    if (!survives) image.story += " a change of the name " + std::string(name) + " lost;";
    return survives;
  });
  for (const auto& [name, file] : names) {
    image.files[name] =
        std::make_shared<ImageFile>(FileCrash(*file, name, choices).Build(&image.story));
  }
  return image;
}

}  // namespace paxosstore::sim
