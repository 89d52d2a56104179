// Oracle "no gap": a node that has been well for a while, together with a majority of an object's
// replicas, goes on answering, whatever becomes of the others. There are no leases and no
// elections, so a fault elsewhere is no reason to wait.
//
// It checks these promises, with the bounds of gap_bounds.h:
//
//   - While a node has requests for a group of a shard, some answer comes within a bound. Each
//     single request has a wider bound, since it may wait behind others.
//   - No request waits for more than some round trips while nothing happens to its object
//   (waits.h).
//   - No request is refused while there is room for it. If there is no room on the disks of a
//     majority, a request that adds data is refused at once.
//   - Where clients rarely compete, a scenario can demand that most answers take no longer than
//     their round trips and syncs.
#ifndef PAXOSSTORE_SIM_ORACLES_NO_GAP_H_
#define PAXOSSTORE_SIM_ORACLES_NO_GAP_H_

#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ids.h"
#include "core/replica/group/placement.h"
#include "core/replica/message.h"
#include "core/replica/request.h"
#include "core/runtime/time.h"
#include "sim/oracles/gap_bounds.h"
#include "sim/oracles/health.h"
#include "sim/oracles/judge.h"

namespace paxosstore::sim {

class Waits;
struct WaitSummary;

class NoGap {
 public:
  static constexpr char kName[] = "no gap";

  // All three must outlive this.
  NoGap(Judge* judge, const Placement* placement, const Health* health, GapBounds bounds);
  ~NoGap();

  // `health` will hear of all faults. Without this call nothing is demanded.
  void Begin() { judging_ = true; }
  bool has_begun() const { return judging_; }
  // From now on, a group of four with two nodes in one zone has to serve without that zone. This is
  // judged by the zones, whatever the configuration says about quorums.
  void SetZones(std::map<NodeId, std::string> zones) { zones_ = std::move(zones); }
  bool knows_zones() const { return !zones_.empty(); }
  // These hold the shard from now on. That is no reason for a gap.
  void OnMembers(ShardId shard, const Configuration& members, Instant now);
  void OnSend(NodeId from, const Message& message, Instant now);
  // The store makes rare choices (core/base/buggify.h) until `end`, such as to refuse a request or
  // to drop a message. Until then only the outer bounds apply.
  void SetRareChoicesUntil(Instant end) { rare_choices_until_ = end; }
  Instant rare_choices_until() const { return rare_choices_until_; }
  // Of the requests that were judged.
  const LatenciesByAilment& latencies() const { return latencies_; }

 private:
  friend class Answers;

  struct Holders {
    SlotGroup group;
    Instant not_before;  // the earlier ones may have had an excuse
    Instant since;       // the last change of members in the shard; zero if there was none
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
  // From when on all of them are fit.
  Instant AllFrom(const Holders& holders) const;
  // True if `node` has to know by `now` that the disks of too many holders are full.
  bool KnowsOfFullDisks(NodeId node, const Holders& holders, Instant now) const;
  void Note(const Holders& holders, Instant since, const Latencies& more);

  Judge* const judge_;
  const Health* const health_;
  const GapBounds bounds_;
  std::vector<std::vector<Holders>> holders_;  // by shard; ascending
  std::map<NodeId, std::string> zones_;
  const std::unique_ptr<Waits> waits_;
  bool judging_ = false;
  Instant rare_choices_until_;
  Instant timed_out_at_;  // the last time that any request timed out; zero if none has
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
    // It waits for elements, or behind an earlier request of its connection. Its time says nothing.
    bool waits = false;
    bool lacks_room = false;  // It has to be refused.
    uint32_t slot = 0;
    uint32_t stream = 0;  // the first slot of its group
    uint64_t ticket = 0;  // of Waits
  };

  // `no_gap` must outlive this.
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
    std::multiset<uint32_t> open;  // their slots
    Instant silent_since;
    bool has_answered = false;  // a new cluster serves when all of its nodes have met
    Instant started;            // By then the nodes of a new cluster know that all of them vote.
    std::array<std::bitset<kInARow>, 2> slow;  // reads, writes
  };
  void Check(const Stream& stream, Instant now);
  void CheckWait(const Asked& asked, Instant now);
  // True if no message about the request was lost, and the store made no rare choice.
  bool IsUndisturbed(const Asked& asked) const;
  // True if the members of the shard changed shortly before the request, or during it.
  bool MetChange(const Asked& asked) const;
  void CheckIdle(const Asked& asked, const WaitSummary& wait, bool done);
  void CheckRefusal(const Asked& asked, const WaitSummary& wait, const Result& result, Instant now);
  void Fail(const Asked& asked, const std::string& what);
  void CheckPace(const Asked& asked, Duration took);

  NoGap* const no_gap_;
  const NodeId node_;
  const ShardId shard_;
  std::map<uint32_t, Stream> streams_;
  std::map<uint64_t, uint64_t> connections_;  // of the open requests, by ticket
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_NO_GAP_H_
