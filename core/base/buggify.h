// BUGGIFY(kName): at this point the code may make a legal but rare choice.
//
// Examples are a tiny commit group, an early time-out, or a cleaner that starts at once. The store
// must cope with them, but would meet them in one run of a million. Each simulated run activates
// some of the points, and an active point fires by chance at each visit. Outside the simulator the
// macro tests one pointer and is false.
// The store's points are listed in core/base/buggify.def. Every promise must hold with every
// choice: a failure is a real one. Usage:
//
//   if (BUGGIFY(kNoBackoff)) return {};
#ifndef PAXOSSTORE_CORE_BASE_BUGGIFY_H_
#define PAXOSSTORE_CORE_BASE_BUGGIFY_H_

#include "core/base/named.h"

namespace paxosstore {

using BuggifyPoint = Named<struct BuggifyTag>;

// Decides when a BUGGIFY point fires, that is, makes its rare but legal choice. The simulator
// implements this interface deterministically.
class BuggifySource {
 public:
  // Returns whether the code at `point` should make its rare choice this time.
  virtual bool Fires(BuggifyPoint point) = 0;
  // Returns false if the BUGGIFY point is disabled for this whole simulation run.
  virtual bool MayFire(BuggifyPoint) { return true; }

 protected:
  ~BuggifySource() = default;
};

namespace internal_buggify {
// The object that decides which BUGGIFY points fire in this thread's simulation run. If it is null,
// no point fires.
inline constinit thread_local BuggifySource* source = nullptr;
inline bool Fires(BuggifyPoint point) {
  return __builtin_expect(source != nullptr, 0) && source->Fires(point);
}
}  // namespace internal_buggify

#define BUGGIFY(name)                     \
  (::paxosstore::internal_buggify::Fires( \
      ::paxosstore::NamedAfterConstant<::paxosstore::BuggifyPoint>(#name)))

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_BUGGIFY_H_
