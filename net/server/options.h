// The settings of the RESP server.
#ifndef PAXOSSTORE_NET_SERVER_OPTIONS_H_
#define PAXOSSTORE_NET_SERVER_OPTIONS_H_

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "core/model/limits.h"
#include "core/runtime/time.h"

namespace paxosstore::net {

struct User {
  std::string name;
  std::string hash;  // of the password, as crypt(3) makes it: "$y$..."
};

struct ServerOptions {
  uint32_t clients_max = 10'000;
  uint32_t clients_limit = 1'000'000;  // CONFIG SET allows no more: the others' files are reserved
  // The number of commands in progress on one connection above which its socket is not read.
  uint32_t pipeline_max = 1024;
  // The number for all connections together, and how long they wait for a turn before further ones
  // are refused (admission.h).
  uint32_t in_flight_max = 1024;
  Duration wait_max = Milliseconds(250);
  // The bytes of their arguments. Connections share them equally, but each may have one command.
  uint64_t in_flight_bytes_max = 32 << 20;
  // Longest argument of a command; at most model::kValueBytesMax.
  size_t bulk_bytes_max = model::kValueBytesMax;
  // Unread replies of a client: above the first limit its commands wait, above the second it
  // is closed.
  size_t output_pause_bytes = size_t{1} << 20;
  size_t output_bytes_max = size_t{256} << 20;
  // Bytes of commands that are received while their clients do not read, or wait for an element;
  // for all clients together.
  size_t read_ahead_max = size_t{256} << 20;
  // Closes a client that has been idle this long; 0: never.
  Duration idle_timeout;
  // How long a node that is told to stop waits for its commands to end and its replies to be read.
  Duration drain_max = Seconds(5);
  // Splits DEL UNLINK EXISTS TOUCH MGET MSET on keys of several objects into one request per
  // object, which is not atomic. False: refuses them with CROSSSLOT.
  bool fan_out = true;
  // Passes on what is asked about keys that this node does not hold. False: tells the client where
  // they are, with the error MOVED.
  bool pass_on = true;
  // If there are any, clients have to say who they are (AUTH).
  std::vector<User> users;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_OPTIONS_H_
