// Formats the reports to the oracles as text, and extracts their subjects.
#ifndef PAXOSSTORE_SIM_TRACE_REPORT_WORDS_H_
#define PAXOSSTORE_SIM_TRACE_REPORT_WORDS_H_

#include <string>

#include "core/messages/message.h"
#include "sim/store/oracles/report.h"

namespace paxosstore::sim {

struct Subject {
  std::string object;  // empty: not about a single object
  EntryId entry;       // 0: not about a single entry
};
Subject SubjectOf(const Message& message);
Subject SubjectOf(const Report& report);
// The node that did what is reported.
NodeId NodeOf(const Report& report);

// Returns a text such as "n2 sends to n3: paxos k0[4] ...".
std::string InWords(const Report& report);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_REPORT_WORDS_H_
