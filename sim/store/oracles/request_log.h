// Records how the replicas have evaluated the clients' requests, and adds this to the history at
// the end of a run.
//
// - The place of each request in the log, and its replies there. These are only hints: they let the
//   linearizability check (sim/store/model/history/witness.h) prove a history without a search,
//   even if requests have no id or no answer.
// - The times by which an object's keys were expired. The checker relies on these, so the oracle in
//   store_time.cc compares each of them with the true time.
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
#include "sim/store/model/history/history.h"

namespace paxosstore::sim {

class RequestLog {
 public:
  // Creates an empty log. `objects[i]` is the name of object number i of the history. Events of
  // other objects are ignored.
  explicit RequestLog(const std::vector<std::string>& objects);

  // These three functions record the ShardObserver events of the same names, from any replica.
  // `now` is the virtual time.
  void OnEvaluating(std::string_view object, const model::ObjectState& state, Instant now);
  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>& replies, Instant now);
  void OnChosen(std::string_view object, EntryId entry, const Value& value);

  // Stores in each operation of `history` the log entry and the position at which it took effect,
  // as hints for the linearizability check. Call it after the oracle "exactly once" has run.
  void AddHints(History* history) const;
  // Sets Operation::time, the range of clock values with which an operation may have been
  // evaluated, for all objects whose commands depend on the time. REQUIRES: no replica runs as a
  // guest (in another process), because guests do not report their evaluations.
  void AddTimes(History* history) const;

 private:
  struct Evaluation {
    Instant at;
    // The Unix time in ms that the replica used, or model::kNoTime if it did not know the time.
    int64_t now_ms;
    int64_t expired_upto_ms;
    // The greatest `expired_upto_ms` of this and all earlier evaluations of the object.
    int64_t expired_ever_ms;
  };
  struct Proposed {
    Instant at;
    RequestId id;
    // The commands of the request. Empty if its proposer runs in another process (a guest).
    std::vector<model::Command> commands;
    std::vector<model::Reply> replies;
  };
  struct Object {
    // Each time that a replica evaluated commands on the object, oldest first.
    std::vector<Evaluation> evaluations;
    std::map<ProposalId, std::vector<Proposed>> undecided;
    std::map<EntryId, std::vector<Proposed>> chosen;
  };

  Object* Find(std::string_view name);
  static bool CanBe(const Operation& operation, const Proposed& request, EntryId entry);
  static reference::TimeBounds BoundsOf(const Operation& operation, const Object& object);

  // Maps an object's name to its index in `objects_`. Never iterated.
  absl::flat_hash_map<std::string, uint32_t> numbers_;
  std::vector<Object> objects_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_REQUEST_LOG_H_
