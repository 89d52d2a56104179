// Runs the commands that a script passes to redis.call, and decides which of them it may use.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_CALL_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_CALL_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/attached_messages.h"
#include "core/model/key_prefixes.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {

// The suffix of the error for a call that Redis would carry out and this store does not. A script
// that ends with such an error has no effect.
inline constexpr char kRestriction[] = " (a restriction of this store)";

struct ScriptRun {
  Keyspace& keys;
  // The name of the object (the key or {tag}) that all the script's keys belong to; empty if the
  // script has no keys.
  std::string_view object;
  bool has_keys;
  bool read_only;
  // The state of the script's pseudo-random number generator.
  uint64_t random;
  // The time that TIME returns in this run, in Unix microseconds; nullopt until the first call.
  std::optional<int64_t> time_us = {};
  bool resp3 = false;  // True after redis.setresp(3).
  // False if a node that may get the script's reply is too old to publish attached messages.
  bool can_publish = false;
  // The messages that the script has published so far, and their size in a reply.
  std::vector<ChannelMessage> messages = {};
  uint64_t message_bytes = 0;
  // The work of scans (see lua_state.h) that has not been charged to the script yet.
  uint64_t scan_work = 0;
  // The keys and channels to which the user who runs the script is limited.
  KeyPrefixes key_prefixes = {};
};

// Runs the command line `argv`, which must not be empty. A blocking command does not wait.
Reply CallFromScript(ScriptRun& run, std::vector<std::string> argv);

// Returns whether `key` belongs to the script's object.
bool MayUseKey(const ScriptRun& run, std::string_view key);
// Returns the error for a key that MayUseKey rejects.
Reply ForeignKeyError();

uint64_t NextRandom(ScriptRun& run);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_CALL_H_
