// A blocking client that sends pipelines of reads to Redis or to a cluster. It repeats a read at
// the next node if the connection fails, or if the read is refused for now or redirected. Cursors
// of Redis do not survive its restart, so a client with only one node does not reconnect after a
// failure.
#ifndef PAXOSSTORE_NET_ADMIN_READ_CLIENT_H_
#define PAXOSSTORE_NET_ADMIN_READ_CLIENT_H_

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "net/client/resp_client.h"
#include "net/client/store_client.h"

namespace paxosstore::admin {

class ReadClient {
 public:
  using Words = StoreClient::Words;

  // `system` must outlive the client.
  ReadClient(System& system, StoreClientOptions options, uint32_t database)
      : system_(&system), options_(std::move(options)), database_(database) {}

  // Returns one reply for each command. An error reply fails the call, unless it only says that a
  // stream or a consumer group does not exist.
  absl::StatusOr<std::vector<model::Reply>> AskAll(const std::vector<Words>& commands);
  absl::StatusOr<model::Reply> Ask(const Words& command);

 private:
  absl::Status Connect();
  // Sends the commands whose indexes are in `open`, and removes the indexes of the answered ones.
  absl::Status TryOnce(const std::vector<Words>& commands, std::vector<size_t>& open,
                       std::vector<model::Reply>& replies);

  System* const system_;
  const StoreClientOptions options_;
  const uint32_t database_;
  size_t node_ = 0;  // the index of the current node in options_.nodes
  std::unique_ptr<net::RespClient> connection_;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_NET_ADMIN_READ_CLIENT_H_
