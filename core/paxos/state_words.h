// The state of a pure part as a row of numbers. States with equal rows behave the same from then
// on. Used to compare states, and to recognise a state that occurred before.
//
// Replicas that nothing distinguishes are interchangeable. A row can be written with their places
// exchanged, so that two states that differ only in this have one row in common.
#ifndef PAXOSSTORE_CORE_PAXOS_STATE_WORDS_H_
#define PAXOSSTORE_CORE_PAXOS_STATE_WORDS_H_

#include <array>
#include <cstdint>
#include <vector>

#include "core/base/imports.h"
#include "core/paxos/acceptor_state.h"
#include "core/paxos/group.h"
#include "core/paxos/paxos_message.h"

namespace paxosstore {

class StateWords {
 public:
  // `places[i]` is the replica at place i. Nodes are numbered from 1.
  using Places = std::array<uint8_t, kReplicasMax>;
  static constexpr Places kAsTheyAre = {0, 1, 2, 3, 4};

  explicit StateWords(const Places& places = kAsTheyAre) : places_(places) {
    for (uint8_t i = 0; i < places.size(); ++i) place_of_[places[i]] = i;
  }

  void Add(uint64_t word) { words_.push_back(word); }
  template <typename Tag, typename Rep>
  void Add(Id<Tag, Rep> id) {
    Add(uint64_t{id.value()});
  }
  void Add(NodeId node) {
    const uint32_t number = node.value();
    Add(uint64_t{number == 0 || number > kReplicasMax ? number : place_of_[number - 1] + 1u});
  }
  void Add(Ballot ballot) {
    Add(ballot.round);
    Add(ballot.replica);
  }
  void Add(ProposalId id) {
    Add(id.proposer);
    Add(id.incarnation);
    Add(id.number);
  }
  // Adds the id and the content: in two different runs, two different values may have the same id.
  void Add(const ValuePtr& value) {
    Add(value == nullptr ? ProposalId() : value->id);
    if (value != nullptr) Add(HashOfName(value->payload));
  }
  void Add(const AcceptorState& state) { AddState(state); }
  void Add(const SentState& state) { AddState(state); }
  // Calls `add(i)` for each replica of the group, in the order of their places.
  template <typename F>
  void ForEach(const Group& group, F add) {
    for (uint8_t place = 0; place < group.size; ++place) add(ReplicaIndex{places_[place]});
  }

  const std::vector<uint64_t>& words() const { return words_; }

 private:
  template <typename State>
  void AddState(const State& state) {
    Add(state.promised);
    Add(state.accepted);
    Add(state.value);
  }

  Places places_;
  Places place_of_{};
  std::vector<uint64_t> words_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOS_STATE_WORDS_H_
