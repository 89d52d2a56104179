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
    bool pending = false;  // an accepted value at chosen+1
    Ballot promised = {};  // there; matters only if the round takes over
  };
  uint64_t number = 0;
  bool settles = false;     // no request reads: the round only finishes a pending entry
  bool takes_over = false;  // see ObjectProtocol::TakeOverWithRead
  std::array<Report, kReplicasMax> reports;
  bool all_asked = false;
  // A trial that started for an earlier round may have got its promises before this round started.
  // Then it proves nothing here.
  bool trial_begun = false;
  std::optional<EntryId> clear_at;  // the trial of this round found nothing accepted after this
                                    // version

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
