// What a replica remembers about lost votes, its own and those of the others.
//
// An acceptor that has forgotten its promises must not continue as if it had promised nothing. A
// replica whose disk was emptied, rolled back or damaged begins a new *generation*. The others
// discard everything that earlier generations have said, and ignore their late messages. Objects
// that the replica may have voted on and does not remember are *recovering* (LogState::recovering).
// It votes on such an object only when the others have done this and it knows what they have. See
// core/replica/repair/rejoining.h, recovery.h and inventory.h.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_GENERATIONS_H_
#define PAXOSSTORE_CORE_PAXOSLOG_GENERATIONS_H_

#include "boost/container/flat_map.hpp"
#include "core/base/ids.h"
#include "core/paxoslog/configuration.h"
#include "core/runtime/random.h"

namespace paxosstore {

struct Generations {
  Generation own;  // 0: has never lost anything
  // All others have discarded what this replica said before `own`, and before its newest loss.
  bool announced = true;
  // This replica has never voted on any object that it does not know.
  bool knows_all = true;
  // Not 0: the disk was empty, and this replica has not voted since. The number is drawn for each
  // empty disk. By it the other replicas know whether this node had another disk before.
  uint64_t blank = 0;
  static constexpr uint64_t kBlankWithoutNumber = 1;  // no number drawn yet
  // The numbers of the others' empty disks, heard while the own disk was empty.
  boost::container::flat_map<NodeId, uint64_t> met_blank;
  // The generations of other replicas that have lost something. An entry for this replica itself is
  // the newest generation that it has begun to announce while it had `knows_all`.
  boost::container::flat_map<NodeId, Generation> others;
  // How much of the others' logs was durable in these generations, as they reported.
  boost::container::flat_map<NodeId, uint64_t> logs;
  // Who the others are, once the members have changed. It is written with the rest, because an
  // empty disk stops being one at the moment when its node becomes a member.
  Configuration configuration;
  // In this configuration the replica has last taken over all objects.
  ConfigurationId taken_over;

  void NumberBlank(Random& random) {
    if (blank == kBlankWithoutNumber) blank = random.Next(Draw::kPeerChoice) | 2;
  }
  void Meet(NodeId other, uint64_t its_blank) {
    if (blank != 0 && its_blank != 0) met_blank[other] = its_blank;
  }
  // Whether an empty disk of `other` can be its first one, as far as this replica knows.
  bool MayBeNew(NodeId other, uint64_t its_blank) const {
    const auto at = met_blank.find(other);
    return its_blank != 0 && at != met_blank.end() && at->second == its_blank;
  }
  void Begin(NodeId other, Generation generation) {
    others[other] = generation;
    logs.erase(other);
  }
  void HearLog(NodeId other, uint64_t upto) {
    if (upto > LogOf(other)) logs[other] = upto;
  }
  uint64_t LogOf(NodeId other) const {
    const auto at = logs.find(other);
    return at == logs.end() ? 0 : at->second;
  }
  Generation Of(NodeId other) const {
    const auto at = others.find(other);
    return at == others.end() ? Generation() : at->second;
  }
  friend bool operator==(const Generations&, const Generations&) = default;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_GENERATIONS_H_
