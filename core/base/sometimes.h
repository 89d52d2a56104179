// SOMETIMES(kName): some run of a campaign must reach this rare branch.
//
// A campaign counts how often each point was passed, and names those that never were: no oracle has
// checked what no run reaches. Outside the simulator a point only tests one pointer. It never
// affects a decision. core/base/sometimes.def describes each point. Usage:
//
//   if (slot->sequence == id.sequence) {
//     SOMETIMES(kRepeatAnswered);
#ifndef PAXOSSTORE_CORE_BASE_SOMETIMES_H_
#define PAXOSSTORE_CORE_BASE_SOMETIMES_H_

#include "core/base/named.h"

namespace paxosstore {

using RareBranch = Named<struct RareBranchTag>;

// Receives the rare branches that the code reaches. The simulator implements this interface.
class SometimesSink {
 public:
  virtual void Reach(RareBranch branch) = 0;

 protected:
  ~SometimesSink() = default;
};

namespace internal_sometimes {
// The object that counts the rare branches of this thread. If it is null, nothing is counted.
inline constinit thread_local SometimesSink* sink = nullptr;
inline void Reach(RareBranch branch) {
  if (sink != nullptr) sink->Reach(branch);
}
}  // namespace internal_sometimes

#define SOMETIMES(name)                     \
  (::paxosstore::internal_sometimes::Reach( \
      ::paxosstore::NamedAfterConstant<::paxosstore::RareBranch>(#name)))
// SOMETIMES_IF counts the point `name` if `condition` is true. Outside the simulator the condition
// is not evaluated.
#define SOMETIMES_IF(condition, name)                                                 \
  (::paxosstore::internal_sometimes::sink != nullptr && (condition) ? SOMETIMES(name) \
                                                                    : static_cast<void>(0))

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_SOMETIMES_H_
