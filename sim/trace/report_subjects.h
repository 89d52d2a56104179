// Extracts the subjects of messages, and of the reports to the oracles.
#ifndef PAXOSSTORE_SIM_TRACE_REPORT_SUBJECTS_H_
#define PAXOSSTORE_SIM_TRACE_REPORT_SUBJECTS_H_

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

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_REPORT_SUBJECTS_H_
