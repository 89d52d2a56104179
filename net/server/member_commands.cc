// CLUSTER MEMBERS, PREPARE, STEPBACK and CHANGE: what `paxosctl cluster` says to nodes. Each shard
// agrees on its members by itself, so each step is about one shard. TRYAGAIN means: repeat it.
#include <algorithm>
#include <map>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "net/server/loops.h"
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

Reply StepReply(const absl::Status& status) {
  if (status.ok()) return Reply::Integer(1);
  return Reply::Error((absl::IsUnavailable(status) ? "TRYAGAIN " : "ERR ") +
                      std::string(status.message()));
}

// At the shard that the command names first.
OptionalReply TakeStep(Call& call, Backend::StepFn step) {
  uint32_t shard = 0;
  if (!absl::SimpleAtoi(call.argv[2], &shard) || shard >= call.core.backend->shards())
    return Reply::Error("ERR expected the number of a shard");
  call.core.backend->TakeStep(
      shard, std::move(step),
      [answer = call.client.Defer()](Reply reply) mutable { std::move(answer)(std::move(reply)); });
  return std::nullopt;
}

// host peer_port resp_port zone blank
bool ReadNewMember(const Call& call, Member* member) {
  if (call.argv.size() != 11) return false;
  member->host = call.argv[6];
  member->peer_port =
      static_cast<uint16_t>(NumberUpTo(UINT16_MAX + 1 - call.core.backend->shards(), call.argv[7]));
  member->resp_port = static_cast<uint16_t>(NumberUpTo(UINT16_MAX, call.argv[8]));
  member->zone = call.argv[9];
  const bool is_host =
      !member->host.empty() && member->host.size() <= kHostBytesMax &&
      std::ranges::all_of(member->host, [](char c) { return c > ' ' && c <= '~'; });
  return is_host && member->peer_port != 0 && member->resp_port != 0 && IsZoneName(member->zone) &&
         absl::SimpleAtoi(call.argv[10], &member->blank) && member->blank != 0;
}

// "0-2047,4096-6143" for each group.
std::map<uint32_t, std::string> SlotsOfGroups(const Placement& placement) {
  std::map<uint32_t, std::string> slots;
  for (uint32_t first = 0, next = 0; first < kSlots; first = next) {
    const uint32_t group = placement.GroupOfSlot(first);
    while (next < kSlots && placement.GroupOfSlot(next) == group) ++next;
    std::string& text = slots[group];
    absl::StrAppendFormat(&text, "%s%u-%u", text.empty() ? "" : ",", first, next - 1);
  }
  return slots;
}

// In the form of INFO.
std::string MembersText(const NodeFacts& node, const std::vector<Membership>& shards) {
  std::string text =
      absl::StrFormat("cluster_name:%s\r\nnode_id:%u\r\nshards:%u\r\ngroups:%u\r\n", node.cluster,
                      node.self.value(), shards.size(), node.placement->groups());
  for (size_t i = 0; i < shards.size(); ++i) {
    const Membership& shard = shards[i];
    absl::StrAppendFormat(&text, "shard_%u:%u %s %u %u %u %s\r\n", i,
                          shard.configuration.id.value(), NodesText(shard.configuration.Nodes()),
                          std::ranges::count(shard.taken_over, node.self), shard.objects_taken,
                          shard.objects, NodesText(shard.configuration.former));
  }
  for (const auto& [group, slots] : SlotsOfGroups(*node.placement))
    absl::StrAppendFormat(&text, "group_%u:%s\r\n", group, slots);
  for (const NodeFacts::Peer& peer : node.Everybody()) {
    absl::StrAppendFormat(&text, "node_%u:%s %u %u %s\r\n", peer.id.value(), peer.host,
                          peer.peer_port, peer.port, peer.zone);
  }
  return text;
}

}  // namespace

std::string NodesText(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ",") + ToString(node);
  return text;
}

// The first loop is told of a new member before a shard names it. The others hear of it later.
OptionalReply ClusterMembers(Call& call) {
  call.core.backend->Memberships(
      [&core = call.core, answer = call.client.Defer()](std::vector<Membership> shards) mutable {
        const auto text = [shards = std::move(shards)](const ServerCore& first) {
          return Reply::Bulk(MembersText(first.node, shards));
        };
        AskLoop(core, core.shared->cores.front(), text, std::move(answer));
      });
  return std::nullopt;
}

// CLUSTER PREPARE shard
OptionalReply ClusterPrepare(Call& call) {
  return TakeStep(call, [](Router& router) {
    const absl::StatusOr<uint64_t> blank = router.tenancy().Prepare();
    return blank.ok() ? Reply::Bulk(std::to_string(*blank)) : StepReply(blank.status());
  });
}

// CLUSTER STEPBACK shard
OptionalReply ClusterStepBack(Call& call) {
  return TakeStep(call, [](Router& router) { return Reply::Integer(router.StepBack() ? 1 : 0); });
}

// CLUSTER CHANGE shard configuration add|remove|release id [host peer_port resp_port zone blank]
OptionalReply ClusterChange(Call& call) {
  using Kind = MemberChange::Kind;
  const std::string& verb = call.argv[4];
  MemberChange change{verb == "add"      ? Kind::kAdd
                      : verb == "remove" ? Kind::kRemove
                                         : Kind::kRelease,
                      {NodeId(NumberUpTo(kNodeIdMax, call.argv[5]))}};
  const bool is_whole = verb == "add"
                            ? ReadNewMember(call, &change.member)
                            : call.argv.size() == 6 && (verb == "remove" || verb == "release");
  uint32_t seen = 0;
  if (!is_whole || change.member.id == NodeId() || !absl::SimpleAtoi(call.argv[3], &seen))
    return Reply::Error("ERR this is no change of members; use paxosctl cluster");
  return TakeStep(call, [seen, change](Router& router) {
    return StepReply(router.tenancy().ChangeMembers(ConfigurationId(seen), change));
  });
}

}  // namespace paxosstore::net
