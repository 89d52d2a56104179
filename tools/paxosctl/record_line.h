// Formats one record of a log as one line of text or JSON.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_RECORD_LINE_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_RECORD_LINE_H_

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "core/paxos/ballot.h"
#include "storage/log/record.h"

namespace paxosstore::admin {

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

// Decodes `record`, whose number in the log is `sequence`, into the fields that are printed.
RecordLine Describe(const storage::RecordView& record, storage::Sequence sequence);

// Returns the column titles for the lines that ToText returns.
std::string RecordTitles();
std::string ToText(const RecordLine& line);
nlohmann::ordered_json ToJson(const RecordLine& line, const std::string& folder);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_RECORD_LINE_H_
