// Looks up the addresses of a host. Each look-up has its own thread, because the system call may
// wait long for the name servers.
#ifndef PAXOSSTORE_NET_ASIO_NAME_LOOKUP_H_
#define PAXOSSTORE_NET_ASIO_NAME_LOOKUP_H_

#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "core/runtime/executor.h"
#include "core/runtime/stream.h"

namespace paxosstore::net {

// A blocking function that returns the numeric addresses of `host`, at least one, or an error.
using LookUpFn = absl::StatusOr<std::vector<std::string>> (*)(const std::string& host);
// Asks the system's resolver. Fails with Unavailable and the resolver's reason.
absl::StatusOr<std::vector<std::string>> SystemLookUp(const std::string& host);

class NameLookup final : public Pending {
 public:
  // Starts resolving `host` in the background. `done` runs on `executor`, which must outlive this
  // object.
  NameLookup(Executor* executor, LookUpFn look_up, std::string host, Streams::LookUpDone done);
  // Drops the result of a look-up that is still running, without waiting for its thread.
  ~NameLookup() override;
  NameLookup(const NameLookup&) = delete;
  NameLookup& operator=(const NameLookup&) = delete;

 private:
  struct Shared;
  const std::shared_ptr<Shared> shared_;
  Streams::LookUpDone done_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_NAME_LOOKUP_H_
