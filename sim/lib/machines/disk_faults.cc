#include <paxsim/disk_faults.h>
#include <paxsim/sim_disk_writeback.h>

#include <algorithm>
#include <bit>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/check.h"

namespace paxsim {
namespace {

using Unsynced = SimDiskFile::Unsynced;

// The possible contents of one file after a crash. The contents are found without
// Writeback::Replay, so that tests can compare the two. Each sector of a page may have its content
// from a different moment.
class FileRemains {
 public:
  explicit FileRemains(const SimDiskFile& file) : file_(file) {
    file.ForEachUnsynced([this](const Unsynced& op) { operations_.push_back(op); });
  }

  // Returns why no crash can leave the content `found`. If a crash can, returns an empty string and
  // adds the pages to `*fates`.
  std::string WhyNot(std::string_view found, PageFates* fates) const {
    std::string reason =
        "its size is " + std::to_string(found.size()) + ", a size that the file never had";
    // Try the newest journal position first, because it explains the most.
    for (size_t journal = operations_.size() + 1; journal-- > 0;) {
      if (!MayEndAt(found.size(), journal)) continue;
      PageFates counted;
      std::optional<uint64_t> strange = FindStrangeByte(found, journal, &counted);
      if (!strange.has_value()) {
        fates->kept += counted.kept;
        fates->lost += counted.lost;
        fates->torn += counted.torn;
        return {};
      }
      reason = "of its " + std::to_string(found.size()) + " bytes, the sector at byte " +
               std::to_string(*strange) + " never had this content";
    }
    return reason;
  }

 private:
  bool MayEndAt(uint64_t end, size_t journal) const {
    const Growth growth = Writeback(file_, journal).growth(journal);
    return end == growth.to ||
           (end % kPageBytes == 0 && growth.PageEnd(0) <= end && end < growth.to);
  }

  std::optional<uint64_t> FindStrangeByte(std::string_view found, size_t journal,
                                          PageFates* fates) const {
    for (uint64_t at = 0; at < found.size(); at += kPageBytes) {
      const std::string_view page = found.substr(at, kPageBytes);
      const std::vector<std::string> moments = MomentsOf(at, page.size(), journal);
      for (uint64_t sector = 0; sector < page.size(); sector += kSectorBytes) {
        const std::string_view bytes = page.substr(sector, kSectorBytes);
        const bool known = std::ranges::any_of(moments, [&](const std::string& moment) {
          return std::string_view(moment).substr(sector, kSectorBytes) == bytes;
        });
        if (!known) return at + sector;
      }
      if (moments.size() == 1) continue;
      ++(page == moments.back()    ? fates->kept
         : page == moments.front() ? fates->lost
                                   : fates->torn);
    }
    return std::nullopt;
  }

  // Returns the contents of the page at `at` after none, one, two ... of its unsynced writes.
  std::vector<std::string> MomentsOf(uint64_t at, uint64_t length, size_t journal) const {
    std::vector<std::string> moments;
    bool more = true;
    for (size_t writes = 0; more; ++writes) {
      std::string bytes;
      file_.ReadPlatter(at, length, &bytes);
      bytes.resize(length);
      size_t seen = 0;
      for (size_t i = 0; i < operations_.size(); ++i) {
        const Unsynced& op = operations_[i];
        if (op.kind == Unsynced::Kind::kTruncate) {
          if (i < journal && op.offset < at + length) {
            const uint64_t from = op.offset > at ? op.offset - at : 0;
            std::fill(bytes.begin() + static_cast<ptrdiff_t>(from), bytes.end(), '\0');
          }
        } else if (op.offset < at + kPageBytes && op.offset + op.length > at) {
          if (seen++ < writes) Apply(op, at, &bytes);
        }
      }
      more = writes < seen;
      moments.push_back(std::move(bytes));
    }
    return moments;
  }

  static void Apply(const Unsynced& op, uint64_t at, std::string* page) {
    const uint64_t from = std::max(op.offset, at);
    const uint64_t to = std::min(op.offset + op.length, at + page->size());
    for (uint64_t byte = from; byte < to; ++byte) {
      (*page)[byte - at] = op.kind == Unsynced::Kind::kZero ? '\0' : op.bytes[byte - op.offset];
    }
  }

  const SimDiskFile& file_;
  std::vector<Unsynced> operations_;
};

std::string Listed(const std::map<std::string, std::string>& files) {
  std::string list;
  for (const auto& [name, contents] : files) list += (list.empty() ? "" : ", ") + name;
  return "{" + list + "}";
}

bool SameNames(const SimDirectory::Names& names, const std::map<std::string, std::string>& found) {
  return std::ranges::equal(
      names, found, {}, [](const auto& entry) { return entry.first; },
      [](const auto& entry) { return entry.first; });
}

// Returns why no crash can leave the files in `names` with the contents `found`, or an empty string
// if a crash can.
std::string WhyNot(const SimDirectory::Names& names,
                   const std::map<std::string, std::string>& found, PageFates* fates) {
  for (const auto& [name, file] : names) {
    const std::string reason = FileRemains(*file).WhyNot(found.at(name), fates);
    if (!reason.empty()) return "file " + name + ": " + reason;
  }
  return {};
}

}  // namespace

RemainsVerdict JudgeRemains(const DiskModel& disk,
                            const std::map<std::string, std::string>& found) {
  RemainsVerdict verdict;
  verdict.impossible = "no crash leaves the names " + Listed(found);
  uint64_t unsynced = 0;
  disk.directory().NamesAfterCrash([&](std::string_view) {
    ++unsynced;
    return true;
  });
  CHECK_LE(unsynced, 20u);
  // Bit i of `kept` is set if the i-th unsynced operation on a name survives. The case in which all
  // survive is tried first.
  for (uint64_t kept = uint64_t{1} << unsynced; kept-- > 0;) {
    uint64_t operation = 0;
    const SimDirectory::Names names = disk.directory().NamesAfterCrash(
        [&](std::string_view) { return (kept >> operation++ & 1) != 0; });
    if (!SameNames(names, found)) continue;
    PageFates pages;
    verdict.impossible = WhyNot(names, found, &pages);
    if (!verdict.impossible.empty()) continue;
    verdict.pages = pages;
    verdict.names.kept = static_cast<uint64_t>(std::popcount(kept));
    verdict.names.lost = unsynced - verdict.names.kept;
    return verdict;
  }
  return verdict;
}

void LoseNextWrites(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().LoseNextWrites(count);
}

void MisdirectNextWrites(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().MisdirectNextWrites(count);
}

void SetReadErrors(Simulation& simulation, NodeId node, uint64_t percent) {
  for (Host* host : simulation.hosts(node)) {
    DiskOptions options = host->disk().options();
    options.read_errors = {percent, 100};
    host->disk().set_options(options);
  }
}

void SetMisreads(Simulation& simulation, NodeId node, uint64_t percent) {
  for (Host* host : simulation.hosts(node)) {
    DiskOptions options = host->disk().options();
    options.misreads = {percent, 100};
    host->disk().set_options(options);
  }
}

void SetDiskFull(Simulation& simulation, NodeId node, bool full) {
  for (Host* host : simulation.hosts(node)) host->disk().SetFull(full);
}

void LoseNextTails(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().LoseNextTails(count);
}

void LieAboutNextSyncs(Simulation& simulation, NodeId node, uint32_t count) {
  for (Host* host : simulation.hosts(node)) host->disk().LieAboutNextSyncs(count);
}

void SnapshotDisk(Simulation& simulation, NodeId node) {
  for (Host* host : simulation.hosts(node)) host->disk().TakeSnapshot();
}

void RollBackDisk(Simulation& simulation, NodeId node) {
  simulation.Crash(node);
  for (Host* host : simulation.hosts(node)) host->RollBackDisk();
}

void WipeDisk(Simulation& simulation, NodeId node) {
  simulation.Crash(node);
  for (Host* host : simulation.hosts(node)) host->WipeDisk();
}

void LoseFile(Simulation& simulation, NodeId node, uint32_t which, bool old) {
  simulation.Crash(node);
  for (Host* host : simulation.hosts(node)) host->LoseFile(which, old);
}

}  // namespace paxsim
