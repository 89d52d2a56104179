// The client's side of one connection to etcd's KV service, as bytes in and out: gRPC over HTTP/2
// without TLS. It uses no socket and no clock. The tools that compare the store with etcd use it.
#ifndef PAXOSSTORE_NET_CLIENT_ETCD_SESSION_H_
#define PAXOSSTORE_NET_CLIENT_ETCD_SESSION_H_

#include <list>
#include <string>
#include <string_view>

#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"
#include "net/client/etcd.pb.h"

struct nghttp2_session;

namespace paxosstore::net {

class EtcdSession {
 public:
  // A callback that receives the serialized response of an etcd call. After an error it is unknown
  // whether a write has taken effect.
  using Done = absl::AnyInvocable<void(absl::StatusOr<std::string>)>;

  EtcdSession();
  ~EtcdSession();
  EtcdSession(const EtcdSession&) = delete;
  EtcdSession& operator=(const EtcdSession&) = delete;

  // Starts a call of `method`, such as "Range". Calls may overlap. `done` runs inside Take or
  // Drain.
  void Call(std::string_view method, const google::protobuf::MessageLite& request, Done done);
  // Appends to `out` the bytes that the caller must send to the etcd server. Call this after Call
  // and after Take.
  void Drain(std::string& out);
  // Processes bytes received from the etcd server. After an error the connection must be closed.
  absl::Status Take(std::string_view bytes);

 private:
  struct Stream;

  nghttp2_session* session_ = nullptr;
  // The gRPC calls that are in progress.
  std::list<Stream> streams_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_CLIENT_ETCD_SESSION_H_
