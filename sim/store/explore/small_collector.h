// The removal of tombstones in a small cluster (SmallWorldLimits::skips). It adds a default object
// to a SmallReplica, and follows the rules of core/paxoslog/default_object.h as core/replica does
// with Inheritance and Collector. Every value counts as a tombstone.
//
// The oracles are notified only about the one ordinary object. While a disk has no record of that
// object, a record of the default object is reported as one of the ordinary object.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_COLLECTOR_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_SMALL_COLLECTOR_H_

#include "sim/store/explore/small_replica.h"

namespace paxosstore::sim {

// Adds tombstone removal to a SmallReplica; an instance lives for one event. A replica without a
// record of the object uses the state of the default object instead. REQUIRES:
// SmallWorldLimits::skips is not 0.
class SmallCollector {
 public:
  using Output = SmallReplica::Output;
  SmallCollector(SmallReplica* replica, Output* out)
      : replica_(*replica), default_(*replica->default_), out_(out) {}

  // --- Moves, and whether they are possible.
  static bool MaySkip(const SmallReplica& replica);
  // Proposes a skip value, which advances a log without storing keys. It goes to the ordinary
  // object if the default object (the state of objects without a record) is ahead of that object
  // and includes its writes, and otherwise to the default object.
  void Skip();
  static bool MayRemove(const SmallReplica& replica);
  void Remove();

  // --- Parts of the replica's own events.
  // Handles `sent` and returns true if it is about the default object. Otherwise returns false.
  bool Receive(const SentMessage& sent);
  // Starts recovering the lost votes on the default object, if necessary. Returns true if the
  // ordinary object has no record, and so needs no recovery of its own.
  bool Recover();
  // Gives the ordinary object its own record if its acceptor state is not durable yet. Call this
  // before the object's protocol is used.
  void BeforeUse();
  // Gives the ordinary object its own record, a copy of the default object's state, if it has none.
  // Call this before each write of the object.
  void BeforeWrite();
  // Applies a write that has reached the disk. `synced` is true if the sync has completed, and
  // false if the write merely survived a crash. Returns false if the caller still has to apply the
  // write.
  bool Persist(const Effects::Write& write, bool synced);
  // Reloads the default object (the state of objects without a record) after the replica has
  // restarted. `disk_lost` is true if the replica restarted with an empty disk.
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
