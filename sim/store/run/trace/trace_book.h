// The state that the parts of the StoreRecorder share: the trace that they fill, the current time,
// and the tables of objects and values.
#ifndef PAXOSSTORE_SIM_STORE_RUN_TRACE_TRACE_BOOK_H_
#define PAXOSSTORE_SIM_STORE_RUN_TRACE_TRACE_BOOK_H_

#include <paxsim/recorder.h>

#include <string>
#include <string_view>

#include "absl/container/flat_hash_set.h"
#include "core/messages/message.h"
#include "core/paxos/value.h"
#include "sim/store/library.h"
#include "sim/store/oracles/report.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

// The maximum length of a command, reply or value shown in a trace, in code points. Longer texts
// are shortened in the middle.
inline constexpr size_t kShownMax = 200;

class TraceBook {
 public:
  // Creates the shared state for recording `simulation` into `trace`. `world` names the objects
  // of `history`, which keep their indexes in Trace::objects. The pointers must outlive this
  // object.
  TraceBook(Simulation* simulation, Recorder* recorder, const History* history,
            const WorldOptions& world, Trace* trace);
  TraceBook(const TraceBook&) = delete;
  TraceBook& operator=(const TraceBook&) = delete;

  Trace& trace() { return *trace_; }
  const Judge& judge() { return simulation_->judge(); }
  const History& history() const { return *history_; }
  Moment Now() const;
  // Returns the index of `object` in Trace::objects, adding the object if it is new.
  ObjectIndex Number(std::string_view object) { return recorder_->Number(object); }
  // Returns the proposal id of `value` as text, or "" for null. Adds the value's content to
  // Trace::values if it is new.
  std::string See(const ValuePtr& value) { return value == nullptr ? "" : See(*value); }
  std::string See(const Value& value);

 private:
  Simulation* const simulation_;
  Recorder* const recorder_;
  const History* const history_;
  Trace* const trace_;
  // The ids that are already in Trace::values. The set is never iterated.
  absl::flat_hash_set<std::string> values_;
};

// Describes the object content that a Paxos value's `payload` encodes, such as: k0 = "abc". A long
// description is shortened.
std::string PayloadInWords(std::string_view payload);

struct ReportSubject {
  std::string object;  // the name of the object concerned; empty if there is no single one
  EntryId entry;       // the log entry concerned; 0 if there is no single one
};
ReportSubject SubjectOf(const Message& message);
ReportSubject SubjectOf(const Report& report);
// Returns the node that performed the action that `report` describes.
NodeId NodeOf(const Report& report);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_TRACE_TRACE_BOOK_H_
