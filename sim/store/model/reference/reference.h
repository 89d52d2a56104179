// The reference model: the sequential specification against which histories are checked. It shares
// no evaluation code with core/model, so that a mistake there is not also made here.
//
// Some commands have several right outcomes: SPOP takes any member, and a key whose deadline is
// near may or may not have expired. So the model keeps all states that are possible after the
// replies so far. Nearly always that is a single state.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_REFERENCE_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_REFERENCE_H_

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/store/model/reference/replies.h"
#include "sim/store/model/reference/state.h"
#include "sim/store/model/reference/time_bounds.h"

namespace paxosstore::sim::reference {

struct CommandView {
  std::string_view name;  // the command's name, in lower case
  std::span<const std::string> args;
};

// Commands that are executed as one atomic step, and what is known about their execution.
struct Step {
  std::vector<CommandView> commands;
  // The replies that the client has seen, one for each command. Null if it got no answer.
  const std::vector<model::Reply>* replies = nullptr;
  Transport transport = Transport::kDirect;
  TimeBounds time = {};
  // False if the object is known to be neither a declared prefix nor a database.
  bool may_be_declared = true;
};

// The set of all states in which an object may be after the replies so far, sorted.
struct Possibilities {
  // The possible states. The default is the single state of an object that was never written.
  std::vector<State> states = {State()};

  friend bool operator==(const Possibilities&, const Possibilities&) = default;
};
bool operator<(const Possibilities& a, const Possibilities& b);

enum class Fit : uint8_t {
  kFits,
  // The step's replies are impossible in every possible state of the object, or the model does not
  // support one of the commands.
  kContradicts,
  // The step has more possible outcomes than the model can list.
  kUndecidable,
};

// Executes the commands of `step` in each possible state in `*object`, and checks their replies. If
// the result is kFits, `*object` becomes the set of states that are possible afterwards; otherwise
// it is unchanged. If `executions` is not null, it is incremented for each state and choice tried.
Fit Apply(const Step& step, Possibilities* object, uint64_t* executions = nullptr);
// Returns one correct list of replies to `step`, for the error message about wrong replies.
std::vector<model::Reply> RightReplies(const Step& step, const Possibilities& object);

// Returns true if the model knows the command. It knows all data commands with any arguments, but
// only the scripts of scripts.h.
bool IsKnown(const CommandView& command);
// Returns true if the command `name` can modify keys, other than by removing expired ones. An
// unknown command counts as a write.
bool MayWrite(std::string_view name);
// Returns true if the command may set an expiry time, or otherwise needs the current time.
bool UsesTime(const CommandView& command);
// Returns true if the command may be nondeterministic, like SPOP or a command that sets an expiry,
// so that several states are possible afterwards.
bool MayBranch(const CommandView& command);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_REFERENCE_H_
