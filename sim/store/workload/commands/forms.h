// The commands that simulated clients send to keys of a type. Each type has a file here, and is
// named in forms.cc. The reference model (sim/store/reference) must know every form.
#ifndef PAXOSSTORE_SIM_STORE_WORKLOAD_COMMANDS_FORMS_H_
#define PAXOSSTORE_SIM_STORE_WORKLOAD_COMMANDS_FORMS_H_

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/object_state.h"
#include "sim/kernel/sim_random.h"
#include "sim/store/workload/commands/sizes.h"

namespace paxosstore::sim {

using Words = std::vector<std::string>;

struct Occurrence {
  std::string key;
  // Another key of the same object and type, or `key` itself if there is none.
  std::string other_key;
  std::string unique;    // a text that differs for each request
  bool counter = false;  // True if the key is meant to hold a number.
  Sizes sizes = {};
};

// Returns the name of field or member number `place`, which ends with `kind` and that number.
std::string ElementName(const Occurrence& at, char kind, uint64_t place);
// Draws a value that begins with `at.unique`.
std::string DrawValue(const Occurrence& at, RandomStream& random);
// Draws how many elements one command names; at least 1.
uint64_t DrawBatchSize(const Occurrence& at, RandomStream& random);
// Draws an index into a collection, which is negative in half of the cases.
std::string DrawIndex(const Occurrence& at, RandomStream& random);
// These add one member, or a batch of members, of a set or a sorted set.
void AddMember(const Occurrence& at, RandomStream& random, Words& words);
void AddMembers(const Occurrence& at, RandomStream& random, Words& words);
// Adds the other key, for commands with a source and a target.
void AddOtherKey(const Occurrence& at, RandomStream& random, Words& words);
// Adds a time-out in seconds: long enough to meet faults, and short enough for the client.
void AddWait(const Occurrence& at, RandomStream& random, Words& words);

struct CommandForm {
  std::string_view command;  // the name in the command table
  // The default weight among the commands of the same type. It applies if the workload's mix names
  // none of them. A form with weight 0 is sent only if the mix names it.
  uint32_t weight = 0;
  // Appends the arguments that follow the key. Null if there are none.
  void (*add)(const Occurrence& at, RandomStream& random, Words& words) = nullptr;
  std::string_view variant = {};  // distinguishes several forms of one command
  bool places_key = false;        // If true, `add` appends all arguments, including the key.
};
// Returns the name of the form in a workload's mix: "set", or with a variant "set/px".
std::string NameOf(const CommandForm& form);

struct TypeForms {
  model::KeyType type = model::KeyType::kString;
  // Returns the read command that reveals the most about a key of this type.
  Words (*read)(const std::string& key);
  std::span<const CommandForm> commands;
};

TypeForms StringForms();
TypeForms HashForms();
TypeForms ListForms();
TypeForms SetForms();
TypeForms SortedSetForms();
TypeForms StreamForms();
TypeForms TableForms();

// Returns the commands for keys of any type. They are sent only if the mix names them.
std::span<const CommandForm> KeyForms();
// Like KeyForms, but returns the commands that set, remove or report an expiry.
std::span<const CommandForm> KeyExpiryForms();
// Commands that give a string an expiry, and the commands of clients that compete for a lock.
std::span<const CommandForm> StringExpiryForms();
std::span<const CommandForm> LockForms();

// Returns true if one of `forms` has this name in a mix.
bool HasForm(std::span<const CommandForm> forms, std::string_view name);
// Returns true if the name in a mix is that of a command for keys of any type.
bool IsForAnyType(std::string_view name);

// All forms that can be sent to keys of each type, in the order of model::KeyType.
std::span<const TypeForms> AllForms();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORKLOAD_COMMANDS_FORMS_H_
