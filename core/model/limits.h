// Size limits for clients.
//
// A write sends the whole state of its object to the other nodes. The limits are chosen so that a
// link can carry this well within the time-out of a request.
#ifndef PAXOSSTORE_CORE_MODEL_LIMITS_H_
#define PAXOSSTORE_CORE_MODEL_LIMITS_H_

#include <cstdint>

namespace paxosstore::model {

// The maximum size of a string, and of any argument of a command. It also limits the results of
// APPEND and SETRANGE.
inline constexpr uint64_t kValueBytesMax = 10 << 20;
// The maximum size in bytes of an object, which is a key, or all keys that share a {tag}.
inline constexpr uint64_t kObjectBytesMax = 16 << 20;
// The factor by which a request that loads a backup may exceed the size limit of an object. One
// such request may have to write what took several before: an element, its index entry, the name
// of its key, and the object's first key, which becomes an element when a second key arrives.
inline constexpr uint64_t kRestoreSizeFactor = 4;
// The maximum length of the name of a new object: its key, or its {tag}. Nodes send each other
// hundreds of names in one message, and an engine may store the name with each element.
inline constexpr uint64_t kObjectNameBytesMax = 16 << 10;

// The maximum amount of data that one request may produce in memory: replies that repeat the same
// item, and the data that its commands write. Without it, a request of a few bytes could ask for
// terabytes. The last reply may exceed the limit.
inline constexpr uint64_t kMadeBytesMax = 192 << 20;

// The maximum timeout of a blocking command, in milliseconds: about thirty years.
inline constexpr int64_t kWaitMsMax = 1'000'000'000'000;

// The maximum nesting depth of the Lua tables that a script returns.
inline constexpr int kReplyDepthMax = 32;

// The maximum number of random picks with repetition (SRANDMEMBER with a negative count).
inline constexpr int64_t kRepeatsMax = 1'000'000;

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_LIMITS_H_
