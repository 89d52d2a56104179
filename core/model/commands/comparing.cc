// DELEX, DELIFEQ: a key is removed only while it has a certain value. So only the holder of a lock
// can release it. SET with IFEQ is in strings_write.cc.
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

Reply DeleteIf(Keyspace& keys, const std::string& key, const std::string& value, bool equal) {
  const KeyEntry* entry = keys.Find(key);
  if (HoldsOther(entry, KeyType::kString)) return WrongTypeError();
  if (entry == nullptr || StringEquals(keys.elements(), *entry, value) != equal)
    return Reply::Integer(0);
  keys.Erase(key);
  return Reply::Integer(1);
}

Reply EvaluateDelex(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  if (args.size() == 1) return Reply::Integer(keys.Erase(args[0]) ? 1 : 0);
  const bool equal = EqualsIgnoreCase(args[1], "ifeq");
  if (args.size() != 3 || (!equal && !EqualsIgnoreCase(args[1], "ifne"))) return SyntaxError();
  return DeleteIf(keys, args[0], args[2], equal);
}

Reply EvaluateDelifeq(const Command& command, Keyspace& keys) {
  return DeleteIf(keys, command.args[0], command.args[1], true);
}

}  // namespace

std::span<const CommandSpec> Comparing() {
  static constexpr CommandSpec kRows[] = {
      {"delex", -2, kWriteFast, 1, 1, 1, CommandGroup::kString, "8.4.0",
       "Removes a key if it has a value (IFEQ), or another one (IFNE)", EvaluateDelex, 0,
       "Not in Redis 7.0. No IFDEQ and IFDNE"},
      {"delifeq", 3, kWriteFast, 1, 1, 1, CommandGroup::kString, "9.0.0",
       "Removes a key if it has this value", EvaluateDelifeq, 0, "Not in Redis 7.0, but in Valkey"},
  };
  return kRows;
}

}  // namespace paxosstore::model
