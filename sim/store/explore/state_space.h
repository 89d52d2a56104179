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
#include "sim/store/oracles/judge.h"
#include "sim/store/oracles/watch.h"

namespace paxosstore::sim {

// An event at one replica.
struct Move {
  enum class Kind : uint8_t {
    kAsk,       // the replica's client requests a write or a read
    kDeliver,   // message `which` arrives
    kSync,      // the oldest unsynced write becomes durable
    kMark,      // the replica writes that its newest entry is chosen
    kAlarm,     // the replica times out
    kCrash,     // the power fails and returns; `which` unsynced writes survive
    kLoseDisk,  // the power fails and returns, and the disk is empty afterwards
    kPutAside,  // the replica discards what replica `which` sent before losing its disk
    kRecover,   // after all others did kPutAside, the replica asks for its forgotten votes
    kRegroup,   // the replica starts to use the next configuration for quorums
    kTakeOver,  // the replica begins the state transfer from the previous members
    kRemove,    // the replica removes the object, which it has given away
    kSkip,      // the replica proposes a skip value
    kCollect,   // the replica removes the object's record, which equals the default object
  };
  Kind kind = Kind::kAsk;
  uint8_t replica = 0;  // the index of the replica
  uint32_t which = 0;
};

class StateSpace {
 public:
  struct State {
    std::array<uint32_t, kReplicasMax> replicas{};
    uint32_t messages = 0;  // the number of an interned set of messages
    uint32_t history = 0;   // the number of the oracles' interned memory
    uint8_t alarms = 0, crashes = 0, lost_disks = 0, marks = 0;  // events so far
    // The newest configuration that any replica has used for quorums, now and when the disk was
    // lost. These are tracked only with lost disks or SmallWorldLimits::agrees.
    uint8_t agreed = 0, agreed_at_loss = 0;
    uint8_t answered = 0;  // the newest version that a client has seen
    // For each replica, the value of `answered` when its read started.
    std::array<uint8_t, kReplicasMax> read_from{};

    friend bool operator==(const State&, const State&) = default;
    template <typename H>
    friend H AbslHashValue(H h, const State& s) {
      return H::combine(std::move(h), s.replicas, s.messages, s.history, s.alarms, s.crashes,
                        s.lost_disks, s.marks, s.agreed, s.agreed_at_loss, s.answered, s.read_from);
    }
  };

  // `limits` must outlive this.
  explicit StateSpace(const SmallWorldLimits* limits);
  StateSpace(const StateSpace&) = delete;
  StateSpace& operator=(const StateSpace&) = delete;

  State First() const { return first_; }
  // Calls `visit` for each move that changes something, with the next state; always in the same
  // order. A move that breaks a promise has no next state: `failure` is the oracle's report.
  using Visit = absl::FunctionRef<void(const Move& move, const State& next,
                                       const std::optional<Failure>& failure)>;
  void ForEachMove(const State& state, Visit visit);
  // Makes one of these moves.
  State Make(const State& state, const Move& move, std::optional<Failure>* failure);
  // Makes all moves that only send messages, at once, because they prevent no other move. `failure`
  // gets the report of an oracle, and `visit` is called for each move.
  State Saturate(State state, std::optional<Failure>* failure,
                 absl::FunctionRef<void(const Move&)> visit);
  // Returns the key of a state, which omits its messages. Two states have equal keys if they are
  // otherwise equal, or differ only by a permutation of replicas that only vote. The numbers in a
  // key have a different meaning from those in a state. `order` gets the order of the replicas in
  // the key.
  State KeyOf(const State& state, uint8_t* order);
  // Returns the set `messages` of a state whose key has the order `order`, as ascending numbers
  // that have the same meaning in all states with that key.
  std::vector<uint32_t> MessagesInKey(uint32_t messages, uint8_t order);
  // Translates the set `messages` from a state whose key has the order `order` to a state that has
  // the same key with the order `to`.
  uint32_t Exchanged(uint32_t messages, uint8_t order, uint8_t to);
  // Returns the subset of `messages` that are replies to a read.
  uint32_t RepliesIn(uint32_t messages);
  // The union of two sets of messages.
  uint32_t Union(uint32_t a, uint32_t b);

  // Returns a text such as "2 gets from 1: paxos x[1] ...". All moves of one state have different
  // texts.
  std::string Text(const Move& move) const;
  // The text for the delivery of this message.
  std::string TextOf(const SentMessage& sent) const;
  const SentMessage& message(uint32_t number) const { return messages_.items[number]; }
  const ObjectTrack& HistoryOf(const State& state) const { return histories_.items[state.history]; }
  // The output of the replica for this move.
  const SmallReplica::Output& OutputOf(const State& state, const Move& move);

 private:
  using Words = std::vector<uint64_t>;
  using MessageSet = Words;  // a bit for each message; the last word is not 0
  template <typename T>
  struct Interned {
    absl::flat_hash_map<Words, uint32_t> numbers;  // for look-ups, never iterated
    std::deque<T> items;
    std::vector<std::vector<uint32_t>> reordered;  // [order][item]: its number in keys_ + 1, or 0

    uint32_t Number(const Words& words, const T& item) {
      const auto [at, added] = numbers.try_emplace(words, static_cast<uint32_t>(items.size()));
      if (added) items.push_back(item);
      return at->second;
    }
  };
  // The reaction of a replica to an event.
  struct Reaction {
    uint32_t number = 0;
    uint32_t replica = 0;   // the replica's next state
    uint32_t messages = 0;  // the set of messages that it sends
    SmallReplica::Output output;
    std::optional<std::string> check;  // the CHECK that failed, if any
    bool matters = true;
  };
  using Given = std::tuple<uint32_t, Move::Kind, uint32_t, uint32_t>;
  // Caches the reactions of one replica state to the messages that have been tried on it.
  struct Inbox {
    std::vector<uint32_t> reactions;  // for each message, the reaction's number + 1, or 0
    MessageSet ignored;
    MessageSet not_echoed;  // the ignored messages, and those that change the replica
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
  // Calls `visit` for the arrival of each message that is not in `but`, which is one of the sets in
  // the inbox.
  void ForEachMessage(const State& state, ReplicaIndex at, const MessageSet& but,
                      absl::FunctionRef<void(Move)> visit);
  uint32_t GenerationOf(const State& state, const Move& move) const;
  State Next(const State& state, const Move& move, const Reaction& reaction,
             std::optional<Failure>* failure);
  uint32_t Judge(uint32_t history, const Reaction& reaction, std::optional<Failure>* failure);
  // Returns the number in `keys_` of `item` with the replicas permuted by `order`.
  template <typename T>
  uint32_t Reordered(uint8_t order, Interned<T>& items, uint32_t item);

  const SmallWorldLimits* limits_;
  Interned<SmallReplica> replicas_;
  Interned<SentMessage> messages_;
  Interned<MessageSet> sets_;
  Interned<ObjectTrack> histories_;
  absl::flat_hash_map<Given, uint32_t> reaction_of_;
  std::deque<Inbox> inboxes_;  // by replica
  std::deque<Reaction> reactions_;
  // Maps a history and a reaction to the next history. Only steps that no oracle rejects are
  // cached.
  absl::flat_hash_map<std::pair<uint32_t, uint32_t>, uint32_t> judged_;
  // The equivalent orders of the replicas. The first one is the real order.
  std::vector<StateWords::Places> orders_;
  // Numbers the reordered forms of all items.
  Interned<std::monostate> keys_;
  // Indexed by [pair of orders][message]: the number of the translated message + 1, or 0.
  std::vector<std::vector<uint32_t>> exchanged_;
  sim::Judge judge_;
  History no_history_{0};
  Watch watch_;
  State first_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_STATE_SPACE_H_
