// The grammar of all commands, from which simulated clients and the differential tests draw their
// requests. Its text is in data.grammar and server.grammar, and README.md describes the notation.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_FORMS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_FORMS_H_

#include <paxsim/sim_random.h>

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/object_state.h"
#include "sim/store/clients/workload/commands/sizes.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

using Words = std::vector<std::string>;
struct CommandPattern;

// One line of the grammar: a command, and a way to draw its arguments.
struct CommandForm {
  std::string name;  // the name in WorkloadSpec::mix, such as "set" or "set/px"
  std::string section;
  // The default relative probability of the form in its section. A data command with weight 0 is
  // sent only if the mix names it.
  uint32_t weight = 0;
  std::string note;  // the text after "->"
  std::shared_ptr<const CommandPattern> pattern;
};

// The context in which the arguments of one command are drawn.
struct Occurrence {
  std::string key = {};
  std::string other_key = {};  // a second key of the same object, which may equal `key`
  std::string unique = {};     // a text unique to this request, used in written values
  bool counter = false;        // True if the key is meant to hold numbers.
  Sizes sizes = {};
  // The chance that a choice takes a boundary or invalid alternative, if it has one.
  Ratio unusual = {};
  // Replacements for rules, by name: the rule then stands for one of these words.
  std::map<std::string, Words, std::less<>> bound = {};
  model::KeyType type = model::KeyType::kString;  // the type of the value that RESTORE creates
};

struct DrawnCommand {
  Words words;           // the command's name and its arguments
  bool invalid = false;  // True if an alternative was taken that the grammar marks as invalid.
};

// Returns all forms, in the order of the grammar.
std::span<const CommandForm> AllForms();
// Returns the forms of one section. REQUIRES: the section exists.
std::span<const CommandForm> FormsOf(std::string_view section);
// Returns the first form with this name, or null.
const CommandForm* FindForm(std::string_view name);

// Returns the name of the section with the main commands of a data type.
std::string_view SectionOf(model::KeyType type);
// Returns all forms that can be sent to a key of this type, including those for any type.
std::span<const CommandForm* const> FormsFor(model::KeyType type);
// Returns true if FormsFor(type) has a form with this name.
bool HasForm(model::KeyType type, std::string_view name);
// Returns true if the form with this name applies to keys of any type.
bool IsForAnyType(std::string_view name);

// Draws one of `forms` in proportion to its weight. A form without a weight counts as 1.
const CommandForm& DrawForm(std::span<const CommandForm> forms, RandomStream& random);
// Draws a command line of this form.
DrawnCommand DrawCommand(const CommandForm& form, const Occurrence& at, RandomStream& random);
// Draws a command line that probably has boundary values or mistakes: either those that the grammar
// lists, or an argument that is missing, surplus, replaced or in lower case.
Words DrawUnusual(const CommandForm& form, Occurrence at, RandomStream& random);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_FORMS_H_
