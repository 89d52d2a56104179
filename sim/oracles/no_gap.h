// Oracle "no gap": a node that has been well for a while, together with a majority of an object's
// replicas, goes on answering, whatever becomes of the others. There are no leases and no
// elections, so a fault elsewhere is no reason to wait.
//
// While a node has requests for a group of a shard, some answer has to come within a bound. Each
// single request has a wider bound, since it may wait behind others. Where clients rarely compete,
// a scenario can demand more: most answers take no longer than their round trips and syncs.
#ifndef PAXOSSTORE_SIM_ORACLES_NO_GAP_H_
#define PAXOSSTORE_SIM_ORACLES_NO_GAP_H_

#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ids.h"
#include "core/replica/group/placement.h"
#include "core/replica/request.h"
#include "core/runtime/time.h"
#include "sim/oracles/health.h"
#include "sim/oracles/judge.h"

namespace paxosstore::sim {

struct GapBounds {
  Duration well_for;  // after an ailment, before anything is demanded
  Duration silence;   // between two answers
  Duration request;   // until one request ends
  // The longest that these take without faults.
  struct Pace {
    Duration round_trip, sync;
  };
  std::optional<Pace> pace = {};  // nothing: not demanded
};

class NoGap {
 public:
  static constexpr char kName[] = "no gap";

  // All three must outlive this.
  NoGap(Judge* judge, const Placement* placement, const Health* health, GapBounds bounds);

  // `health` will hear of all faults. Without this call nothing is demanded.
  void Begin() { judging_ = true; }
  // From now on, a group of four with two nodes in one zone has to serve without that zone. This is
  // judged by the zones, whatever the configuration says about quorums.
  void SetZones(std::map<NodeId, std::string> zones) { zones_ = std::move(zones); }
  // These hold the shard from now on. That is no reason for a gap.
  void OnMembers(ShardId shard, const Configuration& members, Instant now);
  // Of the requests that were judged.
  const LatenciesByAilment& latencies() const { return latencies_; }

 private:
  friend class Answers;

  struct Holders {
    SlotGroup group;
    Instant not_before;  // the earlier ones may have had an excuse
  };
  const Holders& HoldersOf(ShardId shard, uint32_t slot) const;
  // From when on enough of them are fit.
  Instant MajorityFrom(const Holders& holders) const;
  // From when on two of four nodes are fit that have a zone to themselves, while the other two
  // share one. Never for any other group.
  Instant OtherZonesFrom(const std::vector<NodeId>& members) const;
  Instant FitFrom(NodeId node) const;
  // From when on `node` owes answers about the slot. May lie in the future.
  Instant OwesFrom(NodeId node, ShardId shard, uint32_t slot) const;
  void Note(const Holders& holders, Instant since, const Latencies& more);

  Judge* const judge_;
  const Health* const health_;
  const GapBounds bounds_;
  std::vector<std::vector<Holders>> holders_;  // by shard; ascending
  std::map<NodeId, std::string> zones_;
  bool judging_ = false;
  LatenciesByAilment latencies_;
};

// The answers of one incarnation of one shard at one node.
class Answers {
 public:
  // Of so many reads in a row, or writes, at most half may be slow.
  static constexpr size_t kInARow = 32;
  struct Asked {
    Instant at;
    bool writes = false;
    bool waits = false;  // for elements: its time says nothing
    uint32_t slot = 0;
    uint32_t stream = 0;  // the first slot of its group
  };

  Answers(NoGap* no_gap, NodeId node, ShardId shard)
      : no_gap_(no_gap), node_(node), shard_(shard) {}

  Asked Begin(const Request& request, Instant now);
  // `done`: this was an answer, not a refusal.
  void End(const Asked& asked, bool done, Instant now);
  void Check(Instant now);

 private:
  // The requests for one group.
  struct Stream {
    std::multiset<uint32_t> open;  // their slots
    Instant silent_since;
    bool has_answered = false;  // a new cluster serves when all of its nodes have met
    std::array<std::bitset<kInARow>, 2> slow;  // reads, writes
  };
  void Check(const Stream& stream, Instant now);
  void CheckWait(const Asked& asked, Instant now);
  void CheckPace(const Asked& asked, Duration took);

  NoGap* const no_gap_;
  const NodeId node_;
  const ShardId shard_;
  std::map<uint32_t, Stream> streams_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_NO_GAP_H_
