// paxosctl: the tool for operators of a cluster. See `paxosctl --help`.

#include "net/system/real_system.h"
#include "tools/paxosctl/program.h"
#include "tools/paxosctl/temporary_redis.h"

int main(int argc, char** argv) {
  return paxosstore::admin::RunPaxosctlWith(paxosstore::admin::WithTemporaryRedis,
                                            paxosstore::net::RealSystem(), {argv + 1, argv + argc});
}
