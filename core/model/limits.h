// Size limits for clients.
//
// A write sends the whole state of its object to the other nodes. The limits are chosen so that a
// link can carry this well within the time-out of a request.
#ifndef PAXOSSTORE_CORE_MODEL_LIMITS_H_
#define PAXOSSTORE_CORE_MODEL_LIMITS_H_

#include <cstdint>

namespace paxosstore::model {

// A string, and any argument of a command. Also limits the results of APPEND and SETRANGE.
inline constexpr uint64_t kValueBytesMax = 10 << 20;
// An object: a key, or all keys that share a {tag}.
inline constexpr uint64_t kObjectBytesMax = 16 << 20;
// The name of a new object: its key, or its {tag}. Nodes send each other hundreds of names in one
// message, and an engine may store the name with each element.
inline constexpr uint64_t kObjectNameBytesMax = 16 << 10;

// What one request may make in memory: replies that name something again and again, and what its
// commands write. A few bytes of request could ask for terabytes. The last reply may exceed it.
inline constexpr uint64_t kMadeBytesMax = 192 << 20;

// How long a command may wait for an element: thirty years.
inline constexpr int64_t kWaitMsMax = 1'000'000'000'000;

// How deep the tables that a script returns may nest.
inline constexpr int kReplyDepthMax = 32;

// How often a command may name members of a set again (SRANDMEMBER with a negative count).
inline constexpr int64_t kRepeatsMax = 1'000'000;

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_LIMITS_H_
