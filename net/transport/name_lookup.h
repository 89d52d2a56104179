// Looks up the address of a host. Each look-up has its own thread, because the system call may wait
// long for the name servers.
#ifndef PAXOSSTORE_NET_TRANSPORT_NAME_LOOKUP_H_
#define PAXOSSTORE_NET_TRANSPORT_NAME_LOOKUP_H_

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/executor.h"

namespace paxosstore::net {

using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;
// A blocking function that resolves `host` to its addresses. It sets `*error` if it finds none.
using LookUpFn = Endpoints (*)(const std::string& host, uint16_t port, std::string* error);
Endpoints SystemLookUp(const std::string& host, uint16_t port, std::string* error);

class NameLookup {
 public:
  NameLookup(Executor* executor, LookUpFn look_up);
  // Drops the result of a look-up that is still running.
  ~NameLookup();
  NameLookup(const NameLookup&) = delete;
  NameLookup& operator=(const NameLookup&) = delete;

  // Receives the addresses that a look-up has found, or the error if there are none.
  using Found = absl::AnyInvocable<void(Endpoints found, const std::string& error) &&>;
  // Starts resolving `host` in the background. `found` runs on the executor. REQUIRES: !running().
  void Start(const std::string& host, uint16_t port, Found found);
  bool running() const { return running_; }

 private:
  struct Shared;
  const std::shared_ptr<Shared> shared_;
  const LookUpFn look_up_;
  bool running_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_NAME_LOOKUP_H_
