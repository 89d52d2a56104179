// The System of a production process: Boost.Asio, threads and POSIX files.
#ifndef PAXOSSTORE_NET_SYSTEM_REAL_SYSTEM_H_
#define PAXOSSTORE_NET_SYSTEM_REAL_SYSTEM_H_

#include "core/runtime/system.h"

namespace paxosstore::net {

// Returns the system of this process. The first call ignores SIGPIPE, and raises the limit on open
// files as far as the process may.
System& RealSystem();

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SYSTEM_REAL_SYSTEM_H_
