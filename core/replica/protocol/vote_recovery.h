// The rule by which a replica votes again on an object after it may have forgotten votes on it.
// Until then it only learns what is chosen.
//
// All others have discarded what this replica said before (core/replica/group/rejoining.h). So a
// forgotten vote matters only through what they did because of it. The replica asks each of them.
// Let i be the newest entry that any of them knows to be chosen:
//
//   at i+1 one of them has accepted a value    the forgotten vote may have made it chosen, or may
//                                              still do so: wait until this entry is chosen
//   at i+1 some of them have promised          whoever collected our forgotten promise made its own
//                                              durable first, and reports it: repeating the largest
//                                              reported promise is enough
//   none of them has anything at i+1           nothing was decided there
//
// Others may be recovering too. If those that are not, the *witnesses*, form a quorum, then every
// quorum that decided something had one of them, also before the last change of members. Otherwise
// the decision may be lost, and only the operator can decide to use what is left. Then one replica
// goes first: the first of those that have forgotten. The others treat it as one that has not
// forgotten. So an accepted value is still finished before two replicas that have forgotten it can
// form a majority.
#ifndef PAXOSSTORE_CORE_REPLICA_PROTOCOL_VOTE_RECOVERY_H_
#define PAXOSSTORE_CORE_REPLICA_PROTOCOL_VOTE_RECOVERY_H_

#include <array>
#include <cstdint>
#include <optional>

#include "core/base/ids.h"
#include "core/paxos/group.h"
#include "core/paxos/paxos_message.h"
#include "core/paxos/state_words.h"

namespace paxosstore {

struct VoteRecovery {
  struct Report {
    bool here = false;
    bool recovering = false;  // this replica is recovering too
    EntryId chosen;
    SentState pending;  // of chosen+1
  };
  uint64_t round = 0;  // the question that the reports answer
  std::array<Report, kReplicasMax> reports;
  bool make_do = false;  // the operator has decided to use what is left

  void AppendTo(const Group& group, StateWords* words) const;

  // The promise with which a replica at `version` may vote again (possibly none). Nothing if it may
  // not vote yet.
  std::optional<Ballot> PromiseToTrust(const Group& group, EntryId version) const;
  // The same after the operator's decision. Nothing if another replica has to go first, or if no
  // decision is needed.
  std::optional<Ballot> PromiseToMakeDo(const Group& group, EntryId version) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_VOTE_RECOVERY_H_
