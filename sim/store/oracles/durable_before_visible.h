// Oracle "durable before visible": no node reveals anything that is not durable.
//
// It compares each message, when it is sent, with the sender's platter, and each answer to a client
// with the platters of all nodes. PaxosMessage::accept_request is exempt, because it says nothing
// about the sender's state.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_DURABLE_BEFORE_VISIBLE_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_DURABLE_BEFORE_VISIBLE_H_

#include <paxsim/judge.h>

#include <string>

#include "core/paxos/paxos_message.h"
#include "sim/store/library.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class DurableBeforeVisible {
 public:
  static constexpr char kName[] = "durable before visible";

  explicit DurableBeforeVisible(Judge* judge) : judge_(judge) {}

  // Checks that the promise and the accept in `state`, which `node` sends as its own state of
  // `entry`, are durable on its disk.
  void OnSentState(const ObjectTrack& object, EntryId entry, EntryTrack& track, NodeId node,
                   const SentState& state);
  // Checks that entry `version` of `object`, on which `node` bases an answer, is durable on a
  // quorum. Version 0 needs no check.
  void OnAnswer(ObjectTrack& object, NodeId node, EntryId version);

 private:
  void Fail(const ObjectTrack& object, EntryId entry, NodeId node, const std::string& what);

  Judge* const judge_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_DURABLE_BEFORE_VISIBLE_H_
