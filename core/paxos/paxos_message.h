// The one message of the Paxos protocol (DESIGN section "Paxos: one state, one message").
#ifndef PAXOSSTORE_CORE_PAXOS_PAXOS_MESSAGE_H_
#define PAXOSSTORE_CORE_PAXOS_PAXOS_MESSAGE_H_

#include <optional>
#include <string>

#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"

namespace paxosstore {

// What a sender reports about its own state. It may leave out the value if it believes that the
// receiver holds the value accepted at that ballot. A receiver that does not hold it ignores the
// accepted part.
struct SentState {
  Ballot promised;
  Ballot accepted;
  ValuePtr value;  // null although accepted is not none: "you have it"
  friend bool operator==(const SentState& a, const SentState& b) {
    return a.promised == b.promised && a.accepted == b.accepted && SameValue(a.value, b.value);
  }
};

// A chosen entry. The sender may leave out `value` if it believes that the receiver has accepted at
// `ballot`.
struct SentChosen {
  EntryId entry;
  Ballot ballot;  // a ballot at which it was chosen; none if the sender does not know one (then
                  // value is set)
  ValuePtr value;
};

// "My writes have been passed over since this entry: propose nothing for so long." It matters only
// for who writes next (core/replica/requests/fairness.h).
struct EntryClaim {
  // This is 0 if the sender is evaluating a long write. Such a claim precedes all others.
  EntryId since;
  uint32_t pause_us = 0;
  friend bool operator==(const EntryClaim&, const EntryClaim&) = default;
};

// The one message of the protocol: "this is my state, and this is what I believe yours is" (DESIGN
// section "Paxos").
struct PaxosMessage {
  std::string object;
  EntryId entry;    // what `state`, `view` and `accept_request` are about; 0: only `chosen` matters
  SentState state;  // S[X][X], durable at the sender
  SentState view;   // S[X][Y]: ballots only, never a value
  // An accept request: {b, b, v} asks the receiver to accept v at ballot b. The sender's own vote
  // is not durable yet, so the request says nothing about the sender's state.
  std::optional<SentState> accept_request;
  // An entry that the sender knows to be chosen: the one before `entry`, or a newer one if the
  // receiver is behind.
  std::optional<SentChosen> chosen;
  // Comes alone. A program that does not know claims sees a message that says nothing.
  std::optional<EntryClaim> claim;
};

inline size_t ValueBytes(const ValuePtr& value) {
  return value == nullptr ? 0 : value->payload.size() + value->effects.size();
}

// The size of all values in the message.
inline size_t ValueBytes(const PaxosMessage& message) {
  return ValueBytes(message.state.value) +
         (message.accept_request.has_value() ? ValueBytes(message.accept_request->value) : 0) +
         (message.chosen.has_value() ? ValueBytes(message.chosen->value) : 0);
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOS_PAXOS_MESSAGE_H_
