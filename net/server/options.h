// The settings of the RESP server.
#ifndef PAXOSSTORE_NET_SERVER_OPTIONS_H_
#define PAXOSSTORE_NET_SERVER_OPTIONS_H_

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/threshold.h"
#include "core/model/limits.h"
#include "core/runtime/runtime.h"

namespace paxosstore::net {

class NodeTls;

// What a user may do. Each role includes the ones before it (command_rights.h).
enum class UserRole : uint8_t { kRead, kWrite, kAdmin };

struct User {
  std::string name;
  std::string hash;  // the password's hash in the format of crypt(3): "$y$..."
  UserRole role = UserRole::kAdmin;
  // If this is not empty, the user may use only keys and channels that begin with one of these
  // prefixes. It is empty for an administrator.
  std::vector<std::string> key_prefixes = {};
};

struct ServerOptions {
  uint32_t clients_max = 10'000;
  // The largest `clients_max` that CONFIG SET accepts. The remaining file descriptors are reserved
  // for other uses.
  uint32_t clients_limit = 1'000'000;
  // The maximum number of commands in flight per connection. At this limit its socket is not read.
  uint32_t pipeline_max = 1024;
  // The maximum number of commands in flight for all connections together (admission.h).
  uint32_t in_flight_max = 1024;
  // New commands are refused while the expected wait in the admission queue exceeds this duration.
  Duration wait_max = Milliseconds(250);
  // The limit on the argument bytes of all commands in flight. Connections share it equally, but
  // each may always have one command in flight.
  uint64_t in_flight_bytes_max = THRESHOLD(kBytesInFlight, uint64_t{32} << 20);
  // The maximum size of one argument of a command; at most model::kValueBytesMax.
  size_t bulk_bytes_max = model::kValueBytesMax;
  // A client's commands are paused while its unsent replies exceed this many bytes.
  size_t output_pause_bytes = THRESHOLD(kPausingOutputBytes, size_t{1} << 20);
  // Messages to a subscriber or a monitor cannot be paused, so its connection is closed when its
  // unsent output exceeds this many bytes.
  size_t output_bytes_max = size_t{256} << 20;
  // The budget for the buffers of all clients together, in bytes (client_memory.h).
  size_t memory_max = size_t{256} << 20;
  // A client that has been idle this long is disconnected. Zero disables the timeout.
  Duration idle_timeout;
  // How long a stopping node waits for its commands to finish and its replies to be read.
  Duration drain_max = Seconds(5);
  // If true, DEL, UNLINK, EXISTS, TOUCH, MGET and MSET on keys of several objects are split into
  // one request per object, which is not atomic. If false, they are refused with CROSSSLOT.
  bool fan_out = true;
  // If true, requests for keys that this node does not hold are forwarded. If false, the client is
  // redirected with the error MOVED.
  bool forward = true;
  // The accounts that may connect. If the list is not empty, clients have to authenticate with
  // AUTH.
  std::vector<User> users;
  // The node's certificates; null if it uses TLS neither with clients nor with peers.
  std::shared_ptr<NodeTls> tls;
  // If this is true and there are no users, only clients on loopback are served.
  bool protected_mode = true;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OPTIONS_H_
