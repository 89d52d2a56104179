// The removal of tombstones in a small cluster (SmallWorldLimits::skips). It adds a default object
// to a SmallReplica, and follows the rules of core/paxoslog/default_object.h as core/replica does
// with Inheritance and Collector. Every value counts as a tombstone.
//
// The oracles hear only of the one object. A record of the default object is reported as a record
// of that object on a disk that has no other.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_COLLECTOR_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_COLLECTOR_H_

#include "sim/store/explore/small_replica.h"

namespace paxosstore::sim {

// A view of a replica for the time of one event. REQUIRES: the world has skips.
class SmallCollector {
 public:
  using Output = SmallReplica::Output;
  SmallCollector(SmallReplica* replica, Output* out)
      : replica_(*replica), default_(*replica->default_), out_(out) {}

  // --- Moves, and whether they are possible.
  static bool MaySkip(const SmallReplica& replica);
  // Proposes a skip value to the object if the default object covers it, and otherwise to the
  // default object.
  void Skip();
  static bool MayRemove(const SmallReplica& replica);
  void Remove();

  // --- Parts of the replica's own events. Those that return true have handled the event.
  bool Receive(const SentMessage& sent);
  bool Recover();
  // Call this before the object's protocol is used, and before each of its records is written.
  void BeforeUse();
  void BeforeWrite();
  // Applies a write that has reached the disk. `synced` is true if the replica knows that it has.
  bool Persist(const Effects::Write& write, bool synced);
  // Call this when the replica has started, with its own disk or with an empty one.
  void Start(bool disk_lost);
  static void AppendTo(const SmallReplica& replica, StateWords* words);

 private:
  void CarryOut(ProtocolStep step);
  void Send(NodeId to, Message message);
  void Record();
  void WriteState(const LogState& state);
  void Inherit();
  void Report(EntryRecord record);

  SmallReplica& replica_;
  SmallReplica::Default& default_;
  Output* out_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_COLLECTOR_H_
