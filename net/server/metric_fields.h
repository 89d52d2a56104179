// The names and descriptions under which Prometheus sees the fields of the structs of statistics.
#ifndef PAXOSSTORE_NET_SERVER_METRIC_FIELDS_H_
#define PAXOSSTORE_NET_SERVER_METRIC_FIELDS_H_

#include <cstdint>

#include "core/replica/context/shard_stats.h"
#include "net/server/core.h"

namespace paxosstore::net {

template <typename Stats>
struct MetricField {
  uint64_t Stats::*value;
  // The name without the prefix "paxosstore_". A counter ends in "_total"; all others are gauges.
  const char* name;
  const char* help;
};

inline constexpr MetricField<ServerCounters> kServerMetrics[] = {
    {&ServerCounters::connections, "connections_total", "Accepted client connections."},
    {&ServerCounters::connections_rejected, "rejected_connections_total",
     "Client connections that were refused."},
    {&ServerCounters::connections_closed_slow, "slow_client_disconnections_total",
     "Clients that were disconnected because they did not read their replies."},
    {&ServerCounters::connections_evicted, "evicted_unauthenticated_clients_total",
     "Unauthenticated connections that were closed to make room for new ones."},
    {&ServerCounters::failed_logins, "failed_logins_total",
     "Logins with a wrong password, or refused without a check."},
    {&ServerCounters::commands, "commands_total", "Commands received from clients."},
    {&ServerCounters::commands_refused, "refused_commands_total",
     "Commands refused because too many clients were waiting."},
    {&ServerCounters::errors, "errors_total", "Error replies."},
    {&ServerCounters::protocol_errors, "protocol_errors_total",
     "Requests that were not valid RESP."},
    {&ServerCounters::bytes_in, "client_received_bytes_total", "Bytes received from clients."},
    {&ServerCounters::bytes_out, "client_sent_bytes_total", "Bytes sent to clients."},
    {&ServerCounters::pubsub_gaps, "pubsub_gaps_total",
     "Losses of pub/sub messages between nodes that affected subscribers."},
    {&ServerCounters::subscribers_disconnected, "disconnected_subscribers_total",
     "Subscribers disconnected after lost messages or the loss of the quorum."},
};

inline constexpr MetricField<ShardStats> kShardMetrics[] = {
    {&ShardStats::reads, "reads_total", "Successful reads."},
    {&ShardStats::writes, "writes_total", "Successful writes."},
    {&ShardStats::refused, "refused_requests_total", "Requests that a replica refused."},
    {&ShardStats::unknown, "unknown_requests_total",
     "Requests that ended with an unknown outcome."},
    {&ShardStats::entries_proposed, "entries_proposed_total", "Proposed log entries."},
    {&ShardStats::fast_proposals, "fast_proposals_total", "Proposals on the fast path."},
    {&ShardStats::unanimous_proposals, "unanimous_proposals_total",
     "Proposals on the unanimous path."},
    {&ShardStats::late_votes, "late_votes_total", "Unanimous proposals whose third vote was late."},
    {&ShardStats::prepares, "prepares_total", "Prepare phases of Paxos."},
    {&ShardStats::preempted, "preempted_proposals_total", "Proposals that met a higher ballot."},
    {&ShardStats::delegated, "delegated_requests_total",
     "Requests that were sent to the owner of a contended object, or to the donor of a copy."},
    {&ShardStats::claims, "claims_total",
     "Requests to other replicas to pause their writes to a contended object."},
    {&ShardStats::tombstones_removed, "tombstones_removed_total",
     "Records of deleted keys that were removed."},
    {&ShardStats::quick_reads, "quick_reads_total",
     "Reads that began with a query for the version."},
    {&ShardStats::trial_rounds, "trial_rounds_total",
     "Paxos rounds that reads needed to settle a pending write."},
    {&ShardStats::catch_ups, "catch_ups_total", "Entries exchanged because a replica was behind."},
    {&ShardStats::cold_reads, "cold_reads_total", "Values that had to be read from the disk."},
    {&ShardStats::messages_sent, "replica_messages_sent_total",
     "Protocol messages sent to other replicas."},
    {&ShardStats::resends, "resends_total", "Protocol messages that were sent again."},
    {&ShardStats::bundles, "bundles_total", "Messages that carried requests for up to 64 objects."},
    {&ShardStats::bundled_items, "bundled_items_total", "Objects in bundles."},
    {&ShardStats::promoted_items, "promoted_items_total",
     "Objects in bundles that continued on the general path."},
    {&ShardStats::damaged_objects, "damaged_objects_total",
     "Objects whose log records were found damaged."},
    {&ShardStats::repairs_slowed, "repairs_slowed_total",
     "Steps of repair that were delayed in favour of clients."},
    {&ShardStats::entries_applied, "entries_applied_total",
     "Log entries applied to the storage engines."},
    {&ShardStats::engine_writes, "engine_writes_total", "Writes to the storage engines."},
    {&ShardStats::copies, "copies_total",
     "Objects whose elements were copied from other replicas."},
    {&ShardStats::copied_by_entries, "copied_by_entries_total",
     "Copies that transferred log entries."},
    {&ShardStats::copied_by_changes, "copied_by_changes_total",
     "Copies that transferred changed elements."},
    {&ShardStats::copied_by_image, "copied_by_image_total",
     "Copies that transferred the whole object."},
    {&ShardStats::copied_bytes, "copied_bytes_total",
     "Bytes of elements copied from other replicas."},
    {&ShardStats::damaged_elements, "damaged_elements_total",
     "Times that the elements of an object were found damaged."},
    {&ShardStats::queued, "queued_requests", "Requests in progress at the replicas of this node."},
    {&ShardStats::stored_objects, "stored_objects", "Objects in the log."},
    {&ShardStats::tombstones, "tombstones", "Objects in the log that have no keys."},
    {&ShardStats::resident_objects, "resident_objects", "Objects in memory."},
    {&ShardStats::resident_bytes, "resident_bytes", "Size of the objects in memory."},
    {&ShardStats::backlog_bytes, "backlog_bytes",
     "Data in memory that may not be on the disk yet."},
    {&ShardStats::objects_recovering, "objects_recovering",
     "Objects on which this node may have lost votes."},
    {&ShardStats::objects_behind, "objects_behind",
     "Objects that lack elements, or differed from another replica at the last comparison."},
    {&ShardStats::objects_diverged, "objects_diverged",
     "Objects for which another replica has a different value with the same version."},
    {&ShardStats::shards_held, "shards_held", "Shards in which this node votes."},
    {&ShardStats::shards_restoring, "shards_restoring",
     "Shards that have not restored all the data that this node may have lost."},
    {&ShardStats::shards_incomplete, "shards_incomplete",
     "Shards that may lack objects, or have not compared theirs since the start."},
    {&ShardStats::shards_stalled, "shards_stalled", "Shards whose disk does not keep up."},
    {&ShardStats::quarantine_files, "quarantine_files", "Damaged files that are not deleted yet."},
    {&ShardStats::quarantine_bytes, "quarantine_bytes",
     "Size of the damaged files that are not deleted yet."},
};
static_assert(std::size(kShardMetrics) == std::size(kShardCounters));

inline constexpr MetricField<TransportStats> kTransportMetrics[] = {
    {&TransportStats::messages_sent, "peer_messages_sent_total", "Messages sent to other nodes."},
    {&TransportStats::messages_received, "peer_messages_received_total",
     "Messages received from other nodes."},
    {&TransportStats::bytes_sent, "peer_sent_bytes_total", "Bytes sent to other nodes."},
    {&TransportStats::bytes_received, "peer_received_bytes_total",
     "Bytes received from other nodes."},
    {&TransportStats::writes, "peer_writes_total", "System calls that sent bytes to other nodes."},
    {&TransportStats::reads, "peer_reads_total",
     "System calls that received bytes from other nodes."},
    {&TransportStats::connects, "peer_connects_total", "Completed handshakes with other nodes."},
    {&TransportStats::refusals, "peer_refusals_total",
     "Handshakes with other nodes that either side refused."},
    {&TransportStats::damaged, "peer_damaged_frames_total",
     "Connections between nodes that were closed because of invalid bytes."},
    {&TransportStats::dropped_unconnected, "peer_dropped_unconnected_total",
     "Messages dropped because the peer was not connected."},
    {&TransportStats::dropped_queue_full, "peer_dropped_queue_full_total",
     "Messages dropped because the send queue was full."},
    {&TransportStats::dropped_too_long, "peer_dropped_too_long_total",
     "Messages dropped because they were too long."},
};
static_assert(std::size(kTransportMetrics) == std::size(kTransportCounters));

inline constexpr MetricField<EngineStats> kEngineMetrics[] = {
    {&EngineStats::objects, "engine_objects", "Objects in a storage engine."},
    {&EngineStats::elements, "engine_elements", "Stored elements, which may include deleted ones."},
    {&EngineStats::file_bytes, "engine_file_bytes", "Size of the files of a storage engine."},
    {&EngineStats::live_bytes, "engine_live_bytes", "Estimated size of the live elements."},
    {&EngineStats::unflushed_bytes, "engine_unflushed_bytes",
     "Applied data that is not durable yet."},
    {&EngineStats::applied_bytes, "engine_applied_bytes_total",
     "Bytes of names and values given to a storage engine."},
    {&EngineStats::written_bytes, "engine_written_bytes_total",
     "Bytes that a storage engine wrote to files."},
    {&EngineStats::read_bytes, "engine_read_bytes_total",
     "Bytes that a storage engine read from files."},
    {&EngineStats::merges, "engine_merges_total", "Completed merges of files."},
    {&EngineStats::damaged_objects, "engine_damaged_objects_total",
     "Objects that a storage engine dropped because of damage."},
};
static_assert(std::size(kEngineMetrics) == std::size(kEngineCounters));

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_METRIC_FIELDS_H_
