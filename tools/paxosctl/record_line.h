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
  std::optional<std::string> object;  // Unset for an incarnation record.
  EntryId entry;                      // 0 if the record has no entry.
  Ballot promised;                    // The promise for the pending entry.
  Ballot accepted;
  bool recovering = false;  // The node may have forgotten votes on the object.
  Incarnation incarnation;  // 0 unless this is an incarnation record.
};

RecordLine Describe(const storage::RecordView& record, storage::Sequence sequence);

std::string RecordTitles();
std::string ToText(const RecordLine& line);
nlohmann::ordered_json ToJson(const RecordLine& line, const std::string& folder);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_RECORD_LINE_H_
