// The interval of a history from an operation's invocation to its answer. The real-time order of
// operations depends on nothing else.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_SPAN_H_
#define PAXOSSTORE_SIM_LIB_CHECK_SPAN_H_

#include <cstdint>
#include <limits>

namespace paxosstore::sim {

struct Span {
  static constexpr uint64_t kNever = std::numeric_limits<uint64_t>::max();

  // The event number of the operation's invocation. Event numbers are unique in a history.
  uint64_t start = 0;
  // The event number of the operation's answer. kNever means that it got no answer, so it takes
  // effect at some moment after its start, or never.
  uint64_t end = kNever;

  bool answered() const { return end != kNever; }
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_SPAN_H_
