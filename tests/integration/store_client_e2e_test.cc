// The client for C++ at three real nodes that are killed one after the other.
#include <gtest/gtest.h>

#include <atomic>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "net/client/resp_client.h"
#include "net/client/store_client.h"
#include "net/system/real_system.h"
#include "tests/integration/node_process.h"

namespace paxosstore {
namespace {

using model::Reply;

StoreClientOptions At(const TestCluster& cluster, uint32_t first = 1) {
  StoreClientOptions options;
  for (uint32_t i = 0; i < cluster.size(); ++i) {
    const uint32_t node = (first - 1 + i) % cluster.size() + 1;
    options.nodes.push_back({"127.0.0.1", cluster.resp_port(node)});
  }
  options.attempts_max = 600;
  return options;
}

TEST(StoreClientTest, CountsRightWhileNodesAreKilled) {
  TestCluster cluster(3);
  cluster.StartAll();
  std::atomic<int> done = 0;
  std::vector<std::jthread> clients;
  for (uint32_t first = 1; first <= 3; ++first) {
    clients.emplace_back([&, first](const std::stop_token& stop) {
      StoreClient store(net::RealSystem(), At(cluster, first));
      while (!stop.stop_requested()) {
        const absl::StatusOr<Reply> reply = store.Do({"INCR", "visits"});
        ASSERT_TRUE(reply.ok()) << reply.status();
        ASSERT_EQ(reply->kind, Reply::Kind::kInteger) << reply->text;
        ++done;
      }
    });
  }
  for (const uint32_t victim : {1u, 2u, 3u, 1u}) {
    const int before = done;
    while (done < before + 100) std::this_thread::yield();
    cluster.Kill(victim);
    cluster.Start(victim);
    ASSERT_TRUE(cluster.WaitReady(victim));
  }
  clients.clear();
  StoreClient store(net::RealSystem(), At(cluster));
  EXPECT_EQ(store.Do({"GET", "visits"}).value(), Reply::Bulk(std::to_string(done)));
}

TEST(StoreClientTest, FinishesWhatAnEarlierProcessBegan) {
  TestCluster cluster(3);
  cluster.StartAll();
  const std::vector<StoreClient::Words> transfer = {{"DECRBY", "{bank}ann", "5"},
                                                    {"INCRBY", "{bank}bob", "5"}};
  const Reply both = Reply::Array({Reply::Integer(-5), Reply::Integer(5)});
  StoreClient::Name name, unused;
  {
    StoreClient store(net::RealSystem(), At(cluster, 1));
    name = store.next();
    EXPECT_EQ(store.DoAll(transfer).value(), both);
    unused = store.next();
  }
  StoreClient store(net::RealSystem(), At(cluster, 2));
  EXPECT_EQ(store.Finish(name, transfer).value(), both) << "the first answer";
  EXPECT_EQ(store.Do({"GET", "{bank}bob"}).value(), Reply::Bulk("5"));
  EXPECT_EQ(store.Finish(unused, {{"INCR", "{bank}bob"}}).value(),
            Reply::Array({Reply::Integer(6)}));
}

TEST(StoreClientTest, ATransactionOfOneCommandReturnsAnArray) {
  TestCluster cluster(1);
  cluster.StartAll();
  StoreClient store(net::RealSystem(), At(cluster));
  const std::vector<StoreClient::Words> one = {{"INCR", "n"}};
  const StoreClient::Name name = store.next();
  EXPECT_EQ(store.DoAll(one).value(), Reply::Array({Reply::Integer(1)}));
  EXPECT_EQ(store.Finish(name, one).value(), Reply::Array({Reply::Integer(1)}));
  EXPECT_EQ(store.Do(one.front()).value(), Reply::Integer(2));
}

TEST(StoreClientTest, MoreClientsThanAKeyRemembersAllSucceed) {
  TestCluster cluster(3);
  cluster.StartAll();
  std::vector<std::jthread> clients;
  for (uint32_t i = 0; i < 100; ++i) {
    clients.emplace_back([&, i] {
      StoreClient store(net::RealSystem(), At(cluster, 1 + i % 3));
      for (int n = 0; n < 10; ++n) EXPECT_EQ(store.Do({"INCR", "hot"}).status(), absl::OkStatus());
    });
  }
  clients.clear();
  EXPECT_EQ(StoreClient(net::RealSystem(), At(cluster)).Do({"GET", "hot"}).value(),
            Reply::Bulk("1000"));
}

TEST(StoreClientTest, RenewsATokenThatIsTooOldUnlessItWasNoted) {
  TestCluster cluster(3);
  cluster.StartAll();
  while (StoreClient(net::RealSystem(), At(cluster)).next().token == 0) std::this_thread::yield();
  StoreClient noting(net::RealSystem(), At(cluster)), store(net::RealSystem(), At(cluster));
  noting.next();
  // Other clients, whose tokens are half a second ahead, fill the window and overflow it.
  for (uint64_t client = 1; client <= 33; ++client) {
    const uint64_t ahead = StoreClient(net::RealSystem(), At(cluster)).next().token + 500'000;
    ASSERT_TRUE(store.Finish({client, 1, ahead}, {{"INCR", "n"}}).ok());
  }
  EXPECT_EQ(store.Do({"INCR", "n"}).value(), Reply::Integer(34));
  EXPECT_TRUE(absl::IsUnavailable(noting.Do({"INCR", "n"}).status()));
  EXPECT_EQ(noting.Do({"INCR", "n"}).value(), Reply::Integer(35));
}

TEST(StoreClientTest, SelectsItsDatabaseAtAnotherNodeIfOneRefusesClients) {
  TestCluster cluster(3);
  cluster.StartAll();
  net::RespClient only(net::RealSystem(), "127.0.0.1", cluster.resp_port(1), Seconds(10));
  ASSERT_EQ(only.Call({"CONFIG", "SET", "maxclients", "1"}), Reply::Ok());
  StoreClient store(net::RealSystem(), At(cluster));
  store.Select(1);
  EXPECT_EQ(store.Do({"INCR", "n"}).value(), Reply::Integer(1));
}

TEST(StoreClientTest, TellsWhetherACommandWasDone) {
  TestCluster cluster(3);
  StoreClientOptions options = At(cluster);
  options.attempts_max = 3;
  StoreClient store(net::RealSystem(), options);
  EXPECT_TRUE(absl::IsUnavailable(store.Do({"INCR", "n"}).status())) << "nobody is there";
  cluster.StartAll();
  EXPECT_EQ(store.Do({"SET", "text", "v"}).value(), Reply::Ok());
  EXPECT_EQ(store.Do({"INCR", "text"}).value().kind, Reply::Kind::kError);
  cluster.Kill(2);
  cluster.Kill(3);
  const absl::Status lonely = store.Do({"INCR", "n"}).status();
  EXPECT_TRUE(absl::IsUnknown(lonely) || absl::IsUnavailable(lonely)) << lonely;
}

}  // namespace
}  // namespace paxosstore
