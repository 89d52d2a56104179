#include "net/client/tcp_stream.h"

#include <chrono>

namespace paxosstore::net {

TcpStream::TcpStream(const std::string& host, uint16_t port, Duration timeout) {
  ExpireAfter(timeout);
  socket_.connect(host, std::to_string(port));
  boost::system::error_code ignored;
  socket_.socket().set_option(boost::asio::ip::tcp::no_delay(true), ignored);
}

void TcpStream::ExpireAfter(Duration timeout) {
  socket_.expires_after(std::chrono::nanoseconds(timeout.ns));
}

bool TcpStream::Send(std::string_view bytes) {
  socket_ << bytes << std::flush;
  return ok();
}

bool TcpStream::Receive(std::string* input) {
  if (socket_.peek() == std::char_traits<char>::eof()) return false;
  std::string chunk(static_cast<size_t>(socket_.rdbuf()->in_avail()), '\0');
  socket_.read(chunk.data(), static_cast<std::streamsize>(chunk.size()));
  *input += chunk;
  return true;
}

std::string TcpStream::error() const {
  const bool closed = !socket_.error() || socket_.error() == boost::asio::error::eof;
  return closed ? "the server has closed the connection" : socket_.error().message();
}

}  // namespace paxosstore::net
