#include "core/replica/context/observer.h"

namespace paxosstore {

void ObserveWrite(ShardObserver& observer, std::string_view object, const ObjectLog& log,
                  const Effects::Write& write) {
  if (!write.state.has_value()) return;
  const EntryRecord& record = write.record;
  const Ballot ballot = log.attempt_ballot();
  // The first record of an attempt is a promise if its ballot is ordinary, and otherwise a vote.
  const auto first = ballot.IsOrdinary() ? EntryRecord::Kind::kPromise : EntryRecord::Kind::kAccept;
  if (!ballot.IsNone() && record.promised == ballot && record.kind == first &&
      record.entry == log.pending_entry()) {
    observer.OnBallot(object, record.entry, ballot, log.chosen_value().get());
  }
  observer.OnState(object, record.entry, *write.state);
}

}  // namespace paxosstore
