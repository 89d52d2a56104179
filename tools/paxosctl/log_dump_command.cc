// paxosctl log dump: the records of a log, one line each.
#include <cstdint>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "core/cluster/placement.h"
#include "storage/inspect/segment_walk.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"
#include "tools/paxosctl/record_line.h"

namespace paxosstore::admin {
namespace {

constexpr char kDumpFooter[] =
    R"(Each record has the whole state of one object after a write. An object is a key, or all keys that share a
{tag}.
  segment, offset  the position of the record; `paxosctl log verify` and the errors of the node use the same names
  sequence         the number of the record in this shard, from 1
  type             promise, accept: a vote in a round of Paxos; chosen: a write that is decided; snapshot, kept:
                   a copy of an older record, made when space was freed; incarnation: a start of the node,
                   written again when the log is idle
  entry            the number of the write of this object, from 1: for promise and accept the write that was
                   being decided, otherwise the newest decided write
  promised, accepted   the ballots of the write that was being decided: round.node
  bytes            the size of the record
  (recovering)       the node may have lost votes on this object. It asks the other nodes before it votes
                   again

Example: paxosctl log dump /var/lib/paxosstore --object '{cart7}:items' --json
Exit codes: 0 all records were read, 1 some are damaged (see standard error), 2 bad usage or unreadable.)";

struct DumpFlags : Flags {
  std::optional<std::string> key;
  std::optional<uint64_t> limit;
};

class Dump {
 public:
  Dump(System& system, const DumpFlags& flags, uint64_t* left)
      : system_(system), flags_(flags), left_(left) {}

  absl::StatusOr<int> Run(const ShardFiles& shard) {
    ASSIGN_OR_RETURN(const std::vector<LogFile> files, ReadLogFiles(shard.disk));
    std::vector<Segment> segments = SegmentsInUse(files);
    std::optional<LogFile> file;
    if (!shard.file.empty()) {
      ASSIGN_OR_RETURN(file, ReadLogFile(shard.disk, shard.file));
      if (!file->segment.has_value()) {
        return absl::InvalidArgumentError(shard.file + ": is not a log segment");
      }
      segments = {SegmentOf(*file, files)};
    }
    if (!flags_.json) Print(system_, "%s\n", RecordTitles());
    for (const Segment& segment : segments) RETURN_IF_ERROR(Show(shard, segment));
    return code_;
  }

 private:
  absl::Status Show(const ShardFiles& shard, const Segment& segment) {
    const auto on_record = [&](const storage::RecordView& record, storage::Sequence sequence) {
      if (*left_ == 0) return false;
      const RecordLine line = Describe(record, sequence);
      if (flags_.key.has_value() && !BelongsTo(*flags_.key, line.object.value_or(""))) return true;
      --*left_;
      const std::string text = flags_.json ? JsonLine(ToJson(line, shard.folder)) : ToText(line);
      // The dump ends if its output cannot be written, for example into a pipe that `head` has
      // closed.
      if (!system_.console().Print(text)) *left_ = 0;
      return true;
    };
    const auto on_gap = [&](const Gap& gap) {
      PrintError(system_, "paxosctl: %s: offset %u to %u: damaged: %s\n", segment.file->slot.name,
                 gap.from, gap.until, gap.why);
      code_ = kDamaged;
    };
    return WalkSegment(segment, on_record, on_gap).status();
  }

  System& system_;
  const DumpFlags& flags_;
  uint64_t* const left_;
  int code_ = kSound;
};

int Execute(System& system, const DumpFlags& flags) {
  uint64_t left = flags.limit.value_or(UINT64_MAX);
  return ForEachShard(system, flags, [&](const ShardFiles& shard) {
    return Dump(system, flags, &left).Run(shard);
  });
}

}  // namespace

void AddLogDump(System& system, const CliCommand& log) {
  const auto flags = std::make_shared<DumpFlags>();
  const CliCommand dump =
      log.Add("dump", "Prints the records of a log, oldest first, one per line");
  AddFlags(dump, flags.get());
  dump.Text("--object", &flags->key, "Only records of the object that has this key").Named("KEY");
  dump.Number("--limit", &flags->limit, "Stop after this many records");
  dump.Footer(kDumpFooter);
  dump.Runs([&system, flags] { return Execute(system, *flags); });
}

}  // namespace paxosstore::admin
