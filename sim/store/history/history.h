// What the clients of one run saw, by object: each operation with its start, its end and its
// answer.
//
// The linearizability check uses this. An operation is a whole request, over all its attempts at
// all replicas. Events (starts and ends) have numbers in one total order, so operations with equal
// virtual times are ordered too.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_HISTORY_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_HISTORY_H_

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/model/command.h"
#include "core/model/reply.h"
#include "core/runtime/time.h"
#include "sim/store/reference/time_bounds.h"

namespace paxosstore::sim {

enum class Fate : uint8_t {
  kOk,       // took effect between start and end, with these replies
  kUnknown,  // takes effect at some moment after the start, or never
  kNotDone,  // never takes effect
};

struct Operation {
  static constexpr uint64_t kNever = std::numeric_limits<uint64_t>::max();

  ClientId client;
  uint64_t sequence = 0;
  std::vector<model::Command> commands;  // executed as one atomic step
  Fate fate = Fate::kUnknown;
  std::vector<model::Reply> replies;  // one for each command if kOk
  EntryId version;                    // the version in the answer, if kOk
  uint64_t start = 0;                 // event numbers
  uint64_t end = kNever;              // kNever unless kOk
  Instant started_at, ended_at;       // virtual time, for display only

  // The log entry in which the operation took effect, or 0 if the log does not name it. This is
  // only a hint; no proof depends on it.
  EntryId effect_entry;
  uint32_t effect_position = 0;
  // Another hint: the replies that an unanswered operation has in that entry. Empty if unknown.
  std::vector<model::Reply> logged_replies = {};
  // The time by which the store has evaluated the operation (sim/store/oracles/request_log.h).
  reference::TimeBounds time = {};
};

// Returns a text such as "c3#17 APPEND k "x" -> (integer) 4 @12 [1.250000s..1.251000s]".
std::string ToString(const Operation& operation);
// Returns a text such as "APPEND k "x" -> (integer) 4".
std::string WhatHappened(const Operation& operation);
// Returns a text such as "OK; (integer) 4".
std::string RepliesInWords(const std::vector<model::Reply>& replies);

class History {
 public:
  // Identifies an operation; valid as long as the history.
  struct Handle {
    uint32_t object = 0;
    uint32_t index = 0;
  };

  explicit History(uint32_t objects) : by_object_(objects) {}

  // REQUIRES: clients are numbered without gaps, and the sequence numbers of a client ascend.
  Handle Start(uint32_t object, ClientId client, uint64_t sequence,
               std::vector<model::Command> commands, Instant now);
  void EndOk(Handle handle, std::vector<model::Reply> replies, EntryId version, Instant now);
  void EndUnknown(Handle handle, Instant now);
  void EndNotDone(Handle handle, Instant now);

  // Returns the operation of this request, or nullopt if there is none.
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

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_HISTORY_H_
