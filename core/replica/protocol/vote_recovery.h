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
// Others may be recovering too. If enough replicas are left that are not, every majority that
// decided something had one of these. Otherwise the decision may be lost, and only the operator can
// decide to use what is left. Then one replica goes first: the first of those that have forgotten.
// The others treat it as one that has not forgotten. So an accepted value is still finished before
// two replicas that have forgotten it can form a majority.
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

// The number of other, not recovering replicas that is needed so that every majority includes one
// of them. Of four members these are three: two may have been a majority before the last change.
inline size_t WitnessesMin(const Group& group) { return group.size / 2 + 1; }

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_VOTE_RECOVERY_H_
