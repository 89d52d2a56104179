// Evaluates the queued requests of a row on its encoded value. It handles only the usual case, and
// leaves everything else to requests/writer.h and requests/reader.h, which start afresh.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_ROW_EVALUATOR_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_ROW_EVALUATOR_H_

#include <string>

#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"
#include "core/paxoslog/request_window.h"
#include "core/replica/requests/request_queue.h"
#include "core/replica/rows/active_rows.h"

namespace paxosstore {

// Returns whether `request` has only short commands that a string can serve at once.
bool SuitsRow(const Request& request, const ShardOptions& options);
// Returns whether an object's name and value are short enough for an item of a bundle.
bool FitsBundle(std::string_view name, const ValueView& value, const ShardOptions& options);

class RowEvaluator {
 public:
  enum class Verdict : uint8_t {
    kRead,     // Nothing has changed. A quorum has to confirm the row's version.
    kWrite,    // value() has to be chosen at the next entry.
    kGeneral,  // The requests need an Object.
  };

  RowEvaluator(ShardCore* core, const RequestQueue* queue) : core_(core), queue_(queue) {}

  // Reads the time for the following evaluations. Call it after their requests have arrived.
  void ReadClock(const ShardClock& clock);
  // Evaluates all of `row.queued` on `chosen`, the value of the entry `version`, which is empty for
  // a new object. Unless the verdict is kGeneral, moves them to `row.started`, with their replies.
  Verdict Evaluate(ActiveRow& row, EntryId version, const ValueView& chosen);
  // Returns the value of the last kWrite. It is valid until the next evaluation.
  ValueView value() const;

 private:
  bool IsNew(Op& op, EntryId version, const Batch& batch) const;
  bool Run(ActiveRow& row, Op& op, EntryId version, bool* changed);
  bool MakeValue(ActiveRow& row, const ValueView& chosen);

  ShardCore* core_;
  const RequestQueue* queue_;
  int64_t stamp_ms_ = 0, margin_ms_ = 0;
  // All rows share these, so that their memory is reused.
  model::ObjectState state_;
  RequestWindow window_;
  ElementOverlay elements_;
  Value value_;
  std::string encoded_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_ROW_EVALUATOR_H_
