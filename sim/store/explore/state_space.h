// All states that a small cluster can be in, and the moves between them.
//
// The same replicas, messages and oracle memories occur in very many states. So each is stored once
// and has a number. A state is a few such numbers, and the effect of a message on a replica is
// computed once.
//
// Messages are never removed. Each may arrive late, repeatedly and in any order. A message that
// never arrives was lost.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_STATE_SPACE_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_STATE_SPACE_H_

#include <paxsim/judge.h>

#include <array>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/function_ref.h"
#include "sim/store/explore/small_replica.h"
#include "sim/store/library.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/oracles.h"

namespace paxosstore::sim {

// One step of a schedule: an event at one replica.
struct Move {
  enum class Kind : uint8_t {
    kAsk,       // the replica's client requests a write or a read
    kDeliver,   // the message with the number `which` arrives at the replica
    kSync,      // the replica's oldest unsynced write becomes durable
    kMark,      // the replica writes that its newest entry is chosen
    kAlarm,     // the replica times out
    kCrash,     // the power fails and returns; `which` unsynced writes survive
    kLoseDisk,  // the power fails and returns, and the disk is empty afterwards
    kPutAside,  // the replica discards what replica `which` sent before losing its disk
    kRecover,   // the replica starts recovering the votes that it lost with its disk
    kRegroup,   // the replica starts to use the next configuration for quorums
    kTakeOver,  // the replica begins the state transfer after a membership change
    kRemove,    // the replica, no longer a member, removes its copy of the object
    kSkip,      // the replica proposes a skip value, which advances a log without keys
    kCollect,   // the replica removes the object's tombstone (small_collector.h)
  };
  Kind kind = Kind::kAsk;
  uint8_t replica = 0;  // the index, from 0, of the replica at which the event happens
  uint32_t which = 0;
};

class StateSpace {
 public:
  struct State {
    std::array<uint32_t, kReplicasMax> replicas{};
    uint32_t messages = 0;  // the id of the interned set of all messages sent so far
    uint32_t history = 0;   // the id of the interned state of the oracles (see HistoryOf)
    // How many events of each kind that SmallWorldLimits limits have happened so far.
    uint8_t alarms = 0, crashes = 0, lost_disks = 0, marks = 0;
    // The newest configuration that any replica has used for quorums: so far (`agreed`), and at the
    // time when a disk was lost (`agreed_at_loss`). They are tracked only with lost disks or
    // SmallWorldLimits::agrees.
    uint8_t agreed = 0, agreed_at_loss = 0;
    uint8_t answered = 0;  // the newest version that a client has seen
    // For each replica, the newest version that any client had seen when the replica's open read
    // began, or 0. The read must not return an older version.
    std::array<uint8_t, kReplicasMax> read_from{};

    friend bool operator==(const State&, const State&) = default;
    template <typename H>
    friend H AbslHashValue(H h, const State& s) {
      return H::combine(std::move(h), s.replicas, s.messages, s.history, s.alarms, s.crashes,
                        s.lost_disks, s.marks, s.agreed, s.agreed_at_loss, s.answered, s.read_from);
    }
  };

  // Creates the state space of the cluster that `limits` describes. `limits` must outlive it.
  explicit StateSpace(const SmallWorldLimits* limits);
  StateSpace(const StateSpace&) = delete;
  StateSpace& operator=(const StateSpace&) = delete;

  State First() const { return first_; }
  // A callback that gets a move (an event) and the state after it. If the move makes an oracle
  // fail, `failure` is the oracle's report, and `next` must not be explored.
  using Visit = absl::FunctionRef<void(const Move& move, const State& next,
                                       const std::optional<Failure>& failure)>;
  // Calls `visit` for each move that is possible in `state` and changes something, always in the
  // same order.
  void ForEachMove(const State& state, Visit visit);
  // Applies the event `move`, which must be possible in `state`, and returns the next state. Sets
  // `*failure` if an oracle fails.
  State Make(const State& state, const Move& move, std::optional<Failure>* failure);
  // Delivers all messages whose only effect is to send more messages, and returns the resulting
  // state. Such moves disable no other move, so their order does not matter. `visit` is called for
  // each of them, and `*failure` is set if an oracle fails.
  State Saturate(State state, std::optional<Failure>* failure,
                 absl::FunctionRef<void(const Move&)> visit);
  // Returns the canonical form (key) of `state` without its messages, for detecting duplicates.
  // States have equal keys if they differ only in messages and by a permutation of the replicas
  // without clients. The ids in a key are not those of a state. `*order` gets the index of the
  // permutation that was applied.
  State KeyOf(const State& state, uint8_t* order);
  // Returns the sorted canonical ids of the messages in the set with the id `messages`, after
  // applying the replica permutation `order` from KeyOf. They are comparable between states with
  // equal keys.
  std::vector<uint32_t> MessagesInKey(uint32_t messages, uint8_t order);
  // Renames the senders and receivers in the message set with the id `messages`, and returns the id
  // of the new set. This translates the set between two symmetric states, for which KeyOf gave the
  // same key with the replica permutations `order` and `to`.
  uint32_t Exchanged(uint32_t messages, uint8_t order, uint8_t to);
  // Returns the id of the set that contains only the read replies of the set with the id
  // `messages`.
  uint32_t RepliesIn(uint32_t messages);
  // Returns the id of the union of the message sets with the ids `a` and `b`.
  uint32_t Union(uint32_t a, uint32_t b);

  // Describes `move`, as in "n2 hears from n1: ...". All moves of one state have different texts.
  std::string Text(const Move& move) const;
  // Returns the description that Text gives for the delivery of `sent`.
  std::string TextOf(const SentMessage& sent) const;
  const SentMessage& message(uint32_t number) const { return messages_.items[number]; }
  const ObjectTrack& HistoryOf(const State& state) const { return histories_.items[state.history]; }
  // Returns the messages, reports and answer that the replica produces when `move` happens in
  // `state`.
  const SmallReplica::Output& OutputOf(const State& state, const Move& move);

 private:
  using Words = std::vector<uint64_t>;
  // A bit set of message ids. Its last word is never 0, so equal sets have equal words.
  using MessageSet = Words;
  template <typename T>
  struct Interned {
    // Maps the encoding of an item to its index in `items`. It is never iterated, so its order does
    // not matter.
    absl::flat_hash_map<Words, uint32_t> numbers;
    std::deque<T> items;
    // Caches Reordered(), indexed by [replica permutation][item]. An element is the result plus 1,
    // or 0 if it has not been computed.
    std::vector<std::vector<uint32_t>> reordered;

    uint32_t Number(const Words& words, const T& item) {
      const auto [at, added] = numbers.try_emplace(words, static_cast<uint32_t>(items.size()));
      if (added) items.push_back(item);
      return at->second;
    }
  };
  // The cached effect of one event on one replica state.
  struct Reaction {
    uint32_t number = 0;
    uint32_t replica = 0;   // the id of the replica's state after the event
    uint32_t messages = 0;  // the id of the set of messages that the replica sends
    SmallReplica::Output output;
    // the message of a CHECK that failed during the event, if any
    std::optional<std::string> check;
    bool matters = true;
  };
  using Given = std::tuple<uint32_t, Move::Kind, uint32_t, uint32_t>;
  // Caches the reactions of one replica state to the messages that have been tried on it.
  struct Inbox {
    // For each message id, the index of its reaction in `reactions_` plus 1, or 0 if the message
    // has not been tried.
    std::vector<uint32_t> reactions;
    MessageSet ignored;
    // The messages that Saturate need not try: those that are ignored, and those that change the
    // replica's state.
    MessageSet not_echoed;
  };

  uint32_t& NumberOfReaction(uint32_t replica, const Move& move, uint32_t generation);
  const Reaction& React(uint32_t replica, const Move& move, uint32_t generation);
  Reaction MakeReaction(uint32_t replica, const Move& move, uint32_t generation);
  void ForEachInput(const State& state, ReplicaIndex at, absl::FunctionRef<void(Move)> visit);
  bool HasRejoined(const State& state, ReplicaIndex lost) const;
  bool AnswersRejoin(const SmallReplica& replica, const SmallReplica& lost) const;
  bool MayRegroup(const State& state, const SmallReplica& replica) const;
  bool MayBeChosen(const State& state, uint32_t configuration) const;
  Inbox& InboxOf(uint32_t replica);
  // Calls `visit` with the delivery of each message in `state` that replica `at` accepts, except
  // those in `but`. `but` must be one of the sets in that replica's Inbox.
  void ForEachMessage(const State& state, ReplicaIndex at, const MessageSet& but,
                      absl::FunctionRef<void(Move)> visit);
  uint32_t GenerationOf(const State& state, const Move& move) const;
  State Next(const State& state, const Move& move, const Reaction& reaction,
             std::optional<Failure>* failure);
  uint32_t Judge(uint32_t history, const Reaction& reaction, std::optional<Failure>* failure);
  // Returns the canonical id (in `keys_`) of item number `item` after its replicas are renamed by
  // the permutation `order`.
  template <typename T>
  uint32_t Reordered(uint8_t order, Interned<T>& items, uint32_t item);

  const SmallWorldLimits* limits_;
  Interned<SmallReplica> replicas_;
  Interned<SentMessage> messages_;
  Interned<MessageSet> sets_;
  Interned<ObjectTrack> histories_;
  absl::flat_hash_map<Given, uint32_t> reaction_of_;
  std::deque<Inbox> inboxes_;  // the cached reactions to messages, by the id of a replica state
  std::deque<Reaction> reactions_;
  // Maps the ids of an oracle state and of a reaction to the id of the next oracle state. Only
  // steps that no oracle rejects are cached.
  absl::flat_hash_map<std::pair<uint32_t, uint32_t>, uint32_t> judged_;
  // All permutations of the interchangeable replicas. The first one is the identity.
  std::vector<StateWords::Places> orders_;
  // Assigns the canonical ids that KeyOf uses to the permuted encodings of replica states, messages
  // and oracle states.
  Interned<std::monostate> keys_;
  // The cache of Exchanged(), indexed by [pair of permutations][message id]. An element is the id
  // of the translated message plus 1, or 0 if it has not been computed.
  std::vector<std::vector<uint32_t>> exchanged_;
  sim::Judge judge_;
  History no_history_{0};
  Oracles oracles_;
  State first_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_STATE_SPACE_H_
