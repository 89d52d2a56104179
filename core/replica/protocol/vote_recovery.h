// The rule by which a replica votes again on an object after it may have forgotten votes on it.
// Until then it only learns what is chosen.
//
// All other replicas have discarded this replica's earlier messages
// (core/replica/repair/rejoining.h). So a forgotten vote matters only through what they did because
// of it. The replica queries each of them. Let i be the newest entry that any of them knows to be
// chosen:
//
//   at i+1 one of them has accepted a value    the forgotten vote may have made it chosen, or may
//                                              still do so: wait until this entry is chosen
//   at i+1 some of them have promised          the proposer that collected the forgotten promise
//                                              made its own durable first, and reports it:
//                                              repeating the largest reported promise is enough
//   none of them has anything at i+1           nothing was decided there
//
// Other replicas may be recovering too. Those that are not are the *witnesses*. If the witnesses
// form a quorum, then every quorum that decided something included a witness, even before the last
// membership change. Otherwise the decision may be lost, and only the operator can force recovery
// from the remaining data. In that case only the first recovering replica of the group proceeds,
// and the others then treat it as a witness. So an accepted value is still finished before two
// replicas that have forgotten it can form a majority.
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
    // True if the reporting replica may have forgotten votes on the object too.
    bool recovering = false;
    EntryId chosen;
    // The reporting replica's promise and accepted ballot at the entry after `chosen`.
    SentState pending;
  };
  // The id of the query about forgotten votes whose replies are collected in `reports`.
  uint64_t round = 0;
  std::array<Report, kReplicasMax> reports;
  // True if the operator accepts a possible loss of data in order to end the recovery.
  bool forced = false;

  void AppendTo(const Group& group, StateWords* words) const;

  // Returns the ballot that this replica must promise before it votes again; it may be the null
  // ballot. `version` is its newest chosen entry. Returns nullopt if a report is missing, is newer
  // than `version` or shows a value accepted after it, or if the replicas with intact votes are no
  // quorum.
  std::optional<Ballot> PromiseToTrust(const Group& group, EntryId version) const;
  // Returns the ballot that this replica must promise to vote again in a recovery that the operator
  // has forced. Returns nullopt if a report is missing or newer than `version` (the local newest
  // chosen entry), if a recovering replica with a lower index has to go first, or if the replicas
  // with intact votes form a quorum, so that no force is needed.
  std::optional<Ballot> PromiseIfForced(const Group& group, EntryId version) const;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_PROTOCOL_VOTE_RECOVERY_H_
