// Records how the replicas have evaluated the clients' requests, and adds this to the history at
// the end of a run.
//
// - The place of each request in the log, and its replies there. These are only hints: they let the
//   witness (sim/store/history/witness.h) prove a history without a search, also if requests have
//   no name or no answer.
// - The times by which an object's keys were expired. The checker relies on these, so the oracle in
//   store_time.h compares each of them with the true time.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_REQUEST_LOG_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_REQUEST_LOG_H_

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "core/messages/request.h"
#include "core/model/object_state.h"
#include "core/paxos/value.h"
#include "sim/store/history/history.h"

namespace paxosstore::sim {

class RequestLog {
 public:
  // `objects` are the names of the history's objects, by number. Other objects are ignored.
  explicit RequestLog(const std::vector<std::string>& objects);

  // These are the calls of ShardObserver, from any replica, at the virtual time `now`.
  void OnEvaluating(std::string_view object, const model::ObjectState& state, Instant now);
  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>& replies, Instant now);
  void OnChosen(std::string_view object, EntryId entry, const Value& value);

  // Sets the hints of the operations. Call it after the oracle "exactly once" has checked them.
  void AddHints(History* history) const;
  // Sets Operation::time for the objects whose commands use the time.
  // REQUIRES: all replicas have reported their evaluations. Guests do not.
  void AddTimes(History* history) const;

 private:
  struct Evaluation {
    Instant at;
    int64_t now_ms;  // model::kNoTime if the replica did not know the time.
    int64_t expired_upto_ms;
    int64_t expired_ever_ms;  // The greatest `expired_upto_ms` so far.
  };
  struct Proposed {
    Instant at;
    RequestId id;
    std::vector<model::Command> commands;  // Empty if a guest has proposed the request.
    std::vector<model::Reply> replies;
  };
  struct Object {
    std::vector<Evaluation> evaluations;  // Sorted by time.
    std::map<ProposalId, std::vector<Proposed>> undecided;
    std::map<EntryId, std::vector<Proposed>> chosen;
  };

  Object* Find(std::string_view name);
  static bool CanBe(const Operation& operation, const Proposed& request, EntryId entry);
  static reference::TimeBounds BoundsOf(const Operation& operation, const Object& object);

  absl::flat_hash_map<std::string, uint32_t> numbers_;  // Used for look-ups; never iterated.
  std::vector<Object> objects_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_REQUEST_LOG_H_
