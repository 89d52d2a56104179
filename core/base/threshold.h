// THRESHOLD(kName, usual): a size, count or age at which the code changes its behaviour.
//
// A simulated run has little data, and would never fill a page of 256 objects. So the simulator may
// lower each threshold, for all nodes and the whole run. Every promise must hold with every value
// in the range that sim/store/run/thresholds.def gives. A real node always has the usual value; a
// comparison costs it one more load and branch. A campaign counts each crossing as the rare branch
// "NameCrossed", and lists the thresholds that no run has crossed. Usage:
//
//   constexpr auto kPageMax = THRESHOLD(kPageNames, size_t{256});
//   if (names.size() >= kPageMax) Send(names);           a comparison counts the crossing
//   Read(kPageMax.Cap(wanted));                          so does Cap
//   page = List(kPageMax);                               a conversion to a number counts nothing,
//   if (CROSSES(kPageNames, !page.is_last)) ListMore();  so the crossing needs a mark
//
// A threshold that is a setting needs only CROSSES, because the simulator changes the setting.
#ifndef PAXOSSTORE_CORE_BASE_THRESHOLD_H_
#define PAXOSSTORE_CORE_BASE_THRESHOLD_H_

#include <paxsim/runtime/time.h>

#include <cstdint>
#include <type_traits>

#include "core/base/sometimes.h"

namespace paxosstore {
namespace internal_threshold {

// The value to which this thread's simulated run has lowered the threshold whose name has the hash
// `id`. An age is in nanoseconds.
template <uint64_t id>
inline constinit thread_local uint64_t lowered = UINT64_MAX;

}  // namespace internal_threshold

// The type of THRESHOLD. T is an integer type or Duration. The threshold must be the right operand
// of a comparison, and the left one must not be negative.
template <uint64_t id, typename T>
class Threshold {
 public:
  constexpr Threshold(T usual, RareBranch crossing) : usual_(usual), crossing_(crossing) {}

  // Returns the value that a real node has.
  constexpr T usual() const { return usual_; }
  bool is_lowered() const { return lowered() < Number(usual_); }
  T value() const {
    if constexpr (std::is_integral_v<T>) {
      return is_lowered() ? static_cast<T>(lowered()) : usual_;
    } else {
      return is_lowered() ? T{static_cast<int64_t>(lowered())} : usual_;
    }
  }
  operator T() const { return value(); }  // NOLINT: implicit
  // Returns the smaller of `amount` and the threshold.
  T Cap(auto amount) const { return amount > *this ? value() : static_cast<T>(amount); }

  friend bool operator>=(auto amount, const Threshold& limit) {
    return (Number(amount) >= Number(limit.usual_) || Number(amount) >= lowered()) && limit.Cross();
  }
  friend bool operator>(auto amount, const Threshold& limit) {
    return (Number(amount) > Number(limit.usual_) || Number(amount) > lowered()) && limit.Cross();
  }
  friend bool operator<(auto amount, const Threshold& limit) { return !(amount >= limit); }
  friend bool operator<=(auto amount, const Threshold& limit) { return !(amount > limit); }
  friend bool operator==(auto amount, const Threshold& limit) {
    return Number(amount) == Number(limit.value()) && limit.Cross();
  }

 private:
  static uint64_t lowered() { return internal_threshold::lowered<id>; }
  static uint64_t Number(auto amount) { return static_cast<uint64_t>(amount); }
  static uint64_t Number(paxsim::Duration age) { return Number(age.ns); }
  bool Cross() const {
    paxsim::internal_sometimes::Reach(crossing_);
    return true;
  }

  T usual_;
  RareBranch crossing_;
};

}  // namespace paxosstore

#define THRESHOLD(name, usual)                                                          \
  (::paxosstore::Threshold<::paxsim::HashOfName(#name), std::decay_t<decltype(usual)>>( \
      usual, ::paxsim::NamedAfterConstant<::paxsim::RareBranch>(#name "Crossed")))
// Tells an oracle whether this run has lowered the threshold `name`.
#define IS_LOWERED(name) (THRESHOLD(name, UINT64_MAX).is_lowered())
// Has the value of `condition`. If that is true, it counts a crossing of the threshold `name`.
#define CROSSES(name, condition) ((condition) && (SOMETIMES(name##Crossed), true))

#endif  // PAXOSSTORE_CORE_BASE_THRESHOLD_H_
