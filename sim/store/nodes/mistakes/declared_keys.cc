#include "sim/store/nodes/mistakes/declared_keys.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "absl/strings/escaping.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "sim/store/nodes/mistakes/raw_connection.h"

namespace paxosstore::sim {
namespace {

constexpr const char* kKeysBesidePrefixes[] = {"a",    "a:",    "a:1", "a:2", "a:3", "a:4",   "a:x",
                                               "a:x1", "a:{c}", "a;",  "b",   "b1",  "{a:x}c"};

std::optional<std::string> DeclaredPrefixOf(const std::vector<std::string>& prefixes,
                                            const std::string& key) {
  const std::string from_tag = key.substr(key.find('{') + 1);
  for (const std::string& prefix : prefixes) {
    if (from_tag.starts_with(prefix)) return prefix;
  }
  return std::nullopt;
}

}  // namespace

std::string DeclaredKeys::DrawDeclarations(RandomStream& random) {
  const std::vector<std::string> choices[] = {{}, {}, {"a:"}, {"a:", "b"}, {"a:x"}, {"b"}, {""}};
  const std::vector<std::string>& requested = choices[random.Below(std::size(choices))];
  is_refused_ = std::ranges::any_of(keys_, [&](const std::string& key) {
    return DeclaredPrefixOf(prefixes_, key) != DeclaredPrefixOf(requested, key);
  });
  if (!is_refused_) prefixes_ = requested;
  // Database 1 is one object in any case, so its key prevents no change.
  std::string text = random.Below(2) == 0 ? "{ " : "{ databases: 1 ";
  for (const std::string& prefix : requested)
    text += prefix.empty() ? "databases: 0 " : "prefixes: '" + prefix + "' ";
  return text + "}";
}

std::string DeclaredKeys::AwaitDecision() {
  const std::string state =
      absl::StrCat("single_objects_state:", is_refused_ ? "refused" : "agreed");
  std::string reads, expected, flaw;
  for (const char* key : kKeysBesidePrefixes) {
    absl::StrAppend(&reads, "EXISTS ", key, "\r\n");
    absl::StrAppend(&expected, ":", keys_.count(key), "\r\n");
  }
  for (int attempt = 0; attempt < 50; ++attempt, desk_.Sleep(Milliseconds(200))) {
    flaw = "INFO lacks " + state;
    if (!absl::StrContains(Send("INFO consensus\r\n"), state)) continue;
    const std::string found = Send(reads);
    if (found.starts_with(expected)) return "";
    flaw = absl::CHexEscape("EXISTS answers " + found + " instead of " + expected);
  }
  return flaw;
}

// Few keys stay, so that many changes of the declarations are possible.
bool DeclaredKeys::ChangeKeys(RandomStream& random) {
  keys_.clear();
  std::string writes, expected;
  for (const char* key : kKeysBesidePrefixes) {
    const bool stays = random.Below(10) == 0;
    if (stays) keys_.insert(key);
    absl::StrAppend(&writes, "SET ", key, " v\r\n", stays ? "EXISTS " : "DEL ", key, "\r\n");
    expected += "+OK\r\n:1\r\n";
  }
  return Send(writes + "SELECT 1\r\nSET a: v\r\n").starts_with(expected);
}

std::string DeclaredKeys::Send(const std::string& commands) {
  const std::unique_ptr<EventLoop> loop = desk_.system().NewLoop();
  RawConnection link(loop.get(), address_);
  link.Send(commands + "QUIT\r\n");
  link.AwaitEnd(Seconds(10));
  return link.received;
}

}  // namespace paxosstore::sim
