// paxosctl log dump: the records of a log, one line each.
#include <cstdint>
#include <memory>
#include <nlohmann/json.hpp>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/base/codec.h"
#include "core/base/status_macros.h"
#include "core/cluster/placement.h"
#include "core/paxos/ballot.h"
#include "storage/inspect/segment_walk.h"
#include "storage/log/entry_codec.h"
#include "storage/log/record.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

using storage::RecordType;

// Formats one record of a log as one line of text or JSON.
struct RecordLine {
  storage::Location location;
  storage::Sequence sequence;
  std::string type;
  // The object's name. Unset if the record is malformed or only notes a start of the node.
  std::optional<std::string> object;
  EntryId entry;    // The entry of the object's log that the record is about, or 0.
  Ballot promised;  // The ballot promised for the object's undecided entry.
  Ballot accepted;
  bool recovering = false;  // Whether the node may have lost votes on the object.
  Incarnation incarnation;  // The number of a node's start; 0 unless the record notes a start.
};

constexpr char kColumns[] = "%7s  %10s  %10s  %-11s  %8s  %9s  %9s  %8s  %s";

std::string TypeName(RecordType type) {
  switch (type) {
    case RecordType::kIncarnation:
      return "incarnation";
    case RecordType::kPromise:
      return "promise";
    case RecordType::kAccept:
      return "accept";
    case RecordType::kChosen:
      return "chosen";
    case RecordType::kSnapshot:
      return "snapshot";
    case RecordType::kKept:
      break;
  }
  return "kept";
}

void DescribeState(const storage::StateRecord& state, RecordType type, RecordLine& line) {
  const bool deciding = type == RecordType::kPromise || type == RecordType::kAccept;
  line.object = std::string(state.object);
  line.entry = deciding ? state.chosen.Next() : state.chosen;
  line.promised = state.promised;
  line.accepted = state.accepted;
  line.recovering = state.recovering;
}

std::string ObjectText(const RecordLine& line) {
  if (line.incarnation != Incarnation()) return "(start " + ToString(line.incarnation) + ")";
  if (!line.object.has_value()) return "(malformed)";
  return Printable(*line.object) + (line.recovering ? " (recovering)" : "");
}

// Decodes `record`, whose number in the log is `sequence`, into the fields that are printed.
RecordLine Describe(const storage::RecordView& record, storage::Sequence sequence) {
  RecordLine line;
  line.location = record.location;
  line.sequence = sequence;
  line.type = TypeName(record.type);
  if (record.type == RecordType::kIncarnation) {
    line.incarnation = Incarnation(Decoder(record.payload).Varint());
  } else if (record.type == RecordType::kKept) {
    const std::optional<storage::KeptRecord> kept = storage::DecodeKept(record.payload);
    if (!kept.has_value()) return line;
    line.object = std::string(kept->object);
    line.entry = kept->entry;
  } else if (const auto state = storage::DecodeState(record.payload); state.has_value()) {
    DescribeState(*state, record.type, line);
  }
  return line;
}

// Returns the column titles for the lines that ToText returns.
std::string RecordTitles() {
  return absl::StrFormat(kColumns, "segment", "offset", "sequence", "type", "entry", "promised",
                         "accepted", "bytes", "object");
}

std::string ToText(const RecordLine& line) {
  return absl::StrFormat(kColumns, ToString(line.location.segment),
                         std::to_string(line.location.offset), ToString(line.sequence), line.type,
                         line.entry == EntryId() ? "-" : ToString(line.entry),
                         ToString(line.promised), ToString(line.accepted),
                         std::to_string(line.location.length), ObjectText(line)) +
         "\n";
}

nlohmann::ordered_json ToJson(const RecordLine& line, const std::string& folder) {
  nlohmann::ordered_json json = {{"folder", folder},
                                 {"segment", line.location.segment.value()},
                                 {"offset", line.location.offset},
                                 {"sequence", line.sequence.value()},
                                 {"type", line.type},
                                 {"bytes", line.location.length}};
  if (line.incarnation != Incarnation()) json["incarnation"] = line.incarnation.value();
  if (!line.object.has_value()) return json;
  json["object"] = *line.object;
  json["entry"] = line.entry.value();
  if (!line.promised.IsNone()) json["promised"] = ToString(line.promised);
  if (!line.accepted.IsNone()) json["accepted"] = ToString(line.accepted);
  if (line.recovering) json["recovering"] = true;
  return json;
}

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
