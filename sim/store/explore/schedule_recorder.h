// Records a schedule of a small cluster as a trace, with one millisecond per move.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_SCHEDULE_RECORDER_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_SCHEDULE_RECORDER_H_

#include <array>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "sim/lib/trace/trace.h"
#include "sim/store/explore/state_space.h"

namespace paxosstore::sim {

class ScheduleRecorder {
 public:
  // Creates a recorder that writes to `*trace`, or that does nothing if `trace` is null.
  ScheduleRecorder(const SmallWorldLimits& world, Trace* trace);

  // Adds the event `move`, which led from the state `before` to the state `after`, to the trace.
  void Record(StateSpace& space, const StateSpace::State& before, const Move& move,
              const StateSpace::State& after);
  void Finish(const std::optional<Failure>& failure);

 private:
  void OnMessages(StateSpace& space, const Move& move, const SmallReplica::Output& output);
  void OnDisk(const Move& move, const SmallReplica::Output& output);
  void OnClient(const Move& move, const SmallReplica::Output& output);
  void OnTold(const SmallReplica::Told& told);
  void See(const ValuePtr& value);
  TracedState& Become(NodeId node, TracedState::Where where, std::string what);

  Trace* trace_;
  Moment now_;
  // Maps the receiver and text of a message to its index in the trace.
  std::map<std::string, size_t> sent_;
  std::array<std::deque<size_t>, kReplicasMax> unsynced_;
  // For each replica's client, the index of its open operation in the trace, or nullopt.
  std::array<std::optional<size_t>, kReplicasMax> operations_;
  std::map<std::pair<NodeId, TracedState::Where>, TracedState> states_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_SCHEDULE_RECORDER_H_
