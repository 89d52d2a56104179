// Finds which object and log entry a message, or a node's report to the oracles, is about.
#ifndef PAXOSSTORE_SIM_STORE_RUN_TRACE_REPORT_SUBJECTS_H_
#define PAXOSSTORE_SIM_STORE_RUN_TRACE_REPORT_SUBJECTS_H_

#include <string>

#include "core/messages/message.h"
#include "sim/store/oracles/report.h"

namespace paxosstore::sim {

struct ReportSubject {
  std::string object;  // the name of the object concerned; empty if there is no single one
  EntryId entry;       // the log entry concerned; 0 if there is no single one
};
ReportSubject SubjectOf(const Message& message);
ReportSubject SubjectOf(const Report& report);
// Returns the node that performed the action that `report` describes.
NodeId NodeOf(const Report& report);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_TRACE_REPORT_SUBJECTS_H_
