// What a replica remembers about lost votes, its own and those of the others.
//
// An acceptor that has forgotten its promises must not continue as if it had promised nothing. So a
// replica whose disk was emptied, rolled back or damaged begins a new *generation*. The other
// replicas discard the promises and votes of its earlier generations, and ignore their late
// messages. Objects that the replica may have voted on and does not remember are *recovering*
// (LogState::recovering). It votes on such an object again only after the others have discarded its
// old votes and it has learned their state of the object. See core/replica/repair/rejoining.h,
// recovery.h and inventory.h.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_GENERATIONS_H_
#define PAXOSSTORE_CORE_PAXOSLOG_GENERATIONS_H_

#include "boost/container/flat_map.hpp"
#include "core/base/ids.h"
#include "core/paxoslog/configuration.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

struct Generations {
  // This replica's generation, which increases each time it loses votes that it had cast. 0 means
  // that it has never lost any.
  Generation own;
  // True if all other replicas have acknowledged this replica's latest data loss, and have
  // discarded the promises and votes that it sent before that loss and before generation `own`.
  bool announced = true;
  // True if this replica has a record of every object that it has ever voted on. False after a data
  // loss, when an object without a record may be one whose votes were lost.
  bool knows_all = true;
  // A random id of this replica's disk, if the disk was empty at startup and the replica has not
  // voted since; otherwise 0. Each empty disk gets a new id, so other replicas can detect that this
  // node had a different disk before.
  uint64_t blank = 0;
  // The value of `blank` for an empty disk whose random id has not been drawn yet.
  static constexpr uint64_t kBlankWithoutNumber = 1;
  // The ids of other nodes' empty disks (their `blank`), as received while this replica's own disk
  // was still empty.
  boost::container::flat_map<NodeId, uint64_t> met_blank;
  // The newest known generation (count of data losses) of each other replica that has lost data. An
  // entry for this replica itself is the newest generation that it began to announce while its
  // disk held votes.
  boost::container::flat_map<NodeId, Generation> others;
  // For each other replica, the record number up to which it has reported its log as durable, since
  // its last known data loss.
  boost::container::flat_map<NodeId, uint64_t> logs;
  // The shard's current membership, once it differs from the initial one. It is stored atomically
  // with the other fields, because a disk stops counting as empty when its node becomes a member.
  Configuration configuration;
  // The newest configuration for which this replica has completed state transfer, that is, has read
  // and stored all objects affected by the membership change.
  ConfigurationId taken_over;

  // Draws the random id of this replica's empty disk, if it does not have one yet.
  void NumberBlank(Random& random) {
    if (blank == kBlankWithoutNumber) blank = random.Next(Draw::kPeerChoice) | 2;
  }
  // Records that node `other` has an empty disk with the id `its_blank`. Does nothing if that id is
  // 0, if this replica's own disk no longer counts as empty, or if it has met another disk of that
  // node, which may have bootstrapped.
  void Meet(NodeId other, uint64_t its_blank) {
    if (blank != 0 && its_blank != 0) met_blank.try_emplace(other, its_blank);
  }
  // Returns whether the empty disk `its_blank` may be the first disk of node `other`, rather than
  // the replacement of a lost one. That is so if Meet has recorded this disk.
  bool MayBeNew(NodeId other, uint64_t its_blank) const {
    const auto at = met_blank.find(other);
    return its_blank != 0 && at != met_blank.end() && at->second == its_blank;
  }
  // Records that replica `other` has begun `generation` after a data loss, and forgets the log
  // length that it reported before.
  void Begin(NodeId other, Generation generation) {
    others[other] = generation;
    logs.erase(other);
  }
  // Records that replica `other` has reported its log as durable up to record `upto`.
  void HearLog(NodeId other, uint64_t upto) {
    if (upto > LogOf(other)) logs[other] = upto;
  }
  // Returns the record number up to which `other` has reported its log as durable, or 0 if unknown.
  uint64_t LogOf(NodeId other) const {
    const auto at = logs.find(other);
    return at == logs.end() ? 0 : at->second;
  }
  // Returns the newest known generation of `other`, or 0 if it is not known to have lost data.
  Generation Of(NodeId other) const {
    const auto at = others.find(other);
    return at == others.end() ? Generation() : at->second;
  }
  friend bool operator==(const Generations&, const Generations&) = default;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_GENERATIONS_H_
