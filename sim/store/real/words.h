// Converts parsed commands back to the words that a Redis client sends.
#ifndef PAXOSSTORE_SIM_STORE_REAL_WORDS_H_
#define PAXOSSTORE_SIM_STORE_REAL_WORDS_H_

#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/model/command_table.h"

namespace paxosstore::paxsim::real {

inline std::vector<std::string> WordsOf(const model::Command& command) {
  std::vector<std::string> words{std::string(command.spec->name)};
  words.insert(words.end(), command.args.begin(), command.args.end());
  return words;
}

// Returns the command as human-readable text, such as "get k0".
inline std::string Text(const model::Command& command) {
  std::string text(command.spec->name);
  for (const std::string& arg : command.args) text += " " + arg;
  return text;
}

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_WORDS_H_
