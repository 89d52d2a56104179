// The Lua scripts that simulated clients send, each with one key. The reference model has no
// interpreter: scripts.cc has a hand-written equivalent of each script.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_SCRIPTS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_SCRIPTS_H_

#include <string_view>

namespace paxosstore::sim::reference {

// A Lua script that appends ARGV[1] to the key's string, or replaces the string if it has 40 bytes
// or more. It returns the old value.
inline constexpr std::string_view kAppendScript =
    "local was = redis.call('GET', KEYS[1]) or '' "
    "redis.call('SET', KEYS[1], #was < 40 and was .. ARGV[1] or ARGV[1]) return was";

// A Lua script that releases a lock by deleting its key, if the holder is ARGV[1].
inline constexpr std::string_view kUnlockScript =
    "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";
// A Lua script that sets a lock's time to live to ARGV[2] milliseconds, if the holder is ARGV[1].
inline constexpr std::string_view kExtendScript =
    "if redis.call('GET', KEYS[1]) == ARGV[1] then "
    "return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end return 0";

// Two Lua scripts that write the key, with SET or HSET, and then fail with a type error. As in
// Redis, the write is not rolled back.
inline constexpr std::string_view kSetAndFailScript =
    "redis.call('SET', KEYS[1], ARGV[1]) return redis.call('LLEN', KEYS[1])";
inline constexpr std::string_view kHsetAndFailScript =
    "redis.call('HSET', KEYS[1], ARGV[1], ARGV[2]) return redis.call('LLEN', KEYS[1])";

// A Lua script that replaces a key of any type, and then exceeds a limit of the store that Redis
// does not have. The store rolls back the script's writes.
inline constexpr std::string_view kUndoneScript =
    "redis.call('DEL', KEYS[1]) redis.call('SADD', KEYS[1], ARGV[1]) "
    "return redis.call('SRANDMEMBER', KEYS[1], '-2000000')";

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_SCRIPTS_H_
