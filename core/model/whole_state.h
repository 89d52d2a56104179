// The whole state of an object as one value, including its elements. Specifications, checkers and
// tests use it. A store keeps the two parts separately.
#ifndef PAXOSSTORE_CORE_MODEL_WHOLE_STATE_H_
#define PAXOSSTORE_CORE_MODEL_WHOLE_STATE_H_

#include <string>

#include "core/elements/element_overlay.h"
#include "core/model/command.h"
#include "core/model/object_state.h"

namespace paxosstore::model {

struct WholeState {
  ObjectState head;
  ElementOverlay elements;  // all elements of the object, held in memory
  friend bool operator==(const WholeState&, const WholeState&) = default;
};

Evaluation Evaluate(const Command& command, WholeState& state);

// Returns an encoding of what clients can observe of `state`: two states have equal bytes if and
// only if no command can distinguish them. The ids of collections do not matter. For an object
// without collections the result is Encode(state.head). This function and the next one require that
// all keys have the plain layout, as they do without SetNextEntry.
std::string ObservableBytes(const WholeState& state);

// Returns a human-readable description, such as: k = "v", h = {a: "1"}. Returns "no key" if there
// are no keys.
std::string InWords(const WholeState& state);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_WHOLE_STATE_H_
