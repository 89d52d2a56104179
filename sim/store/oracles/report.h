// The reports to the oracles, as data. The reports of a run can be recorded, changed and passed to
// another Oracles. This is how the oracles are tested: with the reports of a correct run, and with
// the same reports after one change.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_REPORT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_REPORT_H_

#include <string>
#include <variant>

#include "core/base/ids.h"
#include "core/messages/message.h"
#include "core/paxoslog/entry_store.h"

namespace paxosstore::sim {

class Oracles;

// The arguments of one call of Oracles::OnState. Likewise, each XReport below holds the arguments
// of Oracles::OnX.
struct StateReport {
  NodeId node;
  std::string object;
  EntryId entry;
  AcceptorState state;
};
struct ChosenReport {
  NodeId node;
  std::string object;
  EntryId entry;
  Value value;
};
struct DurableReport {
  NodeId node;
  EntryRecord record;
};
struct RecoveredReport {
  NodeId node;
  std::string object;
  LogState state;
};
struct SendReport {
  NodeId from, to;
  Message message;
};
struct AnswerReport {
  NodeId node;
  std::string object;
  EntryId version;
};
using Report = std::variant<StateReport, ChosenReport, DurableReport, RecoveredReport, SendReport,
                            AnswerReport>;

// Formats the report as one sentence, for traces and test failures.
std::string ToString(const Report& report);

// Delivers `report` to the oracles, by calling the method of `oracles` that corresponds to it.
void Tell(Oracles& oracles, const Report& report);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_REPORT_H_
