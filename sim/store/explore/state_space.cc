#include "sim/store/explore/state_space.h"

#include <paxsim/check_guard.h>

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "sim/store/explore/small_collector.h"

namespace paxosstore::sim {
namespace {

using Bits = std::vector<uint64_t>;

void Insert(uint32_t number, Bits* bits) {
  if (number / 64 >= bits->size()) bits->resize(number / 64 + 1);
  (*bits)[number / 64] |= uint64_t{1} << number % 64;
}

// Returns true if `some` is a subset of `all`.
bool IsWithin(const Bits& some, const Bits& all) {
  if (some.size() > all.size()) return false;
  for (size_t i = 0; i < some.size(); ++i) {
    if ((some[i] & ~all[i]) != 0) return false;
  }
  return true;
}

// Calls `visit` for each number that is in `bits` but not in `but`, in ascending order. `visit` may
// change `but`.
template <typename Visit>
void ForEachIn(const Bits& bits, const Bits& but, Visit visit) {
  for (size_t i = 0; i < bits.size(); ++i) {
    uint64_t rest = i < but.size() ? bits[i] & ~but[i] : bits[i];
    for (; rest != 0; rest &= rest - 1) {
      visit(static_cast<uint32_t>(i * 64 + static_cast<size_t>(std::countr_zero(rest))));
    }
  }
}

void Append(const EntryTrack& entry, size_t nodes, StateWords* words) {
  words->Add(uint64_t{entry.chosen} | uint64_t{entry.content_seen} << 1 |
             uint64_t{entry.chosen_in} << 8 | entry.skipped_from << 16);
  words->Add(entry.chosen_at);
  words->Add(entry.chosen_id);
  std::vector<AcceptTrack> accepts(entry.accepts.begin(), entry.accepts.end());
  std::sort(accepts.begin(), accepts.end(),
            [](const AcceptTrack& a, const AcceptTrack& b) { return a.ballot < b.ballot; });
  Group all;
  all.size = nodes;
  for (const AcceptTrack& accept : accepts) {
    words->Add(accept.ballot);
    words->Add(accept.id);
    words->ForEach(all, [&](ReplicaIndex i) {
      words->Add((uint64_t{accept.durable_nodes} >> i & 1) << accept.since[i]);
    });
  }
  words->ForEach(all, [&](ReplicaIndex i) { words->Add(entry.durable_promise[i]); });
}

void Append(const ObjectTrack& track, size_t nodes, StateWords* words) {
  for (const EntryTrack& entry : track.entries) Append(entry, nodes, words);
  Group all;
  all.size = nodes;
  words->ForEach(all, [&](ReplicaIndex i) {
    const NodeTrack& node = track.nodes[i];
    words->Add(node.durable_chosen << 32 | node.memory_entry);
    words->Add(node.memory_promised);
    words->Add(node.memory_accepted);
    words->Add(node.known_chosen << 32 | node.held_chosen);
    words->Add(node.held_accept);
    words->Add(uint64_t{node.recovering} | uint64_t{track.members.counts_by[i]} << 8);
  });
}

// Returns the element at `number`, initially 0. The reference is valid until the next call.
uint32_t& At(uint32_t number, std::vector<uint32_t>* all) {
  if (number >= all->size()) all->resize(number + 1);
  return (*all)[number];
}

// Returns all orders that permute the replicas from index `first` on.
std::vector<StateWords::Places> OrdersFrom(size_t first, size_t replicas) {
  std::vector<StateWords::Places> orders;
  StateWords::Places places = StateWords::kAsTheyAre;
  do {
    orders.push_back(places);
  } while (std::next_permutation(places.begin() + static_cast<ptrdiff_t>(std::min(first, replicas)),
                                 places.begin() + static_cast<ptrdiff_t>(replicas)));
  return orders;
}

}  // namespace

StateSpace::StateSpace(const SmallWorldLimits* limits)
    : limits_(limits),
      orders_(
          OrdersFrom(limits->changes() > 0 ? limits->replicas : limits->writers + limits->readers,
                     limits->replicas)),
      judge_([] { return Moment(); }),
      oracles_(&judge_, &no_history_, limits->MembersIn(0).count()) {
  oracles_.Enable(Needs::kVotes);
  for (ReplicaIndex i = 0; i < limits->replicas; ++i) {
    SmallReplica replica(limits, i);
    StateWords words;
    words.Add(i);
    replica.AppendTo(&words);
    first_.replicas[i] = replicas_.Number(words.words(), replica);
  }
  first_.messages = sets_.Number({}, {});
  oracles_.ledger().Of(kObject).members.handovers[0] =
      limits->ConfigurationOf(0).HandoverOf(kObject);
  StateWords words;
  Append(oracles_.ledger().Of(kObject), limits->replicas, &words);
  first_.history = histories_.Number(words.words(), oracles_.ledger().Of(kObject));
}

// --- possible moves

StateSpace::Inbox& StateSpace::InboxOf(uint32_t replica) {
  if (replica >= inboxes_.size()) inboxes_.resize(replicas_.items.size());
  return inboxes_[replica];
}

void StateSpace::ForEachMessage(const State& state, ReplicaIndex at, const MessageSet& but,
                                absl::FunctionRef<void(Move)> visit) {
  const SmallReplica& replica = replicas_.items[state.replicas[at]];
  Inbox& inbox = InboxOf(state.replicas[at]);
  ForEachIn(sets_.items[state.messages], but, [&](uint32_t number) {
    const SentMessage& sent = messages_.items[number];
    if (replica.is_member() && replica.Hears(sent)) {
      return visit(Move{Move::Kind::kDeliver, static_cast<uint8_t>(at), number});
    }
    Insert(number, &inbox.ignored);
    Insert(number, &inbox.not_echoed);
  });
}

void StateSpace::ForEachInput(const State& state, ReplicaIndex at,
                              absl::FunctionRef<void(Move)> visit) {
  const SmallReplica& replica = replicas_.items[state.replicas[at]];
  const auto self = static_cast<uint8_t>(at);
  if (MayRegroup(state, replica)) visit({Move::Kind::kRegroup, self});
  if (replica.MayRemove() && MayBeChosen(state, replica.configuration() + 1))
    visit({Move::Kind::kRemove, self});
  if (!replica.is_member() && limits_->returns && replica.unsynced() > 0)
    visit({Move::Kind::kSync, self});
  if (!replica.is_member()) return;
  if (limits_->skips > 0 && SmallCollector::MaySkip(replica)) visit({Move::Kind::kSkip, self});
  if (limits_->skips > 0 && SmallCollector::MayRemove(replica)) visit({Move::Kind::kCollect, self});
  if (replica.MayTakeOver()) visit({Move::Kind::kTakeOver, self});
  const bool asks_for_change = limits_->agrees && replica.writes();
  if (replica.WantsToAsk() && (!asks_for_change || MayBeChosen(state, replica.configuration() + 1)))
    visit({Move::Kind::kAsk, self});
  if (replica.unsynced() > 0) visit({Move::Kind::kSync, self});
  if (state.marks < limits_->marks && replica.MayMark()) visit({Move::Kind::kMark, self});
  ForEachMessage(state, at, InboxOf(state.replicas[at]).ignored, visit);
  if (state.alarms < limits_->alarms && replica.MayTimeOut()) {
    visit({Move::Kind::kAlarm, self});
  }
  for (uint32_t kept = 0; state.crashes < limits_->crashes && kept <= replica.unsynced(); ++kept) {
    visit({Move::Kind::kCrash, self, kept});
  }
  if (state.lost_disks < limits_->lost_disks) visit({Move::Kind::kLoseDisk, self});
  for (uint32_t other = 0; other < limits_->replicas; ++other) {
    const SmallReplica& lost = replicas_.items[state.replicas[other]];
    const bool is_member = limits_->MembersIn(replica.configuration())[other];
    const bool is_news = lost.generation() > replica.heard_as(other);
    if (other != at && is_member && is_news && AnswersRejoin(replica, lost)) {
      visit({Move::Kind::kPutAside, self, other});
    }
  }
  if (replica.MayRecover() && HasRejoined(state, at)) visit({Move::Kind::kRecover, self});
}

// The replica must have seen the next configuration chosen, or learn it from one that uses it.
bool StateSpace::MayRegroup(const State& state, const SmallReplica& replica) const {
  const uint32_t next = replica.configuration() + 1;
  if (!limits_->agrees) return MayBeChosen(state, next);
  return next <= std::max<uint32_t>(state.agreed, replica.chosen_configuration());
}

// Models Reconfiguration::MayChangeNow.
bool StateSpace::MayBeChosen(const State& state, uint32_t configuration) const {
  if (configuration > limits_->changes()) return false;
  if (configuration <= state.agreed) return true;
  const uint32_t before = configuration - 1;
  const Group group = limits_->GroupIn(before);
  return group.IsQuorum(group.Where([&](ReplicaIndex i) {
    const SmallReplica& replica = replicas_.items[state.replicas[IndexOf(group.nodes[i])]];
    return MUTATE(kChangeBeforeTakeover, replica.taken_over(), replica.configuration()) >= before;
  }));
}

// Models Reconfiguration::Admits. An old request may name any configuration up to that of `lost`.
bool StateSpace::AnswersRejoin(const SmallReplica& replica, const SmallReplica& lost) const {
  if (!limits_->agrees) return true;
  return replica.configuration() <= lost.configuration() &&
         (!replica.ChangeMayBeChosen() || PLANTED_BUG(kRejoinsAmongFormerMembers));
}

// Returns true if all other members have discarded what `lost` sent. Its configuration must not be
// older than at the loss: with `agrees` this has to follow from AnswersRejoin, else it is assumed.
bool StateSpace::HasRejoined(const State& state, ReplicaIndex lost) const {
  const SmallReplica& replica = replicas_.items[state.replicas[lost]];
  const bool is_assumed = !limits_->agrees && !PLANTED_BUG(kRejoinsAmongFormerMembers);
  if (is_assumed && replica.configuration() < state.agreed_at_loss) return false;
  const uint32_t generation = replica.generation();
  const ReplicaSet others = limits_->MembersIn(replica.configuration()).reset(lost);
  for (ReplicaIndex i = 0; i < limits_->replicas; ++i) {
    if (!others[i]) continue;
    const SmallReplica& other = replicas_.items[state.replicas[i]];
    if (other.heard_as(lost) != generation) return false;
    // As in Reconfiguration::Admits, a replica answers no request from an unknown configuration.
    if (other.configuration() < replica.configuration()) return false;
  }
  return true;
}

void StateSpace::ForEachMove(const State& state, Visit visit) {
  for (ReplicaIndex at = 0; at < limits_->replicas; ++at) {
    ForEachInput(state, at, [&](const Move& move) {
      const Reaction& reaction = React(state.replicas[at], move, GenerationOf(state, move));
      if (!reaction.matters) return;
      std::optional<Failure> failure;
      const State next = Next(state, move, reaction, &failure);
      if (failure.has_value() || !(next == state)) visit(move, next, failure);
    });
  }
}

StateSpace::State StateSpace::Make(const State& state, const Move& move,
                                   std::optional<Failure>* failure) {
  return Next(state, move, React(state.replicas[move.replica], move, GenerationOf(state, move)),
              failure);
}

StateSpace::State StateSpace::Saturate(State state, std::optional<Failure>* failure,
                                       absl::FunctionRef<void(const Move&)> visit) {
  for (bool more = true; more && !failure->has_value();) {
    more = false;
    for (ReplicaIndex at = 0; at < limits_->replicas; ++at) {
      const State before = state;
      ForEachMessage(before, at, InboxOf(before.replicas[at]).not_echoed, [&](const Move& move) {
        if (failure->has_value()) return;
        const Reaction& reaction = React(state.replicas[at], move, 0);
        if (reaction.replica != state.replicas[at] || !reaction.matters) return;
        const State next = Next(state, move, reaction, failure);
        if (next == state && !failure->has_value()) return;
        visit(move);
        state = next;
        more = true;
      });
    }
  }
  return state;
}

uint32_t StateSpace::GenerationOf(const State& state, const Move& move) const {
  if (move.kind != Move::Kind::kPutAside) return 0;
  return replicas_.items[state.replicas[move.which]].generation();
}

const SmallReplica::Output& StateSpace::OutputOf(const State& state, const Move& move) {
  return React(state.replicas[move.replica], move, GenerationOf(state, move)).output;
}

// --- reactions of a replica

// Returns the reaction's cache slot (0 if not yet computed), which is valid until the next call.
uint32_t& StateSpace::NumberOfReaction(uint32_t replica, const Move& move, uint32_t generation) {
  if (move.kind != Move::Kind::kDeliver) {
    return reaction_of_[{replica, move.kind, move.which, generation}];
  }
  return At(move.which, &InboxOf(replica).reactions);
}

const StateSpace::Reaction& StateSpace::React(uint32_t replica, const Move& move,
                                              uint32_t generation) {
  uint32_t& number = NumberOfReaction(replica, move, generation);
  if (number == 0) {
    Reaction reaction = MakeReaction(replica, move, generation);
    reaction.number = static_cast<uint32_t>(reactions_.size());
    reactions_.push_back(std::move(reaction));
    number = static_cast<uint32_t>(reactions_.size());
    const Reaction& known = reactions_.back();
    if (move.kind == Move::Kind::kDeliver && (!known.matters || known.replica != replica)) {
      Inbox& inbox = InboxOf(replica);
      if (!known.matters) Insert(move.which, &inbox.ignored);
      Insert(move.which, &inbox.not_echoed);
    }
  }
  return reactions_[number - 1];
}

StateSpace::Reaction StateSpace::MakeReaction(uint32_t number, const Move& move,
                                              uint32_t generation) {
  Reaction reaction;
  SmallReplica replica = replicas_.items[number];
  try {
    const CheckGuard guard;
    switch (move.kind) {
      case Move::Kind::kAsk:
        replica.Ask(&reaction.output);
        break;
      case Move::Kind::kDeliver:
        replica.Receive(messages_.items[move.which], &reaction.output);
        break;
      case Move::Kind::kSync:
        replica.Sync(&reaction.output);
        break;
      case Move::Kind::kMark:
        replica.MarkChosen(&reaction.output);
        break;
      case Move::Kind::kAlarm:
        replica.TimeOut(&reaction.output);
        break;
      case Move::Kind::kCrash:
        replica.Crash(move.which, &reaction.output);
        break;
      case Move::Kind::kLoseDisk:
        replica.LoseDisk(&reaction.output);
        break;
      case Move::Kind::kPutAside:
        replica.PutAside(move.which, generation);
        break;
      case Move::Kind::kRecover:
        replica.Recover(&reaction.output);
        break;
      case Move::Kind::kRegroup:
        replica.Regroup(&reaction.output);
        break;
      case Move::Kind::kTakeOver:
        replica.TakeOver(&reaction.output);
        break;
      case Move::Kind::kRemove:
        replica.Remove(&reaction.output);
        break;
      case Move::Kind::kSkip:
        SmallCollector(&replica, &reaction.output).Skip();
        break;
      case Move::Kind::kCollect:
        SmallCollector(&replica, &reaction.output).Remove();
        break;
    }
  } catch (const CheckFailed& failed) {
    reaction.check = failed.message;
  }
  StateWords words;
  words.Add(uint64_t{move.replica});
  replica.AppendTo(&words);
  reaction.replica = replicas_.Number(words.words(), replica);
  MessageSet messages;
  for (const SentMessage& sent : reaction.output.sent) {
    StateWords its_words;
    sent.AppendTo(&its_words);
    Insert(messages_.Number(its_words.words(), sent), &messages);
  }
  reaction.messages = sets_.Number(messages, messages);
  reaction.matters =
      reaction.replica != number || !reaction.output.told.empty() || reaction.check.has_value();
  return reaction;
}

// --- successor states

StateSpace::State StateSpace::Next(const State& state, const Move& move, const Reaction& reaction,
                                   std::optional<Failure>* failure) {
  State next = state;
  next.replicas[move.replica] = reaction.replica;
  next.messages = Union(state.messages, reaction.messages);
  next.alarms += move.kind == Move::Kind::kAlarm ? 1 : 0;
  next.crashes += move.kind == Move::Kind::kCrash ? 1 : 0;
  next.lost_disks += move.kind == Move::Kind::kLoseDisk ? 1 : 0;
  if (move.kind == Move::Kind::kLoseDisk) next.agreed_at_loss = state.agreed;
  const auto counts_by = static_cast<uint8_t>(replicas_.items[reaction.replica].configuration());
  if (limits_->lost_disks > 0 || limits_->agrees) next.agreed = std::max(state.agreed, counts_by);
  next.marks += move.kind == Move::Kind::kMark ? 1 : 0;
  if (reaction.check.has_value()) {
    *failure = Failure{"check", *reaction.check, {}};
    return next;
  }
  if (limits_->agrees && move.kind == Move::Kind::kRecover && counts_by < state.agreed_at_loss) {
    *failure = Failure{"members",
                       "a replica rejoins in a configuration older than one that it may have known",
                       {}};
    return next;
  }
  // If the state is unchanged, the reports are repetitions that the oracles have already checked.
  if (next == state) return next;
  next.history = Judge(state.history, reaction, failure);
  const SmallReplica::Output& output = reaction.output;
  uint8_t& read_from = next.read_from[move.replica];
  if (move.kind == Move::Kind::kCrash || move.kind == Move::Kind::kLoseDisk) read_from = 0;
  if (output.read_began) read_from = state.answered;
  if (output.answered.has_value()) {
    const auto version = static_cast<uint8_t>(output.answered->value());
    if (version < read_from && !failure->has_value()) {
      *failure = Failure{"linearizability",
                         "a read began when version " + std::to_string(read_from) +
                             " had been seen, and returned version " + std::to_string(version),
                         {}};
    }
    next.answered = std::max(next.answered, version);
    read_from = 0;
  }
  return next;
}

uint32_t StateSpace::Union(uint32_t a, uint32_t b) {
  if (a == b || IsWithin(sets_.items[b], sets_.items[a])) return a;
  MessageSet both = sets_.items[a];
  const MessageSet& more = sets_.items[b];
  both.resize(std::max(both.size(), more.size()));
  for (size_t i = 0; i < more.size(); ++i) both[i] |= more[i];
  return sets_.Number(both, both);
}

uint32_t StateSpace::Judge(uint32_t history, const Reaction& reaction,
                           std::optional<Failure>* failure) {
  if (reaction.output.told.empty()) return history;
  const std::pair known(history, reaction.number);
  if (const auto at = judged_.find(known); at != judged_.end()) return at->second;
  judge_.ClearFailure();
  ObjectTrack& track = oracles_.ledger().Of(kObject);
  track = histories_.items[history];
  for (const SmallReplica::Told& one : reaction.output.told) {
    if (const auto* report = std::get_if<Report>(&one)) {
      Tell(oracles_, *report);
    } else if (const auto* counts = std::get_if<SmallReplica::CountsBy>(&one)) {
      oracles_.OnMembers(counts->node, track, limits_->ConfigurationOf(counts->configuration));
    } else {
      oracles_.OnForgotten(std::get<SmallReplica::Forgotten>(one).node, track);
    }
  }
  StateWords words;
  Append(track, limits_->replicas, &words);
  const uint32_t next = histories_.Number(words.words(), track);
  if (judge_.failed()) {
    *failure = judge_.failure();
  } else {
    judged_.emplace(known, next);
  }
  return next;
}

// --- symmetry reduction

template <typename T>
uint32_t StateSpace::Reordered(uint8_t order, Interned<T>& items, uint32_t item) {
  items.reordered.resize(orders_.size());
  uint32_t& known = At(item, &items.reordered[order]);
  if (known != 0) return known - 1;
  StateWords words(orders_[order]);
  if constexpr (std::is_same_v<T, ObjectTrack>) {
    Append(items.items[item], limits_->replicas, &words);
  } else {
    items.items[item].AppendTo(&words);
  }
  known = keys_.Number(words.words(), {}) + 1;
  return known - 1;
}

StateSpace::State StateSpace::KeyOf(const State& state, uint8_t* its_order) {
  std::optional<State> least;
  for (uint8_t order = 0; order < orders_.size(); ++order) {
    State key = state;
    for (size_t place = 0; place < limits_->replicas; ++place) {
      key.replicas[place] = Reordered(order, replicas_, state.replicas[orders_[order][place]]);
    }
    key.messages = 0;
    key.history = Reordered(order, histories_, state.history);
    if (least.has_value() &&
        std::tie(least->replicas, least->history) <= std::tie(key.replicas, key.history)) {
      continue;
    }
    least = key;
    *its_order = order;
  }
  return *least;
}

std::vector<uint32_t> StateSpace::MessagesInKey(uint32_t messages, uint8_t order) {
  std::vector<uint32_t> in_key;
  ForEachIn(sets_.items[messages], {},
            [&](uint32_t number) { in_key.push_back(Reordered(order, messages_, number)); });
  std::sort(in_key.begin(), in_key.end());
  return in_key;
}

uint32_t StateSpace::Exchanged(uint32_t messages, uint8_t order, uint8_t to) {
  if (order == to) return messages;
  exchanged_.resize(orders_.size() * orders_.size());
  std::vector<uint32_t>& known = exchanged_[order * orders_.size() + to];
  MessageSet set;
  ForEachIn(sets_.items[messages], {}, [&](uint32_t number) {
    uint32_t& exchanged = At(number, &known);
    if (exchanged == 0) {
      SentMessage sent = messages_.items[number];
      const auto place_of = [&](ReplicaIndex replica) {
        return std::find(orders_[order].begin(), orders_[order].end(), replica) -
               orders_[order].begin();
      };
      sent.from = orders_[to][static_cast<size_t>(place_of(sent.from))];
      sent.to = orders_[to][static_cast<size_t>(place_of(sent.to))];
      StateWords words;
      sent.AppendTo(&words);
      exchanged = messages_.Number(words.words(), sent) + 1;
      // Only sender and receiver had to be exchanged: the content names no replica that only votes.
      CHECK_EQ(Reordered(order, messages_, number), Reordered(to, messages_, exchanged - 1));
    }
    Insert(exchanged - 1, &set);
  });
  return sets_.Number(set, set);
}

uint32_t StateSpace::RepliesIn(uint32_t messages) {
  MessageSet replies;
  ForEachIn(sets_.items[messages], {}, [&](uint32_t number) {
    if (std::holds_alternative<ReadReply>(message(number).message.body)) Insert(number, &replies);
  });
  return sets_.Number(replies, replies);
}

// Converts moves to text. A stored schedule consists of these texts.

std::string StateSpace::TextOf(const SentMessage& sent) const {
  return "n" + std::to_string(sent.to + 1) + " hears from n" + std::to_string(sent.from + 1) +
         ": " + ToString(sent.message);
}

std::string StateSpace::Text(const Move& move) const {
  const std::string who = "n" + std::to_string(move.replica + 1);
  switch (move.kind) {
    case Move::Kind::kAsk:
      return who + " is asked";
    case Move::Kind::kDeliver:
      return TextOf(messages_.items[move.which]);
    case Move::Kind::kSync:
      return who + " syncs";
    case Move::Kind::kMark:
      return who + " writes that its newest entry is chosen";
    case Move::Kind::kAlarm:
      return who + " loses patience";
    case Move::Kind::kCrash:
      return who + " loses power" +
             (move.which == 0 ? "" : ", keeps " + std::to_string(move.which) + " unsynced");
    case Move::Kind::kLoseDisk:
      return who + " loses its disk";
    case Move::Kind::kPutAside:
      return who + " puts aside what n" + std::to_string(move.which + 1) + " said";
    case Move::Kind::kRecover:
      return who + " asks what it has voted on";
    case Move::Kind::kRegroup:
      return who + " counts by the next members";
    case Move::Kind::kTakeOver:
      return who + " begins to take over";
    case Move::Kind::kRemove:
      return who + " removes the object";
    case Move::Kind::kSkip:
      return who + " proposes a skip value";
    case Move::Kind::kCollect:
      return who + " removes the tombstone";
  }
  return who;
}

}  // namespace paxosstore::sim
