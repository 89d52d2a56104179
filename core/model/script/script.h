// Runs a Lua script as one command: the commands that it calls see and change the keys of one
// object.
//
// Only the proposer of an entry runs it; the log has its effects. A script has no access to files,
// to the machine's clock or to other objects, and has bounds for its time, counted as work
// (lua_state.h), and its memory. If one of the store's limits ends it, none of its
// writes take effect, and it publishes nothing. After any other error its earlier writes and
// messages stay, as in Redis.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/model/keyspace.h"
#include "core/model/reply.h"

namespace paxosstore::model {

struct Script {
  std::string_view source;
  std::span<const std::string> keys;  // the script's KEYS, which all belong to one object
  std::span<const std::string> args;
  bool read_only = false;
  uint64_t seed = 0;        // the seed of the script's random numbers
  uint64_t submission = 0;  // Command::submission; if it is 0, the script cannot publish
};
Reply RunScript(Script script, Keyspace& keys);

// Returns an error reply if `source` does not compile, or else nullopt.
std::optional<Reply> CheckScript(std::string_view source);

// Returns the SHA-1 digest as 40 hexadecimal digits. Clients name a script by it in EVALSHA.
std::string Sha1Hex(std::string_view bytes);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_H_
