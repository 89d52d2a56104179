// Makes the simulator library's names usable in paxosstore::sim. Where the store has a name of its
// own, such as Client or History, the library's needs the prefix paxsim::.
#ifndef PAXOSSTORE_SIM_STORE_LIBRARY_H_
#define PAXOSSTORE_SIM_STORE_LIBRARY_H_

#include "core/runtime/runtime.h"

namespace paxsim {
namespace faults {}
namespace milestones {}
namespace purposes {}
namespace reports {}
}  // namespace paxsim

// NOLINTBEGIN(google-build-using-namespace)
namespace paxosstore::sim {
using namespace paxsim;
namespace faults {
using namespace paxsim::faults;
}
namespace milestones {
using namespace paxsim::milestones;
}
namespace purposes {
using namespace paxsim::purposes;
}
}  // namespace paxosstore::sim

namespace paxosstore::reports {
using namespace paxsim::reports;
}
// NOLINTEND(google-build-using-namespace)

#endif  // PAXOSSTORE_SIM_STORE_LIBRARY_H_
