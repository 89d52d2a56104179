#include "tools/paxosctl/record_line.h"

#include <nlohmann/json.hpp>

#include "absl/strings/str_format.h"
#include "core/base/codec.h"
#include "storage/log/entry_codec.h"
#include "storage/log/kept_codec.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

using storage::RecordType;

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

}  // namespace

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

}  // namespace paxosstore::admin
