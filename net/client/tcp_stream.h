// A blocking TCP byte stream. Every wait has a deadline.
#ifndef PAXOSSTORE_NET_CLIENT_TCP_STREAM_H_
#define PAXOSSTORE_NET_CLIENT_TCP_STREAM_H_

#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/runtime/time.h"

namespace paxosstore::net {

// A blocking TCP connection with deadlines. After one operation has failed, all later ones fail
// too.
class TcpStream {
 public:
  // Connects to `host`, waiting at most `timeout`. ok() reports whether that succeeded.
  TcpStream(const std::string& host, uint16_t port, Duration timeout);

  // Sets one deadline, `timeout` from now, for all following operations.
  void ExpireAfter(Duration timeout);
  // Writes all of `bytes` to the connection. Returns false if the stream has failed.
  bool Send(std::string_view bytes);
  // Waits for at least one byte and appends all available bytes to `input`. Returns false if the
  // stream has failed.
  bool Receive(std::string* input);

  // Returns false if connecting has failed, the connection has ended or a deadline has passed.
  bool ok() const { return socket_.good(); }
  bool timed_out() const { return socket_.error() == boost::asio::error::timed_out; }
  // Returns the reason why the stream has failed.
  std::string error() const;

 private:
  boost::asio::ip::tcp::iostream socket_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_CLIENT_TCP_STREAM_H_
