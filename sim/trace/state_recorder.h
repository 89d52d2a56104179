// Records what each replica holds of each object, in memory and on its platter, and which entries
// become chosen. It is fed by the reports to the oracles.
//
// After a crash a platter may hold more than was reported; after damage, less. The recorder
// corrects this from what the next start finds.
#ifndef PAXOSSTORE_SIM_TRACE_STATE_RECORDER_H_
#define PAXOSSTORE_SIM_TRACE_STATE_RECORDER_H_

#include <array>
#include <string>
#include <vector>

#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/report.h"
#include "sim/trace/trace_book.h"

namespace paxosstore::sim {

class StateRecorder {
 public:
  explicit StateRecorder(TraceBook* book);
  ~StateRecorder();

  // Called before the report is judged.
  void Hear(const Report& report);
  // Records that the node's process has ended and its memory is lost.
  void Forget(NodeId node);

 private:
  using Where = TracedState::Where;
  // One object on one replica, in memory or on the platter.
  struct Held {
    EntryId chosen;
    std::string chosen_value;
    EntryId entry;  // the pending entry
    Ballot promised, accepted;
    std::string value;
    friend bool operator==(const Held&, const Held&) = default;
  };
  using Places = std::array<Held, 2>;  // by Where

  void Hear(const StateReport& report);
  void Hear(const ChosenReport& report);
  void Hear(const DurableReport& report);
  void Hear(const RecoveredReport& report);
  void Hear(const SendReport& report);
  void OnEntryChosen(const ObjectTrack& object, EntryId entry, const EntryTrack& track);

  Held& At(ObjectIndex object, NodeId node, Where where);
  // Sets the state of the replica to `held`, and records it if it has changed.
  void Become(ObjectIndex object, NodeId node, Where where, Held held, std::string what);
  // Returns the state of a disk that had `held` and then stored `record`.
  Held After(Held held, const EntryRecord& record);
  Held Of(const LogState& state);

  TraceBook* const book_;
  std::vector<std::array<Places, kNodesMax>> held_;  // by object
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_STATE_RECORDER_H_
