// The large values of an object that another replica was sent last. A receiver that is slow only
// gets slower from another copy, and every question that it has left open would bring one.
#ifndef PAXOSSTORE_CORE_REPLICA_SENT_VALUES_H_
#define PAXOSSTORE_CORE_REPLICA_SENT_VALUES_H_

#include <cstdint>
#include <utility>

#include "core/base/ids.h"
#include "core/paxos/paxos_message.h"

namespace paxosstore {

struct SentValues {
  // Notes the values in `message`. False if each was sent before, in the same role.
  bool Add(const PaxosMessage& message) {
    const SentValues before = *this;
    if (message.chosen.has_value() && message.chosen->value != nullptr)
      chosen = message.chosen->entry;
    if (message.state.value != nullptr) accepted = {message.entry, message.state.accepted};
    if (message.accept_request.has_value())
      requested = {message.entry, message.accept_request->accepted};
    return *this != before;
  }
  friend bool operator==(const SentValues&, const SentValues&) = default;

  EntryId chosen;
  std::pair<EntryId, Ballot> accepted, requested;
  uint64_t asked = 0;    // the round of the first question since then; 0: none yet
  bool writing = false;  // as its last answer said
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_SENT_VALUES_H_
