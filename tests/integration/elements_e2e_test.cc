// Hashes, lists and tables on three real nodes, in each storage engine: what one node has written
// the others read, and it outlives SIGKILL.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <csignal>
#include <iterator>
#include <map>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "storage/log/file_format.h"
#include "tests/integration/node_process.h"

namespace paxosstore {
namespace {

using model::Reply;

constexpr char kEngines[] =
    "engines { rules { prefix: \"b\" engine: \"bitcask\" } rules { prefix: \"m\" engine: "
    "\"main_delta\" } }\n";
// The first letter of a key chooses its engine; lsm has the rest.
const std::map<std::string, std::string> kEngineOf = {
    {"b", "bitcask"}, {"l", "lsm"}, {"m", "main_delta"}};

std::vector<std::string> Words(const std::string& text) {
  std::istringstream in(text);
  return {std::istream_iterator<std::string>(in), {}};
}

struct Step {
  uint32_t node;
  std::string command;  // on keys whose first letter is missing
  std::string reply;
};
const Step kSteps[] = {
    {1, "HSET hash a 1 b 2 c x", "(integer) 3"},
    {2, "HGET hash b", "\"2\""},
    {3, "HMGET hash a nosuch c", "[\"1\", (nil), \"x\"]"},
    {2, "HEXISTS hash c", "(integer) 1"},
    {3, "HINCRBY hash a 41", "(integer) 42"},
    {1, "HDEL hash c nosuch", "(integer) 1"},
    {2, "HLEN hash", "(integer) 2"},
    {3, "HGETALL hash", "[\"a\", \"42\", \"b\", \"2\"]"},
    {1, "RPUSH list a b c d", "(integer) 4"},
    {2, "LPOP list", "\"a\""},
    {3, "RPOPLPUSH list list", "\"d\""},
    {1, "LINSERT list AFTER b x", "(integer) 4"},
    {2, "LRANGE list 0 -1", "[\"d\", \"b\", \"x\", \"c\"]"},
    {3, "LPOP list 2", "[\"d\", \"b\"]"},
    {1, "SADD set a b c a", "(integer) 3"},
    {2, "SREM set b", "(integer) 1"},
    {3, "SMISMEMBER set a b c", "[(integer) 1, (integer) 0, (integer) 1]"},
    {1, "ZADD ranks 2 b 1 a 3 c", "(integer) 3"},
    {2, "ZINCRBY ranks 5 a", "\"6\""},
    {3, "ZRANGE ranks 0 -1 WITHSCORES", "[\"b\", \"2\", \"c\", \"3\", \"a\", \"6\"]"},
    {1, "ZPOPMIN ranks", "[\"b\", \"2\"]"},
    {1, "TABLE.CREATE rows id INT64 KEY name TEXT", "OK"},
    {2, "TABLE.UPSERT rows id 7 name Ann", "(integer) 1"},
    {3, "TABLE.UPSERT rows id -7 name Bob", "(integer) 1"},
    {1, "TABLE.GET rows 7", "[\"id\", (integer) 7, \"name\", \"Ann\"]"},
    {2, "TABLE.SCAN rows COLUMNS name", "[[\"name\", \"Bob\"], [\"name\", \"Ann\"]]"},
    {3, "TABLE.DELETE rows 7", "(integer) 1"},
    {1, "TABLE.COUNT rows", "(integer) 1"},
};

// The node's INFO of that engine: "objects=2,elements=3,...".
std::string EngineInfo(RespClient& client, const std::string& engine) {
  const std::string text = client.Call({"INFO", "engines"}).text;
  const size_t at = text.find("engine_" + engine + ":");
  return at == std::string::npos ? text : text.substr(at, text.find("\r\n", at) - at);
}

// No list can be made before all nodes have met.
void AwaitNewestFormat(TestCluster& cluster) {
  const std::string wanted = "\ndata_format:" + std::to_string(storage::kDataFormat) + "\r";
  for (uint32_t node = 1; node <= 3; ++node) {
    auto client = cluster.Client(node);
    for (int tries = 0; tries < 1000; ++tries) {
      if (client->Call({"INFO", "server"}).text.find(wanted) != std::string::npos) break;
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }
}

TEST(ElementsTest, EveryNodeServesEachTypeWhateverTheEngine) {
  TestCluster cluster(3, kEngines);
  cluster.StartAll();
  AwaitNewestFormat(cluster);
  for (const auto& [letter, engine] : kEngineOf) {
    for (const Step& step : kSteps) {
      std::vector<std::string> argv = Words(step.command);
      const std::string key = argv[1];
      for (std::string& word : argv) {
        if (word == key) word = letter + word;
      }
      EXPECT_EQ(ToString(cluster.Client(step.node)->Call(argv)), step.reply)
          << step.command << " in " << engine << " at node " << step.node;
    }
  }
  for (uint32_t node = 1; node <= 3; ++node) {
    auto client = cluster.Client(node);
    for (const auto& [letter, engine] : kEngineOf) {
      // Engines are behind the log, a little.
      std::string info;
      for (int tries = 0; tries < 10'000 && info.find(":objects=5,") == info.npos; ++tries) {
        info = EngineInfo(*client, engine);
      }
      EXPECT_THAT(info, testing::HasSubstr(":objects=5,")) << engine << " at node " << node;
    }
  }
}

constexpr int kFields = 300;
std::string Field(int i) { return "field " + std::to_string(i); }

// Fills a hash and a table in each engine, and kills `victims` on the way; how many writes were
// answered.
int FillAndKill(TestCluster& cluster, uint32_t node, const std::vector<uint32_t>& victims) {
  auto client = cluster.Client(node);
  for (const auto& [letter, engine] : kEngineOf) {
    EXPECT_EQ(client->Call({"TABLE.CREATE", letter + "rows", "id", "INT64", "KEY"}), Reply::Ok());
  }
  for (int i = 0; i < kFields; ++i) {
    for (const auto& [letter, engine] : kEngineOf) {
      client->Send({"HSET", letter + "hash", Field(i), std::to_string(i)});
      client->Send({"TABLE.UPSERT", letter + "rows", "id", std::to_string(i)});
    }
  }
  int answered = 0;
  for (; answered < 6 * kFields; ++answered) {
    if (answered == 2 * kFields) {
      for (uint32_t victim : victims) cluster.process(victim).Signal(SIGKILL);
    }
    if (client->Read() != Reply::Integer(1)) break;
  }
  for (uint32_t victim : victims) cluster.Kill(victim);
  return answered;
}

// The first `answered` writes of FillAndKill.
void ExpectAll(TestCluster& cluster, uint32_t node, int answered) {
  auto client = cluster.Client(node);
  int left = answered;
  for (int i = 0; i < kFields; ++i) {
    for (const auto& [letter, engine] : kEngineOf) {
      if (left-- <= 0) return;
      ASSERT_EQ(CallEventually(*client, {"HGET", letter + "hash", Field(i)}),
                Reply::Bulk(std::to_string(i)))
          << engine << " at node " << node;
      if (left-- <= 0) return;
      ASSERT_EQ(CallEventually(*client, {"TABLE.GET", letter + "rows", std::to_string(i)}),
                Reply::Array({Reply::Bulk("id"), Reply::Integer(i)}))
          << engine << " at node " << node;
    }
  }
}

TEST(ElementsTest, ANodeThatWasKilledAnswersWithWhatItHadAndWhatItMissed) {
  TestCluster cluster(3, kEngines);
  cluster.StartAll();
  EXPECT_EQ(FillAndKill(cluster, 1, {3}), 6 * kFields) << "two of three nodes suffice";
  cluster.Start(3);
  ASSERT_TRUE(cluster.WaitReady(3));
  ExpectAll(cluster, 3, 6 * kFields);
}

TEST(ElementsTest, AllNodesKilledAtOnceLoseNothingAcknowledged) {
  TestCluster cluster(3, kEngines);
  cluster.StartAll();
  const int answered = FillAndKill(cluster, 2, {1, 2, 3});
  EXPECT_GE(answered, 2 * kFields);
  cluster.StartAll();
  for (uint32_t node = 1; node <= 3; ++node) ExpectAll(cluster, node, answered);
}

}  // namespace
}  // namespace paxosstore
