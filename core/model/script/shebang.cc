#include "core/model/script/shebang.h"

#include <algorithm>
#include <vector>

#include "absl/strings/str_split.h"
#include "core/model/errors.h"

namespace paxosstore::model {
namespace {

// These flags are accepted, but have no effect in this store.
constexpr std::string_view kAllowances[] = {"allow-oom", "allow-stale", "no-cluster",
                                            "allow-cross-slot-keys"};

void ParseFlags(std::string_view flags, Shebang& shebang) {
  const std::vector<std::string> words =
      absl::StrSplit(absl::string_view(flags.data(), flags.size()), ',', absl::SkipEmpty());
  for (const std::string& flag : words) {
    if (flag == "no-writes") {
      shebang.read_only = true;
    } else if (std::ranges::find(kAllowances, flag) == std::end(kAllowances)) {
      shebang.error = "ERR Unexpected flag in script shebang: " + Quotable(flag);
    }
  }
}

}  // namespace

Shebang ParseShebang(std::string_view source) {
  if (!source.starts_with("#!")) return {source, false, {}};
  const size_t end = source.find('\n');
  if (end == std::string_view::npos) return {{}, false, "ERR Invalid script shebang"};
  Shebang shebang{source.substr(end), false, {}};
  const std::vector<std::string> words =
      absl::StrSplit(absl::string_view(source.data() + 2, end - 2), ' ', absl::SkipEmpty());
  if (words.empty() || words[0] != "lua") {
    shebang.error = "ERR Unexpected engine in script shebang: #!" +
                    Quotable(words.empty() ? std::string() : words[0]);
    return shebang;
  }
  constexpr std::string_view kFlags = "flags=";
  for (size_t i = 1; i < words.size(); ++i) {
    const std::string_view word = words[i];
    if (word.starts_with(kFlags)) {
      ParseFlags(word.substr(kFlags.size()), shebang);
    } else {
      shebang.error = "ERR Unknown lua shebang option: " + Quotable(word);
    }
  }
  return shebang;
}

}  // namespace paxosstore::model
