// The subcommands of CLUSTER that cluster-aware clients and paxosctl use.
//
// Every node serves every key. To spread the requests of cluster-aware clients, the slots are
// divided among the nodes (Placement::SlotRanges), and each range lists its preferred node first.
// Writes to a key are fastest if they always go through the same node.
//
// These clients use the first node, and refresh the slot map when that node fails. So a node that
// is down is listed last, and the next node gets its slots. A node without a majority cannot tell
// whether the others are down or it is cut off itself. But only the others can have a majority, so
// it lists them first.
#include <algorithm>
#include <utility>

#include "absl/strings/str_format.h"
#include "core/cluster/members_object.h"
#include "core/cluster/placement.h"
#include "core/model/errors.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

namespace {

// Formats a node id with 40 hexadecimal digits, the length of Redis's ids.
std::string IdText(NodeId node) { return absl::StrFormat("%040x", node.value()); }

}  // namespace

OptionalReply ClusterKeySlot(ServerCall& call) {
  return Reply::Integer(SlotOfObject(call.ObjectOf(call.argv[2])));
}

OptionalReply ClusterRecover(ServerCall& call) {
  if (call.argv.size() > 3) return model::SyntaxError();
  std::optional<std::string> object;
  if (call.argv.size() == 3) {
    // The argument is a key, or the name of an object as INFO shows it.
    const std::string_view name = call.argv[2];
    object = IsDeclaredObject(name) || name == kDeclarationsObject ? name : call.ObjectOf(name);
  }
  call.core.backend->Recover(std::move(object),
                             [answer = call.client.Defer()](bool recovering) mutable {
                               std::move(answer)(Reply::Integer(recovering ? 1 : 0));
                             });
  return std::nullopt;
}

OptionalReply ClusterMyId(ServerCall& call) { return Reply::Bulk(IdText(call.core.node.self)); }

OptionalReply ClusterInfo(ServerCall& call) {
  const bool ok = call.core.backend->QuorumReachable();
  return Reply::Bulk(
      absl::StrFormat("cluster_enabled:1\r\ncluster_state:%s\r\ncluster_slots_assigned:16384\r\n"
                      "cluster_known_nodes:%u\r\ncluster_size:1\r\n",
                      ok ? "ok" : "fail", call.core.node.all.size()));
}

namespace {

Reply PeerOf(const NodeFacts::Peer& node) {
  return Reply::Array({Reply::Bulk(node.host), Reply::Integer(node.port),
                       Reply::Bulk(IdText(node.id)), Reply::Array({})});
}

Reply PeerOfShard(const NodeFacts::Peer& node, bool first, bool has_failed) {
  return Reply::Map({Reply::Bulk("id"), Reply::Bulk(IdText(node.id)), Reply::Bulk("port"),
                     Reply::Integer(node.port), Reply::Bulk("ip"), Reply::Bulk(node.host),
                     Reply::Bulk("endpoint"), Reply::Bulk(node.host), Reply::Bulk("role"),
                     Reply::Bulk(first ? "master" : "replica"), Reply::Bulk("replication-offset"),
                     Reply::Integer(0), Reply::Bulk("health"),
                     Reply::Bulk(has_failed ? "failed" : "online")});
}

}  // namespace

OptionalReply ClusterSlots(ServerCall& call) {
  const NodeFacts& facts = call.core.node;
  std::vector<Reply> ranges;
  for (const Placement::SlotRange& slots : facts.SlotRanges(call.core.backend->QuorumReachable())) {
    std::vector<Reply> range = {Reply::Integer(slots.first), Reply::Integer(slots.last)};
    for (const NodeId node : slots.order) range.push_back(PeerOf(facts.Find(node)));
    ranges.push_back(Reply::Array(std::move(range)));
  }
  return Reply::Array(std::move(ranges));
}

OptionalReply ClusterShards(ServerCall& call) {
  const NodeFacts& facts = call.core.node;
  std::vector<Reply> shards;
  const bool reaches_all = call.core.backend->QuorumReachable();
  for (const Placement::SlotRange& slots : facts.SlotRanges(reaches_all)) {
    const bool is_cut_off = facts.IsCutOffFrom(slots.order, reaches_all);
    std::vector<Reply> members;
    for (const NodeId node : slots.order) {
      members.push_back(PeerOfShard(facts.Find(node), members.empty(),
                                    /*has_failed=*/facts.down.contains(node) != is_cut_off));
    }
    shards.push_back(
        Reply::Map({Reply::Bulk("slots"),
                    Reply::Array({Reply::Integer(slots.first), Reply::Integer(slots.last)}),
                    Reply::Bulk("nodes"), Reply::Array(std::move(members))}));
  }
  return Reply::Array(std::move(shards));
}

OptionalReply ClusterNodes(ServerCall& call) {
  const NodeFacts& facts = call.core.node;
  const std::vector<Placement::SlotRange> ranges =
      facts.SlotRanges(call.core.backend->QuorumReachable());
  std::string lines;
  for (const NodeFacts::Peer& node : facts.all) {
    const bool is_down = facts.down.contains(node.id);
    // As in Redis, "fail?" is the view of a node that has no majority to confirm it.
    const bool has_slots = std::ranges::any_of(ranges, [&node](const Placement::SlotRange& slots) {
      return slots.order.front() == node.id;
    });
    const char* const failure = has_slots ? ",fail?" : ",fail";
    absl::StrAppendFormat(&lines, "%s %s:%u@%u %smaster%s - 0 0 1 %sconnected", IdText(node.id),
                          node.host, node.port, node.port, node.id == facts.self ? "myself," : "",
                          is_down ? failure : "", is_down ? "dis" : "");
    for (const Placement::SlotRange& slots : ranges) {
      if (slots.order.front() == node.id) {
        absl::StrAppendFormat(&lines, " %u-%u", slots.first, slots.last);
      }
    }
    lines += "\n";
  }
  return Reply::Bulk(std::move(lines));
}

}  // namespace paxosstore::net
