// CLUSTER MEMBERS, PREPARE, STEPBACK and CHANGE, which `paxosctl cluster` sends to nodes. Each
// shard agrees on its members independently, so each step applies to one shard. The error TRYAGAIN
// asks the caller to repeat the step.
#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "net/server/loops.h"
#include "net/server/server_command.h"
#include "net/server/status_text.h"

namespace paxosstore::net {

using model::Reply;

namespace {

constexpr uint32_t kNodeIdMax = 1'000'000;
constexpr size_t kHostBytesMax = 253;

// Parses `word` as a number. Returns 0 if it is malformed or greater than `most`.
uint32_t NumberUpTo(uint32_t most, const std::string& word) {
  uint32_t number = 0;
  return absl::SimpleAtoi(word, &number) && number <= most ? number : 0;
}

Reply StepReply(const absl::Status& status) {
  if (status.ok()) return Reply::Integer(1);
  return Reply::Error((absl::IsUnavailable(status) ? "TRYAGAIN " : "ERR ") +
                      std::string(status.message()));
}

// Runs `step` on the shard that the first argument of the subcommand names.
OptionalReply TakeStep(ServerCall& call, Backend::StepFn step) {
  uint32_t shard = 0;
  if (!absl::SimpleAtoi(call.argv[2], &shard) || shard >= call.core.backend->shards())
    return Reply::Error("ERR expected the number of a shard");
  call.core.backend->TakeStep(shard, std::move(step), call.client.Defer());
  return std::nullopt;
}

// Parses the optional slot set that follows the first `before` words. Returns an empty set if it is
// absent, and nullopt if it is malformed.
std::optional<SlotSet> SlotsAfter(size_t before, const ServerCall& call) {
  if (call.argv.size() == before) return SlotSet();
  return call.argv.size() == before + 1 ? SlotSet::Parse(call.argv.back()) : std::nullopt;
}

// Parses the arguments "host peer_port resp_port zone blank". Returns false if they are invalid.
bool ReadNewMember(const ServerCall& call, Member* member) {
  member->host = call.argv[6];
  member->peer_port =
      static_cast<uint16_t>(NumberUpTo(UINT16_MAX + 1 - call.core.backend->shards(), call.argv[7]));
  member->resp_port = static_cast<uint16_t>(NumberUpTo(UINT16_MAX, call.argv[8]));
  member->zone = call.argv[9];
  const bool is_host =
      !member->host.empty() && member->host.size() <= kHostBytesMax &&
      std::ranges::all_of(member->host, [](char c) { return c > ' ' && c <= '~'; });
  return is_host && member->peer_port != 0 && member->resp_port != 0 && IsZoneName(member->zone) &&
         absl::SimpleAtoi(call.argv[10], &member->blank) &&
         (member->blank != 0 || call.argv.size() > 11);
}

// Formats groups as "0-99:1,2,3 100-16383:2,3,4". A group whose `field` is empty is omitted.
std::string GroupsText(const std::vector<SlotGroup>& groups,
                       std::vector<NodeId> SlotGroup::*field = &SlotGroup::nodes) {
  std::string text;
  for (const SlotGroup& group : groups) {
    if ((group.*field).empty()) continue;
    text += (text.empty() ? "" : " ") + ToString(group.slots) + ":" + NodesText(group.*field);
  }
  return text;
}

// Returns the other nodes in the zone of `member`. They come from NodeFacts, because the
// configuration does not record the zones of the initial members.
std::vector<NodeId> InZoneOf(const Member& member, const NodeFacts& node) {
  std::vector<NodeId> nodes;
  for (const NodeFacts::Peer& peer : node.Everybody()) {
    if (peer.id != member.id && !peer.zone.empty() && peer.zone == member.zone)
      nodes.push_back(peer.id);
  }
  return nodes;
}

}  // namespace

std::string MembersText(const NodeFacts& node, const std::vector<Membership>& shards) {
  std::string text = absl::StrFormat("cluster_name:%s\r\nnode_id:%u\r\nshards:%u\r\n", node.cluster,
                                     node.self.value(), shards.size());
  for (size_t i = 0; i < shards.size(); ++i) {
    const Membership& shard = shards[i];
    absl::StrAppendFormat(&text, "shard_%u:%u %s %u %u %u %s\r\n", i,
                          shard.configuration.id.value(), NodesText(shard.configuration.Nodes()),
                          std::ranges::count(shard.taken_over, node.self), shard.objects_taken,
                          shard.objects, NodesText(shard.configuration.former));
    absl::StrAppendFormat(&text, "voters_%u:%s\r\n", i, GroupsText(shard.voters));
    const std::vector<SlotGroup>& groups = shard.configuration.groups;
    if (groups.empty()) continue;
    absl::StrAppendFormat(&text, "slots_%u:%s\r\nkeepers_%u:%s\r\nhandovers_%u:%s\r\n", i,
                          GroupsText(groups), i, NodesText(shard.keepers), i,
                          GroupsText(groups, &SlotGroup::handover));
  }
  absl::StrAppendFormat(&text, "newest_data_format:%u\r\n", node.data_formats.newest);
  for (const NodeFacts::Peer& peer : node.Everybody()) {
    absl::StrAppendFormat(&text, "node_%u:%s %u %u %s\r\n", peer.id.value(), peer.host,
                          peer.peer_port, peer.port, peer.zone);
  }
  return text;
}

std::string NodesText(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += (text.empty() ? "" : ",") + ToString(node);
  return text;
}

// The reply is built on the first loop, which learns of a new member before any shard lists it. The
// other loops are notified later.
OptionalReply ClusterMembers(ServerCall& call) {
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
OptionalReply ClusterPrepare(ServerCall& call) {
  return TakeStep(call, [](Router& router) {
    const absl::StatusOr<uint64_t> blank = router.lifecycle().Prepare();
    return blank.ok() ? Reply::Bulk(std::to_string(*blank)) : StepReply(blank.status());
  });
}

// CLUSTER STEPBACK shard [slots]
OptionalReply ClusterDrainSlots(ServerCall& call) {
  const std::optional<SlotSet> slots = SlotsAfter(3, call);
  if (!slots.has_value()) return Reply::Error("ERR expected slots, such as 0-99,200");
  return TakeStep(
      call, [slots](Router& router) { return Reply::Integer(router.DrainSlots(*slots) ? 1 : 0); });
}

// CLUSTER CHANGE shard configuration add|remove|release id [host peer_port resp_port zone blank]
// [slots]
OptionalReply ClusterChange(ServerCall& call) {
  using Kind = MemberChange::Kind;
  const std::string& verb = call.argv[4];
  MemberChange change{verb == "add"      ? Kind::kAdd
                      : verb == "remove" ? Kind::kRemove
                                         : Kind::kRelease,
                      {NodeId(NumberUpTo(kNodeIdMax, call.argv[5]))}};
  const std::optional<SlotSet> slots = SlotsAfter(verb == "add" ? 11 : 6, call);
  const bool is_whole =
      slots.has_value() &&
      (verb == "add" ? ReadNewMember(call, &change.member) : verb == "remove" || verb == "release");
  change.slots = slots.value_or(SlotSet());
  change.same_zone = InZoneOf(change.member, call.core.node);
  uint32_t seen = 0;
  if (!is_whole || change.member.id == NodeId() || !absl::SimpleAtoi(call.argv[3], &seen))
    return Reply::Error("ERR invalid membership change; use paxosctl cluster");
  return TakeStep(call, [seen, change](Router& router) {
    return StepReply(router.lifecycle().ChangeMembers(ConfigurationId(seen), change));
  });
}

}  // namespace paxosstore::net
