// One Paxos instance on one replica: the protocol for one entry of one object. Pure: it uses no
// clock, disk or network, and can be copied and compared.
//
// It holds S[Y][Y], the replica's actual state, and S[Y][X], its views of the others (DESIGN
// section "Paxos"). The actual state is kept twice: as written (`actual`), which decides how to
// answer, and as the disk is known to hold it (`durable`). Only the durable state may be revealed
// or counted. No state ever decreases.
//
// Each rule is a function below: issue prepare, issue accept, merge a message, count votes.
// core/paxoslog/object_log.h decides who talks to whom, and when.
#ifndef PAXOSSTORE_CORE_PAXOS_INSTANCE_H_
#define PAXOSSTORE_CORE_PAXOS_INSTANCE_H_

#include <array>
#include <optional>

#include "core/paxos/acceptor_state.h"
#include "core/paxos/group.h"
#include "core/paxos/paxos_message.h"
#include "core/paxos/state_words.h"

namespace paxosstore {

// The result of counting the votes.
struct ChosenValue {
  Ballot ballot;
  ValuePtr value;
};

class Instance {
 public:
  // `recovered` is the state of this entry on disk. It becomes the actual state, and also the
  // durable one unless `durable` says that less is synced so far.
  explicit Instance(const Group* group, AcceptorState recovered = {},
                    const AcceptorState* durable = nullptr);

  const AcceptorState& actual() const { return actual_; }
  const AcceptorState& durable() const { return durable_; }
  const AcceptorState& view(ReplicaIndex replica) const { return views_[replica]; }

  // A ballot of this replica above every promise that it has seen. It is never a ballot that this
  // replica used before: it issues a prepare only when its promise is durable, and round 0 is not
  // an ordinary round.
  Ballot FreshBallot() const;

  // Promises `ballot` to itself. REQUIRES: ballot > actual().promised. The caller makes actual()
  // durable before it sends any message with it.
  void IssuePrepare(Ballot ballot);

  // The two guards and the quorum of *issue accept*: the own promise is `ballot`, the replica has
  // not accepted at it yet, and a quorum of slots has promised exactly it.
  bool MayIssueAccept(Ballot ballot) const;
  // Whether a fast-path accept at this replica's round-0 ballot is still possible: this replica has
  // promised and accepted nothing else.
  bool MayIssueFastAccept() const;

  // Whether a unanimous ballot has a chance: the group has three replicas, and none is known to
  // have promised or accepted anything.
  bool MayIssueUnanimousAccept() const;

  // The value that an accept must use (ValueToAdopt over all slots), or null if no slot has one.
  ValuePtr Adopted() const;

  // Accepts `value` at `ballot`. REQUIRES: MayIssueAccept(ballot), or MayIssueFastAccept() and the
  // fast or the unanimous ballot; `value` is Adopted() if that is not null. The vote counts when it
  // is durable.
  void IssueAccept(Ballot ballot, ValuePtr value);

  // Merges the state that `from` reports about itself: first into the view of it, then into the own
  // state, the promise first. Returns false and changes nothing if the message leaves out the
  // accepted value and this replica does not hold it. A promise without the value accepted before
  // it would hide a chosen value.
  [[nodiscard]] bool MergeState(ReplicaIndex from, const SentState& state);
  // Merges an accept request, whose sender has not voted yet, into the own state only.
  [[nodiscard]] bool MergeAcceptRequest(const SentState& request);
  // Discards what `replica` has said about its state.
  void ForgetView(ReplicaIndex replica) { views_[replica] = AcceptorState(); }
  // Counts among other members from now on, and only what they say from now on.
  void Regroup(const Group* group);
  // Merges into the view only, for reports that ask for no vote (reads).
  [[nodiscard]] bool MergeView(ReplicaIndex from, const SentState& state);

  // The disk now holds `state`, which was actual() when it was written.
  void MarkDurable(const AcceptorState& state);

  // The value accepted at `ballot` if any slot holds it, otherwise null.
  ValuePtr ValueAt(Ballot ballot) const;

  // The slots that have accepted at `ballot`. The own slot counts by its durable state.
  ReplicaSet VotersAt(Ballot ballot) const;
  // The chosen value, if a quorum of slots has accepted one ballot, or three a unanimous one.
  // *None accepted* never counts.
  std::optional<ChosenValue> Chosen() const;

  void AppendTo(StateWords* words) const;
  friend bool operator==(const Instance& a, const Instance& b) {
    return a.actual_ == b.actual_ && a.durable_ == b.durable_ && a.views_ == b.views_;
  }

 private:
  // The state of `replica` that may be counted: the own durable state, or the view.
  const AcceptorState& Slot(ReplicaIndex replica) const;
  // Fills in a value that was left out; nullopt if this replica does not hold it.
  std::optional<AcceptorState> Resolve(const SentState& state) const;
  void Adopt(const AcceptorState& state);
  // CHECKs that `value` is the one that has to be adopted, without using Adopted().
  void CheckCarriesNewest(Ballot ballot, const ValuePtr& value) const;

  const Group* group_;
  AcceptorState actual_;
  AcceptorState durable_;
  std::array<AcceptorState, kReplicasMax> views_;  // the own slot stays empty
};

// CHECKs the invariants of a complete state: accepted <= promised, and a value if and only if
// something was accepted.
void CheckInvariants(const AcceptorState& state);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOS_INSTANCE_H_
