// A child process of paxosctl that loads an RDB file, so that `paxosctl import` can read the keys
// as from any other server. System cannot start processes, so only the real main() links this.
#ifndef PAXOSSTORE_TOOLS_PAXOSCTL_TEMPORARY_REDIS_H_
#define PAXOSSTORE_TOOLS_PAXOSCTL_TEMPORARY_REDIS_H_

#include "tools/paxosctl/program.h"

namespace paxosstore::admin {

// An RdbFileServer that runs the redis-server on PATH or, if that is missing or cannot load the
// file, the valkey-server. The server listens on the loopback address, requires a random password,
// and cannot write files. It is killed when `use` returns, or when this process ends in any way.
absl::StatusOr<int> WithTemporaryRedis(const std::string& path, UseRedisUrl use);

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TOOLS_PAXOSCTL_TEMPORARY_REDIS_H_
