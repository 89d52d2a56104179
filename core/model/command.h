// Parses and evaluates the commands that read and write keys. The code is pure: it does no I/O and
// reads no clock. Replies and error texts follow Redis 7.0.
#ifndef PAXOSSTORE_CORE_MODEL_COMMAND_H_
#define PAXOSSTORE_CORE_MODEL_COMMAND_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/base/threshold.h"
#include "core/elements/element_overlay.h"
#include "core/model/key_counts.h"
#include "core/model/object_state.h"
#include "core/model/reply.h"

namespace paxosstore::model {

struct CommandSpec;  // the static description of a command; see command_table.h

// A command with a valid name and number of arguments. Evaluate reports other errors (a bad
// integer, a syntax error) as an error Reply, as Redis does.
struct Command {
  const CommandSpec* spec = nullptr;  // the command's row in the command table; never null
  std::vector<std::string> args;      // the arguments, without the command's name
  // The seed of a script's random numbers. The node that runs the script draws it (seed.h).
  uint64_t seed = 0;
  // A random id of one attempt of a client's request, or 0. If it is set, a script may publish
  // messages, which are returned with the reply and this id (attached_messages.h). A retry has
  // another id, so its node can tell that it must not publish them again.
  uint64_t submission = 0;
  // True once a blocking command has found nothing and has begun to wait. It then treats a source
  // key of another type as empty. XREADGROUP still fails, because its group is gone.
  bool has_blocked = false;

  // Returns the keys of the command, in the given order and with repetitions; at least one. All
  // must belong to one object when the command is submitted. The results are views into args.
  std::vector<std::string_view> Keys() const;
  // These return the number of the command's keys, and the key at `index`, without allocating.
  // REQUIRES: index < KeyCount().
  size_t KeyCount() const;
  std::string_view Key(size_t index) const;
  // Returns whether the command may change the state. It is false for read-only commands (GET, TTL
  // ...), although these too remove expired keys that they find.
  bool MayWrite() const;
  // Returns whether the command may add data. It is false for reads and for DEL, EXPIRE and the
  // like.
  bool MayGrow() const;
  // Returns the timeout of a blocking command (BLPOP ...) in milliseconds, where 0 means forever.
  // The caller does the blocking, if it can. Returns nullopt if the command does not block or its
  // arguments are invalid.
  std::optional<int64_t> WaitMs() const;
};

// Parses a client's command line, which starts with the command's name in upper or lower case.
// Returns the command, or Redis's error reply for an unknown command or a wrong number of arguments
// or keys. REQUIRES: `argv` is not empty.
std::variant<Command, Reply> ParseCommand(std::vector<std::string> argv);
// Parses like ParseCommand, but overwrites `command` and returns nullopt on success. The arguments
// are swapped with the old ones of `command`, so both sides can reuse their buffers.
std::optional<Reply> ParseCommandInto(std::span<std::string> argv, Command& command);

// Like ParseCommand, for a request that another node has forwarded. It also accepts the internal
// commands that clients cannot send (LookAt and the like).
std::variant<Command, Reply> ParseForwarded(std::vector<std::string> argv);

// The result of evaluating one command.
struct Evaluation {
  Reply reply;
  // True if the state was changed, or written with an equal value. The replicas must then agree on
  // it before the client gets the reply. A read that finds an expired key removes it, so the key
  // disappears for clients only when the removal is in the log.
  bool changed = false;
  uint64_t grown = 0;  // approximate number of bytes that the command added to the state
  KeyCounts key_counts = {};
};

// Runs `command` on `state` as of `state.stamp_ms`. The caller has set this to the present time, or
// to kNoTime. A key has expired if its time is at or before `state.expired_upto_ms()`. Only expired
// keys that the command looks at are removed. Without a time nothing expires, and a command with a
// relative time, or one that returns a remaining time, gets an error. The result depends only on
// the arguments. After an error reply the state is unchanged, except for expired keys. (INCRBYFLOAT
// computes with long double, which differs between machine types. Therefore only the proposer
// evaluates it, and the log has the resulting string.)
//
// `elements` holds the elements of the collections in `state`, and changes with it. If
// elements.status() is an error afterwards, discard the reply, `state` and `elements`.
//
// `object` is the name of the object. It may be left out unless that is a declared object.
Evaluation Evaluate(const Command& command, ObjectState& state, ElementOverlay& elements,
                    std::string_view object = {});

// Returns an internal read command that lists up to `most` keys of the object in name order,
// starting at `from`. Its reply is: name, type, name, type ... A final name without a type means
// that the listing stopped early and should be resumed from that name.
Command ListKeys(std::string object, std::string from, uint64_t most);

// The number of leading bits of a field's place (core/base/place.h) that FieldsPage goes by.
inline constexpr int kFieldsPageBits = 40;
// Returns an internal read command for one call of HSCAN, which lists about `count` fields from
// `place` on. Its reply is: field, value, field ..., and then the next place as an integer, unless
// the scan has ended. Nodes know this command and the next one from kDataFormatOfLayouts on.
Command FieldsPage(std::string key, uint64_t place, uint64_t count);
// Returns an internal command that does one step of the conversion of a hash (hashes/hash.h). Its
// reply is 1 if more steps are needed, and otherwise 0.
Command ConvertHash(std::string key);

// The maximum number of hash fields in one reply of FieldsFrom.
inline constexpr auto kFieldsOfPiece = THRESHOLD(kScannedFields, size_t{16'384});
// A reply of FieldsFrom ends once its fields and values reach this many bytes.
inline constexpr auto kBytesOfPiece = THRESHOLD(kScannedFieldBytes, size_t{8} << 20);
// Returns an internal read command, used for HSCAN in older data formats, that lists the fields of
// a hash in byte order, starting at `from`. Its reply is: field, value, field ... It stops after
// kFieldsOfPiece fields, or once the fields and values reach kBytesOfPiece.
Command FieldsFrom(std::string key, std::string from);

// Returns an internal read command whose reply is the encoded entry of `key` (see ContentOf), or an
// empty string if the key does not exist.
Command LookAt(std::string key);
bool IsLookAt(const Command& command);

// Returns an internal command that removes all keys of the object (for FLUSHALL). The object's time
// and its last collection id are kept.
Command ClearObject(std::string object);
// Returns an internal read command whose reply is the number of keys of the object (for DBSIZE).
Command CountKeysOf(std::string object);
// Returns whether `command` is an internal command that lists, counts, dumps or removes all keys.
bool IsAboutWholeObject(const Command& command);

// A dummy key for an EVAL without keys in a database that is declared as one object. Requests are
// routed by key, so the server adds this one to reach that object. It is hidden from the script's
// KEYS.
inline constexpr std::string_view kPlaceholderKey = "\xff(a script without keys)";

// Returns the WatchedContent of `key`, or an empty string if the key is missing or has expired.
std::string ContentOf(ObjectState& state, ElementOverlay& elements, std::string_view key);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_COMMAND_H_
