// Oracle "WATCH isolates": EXEC runs only if the watched key was not written, and it is aborted
// only if some other request may have written the key.
//
// WATCH and EXEC both read the key. The linearizability check verifies these reads, so comparing
// them needs no model of the commands.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_TRANSACTIONS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_TRANSACTIONS_H_

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/messages/request.h"
#include "core/model/command_table.h"
#include "sim/store/model/history/history.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kWatchIsolatesName, "WATCH isolates",
               "EXEC runs only if the watched key has not changed, and it is aborted only if "
               "another request may have written the object.");

// Returns true if the reply proves that the command has written its first key, possibly with the
// value that it had before.
inline bool HasWrittenFirstKey(const model::Command& command, const model::Reply& reply) {
  const auto is_one_of = [&command](std::initializer_list<std::string_view> names) {
    return std::ranges::count(names, command.spec->name) > 0;
  };
  if (is_one_of({"set", "setex", "psetex", "mset", "lset", "hmset"}))
    return reply == model::Reply::Ok();
  if (command.spec->name == "rename")
    return reply == model::Reply::Ok() && command.Key(0) != command.Key(1);
  if (reply.kind == model::Reply::Kind::kBulk)
    return is_one_of(
        {"getdel", "getset", "lpop", "rpop", "spop", "xadd", "incrbyfloat", "hincrbyfloat"});
  if (reply.kind != model::Reply::Kind::kInteger) return false;
  if (is_one_of({"incr", "incrby", "decr", "decrby", "hincrby", "hset", "lpush", "rpush", "append",
                 "setbit"}))
    return true;
  if (command.spec->name == "setrange") return !command.args[2].empty();
  return reply.integer > 0 && command.KeyCount() == 1 &&
         is_one_of({"del", "setnx", "persist", "hdel", "lrem", "sadd", "srem", "zadd", "zrem",
                    "xdel", "hsetnx", "expire", "pexpire", "expireat", "pexpireat", "unlink",
                    "delex", "delifeq"});
}

inline bool HasWrittenBetween(const Operation& other, const Operation& watch,
                              const Operation& exec) {
  if (other.fate != Fate::kOk || other.replies.size() != other.commands.size()) return false;
  const bool by_version = watch.version < other.version && other.version < exec.version;
  const bool by_time = watch.ended_at < other.started_at && other.ended_at < exec.started_at;
  if (!by_version && !by_time) return false;
  for (size_t i = 0; i < other.commands.size(); ++i) {
    const model::Command& command = other.commands[i];
    if (HasWrittenFirstKey(command, other.replies[i]) && command.Key(0) == watch.commands[0].Key(0))
      return true;
  }
  return false;
}

inline bool MayHaveWrittenSince(const Operation& operation, const Operation& watch) {
  const auto may_write_key = [&watch](const model::Command& command) {
    return command.MayWrite() && std::ranges::count(command.Keys(), watch.commands[0].Key(0)) > 0;
  };
  if (std::ranges::none_of(operation.commands, may_write_key)) return false;
  if (operation.fate == Fate::kUnknown) {
    return operation.effect_entry == EntryId() || operation.effect_entry > watch.version;
  }
  // A blocking request that took no element may have tried to, which also creates a log entry.
  const bool blocks = operation.commands.size() == 1 && operation.commands[0].WaitMs().has_value();
  return (operation.fate == Fate::kOk || blocks) && operation.ended_at >= watch.started_at;
}

// Checks that the watched key was not written between `watch` and `exec`, an EXEC that has run.
// Describes the violation, or returns nullopt. `operations` is the history of the object so far.
// `has_tag` is true if the key shares its object with other keys. REQUIRES: both operations are kOk
// and begin with the same read.
inline std::optional<std::string> FindMissedChange(const std::vector<Operation>& operations,
                                                   const Operation& watch, const Operation& exec,
                                                   bool has_tag) {
  // For a key without a tag, every entry between WATCH and EXEC is a change, even if it was undone.
  const bool was_written = (!has_tag && exec.version > watch.version.Next()) ||
                           std::ranges::any_of(operations, [&](const Operation& other) {
                             return HasWrittenBetween(other, watch, exec);
                           });
  if (!was_written && watch.replies.at(0) == exec.replies.at(0)) return std::nullopt;
  return "EXEC has run although the key was written after WATCH: " + ToString(watch) + ", then " +
         ToString(exec);
}

// Checks that some write to the watched key since `watch` explains why `exec` was aborted.
// Describes the violation, or returns nullopt. REQUIRES: WATCH saw the key present and without an
// expiry. Otherwise the store may abort the transaction by itself.
inline std::optional<std::string> FindNeedlessAbort(const std::vector<Operation>& operations,
                                                    const Operation& watch, const Operation& exec) {
  const auto explains = [&](const Operation& other) {
    return &other != &exec && MayHaveWrittenSince(other, watch);
  };
  if (std::any_of(operations.rbegin(), operations.rend(), explains)) return std::nullopt;
  return "EXEC was aborted although no request has written since WATCH: " + ToString(watch) +
         ", then " + ToString(exec);
}

// Checks that `request`, which follows a WATCH in the same log entry, does not write. EXEC could
// miss such a write, because it looks for changes in later entries. `replies` are the results of
// `request`, and are empty for an aborted transaction. Describes the violation, or returns nullopt.
inline std::optional<std::string> FindWriteBehindWatch(const Request& request,
                                                       const std::vector<model::Reply>& replies) {
  const auto write = std::ranges::find_if(request.commands, &model::Command::MayWrite);
  const bool was_aborted = replies.empty();
  if (write == request.commands.end() || was_aborted) return std::nullopt;
  return "the version that WATCH returns includes a later write: " +
         std::string(write->spec->name) + " on " + request.object;
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_TRANSACTIONS_H_
