// The reference model: the sequential specification against which histories are checked. It shares
// no evaluation code with core/model, so that a mistake there is not also made here.
//
// Some commands have several right outcomes: SPOP takes any member, and a key whose deadline is
// near may or may not have expired. So the model keeps all states that are possible after the
// replies so far. Nearly always that is a single state.
#ifndef PAXOSSTORE_SIM_STORE_REFERENCE_REFERENCE_H_
#define PAXOSSTORE_SIM_STORE_REFERENCE_REFERENCE_H_

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "sim/store/reference/matching.h"
#include "sim/store/reference/state.h"
#include "sim/store/reference/time_bounds.h"

namespace paxosstore::sim::reference {

struct CommandView {
  std::string_view name;  // in lower case
  std::span<const std::string> args;
};

// Commands that are executed as one atomic step, and what is known about their execution.
struct Step {
  std::vector<CommandView> commands;
  // The replies that the client has seen, one for each command. Null if it got no answer.
  const std::vector<model::Reply>* replies = nullptr;
  Transport transport = Transport::kDirect;
  TimeBounds time = {};
};

// The states in which an object may be, in ascending order.
struct Possibilities {
  std::vector<State> states = {State()};  // by default an object that was never written

  friend bool operator==(const Possibilities&, const Possibilities&) = default;
};
bool operator<(const Possibilities& a, const Possibilities& b);

enum class Fit : uint8_t {
  kFits,
  // No possible state gives these replies, or the model does not know one of the commands.
  kContradicts,
  // The step has more possible outcomes than the model can list.
  kUndecidable,
};

// Executes `step` in each state of `*object`. If it fits, `*object` gets the states that are
// possible afterwards; otherwise it is unchanged.
Fit Apply(const Step& step, Possibilities* object);
// Returns replies that `step` could rightly have got, for the explanation of a contradiction.
std::vector<model::Reply> RightReplies(const Step& step, const Possibilities& object);

// Returns false if the model lacks the command, its options or its script. The arguments for a
// table depend on its columns, so only Apply can reject those.
bool IsKnown(const CommandView& command);
// Returns false if the command cannot change any state, except by removing expired keys.
bool MayWrite(std::string_view name);
// Returns true if the command may set a deadline, or otherwise needs the time.
bool UsesTime(const CommandView& command);
// Returns true if more than one state may be possible after the command.
bool MayBranch(const CommandView& command);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_REFERENCE_REFERENCE_H_
