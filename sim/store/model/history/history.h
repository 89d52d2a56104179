// What the clients of one run saw, by object: each operation with its start, its end and its
// answer.
//
// The linearizability check uses this. An operation is a whole request, over all its attempts at
// all replicas. Events (starts and ends) have numbers in one total order, so operations with equal
// virtual times are ordered too.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HISTORY_H_

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/model/command.h"
#include "core/model/reply.h"
#include "core/runtime/runtime.h"
#include "sim/store/model/reference/time_bounds.h"

namespace paxosstore::sim {

// The outcome of an operation, as far as its client knows.
enum class Fate : uint8_t {
  kOk,       // The operation was answered, and took effect between its start and its end.
  kUnknown,  // The operation takes effect at some moment after its start, or never.
  kNotDone,  // The operation certainly never takes effect.
};

struct Operation {
  static constexpr uint64_t kNever = std::numeric_limits<uint64_t>::max();

  ClientId client;
  uint64_t sequence = 0;
  std::vector<model::Command> commands;  // the commands, which the store executes atomically
  Fate fate = Fate::kUnknown;
  std::vector<model::Reply> replies;  // one reply per command; empty unless `fate` is kOk
  // The object's version (newest chosen log entry) in the answer. It is 0 unless `fate` is kOk, and
  // in histories of real nodes.
  EntryId version;
  // The position of the operation's start in the total order of all starts and answers, from 1.
  uint64_t start = 0;
  // The position of the answer in the order of all starts and answers; kNever unless `fate` is kOk.
  uint64_t end = kNever;
  // The virtual times at which the operation began and ended. The linearizability check orders
  // operations by `start` and `end` instead.
  Instant started_at, ended_at;

  // The log entry in which the operation took effect, or 0 if its request id was not seen in the
  // log. This is only a hint for the checker; no proof depends on it.
  EntryId effect_entry;
  uint32_t effect_position = 0;
  // For an unanswered operation, the replies that the log entry `effect_entry` stores for it, or
  // empty if they are unknown. Like `effect_entry`, this is only a hint for the checker.
  std::vector<model::Reply> logged_replies = {};
  // Bounds on the wall-clock time that the store used when it evaluated the operation. They decide
  // which keys may have expired (sim/store/oracles/request_log.h).
  reference::TimeBounds time = {};
};

// Describes the operation with its client, sequence number, commands, replies, version and times,
// as in "c3#17 append k x -> (integer) 4 @12 [1.250000s..1.251000s]".
std::string ToString(const Operation& operation);
// Describes the operation's commands and outcome, as in "append k x -> (integer) 4".
std::string WhatHappened(const Operation& operation);
// Formats `replies` on one line, as in "OK; (integer) 4".
std::string RepliesInWords(const std::vector<model::Reply>& replies);

class History {
 public:
  // Identifies an operation in a History, and stays valid for the lifetime of that History.
  struct Handle {
    uint32_t object = 0;
    uint32_t index = 0;
  };

  explicit History(uint32_t objects) : by_object_(objects) {}

  // Records the start of an operation on `object` and returns its handle. REQUIRES: clients are
  // numbered without gaps, and the sequence numbers of a client ascend.
  Handle Start(uint32_t object, ClientId client, uint64_t sequence,
               std::vector<model::Command> commands, Instant now);
  void EndOk(Handle handle, std::vector<model::Reply> replies, EntryId version, Instant now);
  void EndUnknown(Handle handle, Instant now);
  void EndNotDone(Handle handle, Instant now);

  // Returns the operation with this client id and sequence number, or nullopt if there is none.
  std::optional<Handle> Find(ClientId client, uint64_t sequence) const;
  // Records the log entry in which the operation took effect. Returns the entry that was recorded
  // before, or 0.
  EntryId MarkEffect(Handle handle, EntryId entry, uint32_t position);

  const Operation& at(Handle handle) const { return by_object_[handle.object][handle.index]; }
  std::vector<Operation>& of(uint32_t object) { return by_object_[object]; }
  const std::vector<Operation>& of(uint32_t object) const { return by_object_[object]; }
  uint32_t objects() const { return static_cast<uint32_t>(by_object_.size()); }

 private:
  Operation& Mutable(Handle handle) { return by_object_[handle.object][handle.index]; }

  std::vector<std::vector<Operation>> by_object_;
  std::vector<std::vector<Handle>> by_client_;  // [client][in order of sequence numbers]
  uint64_t events_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_HISTORY_H_
