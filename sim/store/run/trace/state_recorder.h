// Records each replica's Paxos state for each object, in memory and durably on its disk (the
// platter), and which entries become chosen. Its input is the nodes' reports to the oracles.
//
// After a crash a platter may hold more than was reported; after damage, less. The recorder
// corrects this from what the next start finds.
#ifndef PAXOSSTORE_SIM_STORE_RUN_TRACE_STATE_RECORDER_H_
#define PAXOSSTORE_SIM_STORE_RUN_TRACE_STATE_RECORDER_H_

#include <array>
#include <string>
#include <vector>

#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/report.h"
#include "sim/store/run/trace/trace_book.h"

namespace paxosstore::sim {

class StateRecorder {
 public:
  StateRecorder(TraceBook* book, Oracles* oracles);
  ~StateRecorder();

  // Records the change of replica state that `report` describes. Call this before the oracles check
  // the report.
  void Hear(const Report& report);
  // Records that the node's process has ended and its memory is lost.
  void Forget(NodeId node);

 private:
  using Where = TracedState::Where;
  // The Paxos state of one object on one replica, either in memory or durable on disk.
  struct Held {
    EntryId chosen;
    std::string chosen_value;
    EntryId entry;  // the undecided log entry that the ballots and `value` belong to; 0: none
    Ballot promised, accepted;
    std::string value;
    friend bool operator==(const Held&, const Held&) = default;
  };
  using Places = std::array<Held, 2>;  // a replica's state in memory and on disk, indexed by Where

  void Hear(const StateReport& report);
  void Hear(const ChosenReport& report);
  void Hear(const DurableReport& report);
  void Hear(const RecoveredReport& report);
  void Hear(const SendReport& report);
  void OnEntryChosen(const ObjectTrack& object, EntryId entry, const EntryTrack& track);

  Held& At(ObjectIndex object, NodeId node, Where where);
  // Sets the state of the replica to `held`, and records it if it has changed.
  void Become(ObjectIndex object, NodeId node, Where where, Held held, std::string what);
  // Returns the durable state that results when a disk in the state `held` stores `record`.
  Held After(Held held, const EntryRecord& record);
  Held Of(const LogState& state);

  TraceBook* const book_;
  Oracles* const oracles_;
  // The last recorded state of each replica, indexed by [object][node].
  std::vector<std::array<Places, kNodesMax>> held_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_TRACE_STATE_RECORDER_H_
