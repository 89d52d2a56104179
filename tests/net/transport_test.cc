#include <gtest/gtest.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <deque>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "core/messages/message.h"
#include "core/paxoslog/default_object.h"
#include "core/wire/codec.h"
#include "core/wire/frame.h"
#include "net/asio/asio_executor.h"
#include "net/transport/tcp_network.h"
#include "tests/net/transport_fixture.h"

namespace paxosstore::net {
namespace {

TEST_F(TransportTest, MessagesOfOneTurnShareAWriteAndArriveInOrder) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  Connect(a, b);
  const uint64_t writes_before = a.network->stats().writes;
  for (uint64_t i = 0; i < 1000; ++i) a.network->Send(NodeId(2), Query(i));
  ASSERT_TRUE(RunUntil(loop_, [&] { return b.rounds.size() == 1000; }));
  for (uint64_t i = 0; i < 1000; ++i) EXPECT_EQ(b.rounds[i], i);
  EXPECT_EQ(b.senders[0], NodeId(1));
  EXPECT_EQ(a.network->stats().messages_sent, 1000u);
  EXPECT_EQ(a.network->stats().writes, writes_before + 1);
  EXPECT_LT(b.network->stats().reads, 20u);
}

TEST_F(TransportTest, NodesAnnounceWhichDataTheyRead) {
  using Formats = std::vector<std::pair<NodeId, uint32_t>>;
  TestNode a(&loop_, 1);
  auto b = std::make_unique<TestNode>(&loop_, 2);
  b->me.reads_upto = 14;
  Connect(a, *b);
  EXPECT_EQ(a.network->DataFormats(), (Formats{{NodeId(2), 14}}));
  EXPECT_EQ(b->network->DataFormats(), (Formats{{NodeId(1), kOldestPeerDataFormat}}));
  b.reset();
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 0; }));
  EXPECT_EQ(a.network->DataFormats(), (Formats{{NodeId(2), 0}}));
}

TEST_F(TransportTest, AnOlderProgramGetsNoDefaultObject) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  a.me.reads_upto = kDataFormatOfDefaultObjects;
  b.me.reads_upto = kDataFormatOfDefaultObjects - 1;
  Connect(a, b);
  ReadReply reply;
  reply.object = "{default}1";
  a.network->Send(NodeId(2), std::make_shared<const Message>(reply));
  b.network->Send(NodeId(1), std::make_shared<const Message>(reply));
  EXPECT_EQ(a.network->stats().messages_sent, 0u);
  EXPECT_EQ(b.network->stats().messages_sent, 1u);
}

TEST_F(TransportTest, NothingIsHandedOverInsideSend) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  Connect(a, b);
  bool inside = false;
  b.network->SetHandler([&](NodeId, Frame) { EXPECT_FALSE(inside); });
  inside = true;
  a.network->Send(NodeId(2), Query(1));
  inside = false;
  ASSERT_TRUE(RunUntil(loop_, [&] { return b.network->stats().messages_received == 1; }));
}

TEST_F(TransportTest, MessagesToNobodyAreCountedAndDropped) {
  TestNode a(&loop_, 1);
  a.Listen();
  a.network->Start(a.me, {{NodeId(2), "127.0.0.1", 1}});
  a.network->Send(NodeId(2), Query(1));  // not connected
  a.network->Send(NodeId(9), Query(1));  // unknown
  EXPECT_EQ(a.network->stats().dropped_unconnected, 2u);
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.Logged("node 2 at 127.0.0.1:1 is not reachable"); }));
}

TEST_F(TransportTest, ReconnectsAfterThePeerCameBack) {
  TestNode a(&loop_, 1);
  auto b = std::make_unique<TestNode>(&loop_, 2);
  Connect(a, *b);
  const uint16_t port = b->network->port();
  b.reset();
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 0; }));
  EXPECT_TRUE(a.Logged("is down: ")) << a.lines.str();
  TestNode again(&loop_, 2);
  again.me.incarnation = Incarnation(2);
  again.Listen(port);
  again.network->Start(again.me, {a.address()});
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 1; })) << a.lines.str();
  EXPECT_TRUE(a.Logged("(incarnation 2)"));
  a.network->Send(NodeId(2), Query(5));
  ASSERT_TRUE(RunUntil(loop_, [&] { return again.rounds.size() == 1; }));
}

TEST_F(TransportTest, ABrokenConnectionIsToldOnce) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  std::vector<NodeId> broken;
  a.network->SetBreakHandler([&](NodeId node) {
    EXPECT_FALSE(a.network->Connected(node));
    broken.push_back(node);
  });
  Connect(a, b);
  b.network.reset();
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.Logged("is not reachable"); }));
  EXPECT_EQ(broken, std::vector<NodeId>{NodeId(2)});
}

// "silent" is a host of which the name servers say nothing while they do not answer.
std::atomic<bool> names_are_answered = true;
absl::StatusOr<std::vector<std::string>> LookUp(const std::string& host) {
  while (host == "silent" && !names_are_answered) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return SystemLookUp("127.0.0.1");
}

TEST_F(TransportTest, SilentNameServersHoldUpNothingThatIsKnown) {
  loop_.streams().set_look_up(LookUp);
  TestNode a(&loop_, 1), c(&loop_, 3);
  auto b = std::make_unique<TestNode>(&loop_, 2);
  for (TestNode* each : {&a, b.get(), &c}) each->Listen();
  const uint16_t port = b->network->port();
  names_are_answered = false;
  a.network->Start(a.me, {{NodeId(2), "silent", port}, {NodeId(3), "fine", c.network->port()}});
  b->network->Start(b->me, {a.address()});
  c.network->Start(c.me, {a.address()});
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 1; })) << "the other one";
  names_are_answered = true;
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 2; }));
  names_are_answered = false;
  b.reset();
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 1; }));
  TestNode again(&loop_, 2);
  again.Listen(port);
  again.network->Start(again.me, {a.address()});
  EXPECT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 2; })) << a.lines.str();
  names_are_answered = true;
}

absl::StatusOr<std::vector<std::string>> TwoAddresses(const std::string&) {
  return std::vector<std::string>{"127.0.0.2", "127.0.0.1"};
}

TEST_F(TransportTest, TheSecondAddressOfANameIsTriedIfTheFirstIsSilent) {
  loop_.streams().set_look_up(TwoAddresses);
  TcpNetworkOptions options;
  options.outgoing.attempt_timeout = Milliseconds(200);
  TestNode a(&loop_, 1, options), b(&loop_, 2);
  for (TestNode* each : {&a, &b}) each->Listen();
  const uint16_t port = b.network->port();
  boost::asio::io_context never_run;
  const tcp::acceptor silent(never_run, {boost::asio::ip::make_address("127.0.0.2"), port});
  a.network->Start(a.me, {{NodeId(2), "both", port}});
  b.network->Start(b.me, {a.address()});
  EXPECT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 1; })) << a.lines.str();
  EXPECT_TRUE(a.Logged("timed out waiting for an answer"));
}

TEST_F(TransportTest, TwoProcessesOfOneNodeAreToldSo) {
  TestNode a(&loop_, 1), one(&loop_, 2), other(&loop_, 2);
  one.me.process = 1;
  other.me.process = 2;
  Connect(a, one);
  other.Listen();
  other.network->Start(other.me, {a.address()});
  ASSERT_TRUE(RunUntil(loop_, [&] {
    return one.Logged("another process claims to be node 2 too: stop one of them");
  })) << one.lines.str();
  EXPECT_EQ(other.network->peers_up(), 1u);
}

TEST_F(TransportTest, AProcessAtAnotherAddressWaitsUntilTheConnectedOneIsGone) {
  TestNode a(&loop_, 1), other(&loop_, 2);
  auto one = std::make_unique<TestNode>(&loop_, 2);
  one->me.process = 1;
  one->me.place = {"127.0.0.1", 1};
  other.me.process = 2;
  other.me.place = {"127.0.0.1", 2};
  Connect(a, *one);
  other.Listen();
  other.network->Start(other.me, {a.address()});
  ASSERT_TRUE(RunUntil(loop_, [&] {
    return other.Logged("node 2 too, at 127.0.0.1:1: stop one of");
  })) << other.lines.str();
  EXPECT_EQ(one->network->peers_up(), 1u);
  EXPECT_EQ(other.network->peers_up(), 0u);
  EXPECT_EQ(a.network->twins().at(NodeId(2)).other, other.me.place);
  one.reset();
  EXPECT_TRUE(RunUntil(loop_, [&] { return other.network->peers_up() == 1; }));
  EXPECT_TRUE(a.network->twins().empty());
}

TEST_F(TransportTest, TwinsThatEachReachAnotherNodeAreNoticed) {
  TestNode a(&loop_, 1), one(&loop_, 2), other(&loop_, 2), c(&loop_, 3);
  one.me.place = {"127.0.0.1", 1};
  other.me.place = {"127.0.0.1", 2};
  for (TestNode* each : {&a, &one, &other, &c}) each->Listen();
  a.network->Start(a.me, {one.address(), c.address()});
  one.network->Start(one.me, {a.address()});
  c.network->Start(c.me, {other.address(), a.address()});
  other.network->Start(other.me, {c.address()});
  EXPECT_TRUE(RunUntil(loop_, [&] { return a.network->twins().contains(NodeId(2)); }));
}

// Else it would ask one machine, and wait for the answers of the other.
TEST_F(TransportTest, OfTwoMachinesOfOneNodeItSendsToTheOneThatItHears) {
  for (const bool old_one_first : {false, true}) {
    TestNode a(&loop_, 1), replaced(&loop_, 2), heard(&loop_, 2);
    a.Listen();
    for (TestNode* machine : {&replaced, &heard}) {
      machine->Listen();
      machine->me.process = machine->network->port();
      machine->me.place = {"127.0.0.1", machine->network->port()};
    }
    a.network->Start(a.me, {replaced.address()});
    const auto boot_replaced = [&] {
      replaced.network->Start(replaced.me, {{NodeId(1), "127.0.0.1", /*not dialled*/ 0}});
    };
    if (old_one_first) boot_replaced();
    ASSERT_TRUE(!old_one_first || RunUntil(loop_, [&] { return a.network->peers_up() == 1; }));
    heard.network->Start(heard.me, {a.address()});
    ASSERT_TRUE(RunUntil(loop_, [&] { return heard.network->peers_up() == 1; }));
    if (!old_one_first) boot_replaced();
    EXPECT_TRUE(RunUntil(loop_, [&] {
      a.network->Send(NodeId(2), Query(1));
      return !heard.rounds.empty();
    })) << a.lines.str();
  }
}

// The receiver's process is stuck: the kernel takes what fits, the rest is bounded here.
TEST_F(TransportTest, QueueTowardsAStuckPeerIsBoundedAndTheNewestAreDropped) {
  TcpNetworkOptions options;
  options.outgoing.queue_bytes_max = 1 << 20;
  TestNode a(&loop_, 1, options);
  a.Listen();
  tcp::acceptor stuck(loop_.context(), tcp::endpoint(boost::asio::ip::address_v4::loopback(), 0));
  tcp::socket peer(loop_.context());
  stuck.async_accept(peer, [](boost::system::error_code) {});
  a.network->Start(a.me, {{NodeId(2), "127.0.0.1", stuck.local_endpoint().port()}});
  ASSERT_TRUE(RunUntil(loop_, [&] { return peer.is_open(); }));
  FrameWriter writer;
  writer.AddHello({kCluster, NodeId(2), ShardId(0), Incarnation(1), ""});
  std::string hello;
  writer.Take(&hello);
  boost::asio::write(peer, boost::asio::buffer(hello));
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 1; }));
  const std::string large(100'000, 'x');
  ASSERT_TRUE(RunUntil(loop_, [&] {
    for (int i = 0; i < 20; ++i) a.network->Send(NodeId(2), Query(1, large));
    return a.network->stats().dropped_queue_full > 100;
  }));
  EXPECT_EQ(a.network->peers_up(), 1u);
}

TEST_F(TransportTest, DeadPeerIsNoticedByItsSilence) {
  TcpNetworkOptions options;
  options.heartbeat_every = Milliseconds(2);
  options.silent_heartbeats_max = 3;
  TestNode a(&loop_, 1, options);
  a.Listen();
  tcp::acceptor stuck(loop_.context(), tcp::endpoint(boost::asio::ip::address_v4::loopback(), 0));
  std::vector<tcp::socket> held;
  std::function<void()> accept = [&] {
    stuck.async_accept([&](boost::system::error_code error, tcp::socket socket) {
      if (error) return;
      held.push_back(std::move(socket));
      accept();
    });
  };
  accept();
  a.network->Start(a.me, {{NodeId(2), "127.0.0.1", stuck.local_endpoint().port()}});
  ASSERT_TRUE(RunUntil(loop_, [&] { return held.size() >= 2; }));
  EXPECT_TRUE(a.Logged("heartbeat timeout")) << a.lines.str();
  stuck.close();
}

TEST_F(TransportTest, AHundredNodesConnectToOneAtOnce) {
  TcpNetworkOptions patient;
  patient.heartbeat_every = Seconds(3600);
  TestNode hub(&loop_, 1, patient);
  hub.Listen();
  std::deque<TestNode> others;
  std::vector<PeerAddress> addresses;
  for (uint32_t node = 2; node <= 101; ++node) {
    TestNode& other = others.emplace_back(&loop_, node, patient);
    other.Listen();
    other.network->Start(other.me, {hub.address()});
    addresses.push_back(other.address());
  }
  hub.network->Start(hub.me, addresses);
  EXPECT_TRUE(RunUntil(loop_, [&] {
    return std::ranges::all_of(others, [](TestNode& one) { return one.network->peers_up() == 1; });
  }));
}

TEST_F(TransportTest, IdleConnectionsStayUpByHeartbeats) {
  TcpNetworkOptions options;
  options.heartbeat_every = Milliseconds(1);
  options.silent_heartbeats_max = 50;
  TestNode a(&loop_, 1, options), b(&loop_, 2, options);
  Connect(a, b);
  const uint64_t reads = a.network->stats().reads;
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->stats().reads > reads + 200; }));
  EXPECT_EQ(a.network->stats().connects, 2u) << a.lines.str();
}

TEST_F(TransportTest, AnotherClusterIsRefusedWithALogLineAtBothEnds) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  b.me.cluster = kCluster + 1;
  a.Listen();
  b.Listen();
  a.network->Start(a.me, {b.address()});
  b.network->Start(b.me, {{NodeId(1), "127.0.0.1", 1}});
  ASSERT_TRUE(RunUntil(
      loop_,
      [&] {
        return a.Logged(
                   "refused this node: it says about this node: it belongs to another cluster") &&
               b.Logged("refused the connection from 127.0.0.1");
      }))
      << a.lines.str() << b.lines.str();
  EXPECT_EQ(a.network->peers_up(), 0u);
}

TEST_F(TransportTest, WrongNodeOrShardIsRefused) {
  const Identity me{kCluster, NodeId(1), ShardId(0), Incarnation(1)};
  const std::vector<NodeId> peers = {NodeId(2), NodeId(3)};
  EXPECT_EQ(HelloFault({kCluster, NodeId(2), ShardId(0), Incarnation(1), ""}, me, peers), "");
  EXPECT_EQ(HelloFault({kCluster, NodeId(4), ShardId(0), Incarnation(1), ""}, me, peers),
            "it is node 4, expected 2 or 3");
  EXPECT_EQ(HelloFault({kCluster, NodeId(2), ShardId(1), Incarnation(1), ""}, me, peers),
            "it is shard 1, expected 0");
  const Identity old{kCluster, NodeId(2), ShardId(0), Incarnation(1), 0, /*reads_upto=*/11};
  EXPECT_EQ(HelloFault(old.ToHello(), me, peers),
            "it reads data formats only up to 11, and the oldest supported format is 12");
  Hello older{kCluster, NodeId(2), ShardId(0), Incarnation(1), ""};
  older.speaks_upto = 7;
  EXPECT_EQ(HelloFault(older, me, peers), "");
  older.speaks_upto = 6;
  EXPECT_EQ(HelloFault(older, me, peers),
            "it speaks protocols only up to 6, and the oldest supported protocol is 7; upgrade all "
            "nodes to version 1.0 first");
  EXPECT_EQ(HelloFault(me.ToRefusal("no\nforged line"), me, peers),
            "refused this node: no?forged line");
  EXPECT_NE(ClusterHash("a", peers, 1), ClusterHash("b", peers, 1));
  EXPECT_NE(ClusterHash("a", peers, 1), ClusterHash("a", peers, 2));
  EXPECT_NE(ClusterHash("a", peers, 1), ClusterHash("a", {NodeId(2)}, 1));
}

TEST_F(TransportTest, AnotherProtocolVersionIsLoggedHereAndToldToTheOtherSide) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  Connect(a, b);
  std::string hello(kFrameHeaderBytes, '\0');
  SealFrame(hello, 0, 99);
  const std::string answer = Answer(loop_, a.network->port(), hello);
  EXPECT_TRUE(a.Logged("frame at offset 0: protocol version 99, this node speaks 7"))
      << a.lines.str();
  EXPECT_NE(answer.find("protocol version 99, this node speaks 7"), std::string::npos);
}

TEST_F(TransportTest, DamagedBytesEndTheirConnectionAndNothingElse) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  Connect(a, b);
  FrameWriter writer;
  writer.AddHello({kCluster, NodeId(2), ShardId(0), Incarnation(1), ""});
  ASSERT_TRUE(writer.Add(Message(ReadQuery{"k", 1, EntryId(0)})));
  std::string bytes;
  writer.Take(&bytes);
  const size_t good = bytes.size();
  ASSERT_TRUE(writer.Add(Message(ReadQuery{"k", 2, EntryId(0)})));
  std::string damaged;
  writer.Take(&damaged);
  damaged.back() ^= 1;
  Answer(loop_, a.network->port(), bytes + damaged);
  EXPECT_EQ(a.rounds, std::vector<uint64_t>{1});
  EXPECT_TRUE(a.Logged("connection from node 2")) << a.lines.str();
  EXPECT_TRUE(a.Logged("frame at offset " + std::to_string(good) + ": checksum mismatch"));
  EXPECT_EQ(a.network->stats().damaged, 1u);
  // The real node 2 connects anew, its connection having been superseded by the impostor's.
  ASSERT_TRUE(RunUntil(loop_, [&] {
    b.network->Send(NodeId(1), Query(7));
    return a.rounds.size() > 1;
  }));
}

TEST_F(TransportTest, RandomKnockersAreToldOffAndLogged) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  Connect(a, b);
  Answer(loop_, a.network->port(), "GET / HTTP/1.1\r\nHost: example.org\r\n\r\n");
  EXPECT_TRUE(a.Logged("bad magic, this is not a frame")) << a.lines.str();
  FrameWriter writer;
  ASSERT_TRUE(writer.Add(Message(ReadQuery{"k", 1, EntryId(0)})));
  std::string bytes;
  writer.Take(&bytes);
  Answer(loop_, a.network->port(), bytes);
  EXPECT_TRUE(a.Logged("it sent data before its hello")) << a.lines.str();
  EXPECT_TRUE(a.rounds.empty());
}

// The other side would take a heartbeat for a node of another kind, and close the connection.
TEST_F(TransportTest, TheFirstThingSaidIsAHello) {
  TcpNetworkOptions options;
  options.heartbeat_every = Milliseconds(1);
  options.silent_heartbeats_max = 20;
  TestNode a(&loop_, 1, options);
  a.Listen();
  a.network->Start(a.me, {});
  const std::string answer = Answer(loop_, a.network->port(), "");
  FrameReader frames;
  ASSERT_LE(answer.size(), frames.Space().size());
  std::ranges::copy(answer, frames.Space().begin());
  frames.Fill(answer.size());
  const auto first = frames.Next();
  ASSERT_TRUE(first.ok() && first->has_value());
  DecodedPacket packet;
  ASSERT_TRUE(PacketReader().Decode(**first, &packet).ok());
  EXPECT_TRUE(packet.hello.has_value());
}

// The other end of the connection takes the last file that this process may open.
TEST_F(TransportTest, ThatNoFileIsLeftIsLoggedOnce) {
  TestNode a(&loop_, 1);
  a.Listen();
  a.network->Start(a.me, {});
  rlimit usual{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
  const int next = dup(STDERR_FILENO);
  close(next);
  const rlimit few = {static_cast<rlim_t>(next) + 1, usual.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &few), 0);
  tcp::socket knock(loop_.context());
  knock.connect({boost::asio::ip::address_v4::loopback(), a.network->port()});
  int milliseconds = 0;
  RunUntil(loop_, [&] { return ++milliseconds > 500; });
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &usual), 0);
  const std::string log = a.lines.str();
  const size_t first = log.find("cannot accept");
  ASSERT_NE(first, std::string::npos) << log;
  EXPECT_EQ(log.find("cannot accept", first + 1), std::string::npos) << log;
}

TEST_F(TransportTest, PortInUseIsAnErrorThatNamesTheAddress) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  a.Listen();
  const absl::Status status = b.network->Listen("127.0.0.1", a.network->port());
  EXPECT_EQ(status.message(), "cannot listen on 127.0.0.1:" + std::to_string(a.network->port()) +
                                  ": Address already in use");
  EXPECT_FALSE(b.network->Listen("256.1.2.3", 1).ok());
}

// Its machine was replaced by one with another address, which only it knows itself.
TEST_F(TransportTest, ANodeThatHasMovedIsFoundWhereItSaysItIs) {
  TestNode a(&loop_, 1), b(&loop_, 2), closed(&loop_, 2);
  a.Listen();
  closed.Listen();
  const PeerAddress before = closed.address();
  closed.network.reset();
  std::vector<Place> moved;
  a.network->OnMoved([&moved](NodeId, const Place& place) { moved.push_back(place); });
  a.network->Start(a.me, {before});
  b.Listen();
  b.me.place = {"127.0.0.1", b.address().port, 7002};
  b.network->Start(b.me, {a.address()});
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.network->peers_up() == 1; })) << a.lines.str();
  EXPECT_EQ(moved, std::vector<Place>{b.me.place});
  a.network->Send(NodeId(2), Query(1));
  EXPECT_TRUE(RunUntil(loop_, [&] { return b.rounds.size() == 1; }));
}

TEST_F(TransportTest, TwoNodesThatHaveMovedFindEachOtherThroughAThird) {
  const TcpNetworkOptions often{{}, Milliseconds(20), 500};
  TestNode a(&loop_, 1, often), b(&loop_, 2, often), c(&loop_, 3, often);
  const auto as_before = [](const TestNode& moved) {
    return PeerAddress{moved.me.self, "127.0.0.1", 1};
  };
  for (TestNode* each : {&a, &b, &c}) {
    each->Listen();
    each->me.place = {"127.0.0.1", each->address().port, 7000};
  }
  a.network->Start(a.me, {as_before(b), as_before(c)});
  b.network->Start(b.me, {a.address(), as_before(c)});
  c.network->Start(c.me, {a.address(), as_before(b)});
  EXPECT_TRUE(RunUntil(loop_, [&] { return b.network->peers_up() + c.network->peers_up() == 4; }))
      << b.lines.str();
}

TEST_F(TransportTest, AConfiguredPlaceGoesBeforeTheOneThatANodeTells) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  b.me.place = {"127.0.0.1", 1, 7002};  // only from its own network
  Connect(a, b);
  EXPECT_FALSE(a.Logged("127.0.0.1:1 "));
}

}  // namespace
}  // namespace paxosstore::net
