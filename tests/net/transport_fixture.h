// Transports of a few nodes on one loop.
#ifndef PAXOSSTORE_TESTS_NET_TRANSPORT_FIXTURE_H_
#define PAXOSSTORE_TESTS_NET_TRANSPORT_FIXTURE_H_

#include <gtest/gtest.h>
#include <spdlog/logger.h>
#include <spdlog/sinks/ostream_sink.h>

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <functional>
#include <memory>
#include <sstream>
#include <string>
#include <vector>

#include "core/messages/message.h"
#include "net/asio/asio_executor.h"
#include "net/asio/system_random.h"
#include "net/system/real_system.h"
#include "net/transport/tcp_network.h"
#include "tests/net/loop_fixture.h"

namespace paxosstore::net {

using boost::asio::ip::tcp;

inline constexpr uint64_t kCluster = 0xc1u;

inline Frame Query(uint64_t round, std::string object = "k") {
  return std::make_shared<Message>(ReadQuery{std::move(object), round, EntryId(0)});
}

// One shard's transport with a log that can be read and an inbox.
struct TestNode {
  TestNode(AsioExecutor* loop, uint32_t node, TcpNetworkOptions options = {})
      : me{kCluster, NodeId(node), ShardId(0), Incarnation(1)},
        log(std::make_shared<spdlog::logger>(
            "test", std::make_shared<spdlog::sinks::ostream_sink_st>(lines))) {
    log->set_level(spdlog::level::debug);
    network = std::make_unique<TcpNetwork>(&RealSystem(), loop, &random, log, std::move(options));
    network->SetHandler([this](NodeId from, Frame frame) {
      rounds.push_back(std::get<ReadQuery>(static_cast<const Message&>(*frame).body).round);
      senders.push_back(from);
    });
  }

  // Listens on `port`, or on a free one.
  void Listen(uint16_t port = 0) {
    absl::Status status = network->Listen("127.0.0.1", port);
    ASSERT_TRUE(status.ok()) << status.message();
  }
  PeerAddress address() const { return {me.self, "127.0.0.1", network->port()}; }
  bool Logged(const std::string& text) const { return lines.str().find(text) != std::string::npos; }

  Identity me;
  std::ostringstream lines;
  std::shared_ptr<spdlog::logger> log;
  SystemRandom random;
  std::unique_ptr<TcpNetwork> network;
  std::vector<uint64_t> rounds;
  std::vector<NodeId> senders;
};

// Two nodes that know each other.
class TransportTest : public testing::Test {
 protected:
  void Connect(TestNode& a, TestNode& b) {
    a.Listen();
    b.Listen();
    a.network->Start(a.me, {b.address()});
    b.network->Start(b.me, {a.address()});
    ASSERT_TRUE(
        RunUntil(loop_, [&] { return a.network->peers_up() == 1 && b.network->peers_up() == 1; }))
        << a.lines.str() << b.lines.str();
  }

  AsioExecutor loop_;
};

// What a test says to a node by a socket of its own, and what the node answers until it closes.
inline std::string Answer(AsioExecutor& loop, uint16_t port, const std::string& bytes) {
  tcp::socket socket(loop.context());
  socket.connect({boost::asio::ip::address_v4::loopback(), port});
  boost::asio::write(socket, boost::asio::buffer(bytes));
  std::string answer;
  std::array<char, 4096> chunk;
  bool closed = false;
  std::function<void()> read = [&] {
    socket.async_read_some(boost::asio::buffer(chunk),
                           [&](boost::system::error_code error, size_t n) {
                             answer.append(chunk.data(), n);
                             closed = bool(error);
                             if (!closed) read();
                           });
  };
  read();
  EXPECT_TRUE(RunUntil(loop, [&] { return closed; }));
  return answer;
}

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_TESTS_NET_TRANSPORT_FIXTURE_H_
