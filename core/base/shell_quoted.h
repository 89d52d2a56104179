// Quotes a word for a shell, for commands that are printed to be run again.
#ifndef PAXOSSTORE_CORE_BASE_SHELL_QUOTED_H_
#define PAXOSSTORE_CORE_BASE_SHELL_QUOTED_H_

#include <string>
#include <string_view>

namespace paxosstore {

inline std::string ShellQuoted(const std::string& word) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./%+=:,@";
  if (!word.empty() && word.find_first_not_of(kPlain) == std::string::npos) return word;
  std::string quoted = "'";
  for (const char c : word) c == '\'' ? quoted += "'\\''" : quoted += c;
  return quoted + "'";
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_SHELL_QUOTED_H_
