// The settings of a shard, with their defaults. net/node/settings/shard.proto names them in
// configuration files and scenarios.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_OPTIONS_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_OPTIONS_H_

#include <algorithm>
#include <cstdint>

#include "core/messages/message.h"
#include "core/model/limits.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

struct ShardOptions {
  // After this time a request ends as kUnknown, or as kRefused if it was never proposed.
  Duration request_timeout = Seconds(3);
  // The least delay before an unanswered message is resent. It doubles up to 16 times this value.
  Duration resend_after = Milliseconds(60);
  // The mean delay before a proposal that lost to another proposer is retried. It doubles with each
  // further conflict.
  Duration backoff = Milliseconds(4);
  // How long a replica waits before it runs Paxos itself to decide a log entry that another replica
  // has proposed and left undecided.
  Duration settle_after = Milliseconds(500);
  // Whether a write may skip the prepare by collecting the votes of all three replicas.
  bool unanimous_writes = true;
  // The most objects in one bundle, up to kBundleItemsMax (core/messages/bundle.h). With 0 this
  // replica keeps no rows, and every request and message takes the general path.
  uint32_t bundle_items_max = 64;
  // The interval between heartbeats to each node that shares objects with this one.
  Duration heartbeat_every = Seconds(1);
  // A peer counts as unreachable after this many heartbeat intervals without a message.
  int64_t silent_heartbeats_max = 5;
  // The interval between steps of anti-entropy, the background comparison of objects with another
  // replica.
  Duration anti_entropy_every = Seconds(1);
  // The number of objects that each step checks for pending entries and missing elements.
  uint32_t anti_entropy_objects = 256;
  // The number of objects read back from disk in each background step, to find damage.
  uint32_t scrub_objects = 64;
  // The most objects with expired keys that are examined in each check. A check runs every 100 ms.
  uint32_t expire_objects = 2000;
  // About how long the record of a deleted key, with the answers to its last requests, is kept
  // before it is garbage-collected.
  Duration tombstone_lifetime = Seconds(30);
  // The most objects per second that are checked against the other replicas after a lost disk or a
  // membership change. The default is no limit in practice.
  uint32_t inventory_rate = 100'000'000;
  // The bytes of storage engine data that are compared with other replicas in each background step.
  uint32_t compare_bytes = 256 << 10;
  // The most requests that may wait for one object. More are refused at once.
  uint32_t queue_per_object_max = 4096;
  uint32_t queue_total_max = 100'000;
  // The most commands that are merged into one log entry.
  uint32_t batch_commands_max = 1024;
  // A read yields to other requests after this many elements (hash fields, table rows and so on).
  uint32_t read_elements_max = 2000;
  // The maximum size in bytes of the log value that a write produces for an object. A write that
  // would grow the value beyond this is refused.
  uint64_t object_bytes_max = model::kObjectBytesMax;
  // Idle objects are evicted from memory while all loaded objects together exceed this many bytes.
  uint64_t resident_bytes_max = uint64_t{1} << 30;
  // Idle objects are evicted from memory while more than this many objects are loaded.
  uint32_t resident_objects_max = UINT32_MAX;
  // The limit on data in memory that is not on disk yet. Above half of it, new writes wait. Above
  // all of it, peers' messages that would cause writes are dropped.
  uint64_t backlog_bytes_max = 128 << 20;
  // A large answer to a forwarded request is sent to the forwarding node in chunks of this size.
  uint32_t answer_piece_bytes = kAnswerPieceBytesMax;
  // A Paxos value above this size is not resent while an earlier copy may still be in transit or
  // being written.
  uint32_t small_value_bytes_max = 16 << 10;
  // The number of client requests that each object remembers, so that a retry is not executed
  // twice.
  uint32_t request_window = 32;
  // Chosen entries are collected for this long, and then applied to the storage engine together.
  Duration apply_after = Milliseconds(20);
  // An object's chosen entries are applied to the engine at once when this many have collected.
  uint32_t apply_entries_max = 64;
  // The number of entries per object that the log keeps for lagging replicas after the storage
  // engine has made them durable.
  uint32_t kept_entries = 16;
  // The approximate size of one message when an object's data is copied to a lagging replica.
  uint32_t copy_piece_bytes = 128 << 10;
  // No background copy of an object from other replicas starts while this many copies are running.
  uint32_t copies_max = 16;
  // The rate limit for copying an object that no request waits for. The default is no limit in
  // practice.
  uint64_t copy_bytes_per_second = uint64_t{1} << 40;
  // The percentage of the shard's time that background repair gets however busy the clients are
  // (repair_share.h).
  uint32_t repair_share_percent = 25;
  // Damaged files are kept until their content is restored from other replicas. If they exceed this
  // size, the shard stops.
  uint64_t quarantine_bytes_max = uint64_t{4} << 30;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_SHARD_OPTIONS_H_
