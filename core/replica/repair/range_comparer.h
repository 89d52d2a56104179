// The part of anti-entropy that finds and fetches missed entries. A *pass* makes one range copy
// (core/replica/ranges/range_copy.h) from each neighbour, that is, from each node that shares slots
// with this one. A copy takes one exchange if the two replicas are equal. The exceptions of a copy
// go into a digest, which the neighbour answers object by object.
//
// Writes in progress make ranges differ too. So a pass may exchange only a limited number of items
// in each interval of anti-entropy: its *budget*. Each missed entry that it finds adds to the
// budget. The limit applies only after a pass has shown that this replica lacks few entries.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_RANGE_COMPARER_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_RANGE_COMPARER_H_

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/replica/ranges/range_copy.h"

namespace paxosstore {

class RangeComparer {
 public:
  RangeComparer(ShardCore* core, Members* members, Objects* objects, RangeCopies* copies)
      : core_(core), members_(members), objects_(objects), copies_(copies) {}

  // Begins or continues a pass. Call it once in each interval. If `yields` is set, other work is
  // fetching all objects, and the pass copies only ShardOptions::anti_entropy_objects of them.
  void OnInterval(bool yields);
  // Returns false if `reply` does not answer a digest that this class has sent.
  bool Receive(const VersionDigestReply& reply);
  // Abandons the pass. Call it after a change of members.
  void Regroup() { pass_ = nullptr; }

  // Records that all objects were compared with other replicas, and that `differing` of them
  // differed. `has_gaps` is true if some of them could not be compared.
  void Conclude(uint64_t differing, bool has_gaps);
  // Returns true if almost no object differed when all were last compared with other replicas.
  bool found_little() const { return found_little_; }
  // Returns true while a pass runs without a budget.
  bool IsHurrying() const { return pass_ != nullptr && !found_little_ && !yields_; }

  // Checks that a pass does not wait for a page and for the answer to a digest at once.
  void CheckInvariants() const;

 private:
  struct Pass {
    std::vector<NodeId> unvisited;
    std::unique_ptr<RangeCopy> copy;
    // The neighbours whose copies have finished.
    std::set<NodeId> compared;
    // The number of missed entries that this pass has found, and the number that the previous pass
    // found. The latter is UINT64_MAX unless this pass began as soon as that one ended.
    uint64_t differing = 0, differed_before = UINT64_MAX;
    // The number of timeouts of `copy` since its last answer.
    int timeouts = 0;
    // The id of the unanswered digest, or 0; its size; and the time at which it counts as lost.
    uint64_t digest_round = 0;
    size_t digest_items = 0;
    Instant digest_deadline;
  };

  void Begin(uint64_t differed_before = UINT64_MAX);
  void Continue();
  void OnProgress(const RangeCopy::Progress& progress);
  void SendDigest(const std::vector<std::string>& names);
  void CountFound(uint64_t objects);
  void End();

  ShardCore* const core_;
  Members* const members_;
  Objects* const objects_;
  RangeCopies* const copies_;
  std::unique_ptr<Pass> pass_;
  // How many more items (RangeCopy::Progress::items) may be exchanged in this interval.
  int64_t budget_ = 0;
  bool yields_ = false;
  bool found_little_ = false;
};

// Returns true if writes in progress can explain that `differing` of `objects` objects differ.
bool FewDiffer(uint64_t differing, uint64_t objects);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_RANGE_COMPARER_H_
