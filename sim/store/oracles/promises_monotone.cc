// Oracle "promises monotone": for each node and object, the entry and its promised and accepted
// ballots never decrease, in memory, on the platter and across restarts. A node accepts only at the
// ballot that it has just promised.
#include <utility>

#include "sim/store/oracles/oracle.h"

namespace paxosstore::sim {
namespace {

class PromisesMonotone final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kVotes;
  using Oracle::Oracle;

  void OnState(NodeId node, const ObjectTrack& object, EntryId entry,
               const AcceptorState& state) override {
    tally().Judged();
    const NodeTrack& track = object.nodes[IndexOf(node)];
    if (entry.value() <= track.known_chosen) {
      FailAt(object, entry, node,
             "state changed although the entry is known to be chosen" +
                 ExpectedAndSeen("no vote up to entry " + std::to_string(track.known_chosen),
                                 ToString(state)));
    }
    if (entry.value() < track.memory_entry) {
      FailAt(object, entry, node,
             "state changed after entry " + std::to_string(track.memory_entry) +
                 ExpectedAndSeen("no vote in an earlier entry", ToString(state)));
    }
    if (entry.value() == track.memory_entry &&
        (state.promised < track.memory_promised || state.accepted < track.memory_accepted)) {
      FailAt(object, entry, node,
             "memory went back" + ExpectedAndSeen("at least m=" + ToString(track.memory_promised) +
                                                      " n=" + ToString(track.memory_accepted),
                                                  ToString(state)));
    }
    const Ballot before = entry.value() == track.memory_entry ? track.memory_accepted : Ballot{};
    // A vote for a skip value may be inherited from the default object, with a later promise.
    const bool inherited = state.value != nullptr && state.value->skips();
    if (state.accepted != before && state.accepted != state.promised && !inherited) {
      FailAt(
          object, entry, node,
          "accepted below the promise" +
              ExpectedAndSeen("an accept at ballot " + ToString(state.promised), ToString(state)));
    }
  }

  void OnChosen(NodeId node, const ObjectTrack& object, EntryId entry, const Value&) override {
    const NodeTrack& track = object.nodes[IndexOf(node)];
    if (entry.value() <= track.known_chosen) {
      FailAt(object, entry, node,
             "learnt as chosen after entry " + std::to_string(track.known_chosen));
    }
  }

  void OnDurableVote(NodeId node, const ObjectTrack& object, EntryId entry, Ballot promised,
                     Ballot accepted) override {
    CheckPromise(node, object, entry, promised);
    if (!accepted.IsNone()) CheckAccept(node, object, entry, accepted);
  }

  void OnRecovered(NodeId node, const ObjectTrack& object, const LogState& state) override {
    const EntryId chosen = state.chosen;
    const NodeTrack& track = object.nodes[IndexOf(node)];
    if (chosen.value() < track.durable_chosen) {
      FailAt(object, chosen, node,
             "recovered, although the platter knew entry " + std::to_string(track.durable_chosen) +
                 " to be chosen");
    }
    CheckPromise(node, object, chosen.Next(), state.pending.promised);
    CheckAccept(node, object, chosen.Next(), state.pending.accepted);
    for (uint64_t e = chosen.value() + 2; e <= object.entries.size(); ++e) {
      if (!object.entries[e - 1].durable_promise[IndexOf(node)].IsNone()) {
        FailAt(object, EntryId(e), node,
               "the platter's promise was not recovered" +
                   ExpectedAndSeen(
                       "promise " + ToString(object.entries[e - 1].durable_promise[IndexOf(node)]),
                       "a log that ends at entry " + ToString(chosen.Next())));
      }
    }
  }

 private:
  void CheckPromise(NodeId node, const ObjectTrack& object, EntryId entry, Ballot promised) {
    tally().Judged();
    const Ballot known = object.At(entry).durable_promise[IndexOf(node)];
    if (promised < known) {
      FailAt(
          object, entry, node,
          "the platter's promise went back from " + ToString(known) + " to " + ToString(promised));
    }
  }

  void CheckAccept(NodeId node, const ObjectTrack& object, EntryId entry, Ballot accepted) {
    const Ballot known = object.At(entry).DurableAccept(node);
    if (accepted < known) {
      FailAt(
          object, entry, node,
          "the platter's accept went back from " + ToString(known) + " to " + ToString(accepted));
    }
  }

  void FailAt(const ObjectTrack& object, EntryId entry, NodeId node, std::string what) {
    Fail(object.name + " entry " + ToString(entry) + " on node " + ToString(node) + ": " +
         std::move(what));
  }
};
STORE_ORACLE(PromisesMonotone, "promises monotone",
             "A replica's promise, accepted value and chosen version never go back, even across "
             "restarts. It accepts only at the ballot that it has promised.");

}  // namespace
}  // namespace paxosstore::sim
