// Oracle "no gap": if a node and a majority of an object's replicas have been healthy for a while,
// the node keeps answering, whatever happens to the other replicas. There are no leases and no
// elections, so a fault elsewhere is no reason to wait.
//
// It checks these promises, with the bounds of gap_bounds.h:
//
//   - While a node has requests for a group of a shard, some answer comes within a bound. Each
//     single request has a wider bound, since it may wait behind others.
//   - No request waits for more than a few round trips while nothing happens to its object
//     (waits.h).
//   - No request is refused while there is room for it. If there is no room on the disks of a
//     majority, a request that adds data is refused at once.
//   - Where clients rarely compete, a scenario can demand that most answers take no longer than
//     their round trips and syncs.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_NO_GAP_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_NO_GAP_H_

#include <paxsim/judge.h>

#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ids.h"
#include "core/cluster/placement.h"
#include "core/messages/message.h"
#include "core/messages/request.h"
#include "core/runtime/runtime.h"
#include "sim/store/library.h"
#include "sim/store/oracles/gap_bounds.h"
#include "sim/store/oracles/health.h"

namespace paxosstore::sim {

class Waits;
struct WaitSummary;

class NoGap {
 public:
  static constexpr char kName[] = "no gap";

  // Creates the oracle with its checks disabled; see Begin. All three pointers must outlive it.
  NoGap(Judge* judge, const Placement* placement, const Health* health, GapBounds bounds);
  ~NoGap();

  // Enables the checks. From now on, all faults must be reported to `health`.
  void Begin() { judging_ = true; }
  bool has_begun() const { return judging_; }
  // Sets the zone of each node. A replica group of four with two nodes in one zone must then keep
  // serving when that zone fails, whatever its configuration says. An empty map disables this rule.
  void SetZones(std::map<NodeId, std::string> zones) { zones_ = std::move(zones); }
  bool knows_zones() const { return !zones_.empty(); }
  // Reports that `members` hold the shard from now on. A change of members does not justify a gap.
  void OnMembers(ShardId shard, const Configuration& members, Instant now);
  void OnSend(NodeId from, const Message& message, Instant now);
  // Reports that the store takes rare but legal actions on purpose (core/base/buggify.h) until
  // `end`, such as refusing a request. Until then, idle times and refusals are not checked.
  void SetRareChoicesUntil(Instant end) { rare_choices_until_ = end; }
  Instant rare_choices_until() const { return rare_choices_until_; }
  // Returns the latencies of the requests that healthy nodes had to answer, by the kind of fault
  // that the replicas had at the time.
  const LatenciesByFault& latencies() const { return latencies_; }

 private:
  friend class Answers;

  struct Holders {
    SlotGroup group;
    // The replica group need not serve before this time, because the nodes that had its slots
    // before a change of members may have lacked a healthy majority.
    Instant not_before;
    // The time of the shard's last change of members, or zero if there was none.
    Instant since;
  };
  const Holders& HoldersOf(ShardId shard, uint32_t slot) const;
  // Returns the time from which a quorum of the replica group counts as healthy.
  Instant MajorityFrom(const Holders& holders) const;
  // For a replica group of four in which two nodes share a zone, returns the time from which both
  // other nodes count as healthy. Returns Health::kForEver for any other group.
  Instant OtherZonesFrom(const std::vector<NodeId>& members) const;
  Instant FitFrom(NodeId node) const;
  // Returns the time from which `node` must answer requests for the hash slot, because it and a
  // quorum of the slot's replicas count as healthy. The time may lie in the future.
  Instant OwesFrom(NodeId node, ShardId shard, uint32_t slot) const;
  // Returns the time from which all nodes of the replica group count as healthy.
  Instant AllFrom(const Holders& holders) const;
  // Returns true if `node` must know by `now` that a majority of the replica group has full disks.
  bool KnowsOfFullDisks(NodeId node, const Holders& holders, Instant now) const;
  void Note(const Holders& holders, Instant since, const Latencies& more);

  Judge* const judge_;
  const Health* const health_;
  const GapBounds bounds_;
  // The current replica groups of each shard, indexed by shard and then sorted by hash slot.
  std::vector<std::vector<Holders>> holders_;
  std::map<NodeId, std::string> zones_;
  const std::unique_ptr<Waits> waits_;
  bool judging_ = false;
  Instant rare_choices_until_;
  Instant timed_out_at_;  // The last time that any request timed out, or zero if none has.
  LatenciesByFault latencies_;
};

// Checks for the oracle "no gap" that one shard of one node answers its requests in time. An
// instance lives from one start of the node's process to its end.
class Answers {
 public:
  // The size of the window for GapBounds::full_pace: at most half of this many consecutive reads,
  // or writes, may take longer than their round trips and syncs explain.
  static constexpr size_t kInARow = 32;
  struct Asked {
    Instant at;
    bool writes = false;
    // True if the request may block, wait behind an earlier request of its connection, or meet full
    // queues. The latency of such a request is not checked.
    bool waits = false;
    // True if the request must be refused because a majority of the replicas has full disks.
    bool lacks_room = false;
    uint32_t slot = 0;
    // The key in `streams_` of the request's replica group, which is the group's first hash slot.
    uint32_t stream = 0;
    // The number that identifies the request in Waits.
    uint64_t ticket = 0;
    RequestId id;
    std::string object;
  };

  // Creates the checker for `shard` on `node`. `no_gap` must outlive it.
  Answers(NoGap* no_gap, NodeId node, ShardId shard)
      : no_gap_(no_gap), node_(node), shard_(shard) {}
  ~Answers();
  Answers(const Answers&) = delete;
  Answers& operator=(const Answers&) = delete;

  // Reports that `request` has arrived. Pass the result to End.
  Asked Begin(const Request& request, Instant now);
  // Reports that the request `asked` was answered with `result`, and checks how long it took.
  void End(const Asked& asked, const Result& result, Instant now);
  // Fails if the node has open requests and has answered none for too long.
  void Check(Instant now);

 private:
  // The state of this node's requests for one replica group.
  struct Stream {
    // The hash slot of each unanswered request.
    std::multiset<uint32_t> open;
    Instant silent_since;
    // Whether the node has answered a request for the group. Nothing is checked before that,
    // because a new cluster serves only after all of its nodes have connected.
    bool has_answered = false;
    // The time by which the nodes of a new cluster know that all of them vote. Idle times and
    // refusals of earlier requests are not checked.
    Instant started;
    // Element 0 has a bit for each of the last kInARow reads, and element 1 for the writes. A bit
    // is set if the request took longer than its round trips and syncs explain.
    std::array<std::bitset<kInARow>, 2> slow;
  };
  void Check(const Stream& stream, Instant now);
  void CheckWait(const Asked& asked, Instant now);
  // Returns true if no message about the request can have been lost, the cluster had finished
  // starting, and the store took no rare action on purpose (core/base/buggify.h).
  bool IsUndisturbed(const Asked& asked) const;
  // Returns true if the members of the shard changed shortly before the request, or during it.
  bool MetChange(const Asked& asked) const;
  void CheckIdle(const Asked& asked, const WaitSummary& wait, bool done);
  void CheckRefusal(const Asked& asked, const WaitSummary& wait, const Result& result, Instant now);
  void Fail(const Asked& asked, const std::string& what);
  void CheckPace(const Asked& asked, Duration took);

  NoGap* const no_gap_;
  const NodeId node_;
  const ShardId shard_;
  std::map<uint32_t, Stream> streams_;
  // Maps each open request (Asked::ticket) to the id of its client connection.
  std::map<uint64_t, uint64_t> connections_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_NO_GAP_H_
