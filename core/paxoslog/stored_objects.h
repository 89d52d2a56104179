// What a store (entry_store.h) can say about its objects without reading the disk. All of it is as
// of the last write, durable or not.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_STORED_OBJECTS_H_
#define PAXOSSTORE_CORE_PAXOSLOG_STORED_OBJECTS_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/base/ids.h"
#include "core/base/place.h"
#include "core/base/slots.h"
#include "core/paxos/value.h"
#include "core/paxoslog/fingerprint.h"

namespace paxosstore {

class StoredObjects {
 public:
  virtual ~StoredObjects() = default;

  // Calls `visit` for up to `limit` objects after `after`, in ascending order of their names (by
  // bytes). It visits all objects with a record, also those without keys, and reads no values.
  // With an empty `after` it starts at the first object, which may be the one with an empty name.
  struct Summary {
    std::string_view object;
    EntryId chosen;
    uint32_t live_keys;
    bool pending;              // the state of chosen+1 is not empty
    Value::Elements elements;  // of the chosen entry
    bool recovering;           // as in LogState
    // The newest value, accepted or chosen, has no keys, or there is no value. For a default object
    // this means that a promise is pending.
    bool tombstone = false;
    // The object's parts of Counts::live_keys and Counts::expiring_keys.
    uint32_t newest_keys = 0, newest_expiring_keys = 0;
    bool voted = false;  // A value is accepted at chosen+1.
    // The object's fingerprint. It is 0 if the object has no value, or if the value has yet to be
    // read (RangeSummary::unknown).
    uint64_t fingerprint = 0;
  };
  virtual void Visit(std::string_view after, size_t limit,
                     absl::FunctionRef<void(const Summary&)> visit) const = 0;

  // Visits the same objects in the order of their places (core/base/place.h), beginning at the
  // place `from`, until `visit` returns false.
  virtual void VisitByPlace(uint32_t from, absl::FunctionRef<bool(const Summary&)> visit) const = 0;

  // Summarizes the objects in `range`. The cost for a whole slot does not depend on its number of
  // objects. In a slot that the range covers only in part, the objects of that part are visited.
  virtual RangeSummary SummaryOfRange(Places range) const = 0;
  // Visits the objects in `range` that are pending or recovering, in the order of their places,
  // until `visit` returns false. The cost is proportional to the number of such objects in the
  // slots that it reaches. `visit` must not write to the store.
  virtual void VisitUnsettled(Places range,
                              absl::FunctionRef<bool(const Summary&)> visit) const = 0;

  // Of one object. None if it has no record.
  virtual std::optional<Summary> SummaryOf(std::string_view object) const = 0;
  // The objects that Visit knows have the numbers from 0 up to Counts::objects. A new one gets the
  // next number, a removed one leaves its number to the last one, and a start numbers all anew.
  virtual std::string_view NameOf(uint64_t number) const = 0;

  // Visits up to `limit` objects with a key that may have expired by `by_s`, and passes when it
  // expired (Unix seconds). The earliest expiry comes first. Pending values count too, because they
  // may be chosen.
  virtual void VisitExpired(
      uint32_t by_s, size_t limit,
      absl::FunctionRef<void(std::string_view object, uint32_t first_s)> visit) const = 0;

  // Returns the first slot from `from` on that has a tombstone (Summary::tombstone).
  virtual std::optional<uint32_t> NextSlotWithTombstone(uint32_t from) const = 0;

  struct Counts {
    uint64_t objects = 0;
    uint64_t recovering = 0;  // of them, as in Summary
    // In the newest values that the store has.
    uint64_t live_keys = 0;
    uint64_t expiring_keys = 0;
    uint64_t tombstones = 0;  // These two count objects.
    uint64_t defaults = 0;
  };
  virtual Counts counts() const = 0;  // O(1)
  // Counts::live_keys of these slots.
  virtual uint64_t CountKeys(Slots slots) const = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_STORED_OBJECTS_H_
