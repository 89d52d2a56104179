// DEL, UNLINK, EXISTS, TOUCH, TYPE.
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/model/change_counts.h"
#include "core/model/commands/families.h"
#include "core/model/key_versions.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

// Also evaluates UNLINK, which does not differ from DEL here.
Reply EvaluateDel(const Command& command, Keyspace& keys) {
  int64_t removed = 0;
  for (const std::string& key : command.args) removed += keys.Erase(key) ? 1 : 0;
  return Reply::Integer(removed);
}

// Also evaluates TOUCH, because access times are not tracked. A key named twice counts twice.
Reply EvaluateExists(const Command& command, Keyspace& keys) {
  int64_t found = 0;
  for (const std::string& key : command.args) found += keys.Find(key) != nullptr ? 1 : 0;
  return Reply::Integer(found);
}

Reply EvaluateType(const Command& command, Keyspace& keys) {
  const KeyEntry* entry = keys.Find(command.args[0]);
  return Reply::Simple(entry == nullptr ? "none" : std::string(ToString(entry->type)));
}

// Evaluates the internal command LookAt (command.h). Like any command, it first removes the key if
// it has expired.
Reply EvaluateLookAt(const Command& command, Keyspace& keys) {
  const KeyEntry* const entry = keys.Find(command.args[0]);
  std::string content = entry == nullptr ? "" : WatchedContent(keys.state(), *entry);
  if (IsDeclaredObject(keys.ObjectOf(command.args[0])))
    content = WithChangeCount(std::move(content), keys.elements());
  return Reply::Bulk(std::move(content));
}

Reply EvaluateListKeys(const Command& command, Keyspace& keys) {
  const auto most = static_cast<size_t>(ParseInt64(command.args[2]).value_or(0));
  std::vector<Reply> items;
  Keyspace::Found found = keys.FindFrom(command.args[1], most);
  for (auto& [key, type] : found.keys) {
    items.push_back(Reply::Bulk(std::move(key)));
    items.push_back(Reply::Bulk(std::string(ToString(type))));
  }
  if (found.rest.has_value()) items.push_back(Reply::Bulk(*std::move(found.rest)));
  return Reply::Array(std::move(items));
}

Reply EvaluateCountKeys(const Command&, Keyspace& keys) {
  return Reply::Integer(static_cast<int64_t>(keys.size()));
}

Reply EvaluateClear(const Command&, Keyspace& keys) {
  keys.Clear();
  return Reply::Ok();
}

}  // namespace

Command LookAt(std::string key) {
  static constexpr CommandSpec kSpec = {"(content of a key)",
                                        2,
                                        kRead,
                                        1,
                                        1,
                                        1,
                                        CommandGroup::kGeneric,
                                        "0.3.0",
                                        "Returns the content",
                                        EvaluateLookAt};
  return {&kSpec, {std::move(key)}};
}

bool IsLookAt(const Command& command) { return command.spec->evaluate == EvaluateLookAt; }

Command ListKeys(std::string object, std::string from, uint64_t most) {
  static constexpr CommandSpec kSpec = {
      "(keys of an object)", 4, kRead, 1, 1, 1, CommandGroup::kGeneric, "0.3.0", "Returns all keys",
      EvaluateListKeys};
  return {&kSpec, {std::move(object), std::move(from), std::to_string(most)}};
}

Command ClearObject(std::string object) {
  static constexpr CommandSpec kSpec = {
      "(clear an object)", 2, kWrite, 1, 1, 1, CommandGroup::kGeneric, "0.3.0", "Removes all keys",
      EvaluateClear};
  return {&kSpec, {std::move(object)}};
}

Command CountKeysOf(std::string object) {
  static constexpr CommandSpec kSpec = {
      "(size of an object)", 2, kRead, 1, 1, 1, CommandGroup::kGeneric, "1.0.0", "Counts all keys",
      EvaluateCountKeys};
  return {&kSpec, {std::move(object)}};
}

// The names of internal commands are part of the wire protocol, so they do not change.
bool IsAboutWholeObject(const Command& command) {
  return command.spec->name.ends_with(" an object)");
}

std::span<const CommandSpec> KeyCommands() {
  static constexpr CommandSpec kRows[] = {
      {"del", -2, kWrite, 1, -1, 1, CommandGroup::kGeneric, "1.0.0", "Removes keys", EvaluateDel, 0,
       kNotAtomicAcrossTags},
      {"exists", -2, kReadFast, 1, -1, 1, CommandGroup::kGeneric, "1.0.0",
       "Counts those of the keys that exist", EvaluateExists, 0, kNotAtomicAcrossTags},
      {"touch", -2, kReadFast, 1, -1, 1, CommandGroup::kGeneric, "3.2.1",
       "Counts those of the keys that exist", EvaluateExists, 0, kNotAtomicAcrossTags},
      {"type", 2, kReadFast, 1, 1, 1, CommandGroup::kGeneric, "1.0.0",
       "Returns the type of the value", EvaluateType},
      {"unlink", -2, kWriteFast, 1, -1, 1, CommandGroup::kGeneric, "4.0.0", "Removes keys",
       EvaluateDel, 0, kNotAtomicAcrossTags},
  };
  return kRows;
}

}  // namespace paxosstore::model
