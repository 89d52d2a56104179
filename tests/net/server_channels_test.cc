// SUBSCRIBE, PSUBSCRIBE, PUBLISH, PUBSUB. Across nodes: tests/integration/pubsub_test.py.
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

TEST_F(ServerTest, AMessageGoesToAllWhoListen) {
  auto one = Connect(), other = Connect(), third = Connect();
  ASSERT_TRUE(Says(*one, "SUBSCRIBE news sport\r\n",
                   "*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n"
                   "*3\r\n$9\r\nsubscribe\r\n$5\r\nsport\r\n:2\r\n"));
  ASSERT_TRUE(Says(*other, "PSUBSCRIBE n*\r\n", "*3\r\n$10\r\npsubscribe\r\n$2\r\nn*\r\n:1\r\n"));
  one->got.clear();
  other->got.clear();
  EXPECT_TRUE(Says(*third, "PUBLISH news hi\r\nPUBLISH none hi\r\n", ":2\r\n:1\r\n"));
  EXPECT_EQ(one->got, "*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$2\r\nhi\r\n");
  EXPECT_EQ(other->got,
            "*4\r\n$8\r\npmessage\r\n$2\r\nn*\r\n$4\r\nnews\r\n$2\r\nhi\r\n"
            "*4\r\n$8\r\npmessage\r\n$2\r\nn*\r\n$4\r\nnone\r\n$2\r\nhi\r\n");
  EXPECT_TRUE(Says(*third, "PUBSUB CHANNELS s*\r\nPUBSUB NUMSUB news x\r\nPUBSUB NUMPAT\r\n",
                   "*1\r\n$5\r\nsport\r\n*4\r\n$4\r\nnews\r\n:1\r\n$1\r\nx\r\n:0\r\n:1\r\n"));
}

TEST_F(ServerTest, WhoListensInResp2MayNotDoMuchElse) {
  auto wire = Connect();
  ASSERT_TRUE(Says(*wire, "SUBSCRIBE news\r\n", "*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n"));
  EXPECT_TRUE(Says(*wire, "GET a\r\nPING\r\n",
                   "-ERR Can't execute 'get': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT "
                   "/ RESET are allowed in this context\r\n*2\r\n$4\r\npong\r\n$0\r\n\r\n"));
  EXPECT_TRUE(Says(*wire, "UNSUBSCRIBE\r\nUNSUBSCRIBE\r\nPING\r\n",
                   "*3\r\n$11\r\nunsubscribe\r\n$4\r\nnews\r\n:0\r\n"
                   "*3\r\n$11\r\nunsubscribe\r\n$-1\r\n:0\r\n+PONG\r\n"));
  EXPECT_TRUE(Says(*wire, "SUBSCRIBE news\r\nRESET\r\nPUBLISH news x\r\n",
                   "*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n+RESET\r\n:0\r\n"));
}

TEST_F(ServerTest, InResp3MessagesAreToldFromReplies) {
  auto wire = Connect();
  wire->Send("HELLO 3\r\n");
  RunUntil(loop_, [&] { return !wire->got.empty(); });
  Settle();
  ASSERT_TRUE(Says(*wire, "SUBSCRIBE news\r\n", ">3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n"));
  EXPECT_TRUE(Says(*wire, "PUBLISH news x\r\nGET a\r\n",
                   ">3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$1\r\nx\r\n:1\r\n_\r\n"));
}

TEST_F(ServerTest, ShardChannelsAreSeparateFromChannelsAndPatterns) {
  auto wire = Connect(), other = Connect();
  ASSERT_TRUE(Says(*wire, "PSUBSCRIBE *\r\nSSUBSCRIBE a b\r\nSUBSCRIBE a\r\nSUNSUBSCRIBE b\r\n",
                   "*3\r\n$10\r\npsubscribe\r\n$1\r\n*\r\n:1\r\n"
                   "*3\r\n$10\r\nssubscribe\r\n$1\r\na\r\n:1\r\n"
                   "*3\r\n$10\r\nssubscribe\r\n$1\r\nb\r\n:2\r\n"
                   "*3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:2\r\n"
                   "*3\r\n$12\r\nsunsubscribe\r\n$1\r\nb\r\n:1\r\n"));
  wire->got.clear();
  EXPECT_TRUE(Says(
      *other, "SPUBLISH a x\r\nSPUBLISH b x\r\nPUBSUB SHARDCHANNELS\r\nPUBSUB SHARDNUMSUB a\r\n",
      ":1\r\n:0\r\n"
      "*1\r\n$1\r\na\r\n"
      "*2\r\n$1\r\na\r\n:1\r\n"));
  EXPECT_EQ(wire->got, "*3\r\n$8\r\nsmessage\r\n$1\r\na\r\n$1\r\nx\r\n");
}

TEST_F(ServerTest, ASubscriptionWithTooLongANameIsRefusedAsAWhole) {
  auto wire = Connect();
  EXPECT_TRUE(Says(*wire,
                   "*3\r\n$9\r\nSUBSCRIBE\r\n$1\r\na\r\n$65537\r\n" + std::string(65537, 'x') +
                       "\r\nPUBLISH a x\r\n",
                   "-ERR cannot subscribe to a channel or pattern of more than 64 KiB\r\n:0\r\n"));
}

TEST_F(ServerTest, PublishWaitsForTheEarlierCommandsOfItsConnection) {
  auto subscriber = Connect(), publisher = Connect();
  ASSERT_TRUE(Says(*subscriber, "SUBSCRIBE c\r\n", "*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n"));
  const std::string message = "*3\r\n$7\r\nmessage\r\n$1\r\nc\r\n$1\r\nm\r\n";
  subscriber->got.clear();
  backend_.hold = true;
  ASSERT_TRUE(
      Says(*publisher, "PUBLISH c m\r\nSET k v\r\nPUBLISH c m\r\nPUBLISH c m\r\n", ":1\r\n"));
  EXPECT_EQ(subscriber->got, message);
  ASSERT_EQ(backend_.held.size(), 1u);
  backend_.Release(0);
  EXPECT_TRUE(RunUntil(loop_, [&] { return subscriber->got == message + message + message; }));
}

TEST_F(ServerTest, SubscribersStayWhileThereIsAQuorumOrMostNodesAreConnected) {
  auto wire = Connect();
  backend_.quorum = false;
  server_->SetDown({NodeId(2)});
  ASSERT_TRUE(Says(*wire, "SUBSCRIBE c\r\n", "*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n"));
  backend_.quorum = true;
  server_->SetDown({NodeId(2), NodeId(3)});
  Settle();
  EXPECT_FALSE(wire->closed);
  backend_.quorum = false;
  EXPECT_TRUE(RunUntil(loop_, [&] { return wire->closed; }));
}

TEST_F(ServerTest, AMonitorSeesTheCommandsOfOthers) {
  auto monitor = Connect(), other = Connect();
  ASSERT_TRUE(Says(*monitor, "MONITOR\r\n", "+OK\r\n"));
  ASSERT_TRUE(Says(*other, "AUTH default secret\r\nSET a \"x y\"\r\n", "+OK\r\n+OK\r\n"));
  EXPECT_NE(monitor->got.find("\"SET\" \"a\" \"x y\"\r\n"), std::string::npos) << monitor->got;
  EXPECT_EQ(monitor->got.find("secret"), std::string::npos);
}

TEST_F(ServerTest, WhoHasGoneListensNoMore) {
  auto wire = Connect(), other = Connect();
  ASSERT_TRUE(Says(*wire, "SUBSCRIBE news\r\n", "*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n"));
  wire->socket.close();
  Settle();
  EXPECT_TRUE(Says(*other, "PUBLISH news x\r\n", ":0\r\n"));
}

}  // namespace
}  // namespace paxosstore::net
