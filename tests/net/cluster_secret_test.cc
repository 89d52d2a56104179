#include "net/transport/cluster_secret.h"

#include "absl/strings/escaping.h"
#include "tests/net/transport_fixture.h"

namespace paxosstore::net {
namespace {

Greetings SomeGreetings() {
  Greetings greetings;
  greetings.dialler.cluster = greetings.listener.cluster = 7;
  greetings.dialler.node = NodeId(1);
  greetings.listener.node = NodeId(2);
  greetings.dialler.challenge = "x";
  greetings.listener.challenge = "y";
  return greetings;
}

// The digits are from Python's hmac. Other versions of the node rely on them.
TEST(ClusterSecretTest, AProofStaysTheSame) {
  EXPECT_EQ(
      absl::BytesToHexString(ClusterSecret{{"key"}}.Proofs(Role::kDialler, SomeGreetings())[0]),
      "9329c3e8924da7f61e5d2b913e45fcb73a045987328a470d309f553aff931b26");
}

TEST(ClusterSecretTest, AProofIsOfNoUseElsewhere) {
  const ClusterSecret secret{{"key"}};
  const std::vector<std::string> proofs = secret.Proofs(Role::kDialler, SomeGreetings());
  EXPECT_EQ(secret.ProofFault(Role::kDialler, SomeGreetings(), proofs), "");
  EXPECT_NE(secret.ProofFault(Role::kListener, SomeGreetings(), proofs), "");
  EXPECT_NE(secret.ProofFault(Role::kDialler, SomeGreetings(), {"", proofs[0].substr(0, 31)}), "");
  std::vector<Greetings> others(5, SomeGreetings());
  others[0].dialler.challenge = others[1].listener.challenge = "z";
  others[2].dialler.node = others[3].listener.node = NodeId(3);
  others[4].dialler.place.host = "elsewhere";
  for (const Greetings& other : others)
    EXPECT_NE(secret.ProofFault(Role::kDialler, other, proofs), "");
  EXPECT_NE(secret.Challenge(RealSystem()), secret.Challenge(RealSystem()));
}

TEST(ClusterSecretTest, WithoutOneOnlyLoopbackIsAccepted) {
  EXPECT_EQ(ClusterSecret().UnprovenFault(/*on_loopback=*/true), "");
  EXPECT_NE(ClusterSecret().UnprovenFault(/*on_loopback=*/false), "");
}

TEST_F(TransportTest, NodesNeedOneKeyInCommon) {
  struct Case {
    ClusterSecret one, other;
    std::string refusal;
  };
  const Case cases[] = {{{{"a"}}, {{"a"}}, ""},
                        {{{"a", "b"}}, {{"b"}}, ""},
                        {{{"a"}, true}, {}, ""},
                        {{{"a"}, true}, {{"a"}}, ""},
                        {{{"a"}}, {{"b"}}, "it has a different secret"},
                        {{{"a"}, true}, {{"b"}, true}, "it has a different secret"},
                        {{{"a"}}, {}, "it has no secret"}};
  for (const Case& each : cases) {
    SCOPED_TRACE(&each - cases);
    TestNode a(&loop_, 1), b(&loop_, 2);
    a.me.secret = each.one;
    b.me.secret = each.other;
    a.Listen();
    b.Listen();
    a.network->Start(a.me, {b.address()});
    b.network->Start(b.me, {a.address()});
    ASSERT_TRUE(RunUntil(loop_,
                         [&] {
                           a.network->Send(NodeId(2), Query(1));
                           b.network->Send(NodeId(1), Query(1));
                           if (each.refusal.empty()) return !a.rounds.empty() && !b.rounds.empty();
                           return a.Logged("is not reachable") && b.Logged("is not reachable");
                         }))
        << a.lines.str() << b.lines.str();
    EXPECT_TRUE(a.Logged(each.refusal) && b.Logged(each.refusal));
    EXPECT_EQ(a.rounds.empty() && b.rounds.empty(), !each.refusal.empty());
  }
}

// These hellos, then a message.
std::string SaidAtOnce(const std::vector<Hello>& hellos) {
  FrameWriter writer;
  for (const Hello& hello : hellos) writer.AddHello(hello);
  EXPECT_TRUE(writer.Add(Message(ReadQuery{"k", 1, EntryId(0)})));
  std::string bytes;
  writer.Take(&bytes);
  return bytes;
}

TEST_F(TransportTest, AnImpostorIsNotHeardAndPushesNobodyOut) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  a.me.secret = b.me.secret = {{"key"}};
  Connect(a, b);
  Identity impostor = b.me;
  impostor.process = 99;
  impostor.place = {"127.0.0.1", 1, 1};
  const Greetings overheard{impostor.ToChallenge(RealSystem()), a.me.ToChallenge(RealSystem())};
  const std::vector<Hello> attempts[] = {
      {impostor.ToHello()},
      {overheard.dialler},
      {overheard.dialler, impostor.ToHello()},
      {overheard.dialler, impostor.ToProof(Role::kDialler, overheard)}};
  for (const auto& hellos : attempts) Answer(loop_, a.network->port(), SaidAtOnce(hellos));
  EXPECT_EQ(a.network->stats().refusals, std::size(attempts));
  b.network->Send(NodeId(1), Query(7));
  ASSERT_TRUE(RunUntil(loop_, [&] { return !a.rounds.empty(); }));
  EXPECT_EQ(a.rounds, std::vector<uint64_t>{7});
  EXPECT_EQ(a.network->stats().connects, 2u);
}

// It has got the address of a machine that is gone.
TEST_F(TransportTest, AnImpostorThatIsDialledIsToldNothing) {
  TestNode a(&loop_, 1), b(&loop_, 2);
  a.me.secret = b.me.secret = {{"key"}};
  a.Listen();
  tcp::acceptor impostor(loop_.context(),
                         tcp::endpoint(boost::asio::ip::address_v4::loopback(), 0));
  tcp::socket socket(loop_.context());
  impostor.async_accept(socket, [](boost::system::error_code) {});
  a.network->Start(a.me, {{NodeId(2), "127.0.0.1", impostor.local_endpoint().port()}});
  ASSERT_TRUE(RunUntil(loop_, [&] { return socket.is_open(); }));
  const Greetings overheard{a.me.ToChallenge(RealSystem()), b.me.ToChallenge(RealSystem())};
  const std::string bytes =
      SaidAtOnce({overheard.listener, b.me.ToProof(Role::kListener, overheard)});
  boost::asio::write(socket, boost::asio::buffer(bytes));
  ASSERT_TRUE(RunUntil(loop_, [&] { return a.Logged("it has a different secret"); }));
  EXPECT_EQ(a.network->stats().connects, 0u);
}

TEST_F(TransportTest, StrangersGetNeitherMemoryNorAllConnections) {
  TcpNetworkOptions patient;
  patient.heartbeat_every = Seconds(3600);
  TestNode a(&loop_, 1, patient), b(&loop_, 2);
  a.Listen();
  b.Listen();
  a.network->Start(a.me, {b.address()});
  std::string frame(1 << 20, 'x');
  SealFrame(frame, 0);
  Answer(loop_, a.network->port(), frame.substr(0, 20'000));
  EXPECT_TRUE(a.Logged("too many bytes for a handshake"));
  std::vector<tcp::socket> idle;
  for (int i = 0; i < 100; ++i) {
    idle.emplace_back(loop_.context())
        .connect({boost::asio::ip::address_v4::loopback(), a.network->port()});
  }
  b.network->Start(b.me, {a.address()});
  EXPECT_TRUE(RunUntil(loop_, [&] { return b.network->peers_up() == 1; }));
}

}  // namespace
}  // namespace paxosstore::net
