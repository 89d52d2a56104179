// Data commands: parsing and evaluation, pure. Redis 7.0 is the reference for replies and error
// texts.
#ifndef PAXOSSTORE_CORE_MODEL_COMMAND_H_
#define PAXOSSTORE_CORE_MODEL_COMMAND_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"
#include "core/model/reply.h"

namespace paxosstore::model {

struct CommandSpec;  // core/model/command_table.h: name, arity, flags, key positions, evaluator

// A command with a valid name and number of arguments. Evaluate reports other errors (a bad
// integer, a syntax error) as an error Reply, as Redis does.
struct Command {
  const CommandSpec* spec = nullptr;  // points into the static table; never null
  std::vector<std::string> args;      // without the command's name
  // The seed of a script's random numbers. The node that runs the script draws it (seed.h).
  uint64_t seed = 0;

  // The keys of the command, in the given order and with repetitions; at least one. All must belong
  // to one object when the command is submitted. The results are views into args.
  std::vector<std::string_view> Keys() const;
  // The same without allocating. REQUIRES: index < KeyCount().
  size_t KeyCount() const;
  std::string_view Key(size_t index) const;
  // False: the command never changes state, whatever its arguments (GET, TTL ...), except for
  // removing expired keys.
  bool MayWrite() const;
  // False: the command does not add data (DEL, EXPIRE ...).
  bool MayGrow() const;
  // For a command that waits until there is something to take (BLPOP), if whoever runs it can wait:
  // how long, in milliseconds; 0: for ever. Nothing: it does not wait, or its time is wrong.
  std::optional<int64_t> WaitMs() const;
  // The data format (storage/FORMAT.md) that a folder must have before this command may write to
  // it; 0: any.
  uint32_t NeedsDataFormat() const;
};

// `argv` starts with the name of the command, in any case. The error texts are Redis's: unknown
// command, wrong number of arguments, wrong number of keys. REQUIRES: argv is not empty.
std::variant<Command, Reply> ParseCommand(std::vector<std::string> argv);

// Of a request that another node has passed on: it may also have the commands that clients have
// not (LookAt and the like).
std::variant<Command, Reply> ParsePassedOn(std::vector<std::string> argv);

// The results of Evaluate.
struct Evaluation {
  Reply reply;
  // The state was changed, or written with an equal value. The replicas must agree on it before the
  // client gets the reply. A read that finds an expired key removes it, so the key disappears for
  // clients only when this is in the log. False: the state is the same as before.
  bool changed = false;
  uint64_t grown = 0;  // about the bytes that it has added to the state
};

// Runs `command` on `state` as of `state.stamp_ms`. The caller has set this to the present time, or
// to kNoTime. A key has expired if its time is at or before `state.expired_upto_ms()`. Only expired
// keys that the command looks at are removed. Without a time nothing expires, and a command with a
// relative time, or one that returns a remaining time, gets an error. The result depends only on
// the arguments. After an error reply the state is unchanged, except for expired keys. (INCRBYFLOAT
// computes with long double, which differs between machine types. Therefore only the proposer
// evaluates it, and the log has the resulting string.)
//
// `elements` are the elements of the collections in `state`, and change with it. If their status()
// is an error afterwards, discard the reply and both states.
Evaluation Evaluate(const Command& command, ObjectState& state, ElementOverlay& elements);

// A read of up to `most` keys of the object, from one on, in the order of their names: name, type,
// name, type ... A last name without a type: it stopped early, go on from there. Clients have no
// such command.
Command ListKeys(std::string object, std::string from, uint64_t most);

// A read of the fields of a hash from one on, in the order of their bytes: field, value, field ...
// It stops after kFieldsOfPiece fields, or once they have kBytesOfPiece. For HSCAN.
inline constexpr size_t kFieldsOfPiece = 16'384;
inline constexpr size_t kBytesOfPiece = 8 << 20;
Command FieldsFrom(std::string key, std::string from);

// A read that tells the ContentOf a key. Clients have no such command.
Command LookAt(std::string key);
bool IsLookAt(const Command& command);

// Removes all keys of the object (FLUSHALL). Its time and its count of collections stay. Clients
// have no such command.
Command ClearObject(std::string object);

// The content of a key without its elements, as bytes; empty if there is no such key, or if it has
// expired. Of two equal strings it is equal. For collections, an equal result means only that it is
// the same one with as many elements.
std::string ContentOf(ObjectState& state, ElementOverlay& elements, std::string_view key);
// False for the content of a collection.
bool TellsAll(std::string_view content);

// Removes expired keys, many at once but not always all. False if there were none.
bool RemoveExpired(ObjectState& state, ElementOverlay& elements);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_COMMAND_H_
