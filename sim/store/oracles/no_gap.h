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
#include "core/runtime/time.h"
#include "sim/store/oracles/gap_bounds.h"
#include "sim/store/oracles/health.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

class Waits;
struct WaitSummary;

class NoGap {
 public:
  static constexpr char kName[] = "no gap";

  // All three pointers must outlive this object.
  NoGap(Judge* judge, const Placement* placement, const Health* health, GapBounds bounds);
  ~NoGap();

  // Enables the checks. From now on, all faults must be reported to `health`.
  void Begin() { judging_ = true; }
  bool has_begun() const { return judging_; }
  // From now on, a group of four with two nodes in one zone has to serve without that zone. This is
  // judged by the zones, whatever the configuration says about quorums.
  void SetZones(std::map<NodeId, std::string> zones) { zones_ = std::move(zones); }
  bool knows_zones() const { return !zones_.empty(); }
  // Reports that `members` hold the shard from now on. A change of members does not justify a gap.
  void OnMembers(ShardId shard, const Configuration& members, Instant now);
  void OnSend(NodeId from, const Message& message, Instant now);
  // The store makes rare choices (core/base/buggify.h) until `end`, such as to refuse a request or
  // to drop a message. Until then only the outer bounds apply.
  void SetRareChoicesUntil(Instant end) { rare_choices_until_ = end; }
  Instant rare_choices_until() const { return rare_choices_until_; }
  // Returns the latencies of the requests that were judged.
  const LatenciesByFault& latencies() const { return latencies_; }

 private:
  friend class Answers;

  struct Holders {
    SlotGroup group;
    // The group need not serve before this time, because its earlier holders may have lacked a
    // healthy majority.
    Instant not_before;
    Instant since;  // The time of the shard's last change of members, or zero if there was none.
  };
  const Holders& HoldersOf(ShardId shard, uint32_t slot) const;
  // Returns the time from which enough holders for a quorum count as healthy.
  Instant MajorityFrom(const Holders& holders) const;
  // For a group of four in which two nodes share a zone, returns the time from which both other
  // nodes count as healthy. Returns Health::kForEver for any other group.
  Instant OtherZonesFrom(const std::vector<NodeId>& members) const;
  Instant FitFrom(NodeId node) const;
  // Returns the time from which `node` must answer requests for the slot. It may lie in the future.
  Instant OwesFrom(NodeId node, ShardId shard, uint32_t slot) const;
  // Returns the time from which all holders count as healthy.
  Instant AllFrom(const Holders& holders) const;
  // Returns true if `node` must know by `now` that the disks of a majority of the holders are full.
  bool KnowsOfFullDisks(NodeId node, const Holders& holders, Instant now) const;
  void Note(const Holders& holders, Instant since, const Latencies& more);

  Judge* const judge_;
  const Health* const health_;
  const GapBounds bounds_;
  std::vector<std::vector<Holders>> holders_;  // Indexed by shard, then sorted by slot.
  std::map<NodeId, std::string> zones_;
  const std::unique_ptr<Waits> waits_;
  bool judging_ = false;
  Instant rare_choices_until_;
  Instant timed_out_at_;  // The last time that any request timed out, or zero if none has.
  LatenciesByFault latencies_;
};

// The answers of one incarnation of one shard at one node.
class Answers {
 public:
  // Of this many consecutive reads, or consecutive writes, at most half may be slow.
  static constexpr size_t kInARow = 32;
  struct Asked {
    Instant at;
    bool writes = false;
    // The request may block, wait behind an earlier request of its connection, or meet full queues.
    // Its latency is therefore not judged.
    bool waits = false;
    bool lacks_room = false;  // The request must be refused because of full disks.
    uint32_t slot = 0;
    uint32_t stream = 0;  // The first slot of the request's group.
    uint64_t ticket = 0;  // The ticket from Waits::Begin.
  };

  // `no_gap` must outlive this object.
  Answers(NoGap* no_gap, NodeId node, ShardId shard)
      : no_gap_(no_gap), node_(node), shard_(shard) {}
  ~Answers();
  Answers(const Answers&) = delete;
  Answers& operator=(const Answers&) = delete;

  Asked Begin(const Request& request, Instant now);
  void End(const Asked& asked, const Result& result, Instant now);
  void Check(Instant now);

 private:
  // The requests for one group.
  struct Stream {
    std::multiset<uint32_t> open;  // The slots of the open requests.
    Instant silent_since;
    bool has_answered = false;  // A new cluster serves only after all of its nodes have connected.
    Instant started;            // By then the nodes of a new cluster know that all of them vote.
    // Element 0 has a bit for each of the last kInARow reads, and element 1 for the writes. A bit
    // is set if the request took longer than its round trips and syncs explain.
    std::array<std::bitset<kInARow>, 2> slow;
  };
  void Check(const Stream& stream, Instant now);
  void CheckWait(const Asked& asked, Instant now);
  // Returns true if no message about the request was lost, and the store made no rare choice.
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
  // Maps the ticket of each open request to its connection.
  std::map<uint64_t, uint64_t> connections_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_NO_GAP_H_
