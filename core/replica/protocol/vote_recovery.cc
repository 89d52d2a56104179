#include "core/replica/protocol/vote_recovery.h"

#include <algorithm>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {

std::optional<Ballot> VoteRecovery::PromiseToTrust(const Group& group, EntryId version) const {
  ReplicaSet witnesses;
  Ballot promise;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i == group.self) continue;
    const Report& report = reports[i];
    if (!report.here || report.chosen > version) return std::nullopt;
    witnesses[i] = !report.recovering;
    // A replica with an older version has no state for this replica's pending entry.
    if (report.chosen < version) continue;
    if (TRIGGER(!report.pending.accepted.IsNone(), kRecoveryIgnoresAccepted)) {
      SOMETIMES(kRecoveryWaitedForPending);
      DECISION(CurrentObject(), "may not vote yet: node {} has a pending vote at {}",
               group.nodes[i], report.pending.accepted);
      return std::nullopt;
    }
    STEP(promise = std::max(promise, report.pending.promised), kRecoveryIgnoresPromises);
  }
  if (!group.IsQuorum(witnesses)) {
    DECISION(CurrentObject(), "may not vote yet: the witnesses {} are no quorum",
             group.NodesIn(witnesses));
    return std::nullopt;
  }
  SOMETIMES_IF(!promise.IsNone(), kRecoveryEndedByPromise);
  DECISION(CurrentObject(), "may vote after entry {} with promise {}, by the reports of {}",
           version, promise, group.NodesIn(witnesses));
  return promise;
}

std::optional<Ballot> VoteRecovery::PromiseIfForced(const Group& group, EntryId version) const {
  ReplicaSet witnesses;
  Ballot promise;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (i == group.self) continue;
    const Report& report = reports[i];
    if (!report.here || report.chosen > version) return std::nullopt;
    if (TRIGGER(report.recovering && i < group.self, kAllMakeDo)) return std::nullopt;
    witnesses[i] = !report.recovering;
    if (report.chosen < version) continue;
    promise = std::max({promise, report.pending.promised, report.pending.accepted});
  }
  if (group.IsQuorum(witnesses)) return std::nullopt;
  SOMETIMES(kMadeDo);
  DECISION(CurrentObject(),
           "forces its recovery at entry {} with promise {}, with only the witnesses {}", version,
           promise, group.NodesIn(witnesses));
  return promise;
}

void VoteRecovery::AppendTo(const Group& group, StateWords* words) const {
  words->Add(round);
  words->Add(uint64_t{forced});
  words->ForEach(group, [&](ReplicaIndex i) {
    words->Add(uint64_t{reports[i].here} | uint64_t{reports[i].recovering} << 1);
    words->Add(reports[i].chosen);
    words->Add(reports[i].pending);
  });
}

}  // namespace paxosstore
