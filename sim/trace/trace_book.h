// Shared by the parts of the recorder: the trace that they fill, the time, and the names of objects
// and values.
#ifndef PAXOSSTORE_SIM_TRACE_TRACE_BOOK_H_
#define PAXOSSTORE_SIM_TRACE_TRACE_BOOK_H_

#include <string>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "core/paxos/value.h"
#include "sim/store/world/world.h"
#include "sim/trace/trace.h"

namespace paxosstore::sim {

// The maximum length of a shown name or value, in code points. Longer ones lose a part of their
// middle.
inline constexpr size_t kShownMax = 200;

class TraceBook {
 public:
  // `world` and `trace` must outlive the book. The book numbers the objects of the world in their
  // order.
  TraceBook(World* world, Trace* trace);
  TraceBook(const TraceBook&) = delete;
  TraceBook& operator=(const TraceBook&) = delete;

  Trace& trace() { return *trace_; }
  World& world() { return *world_; }
  Moment Now() const;
  // Gives the object a number when it is first seen.
  ObjectIndex Number(std::string_view object);
  // Returns the id of the value as text, or "" for null. Records its meaning when it is first seen.
  std::string See(const ValuePtr& value) { return value == nullptr ? "" : See(*value); }
  std::string See(const Value& value);

 private:
  World* const world_;
  Trace* const trace_;
  // These containers are only used for look-ups and never iterated.
  absl::flat_hash_map<std::string, ObjectIndex> objects_;
  absl::flat_hash_set<std::string> values_;
};

// The content of an object after the entry with this payload: "k0 = \"abc\"". Shortened if it is
// long.
std::string PayloadInWords(std::string_view payload);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_TRACE_BOOK_H_
