// A blocking TCP byte stream. Every wait has a timeout.
#ifndef PAXOSSTORE_SIM_STORE_REAL_STREAM_H_
#define PAXOSSTORE_SIM_STORE_REAL_STREAM_H_

#include <boost/asio/ip/tcp.hpp>
#include <memory>
#include <string>

#include "sim/store/real/connection.h"

namespace paxosstore::paxsim::real {

class Stream {
 public:
  // Returns null if the connection is refused or times out.
  static std::unique_ptr<Stream> Open(const Address& address, Duration timeout);

  // Sets one deadline, `timeout` from now, for all following operations.
  void SetTimeout(Duration timeout);
  void Send(const std::string& bytes) { socket_ << bytes << std::flush; }
  // Waits for the first byte, and appends all that came with it. Returns false if the connection is
  // closed or the deadline has passed.
  bool Receive(std::string* input);

 private:
  boost::asio::ip::tcp::iostream socket_;
};

}  // namespace paxosstore::paxsim::real

#endif  // PAXOSSTORE_SIM_STORE_REAL_STREAM_H_
