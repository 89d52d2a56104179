// DUMP, RESTORE: a key as bytes that only this store understands.
//
// The bytes are the commands with which a client could recreate the key (rebuild.h). So a forged
// payload cannot create a value that ordinary commands could not:
//   "PXD1"
//   for each command: varint, the number of its words; for each word: varint + bytes, the key empty
//   4 bytes: CRC32C of all before
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/options.h"
#include "core/model/rebuild.h"

namespace paxosstore::model {
namespace {

constexpr std::string_view kMagic = "PXD1";

Reply EvaluateDump(const Command& command, Keyspace& keys) {
  const std::string& key = command.args[0];
  if (keys.Find(key) == nullptr) return Reply::Null();
  std::string bytes(kMagic);
  const bool sound = VisitRebuild(keys, key, [&](const Words& words) {
    PutVarint(bytes, words.size());
    const auto key_at = static_cast<size_t>(FindCommand(words[0])->first_key);
    for (size_t i = 0; i < words.size(); ++i) PutBytes(bytes, i == key_at ? "" : words[i]);
    return true;
  });
  if (!sound) return Reply::Error("ERR a row of the table is malformed");
  PutFixed32(bytes, Crc32c(bytes));
  return Reply::Bulk(std::move(bytes));
}

// Decodes the commands of a DUMP payload; their key arguments are empty. Returns nullopt if the
// payload is invalid.
std::optional<std::vector<Command>> CommandsIn(std::string_view bytes) {
  constexpr size_t kSumBytes = 4;
  if (!bytes.starts_with(kMagic) || bytes.size() < kMagic.size() + kSumBytes) return std::nullopt;
  const std::string_view summed = bytes.substr(0, bytes.size() - kSumBytes);
  if (Decoder(bytes.substr(summed.size())).Fixed32() != Crc32c(summed)) return std::nullopt;
  Decoder in(summed.substr(kMagic.size()));
  std::vector<Command> commands;
  while (!in.Finished()) {
    Words words;
    for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) words.emplace_back(in.Bytes());
    if (!in.ok() || words.empty()) return std::nullopt;
    const CommandSpec* const spec = FindCommand(words[0]);
    if (spec == nullptr || !IsUsedToRebuild(spec->name) || !ArityFits(*spec, words.size())) {
      return std::nullopt;
    }
    words.erase(words.begin());
    commands.push_back({spec, std::move(words)});
  }
  return commands;
}

bool RunAll(const std::vector<Command>& commands, const std::string& key, Keyspace& keys) {
  for (Command command : commands) {
    command.args[static_cast<size_t>(command.spec->first_key) - 1] = key;
    if (keys.Run(command).kind == Reply::Kind::kError) return false;
  }
  return keys.elements().status().ok();
}

// Returns whether the commands succeed and create `key`. They run on a scratch state, so an error
// changes nothing.
bool WouldMakeKey(const std::vector<Command>& commands, const std::string& key,
                  const Keyspace& keys) {
  ObjectState state;
  state.stamp_ms = keys.now_ms().value_or(kNoTime);
  ElementOverlay elements;
  Keyspace scratch(state, elements);
  return RunAll(commands, key, scratch) && scratch.Find(key) != nullptr;
}

struct RestoreOptions {
  bool replace = false;
  bool absolute = false;
};

std::optional<Reply> ParseRestoreOptions(const std::vector<std::string>& args,
                                         RestoreOptions& out) {
  for (size_t i = 3; i < args.size(); ++i) {
    const bool has_value = i + 1 < args.size();
    if (EqualsIgnoreCase(args[i], "replace")) {
      out.replace = true;
    } else if (EqualsIgnoreCase(args[i], "absttl")) {
      out.absolute = true;
    } else if (EqualsIgnoreCase(args[i], "idletime") && has_value) {
      const std::optional<int64_t> seconds = ParseInt64(ArgAt(args, ++i));
      if (!seconds.has_value()) return NotAnIntegerError();
      if (*seconds < 0) return Reply::Error("ERR Invalid IDLETIME value, must be >= 0");
    } else if (EqualsIgnoreCase(args[i], "freq") && has_value) {
      const std::optional<int64_t> often = ParseInt64(ArgAt(args, ++i));
      if (!often.has_value()) return NotAnIntegerError();
      if (*often < 0 || *often > 255) {
        return Reply::Error("ERR Invalid FREQ value, must be >= 0 and <= 255");
      }
    } else {
      return SyntaxError();
    }
  }
  return std::nullopt;
}

Reply EvaluateRestore(const Command& command, Keyspace& keys) {
  const std::string& key = command.args[0];
  RestoreOptions options;
  if (auto error = ParseRestoreOptions(command.args, options)) return *std::move(error);
  if (!options.replace && keys.Find(key) != nullptr) {
    return Reply::Error("BUSYKEY Target key name already exists.");
  }
  const std::optional<int64_t> ttl = ParseInt64(command.args[1]);
  if (!ttl.has_value()) return NotAnIntegerError();
  if (*ttl < 0) return Reply::Error("ERR Invalid TTL value, must be >= 0");
  const std::optional<std::vector<Command>> commands = CommandsIn(command.args[2]);
  if (!commands.has_value()) {
    return Reply::Error("ERR DUMP payload version or checksum are wrong");
  }
  if (!WouldMakeKey(*commands, key, keys)) return Reply::Error("ERR Bad data format");
  const bool relative = *ttl != 0 && !options.absolute;
  if (relative && !keys.now_ms().has_value()) return NoTimeError();
  const std::optional<int64_t> at_ms =
      ToAbsoluteMs(*ttl, relative ? kPx : kPxat, keys.now_ms().value_or(0));
  if (!at_ms.has_value()) return ExpireTimeError(command.spec->name);
  keys.Erase(key);
  if (*ttl != 0 && IsPast(*at_ms, keys)) return Reply::Ok();
  RunAll(*commands, key, keys);
  // The key may be missing if elements could not be read.
  if (KeyEntry* const made = *ttl == 0 ? nullptr : keys.FindForChange(key))
    made->expires_at_ms = *at_ms;
  return Reply::Ok();
}

}  // namespace

std::span<const CommandSpec> Dumping() {
  static constexpr CommandSpec kRows[] = {
      {"dump", 2, kRead, 1, 1, 1, CommandGroup::kGeneric, "2.6.0",
       "Returns a key as bytes for RESTORE", EvaluateDump, 0,
       "The bytes are this store's own: Redis does not read them"},
      {"restore", -4, kGrow, 1, 1, 1, CommandGroup::kGeneric, "2.6.0",
       "Creates a key from the bytes of DUMP", EvaluateRestore, 0,
       "Reads only what this store has dumped, up to the longest argument"},
  };
  return kRows;
}

}  // namespace paxosstore::model
