#include "sim/store/real/stream.h"

#include <chrono>

namespace paxosstore::paxsim::real {

using boost::asio::ip::tcp;

std::unique_ptr<Stream> Stream::Open(const Address& address, Duration timeout) {
  auto stream = std::make_unique<Stream>();
  stream->SetTimeout(timeout);
  stream->socket_.connect(tcp::endpoint(boost::asio::ip::make_address(address.host), address.port));
  if (!stream->socket_.good()) return nullptr;
  boost::system::error_code ignored;
  stream->socket_.rdbuf()->socket().set_option(tcp::no_delay(true), ignored);
  return stream;
}

void Stream::SetTimeout(Duration timeout) {
  socket_.expires_after(std::chrono::nanoseconds(timeout.ns));
}

bool Stream::Receive(std::string* input) {
  if (socket_.peek() == std::char_traits<char>::eof()) return false;
  std::string chunk(static_cast<size_t>(socket_.rdbuf()->in_avail()), '\0');
  socket_.read(chunk.data(), static_cast<std::streamsize>(chunk.size()));
  *input += chunk;
  return true;
}

}  // namespace paxosstore::paxsim::real
