// The command forms (a command with a way to draw its arguments) that simulated clients send. Each
// data type has a file in this directory and is listed in forms.cc. The reference model
// (sim/store/model/reference) must support every form.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_FORMS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_FORMS_H_

#include <paxsim/sim_random.h>

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/object_state.h"
#include "sim/store/clients/workload/commands/sizes.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

using Words = std::vector<std::string>;

// The context in which the arguments of one command are drawn.
struct Occurrence {
  std::string key;
  // A second key for commands that take two. It has the same object and type as `key`, and equals
  // `key` if there is no such key.
  std::string other_key;
  std::string unique;    // a text unique to this request, used in written values
  bool counter = false;  // True if the key is meant to hold a number.
  Sizes sizes = {};
};

// Returns the name of the hash field or set member with index `place`: a padding prefix, the letter
// `kind`, and the index, as in "m3".
std::string ElementName(const Occurrence& at, char kind, uint64_t place);
// Draws a value to write. It begins with `at.unique`, and is sometimes padded (Sizes::value_bytes).
std::string DrawValue(const Occurrence& at, RandomStream& random);
// Draws the number of fields, members or elements for one command; at least 1.
uint64_t DrawBatchSize(const Occurrence& at, RandomStream& random);
// Draws an index into a collection, which is negative in half of the cases.
std::string DrawIndex(const Occurrence& at, RandomStream& random);
// Appends the name of a random member of a set or sorted set to the command `words`.
void AddMember(const Occurrence& at, RandomStream& random, Words& words);
// Appends the names of one or more random members to the command `words`.
void AddMembers(const Occurrence& at, RandomStream& random, Words& words);
// Appends `at.other_key` to the command `words`, for commands that take two keys.
void AddOtherKey(const Occurrence& at, RandomStream& random, Words& words);
// Appends a random timeout for a blocking command to `words`, from 0.01 to 0.09 seconds. That is
// long enough to overlap faults, and shorter than the client's own timeout.
void AddWait(const Occurrence& at, RandomStream& random, Words& words);

// A command together with a way to draw its arguments.
struct CommandForm {
  std::string_view command;  // the command's name in lower case, such as "hset"
  // The default relative probability of this form among the forms of its data type. It applies if
  // WorkloadSpec::mix names none of them. A form with weight 0 is sent only if the mix names it.
  uint32_t weight = 0;
  // Appends the random arguments that follow the key to `words`. Null if the command has none.
  void (*add)(const Occurrence& at, RandomStream& random, Words& words) = nullptr;
  // A suffix that distinguishes several forms of one command, such as "px" in "set/px". It may be
  // empty.
  std::string_view variant = {};
  bool places_key = false;  // If true, `add` appends all arguments, including the key.
};
// Returns the name by which WorkloadSpec::mix refers to the form: "set", or with a variant
// "set/px".
std::string NameOf(const CommandForm& form);

// The commands for keys of one data type.
struct TypeForms {
  model::KeyType type = model::KeyType::kString;
  // Returns the command that reads the whole value of `key`, such as HGETALL for a hash.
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

// Returns the commands that apply to keys of any type, such as TYPE and RENAME. They are sent only
// if WorkloadSpec::mix names them.
std::span<const CommandForm> KeyForms();
// Returns the commands that set, remove or report the expiry of a key of any type. They are sent
// only if WorkloadSpec::mix names them.
std::span<const CommandForm> KeyExpiryForms();
// Returns the string commands that also set an expiry, such as SETEX.
std::span<const CommandForm> StringExpiryForms();
// Returns the commands with which clients acquire, extend and release a lock.
std::span<const CommandForm> LockForms();

// Returns true if NameOf returns `name` for one of `forms`.
bool HasForm(std::span<const CommandForm> forms, std::string_view name);
// Returns true if `name` (see NameOf) denotes a command that applies to keys of any type.
bool IsForAnyType(std::string_view name);

// Returns, for each data type, all forms that can be sent to its keys, indexed by model::KeyType.
std::span<const TypeForms> AllForms();

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_FORMS_H_
