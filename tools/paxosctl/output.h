// Formats and prints the output of paxosctl: text tables, sizes, names and lines of JSON.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_OUTPUT_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_OUTPUT_H_

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_format.h"
#include "core/runtime/system.h"

namespace paxosstore::admin {

// Print and PrintError write text, formatted as by absl::StrFormat, to the standard output and to
// the standard error stream.
template <typename... Args>
void Print(System& system, const absl::FormatSpec<Args...>& format, const Args&... args) {
  system.console().Print(absl::StrFormat(format, args...));
}
template <typename... Args>
void PrintError(System& system, const absl::FormatSpec<Args...>& format, const Args&... args) {
  system.console().PrintError(absl::StrFormat(format, args...));
}

// A table whose columns are as wide as necessary. Columns of numbers are aligned to the right.
class TextTable {
 public:
  explicit TextTable(std::vector<std::string> titles) { rows_.push_back(std::move(titles)); }
  // Appends a row. REQUIRES: `cells` has one cell for each title.
  void Add(std::vector<std::string> cells) { rows_.push_back(std::move(cells)); }
  std::string Text() const;

 private:
  std::vector<std::vector<std::string>> rows_;
};

// Formats a size: 1234567 becomes "1.2 MiB".
std::string Size(uint64_t bytes);
// Formats a client-supplied name on one line. Invisible characters are escaped, as in \x1f.
std::string Printable(std::string_view name);
// Formats `json` on one line. Invalid UTF-8 in names is replaced.
std::string JsonLine(const nlohmann::ordered_json& json);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_OUTPUT_H_
