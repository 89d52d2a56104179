// The commands that simulated clients send to keys of a type. Each type has a file here, and is
// named in forms.cc. The reference model (sim/reference) must know every form.
#ifndef PAXOSSTORE_SIM_WORKLOAD_COMMANDS_FORMS_H_
#define PAXOSSTORE_SIM_WORKLOAD_COMMANDS_FORMS_H_

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/object_state.h"
#include "sim/sim_random.h"
#include "sim/workload/commands/sizes.h"

namespace paxosstore::sim {

using Words = std::vector<std::string>;

struct Occurrence {
  std::string key;
  std::string other_key;  // of the same object and type; the same key if there is none
  std::string unique;     // differs for each request
  bool counter = false;   // the key is meant for numbers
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
// Adds the other key, for commands with a source and a target.
void AddOtherKey(const Occurrence& at, RandomStream& random, Words& words);
// Adds a time-out in seconds: long enough to meet faults, and short enough for the client.
void AddWait(const Occurrence& at, RandomStream& random, Words& words);

struct CommandForm {
  std::string_view command;  // as in the command table
  // Among the commands of its type, if the workload names none of them; 0: only if it is named.
  uint32_t weight = 0;
  // Adds what follows the key; null: nothing.
  void (*add)(const Occurrence& at, RandomStream& random, Words& words) = nullptr;
  std::string_view variant = {};  // tells several forms of a command apart
  bool places_key = false;        // `add` adds everything, also the key
};
// In a workload's mix: "set", or with its variant "set/px".
std::string NameOf(const CommandForm& form);

struct TypeForms {
  model::KeyType type = model::KeyType::kString;
  std::string_view noun;                  // "hash"
  Words (*read)(const std::string& key);  // what tells most
  std::span<const CommandForm> commands;
};

TypeForms StringForms();
TypeForms HashForms();
TypeForms ListForms();
TypeForms SetForms();
TypeForms SortedSetForms();
TypeForms StreamForms();
TypeForms TableForms();

// Commands for keys of any type, which are sent only if the mix names them.
std::span<const CommandForm> KeyForms();
// The same for commands that set, remove or report an expiry.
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

#endif  // PAXOSSTORE_SIM_WORKLOAD_COMMANDS_FORMS_H_
