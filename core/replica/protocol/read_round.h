// One consistent read: the answers of the replicas since it started.
#ifndef PAXOSSTORE_CORE_REPLICA_PROTOCOL_READ_ROUND_H_
#define PAXOSSTORE_CORE_REPLICA_PROTOCOL_READ_ROUND_H_

#include <array>
#include <cstdint>
#include <optional>

#include "core/base/ids.h"
#include "core/paxos/group.h"
#include "core/paxos/state_words.h"

namespace paxosstore {

struct ReadRound {
  struct Report {
    bool here = false;
    EntryId chosen;
    // True if the replica has accepted a value at the entry after `chosen`.
    bool pending = false;
    // The ballot that the replica has promised for the entry after `chosen`. Only the reads of the
    // state transfer after a membership change use it.
    Ballot promised = {};
  };
  uint64_t number = 0;
  // True if the read serves no request and only finishes an undecided entry.
  bool settles = false;
  // True if the read is part of the state transfer after a membership change. At its end this
  // replica adopts the highest reported promise.
  bool takes_over = false;
  std::array<Report, kReplicasMax> reports;
  bool all_asked = false;
  // True if this replica has begun a trial during this read: a Paxos ballot without a value of its
  // own, which decides a pending value or shows that there is none. A trial begun before the read
  // proves nothing for it, because its promises may be older than the read.
  bool trial_begun = false;
  // If set, a prepare during this read found that no value was accepted after this chosen entry.
  std::optional<EntryId> clear_at;

  void AppendTo(const Group& group, StateWords* words) const {
    words->Add(number);
    words->Add(uint64_t{settles} | uint64_t{all_asked} << 1 | uint64_t{trial_begun} << 2 |
               uint64_t{clear_at.has_value()} << 3 | uint64_t{takes_over} << 4);
    words->Add(clear_at.value_or(EntryId()));
    words->ForEach(group, [&](ReplicaIndex i) {
      words->Add(uint64_t{reports[i].here} | uint64_t{reports[i].pending} << 1);
      words->Add(reports[i].chosen);
      if (takes_over) words->Add(reports[i].promised);
    });
  }
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_READ_ROUND_H_
