// OBJECT, MEMORY: commands with which tools inspect the encoding and size of a key.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "absl/strings/ascii.h"
#include "core/model/commands/families.h"
#include "core/model/element_name.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

// Returns Redis's name for the encoding, as far as one applies here.
std::string_view EncodingOf(const KeyEntry& entry, Keyspace& keys) {
  constexpr size_t kShort = 44;
  switch (entry.type) {
    case KeyType::kString:
      if (LengthOf(entry) > kShort) return "raw";
      return ParseInt64(ReadString(keys.elements(), entry)).has_value() ? "int" : "embstr";
    case KeyType::kList:
      return "quicklist";
    case KeyType::kHash:
    case KeyType::kSet:
      return "hashtable";
    case KeyType::kSortedSet:
      return "skiplist";
    default:
      return ToString(entry.type);
  }
}

Reply EvaluateObject(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  const auto is = [&](std::string_view name) { return EqualsIgnoreCase(args[0], name); };
  const bool known = is("encoding") || is("refcount") || is("idletime") || is("freq");
  if (!known) {
    return Reply::Error("ERR unknown subcommand '" + Quotable(args[0]) + "'. Try OBJECT HELP.");
  }
  if (args.size() != 2) return WrongArityError("object|" + absl::AsciiStrToLower(args[0]));
  const KeyEntry* const entry = keys.Find(args[1]);
  if (entry == nullptr) return Reply::Null();
  if (is("encoding")) return Reply::Bulk(std::string(EncodingOf(*entry, keys)));
  if (is("freq")) {
    return Reply::Error(
        "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note "
        "that when switching between policies at runtime LRU and LFU data will take some time to "
        "adjust.");
  }
  return Reply::Integer(is("refcount") ? 1 : 0);
}

// Estimates the size of all elements by extrapolating from the first `samples` of them. If
// `samples` is 0, it reads all.
uint64_t BytesOfElements(const KeyEntry& entry, uint64_t samples, Keyspace& keys) {
  uint64_t seen = 0, bytes = 0;
  const auto sample = [&](uint64_t id) {
    keys.elements().Scan(CollectionBegin(id), CollectionEnd(id),
                         [&](std::string_view name, std::string_view value) {
                           bytes += name.size() + value.size();
                           return ++seen < samples || samples == 0;
                         });
  };
  sample(entry.element_id());
  if (entry.layout == KeyLayout::kConverting) sample(entry.collection);
  return samples == 0 || seen < samples ? bytes : bytes * std::max(entry.elements, seen) / seen;
}

Reply EvaluateMemory(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  if (!EqualsIgnoreCase(args[0], "usage")) {
    return Reply::Error("ERR unknown subcommand '" + Quotable(args[0]) + "'. Try MEMORY HELP.");
  }
  uint64_t samples = 5;
  if (args.size() > 2) {
    if (args.size() != 4 || !EqualsIgnoreCase(args[2], "samples")) return SyntaxError();
    const std::optional<int64_t> wanted = ParseInt64(args[3]);
    if (!wanted.has_value()) return NotAnIntegerError();
    if (*wanted < 0) return SyntaxError();
    samples = static_cast<uint64_t>(*wanted);
  }
  const KeyEntry* const entry = keys.Find(args[1]);
  if (entry == nullptr) return Reply::Null();
  uint64_t bytes = args[1].size() + sizeof(KeyEntry) + LengthOf(*entry);
  if (entry->type != KeyType::kString) bytes += BytesOfElements(*entry, samples, keys);
  return Reply::Integer(static_cast<int64_t>(bytes));
}

}  // namespace

std::span<const CommandSpec> Inspecting() {
  static constexpr CommandSpec kRows[] = {
      {"memory", -3, kRead, 2, 2, 1, CommandGroup::kGeneric, "4.0.0",
       "Estimates the bytes of a key (USAGE)", EvaluateMemory, 0,
       "Only USAGE: the bytes of the data itself, of one replica",
       "USAGE <key> [SAMPLES <count>]\n    Estimates the bytes of a key."},
      {"object", -3, kRead, 2, 2, 1, CommandGroup::kGeneric, "2.2.3",
       "Returns how a key is stored: ENCODING, REFCOUNT, IDLETIME, FREQ", EvaluateObject, 0,
       "No access times are kept: IDLETIME is 0. Collections have one encoding, whatever their "
       "size",
       "ENCODING <key>\n    How a key is kept, in Redis's words.\n"
       "FREQ <key>\n    Refused: no access is counted.\n"
       "IDLETIME <key>\n    Always 0.\n"
       "REFCOUNT <key>\n    Always 1."},
  };
  return kRows;
}

}  // namespace paxosstore::model
