// Oracle "old generations are fenced". A replica that has lost its disk may vote again only when no
// replica counts its earlier messages any more (core/replica/repair/rejoining.h).
//
// 1. A replica does not answer a message from a generation that it has discarded.
// 2. A replica does not help another one to rejoin while it has voted for a change of members. The
//    change may be chosen, and then a new member may have received the forgotten votes.
// 3. No two disks of a node vote under one generation.
#include <algorithm>
#include <map>
#include <tuple>

#include "core/cluster/members_object.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

bool IsAboutObjects(const Message& message) {
  return std::holds_alternative<PaxosMessage>(message.body) ||
         std::holds_alternative<ReadQuery>(message.body) || IsBundle(message) ||
         std::holds_alternative<ReadReply>(message.body) ||
         std::holds_alternative<RangeReply>(message.body) ||
         std::holds_alternative<VersionDigest>(message.body);
}

// Returns true if the receiver may count the message towards a quorum.
bool IsVote(const Message& message) {
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body))
    return !paxos->state.promised.IsNone() || paxos->accept_request.has_value();
  if (const auto* read = std::get_if<ReadReply>(&message.body)) return !read->recovering;
  return std::holds_alternative<UnchangedBundle>(message.body);
}

class FencingRules final : public Oracle {
 public:
  using Oracle::Oracle;

  // The sender's generation is checked before the receiver handles the message. The message may
  // complete a change of members that fences this generation, and the receiver may then still
  // reply.
  void OnDeliver(const Hop& hop, const Message& message) override {
    const ObservedReplica& host = cluster().replica(hop.to, hop.shard);
    was_discarded_ = host.shard() != nullptr && IsAboutObjects(message) &&
                     message.generation < host.entries().generations().Of(hop.from);
  }

  void OnSend(const Hop& hop, const Message& message) override {
    if (IsVote(message)) CheckDisk(hop, message);
    const Message* const request = cluster().RepliedTo(hop);
    const ObservedReplica& host = cluster().replica(hop.from, hop.shard);
    if (request == nullptr || host.shard() == nullptr) return;
    if (std::holds_alternative<RejoinReply>(message.body) && HasVotedForChange(hop, message))
      FailSend(hop, "may be about to get new members, but answers", message);
    if (!IsAboutObjects(*request) || !IsAboutObjects(message)) return;
    // A commit notice may leave at the end of any turn, so it does not count as an answer.
    const auto* paxos = std::get_if<PaxosMessage>(&message.body);
    if (paxos != nullptr && paxos->entry == EntryId()) return;
    tally().Judged();
    if (was_discarded_) FailSend(hop, "answers a generation that it has discarded", message);
  }

 private:
  void CheckDisk(const Hop& hop, const Message& vote) {
    const uint32_t disk = cluster().replica(hop.from, hop.shard).disk_number();
    std::vector<uint32_t>& voters = disks_[{hop.from, hop.shard, vote.generation}];
    if (std::ranges::count(voters, disk) > 0) return;
    voters.push_back(disk);
    if (disk == 1 && voters.size() == 1) return;  // Only a node with several disks is a case.
    Tally& disks = tally("one disk for each generation");
    if (disks.ExemptIf(!cluster().options().store.repair, "the node does not repair lost disks") ||
        !disks.JudgedUnless(!cluster().majority_undamaged(), "a majority has lost data"))
      return;
    const uint32_t owner = voters.front();
    if (owner == disk) return;
    FailSend(hop,
             "votes with its disk " + std::to_string(disk) + " under generation " +
                 ToString(vote.generation) + ", which belongs to its disk " + std::to_string(owner),
             vote);
  }

  bool HasVotedForChange(const Hop& hop, const Message& message) {
    ObservedReplica& host = cluster().replica(hop.from, hop.shard);
    if (host.entries().generations().configuration.id > message.configuration) return true;
    const std::string name = MembersObjectOf(cluster().placement(), hop.shard);
    if (!host.shard()->configuration().Holds(hop.from, name)) return false;
    const DiskModel::QuietReads quiet(&host.disk());
    const std::optional<Configuration> voted =
        ConfigurationIn(host.process().Inspect(name).pending.value);
    return voted.has_value() && voted->id > message.configuration;
  }

  // The numbers of the disks that have voted under each generation of each replica.
  std::map<std::tuple<NodeId, ShardId, Generation>, std::vector<uint32_t>> disks_;
  // True if the last delivered message came from a generation that its receiver had discarded.
  bool was_discarded_ = false;
};
STORE_ORACLE(FencingRules, "old generations are fenced",
             "No replica counts a message that another replica sent before it lost its disk, and "
             "no two disks vote under one generation.");

}  // namespace
}  // namespace paxosstore::sim
