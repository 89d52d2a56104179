// CLUSTER MEMBERS, ADDNODE and REMOVENODE: what `paxosctl cluster` says to nodes.
//
// Each shard agrees on its members by itself. So that all end with the same ones, the first shard
// decides, and takes no further change before the others have followed.
#include <algorithm>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

namespace {

constexpr uint32_t kNodeIdMax = 1'000'000;
constexpr size_t kHostBytesMax = 253;

// 0 unless it is a number up to `most`.
uint32_t NumberUpTo(uint32_t most, const std::string& word) {
  uint32_t number = 0;
  return absl::SimpleAtoi(word, &number) && number <= most ? number : 0;
}

// REQUIRES: `after` follows `before`.
MemberChange ChangeBetween(const Configuration& before, const Configuration& after) {
  for (const Member& member : after.members) {
    if (before.Find(member.id) == nullptr) return {MemberChange::Kind::kAdd, member};
  }
  // Among founders, the first step of every removal is the same.
  return {MemberChange::Kind::kRemove,
          {before.changed() ? after.former.back() : after.members[0].id}};
}

Reply ChangeReply(const absl::Status& status) {
  if (status.ok()) return Reply::Integer(1);
  return Reply::Error((absl::IsUnavailable(status) ? "TRYAGAIN " : "ERR ") +
                      std::string(status.message()));
}

struct ShardChange {
  size_t shard;
  MemberChange change;
};

// The next step towards `wanted`. An earlier change that was broken off comes first.
absl::StatusOr<ShardChange> NextChange(const std::vector<Membership>& shards,
                                       const MemberChange& wanted) {
  const Configuration& first = shards[0].configuration;
  for (size_t i = 1; i < shards.size(); ++i) {
    const Configuration& now = shards[i].configuration;
    if (now.id == first.id) continue;
    if (now.id.Next() != first.id)
      return absl::UnavailableError("this node has not heard of all changes yet");
    const MemberChange open = ChangeBetween(now, first);
    if (open.kind == MemberChange::Kind::kRemove || open.member.id == wanted.member.id)
      return ShardChange{i, open};
    return absl::UnavailableError("node " + ToString(open.member.id) +
                                  " is added to some shards only: add it again, or remove it");
  }
  const bool all_ready = std::ranges::all_of(shards, [](const Membership& shard) {
    return 2 * shard.taken_over.size() > shard.configuration.members.size();
  });
  if (all_ready || AfterChange(first, wanted).value_or(first) == first)
    return ShardChange{0, wanted};
  return absl::UnavailableError("the members still take over after the last change");
}

// `blanks`: for each shard, if a node is added.
OptionalReply AskForChange(Call& call, const MemberChange& change,
                           const std::vector<uint64_t>& blanks) {
  Done answer = [reply = call.client.Defer()](const absl::Status& status) mutable {
    std::move(reply)(ChangeReply(status));
  };
  call.core.backend->Memberships(
      [backend = call.core.backend, change, blanks,
       answer = std::move(answer)](const std::vector<Membership>& shards) mutable {
        absl::StatusOr<ShardChange> next = NextChange(shards, change);
        if (!next.ok()) return std::move(answer)(next.status());
        next->change.member.blank = blanks.empty() ? 0 : blanks[next->shard];
        backend->ChangeMembers(next->shard, shards[next->shard].configuration.id, next->change,
                               std::move(answer));
      });
  return std::nullopt;
}

// In the form of INFO.
std::string MembersText(const NodeFacts& node, const std::vector<Membership>& shards) {
  const Configuration& first = shards[0].configuration;
  // A node is a member as long as any shard counts on it.
  const Configuration& widest = std::ranges::max_element(shards, {}, [](const Membership& shard) {
                                  return shard.configuration.members.size();
                                })->configuration;
  const std::vector<NodeId> members =
      node.placement->HasZones() ? node.placement->nodes() : widest.Nodes();
  std::vector<uint64_t> blanks;
  uint64_t objects = 0, taken = 0;
  bool followed = true, taken_over = true;
  for (const Membership& shard : shards) {
    const bool done = std::ranges::count(shard.taken_over, node.self) > 0;
    blanks.push_back(shard.blank);
    objects += shard.objects;
    taken += done ? shard.objects : shard.objects_taken;
    followed &= shard.configuration.id == first.id;
    taken_over &= done;
  }
  std::string text = absl::StrFormat(
      "cluster_name:%s\r\nnode_id:%u\r\nconfiguration:%u\r\nmembers:%s\r\nformer:%s\r\n"
      "shards_followed:%d\r\ntaken_over:%d\r\nobjects:%u\r\nobjects_taken:%u\r\nblanks:%s\r\n",
      node.cluster, node.self.value(), first.id.value(), NodesText(members),
      NodesText(widest.former), followed, taken_over, objects, taken, absl::StrJoin(blanks, ","));
  for (const NodeFacts::Peer& peer : node.all) {
    absl::StrAppendFormat(&text, "node_%u:%s %u %u\r\n", peer.id.value(), peer.host, peer.peer_port,
                          peer.port);
  }
  return text;
}

}  // namespace

std::string NodesText(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ",") + ToString(node);
  return text;
}

OptionalReply ClusterMembers(Call& call) {
  call.core.backend->Memberships([&node = call.core.node, answer = call.client.Defer()](
                                     const std::vector<Membership>& shards) mutable {
    std::move(answer)(Reply::Bulk(MembersText(node, shards)));
  });
  return std::nullopt;
}

// CLUSTER ADDNODE id host peer_port resp_port blank...
OptionalReply ClusterAddNode(Call& call) {
  const uint32_t shards = call.core.backend->shards();
  const Member member{NodeId(NumberUpTo(kNodeIdMax, call.argv[2])), call.argv[3],
                      static_cast<uint16_t>(NumberUpTo(UINT16_MAX + 1 - shards, call.argv[4])),
                      static_cast<uint16_t>(NumberUpTo(UINT16_MAX, call.argv[5]))};
  const bool is_host = !member.host.empty() && member.host.size() <= kHostBytesMax &&
                       std::ranges::all_of(member.host, [](char c) { return c > ' ' && c <= '~'; });
  bool valid = is_host && member.id != NodeId() && member.peer_port != 0 && member.resp_port != 0;
  std::vector<uint64_t> blanks(call.argv.size() - 6);
  for (size_t i = 0; i < blanks.size(); ++i)
    valid &= absl::SimpleAtoi(call.argv[6 + i], &blanks[i]);
  if (!valid || blanks.size() != shards) {
    return Reply::Error(
        "ERR expected id, host, peer port, client port, and a number for each shard; use paxosctl "
        "cluster add");
  }
  return AskForChange(call, {MemberChange::Kind::kAdd, member}, blanks);
}

OptionalReply ClusterRemoveNode(Call& call) {
  const NodeId node(NumberUpTo(kNodeIdMax, call.argv[2]));
  if (node == NodeId()) return Reply::Error("ERR expected the id of a node");
  return AskForChange(call, {MemberChange::Kind::kRemove, {node}}, {});
}

}  // namespace paxosstore::net
