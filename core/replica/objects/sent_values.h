// Tracks which large values of an object were last sent to another replica. A duplicate only makes
// a slow receiver slower, and without this record each unanswered query would cause one.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_SENT_VALUES_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_SENT_VALUES_H_

#include <cstdint>
#include <utility>

#include "core/base/ids.h"
#include "core/paxos/paxos_message.h"

namespace paxosstore {

struct SentValues {
  // Records the values in `message` as sent. Returns true if any of them is new, that is, differs
  // from the one last sent in the same role: as the chosen value, as the sender's accepted value,
  // or in an accept request.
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
  // The id of the first query sent to the other replica after the last large value; 0 if none. A
  // reply to that query shows that the value has arrived or is lost.
  uint64_t asked = 0;
  // True if the receiver's last reply said that it is still writing a large value to its disk.
  bool writing = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_SENT_VALUES_H_
