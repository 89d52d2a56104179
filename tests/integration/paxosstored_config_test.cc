#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "core/replica/context/shard_options.h"
#include "net/node/config.h"
#include "net/system/real_system.h"

namespace paxosstore {
namespace {

using storage::EngineKind;
using testing::HasSubstr;

constexpr char kNodes[] = R"(
nodes { id: 2 host: "b" peer_port: 8001 resp_port: 7001 }
nodes { id: 1 host: "a" peer_port: 8001 resp_port: 7001 }
nodes { id: 3 host: "c" peer_port: 8001 resp_port: 7001 }
)";
const std::string kLeast = std::string("cluster: \"shop\" data_dir: \"d\" self: 1") + kNodes;

std::string ErrorOf(const std::string& text, std::optional<uint32_t> self = std::nullopt) {
  return std::string(ParseConfig(net::RealSystem(), text, "n.textproto", self).status().message());
}

TEST(ConfigTest, LeastFileIsEnoughAndDefaultsAreThoseOfTheParts) {
  const auto config = ParseConfig(net::RealSystem(), kLeast, "n.textproto", std::nullopt);
  ASSERT_TRUE(config.ok()) << config.status().message();
  EXPECT_EQ(config->cluster, "shop");
  EXPECT_EQ(config->self, NodeId(1));
  EXPECT_EQ(config->NodeIds(), (std::vector<NodeId>{NodeId(1), NodeId(2), NodeId(3)}));
  EXPECT_EQ(config->resp_listen, "a");
  EXPECT_EQ(config->shards, 1u);
  EXPECT_EQ(config->shard->request_timeout, ShardOptions().request_timeout);
  EXPECT_EQ(config->store.segment_bytes, storage::StoreOptions().segment_bytes);
  EXPECT_EQ(config->server.pipeline_max, net::ServerOptions().pipeline_max);
}

TEST(ConfigTest, ReplicasWaitForASilentNodeAsLongAsConnectionsDo) {
  const auto timeout = [](const std::string& settings) {
    const ShardOptions shard =
        *ParseConfig(net::RealSystem(), kLeast + settings, "n", std::nullopt).value().shard;
    return shard.heartbeat_every * shard.silent_heartbeats_max;
  };
  EXPECT_EQ(timeout(""), Seconds(5));
  EXPECT_GE(timeout("peers { silent_heartbeats: 31 }"), Milliseconds(31 * 500));
}

TEST(ConfigTest, TheSettingsThatArePrintedAreTheDefaults) {
  const std::string printed = DefaultSettings(net::RealSystem());
  const auto least = ParseConfig(net::RealSystem(), kLeast, "n", std::nullopt);
  const auto config = ParseConfig(net::RealSystem(), kLeast + printed, "n", std::nullopt);
  ASSERT_TRUE(config.ok()) << config.status().message();
  EXPECT_EQ(config->shard->resident_bytes_max, least->shard->resident_bytes_max);
  EXPECT_EQ(config->shard->copy_bytes_per_second, least->shard->copy_bytes_per_second);
  EXPECT_EQ(config->store.free_bytes_min, least->store.free_bytes_min);
  EXPECT_EQ(config->engines.lsm.memtable_bytes, least->engines.lsm.memtable_bytes);
  EXPECT_EQ(config->engines.main_delta.all_deltas_bytes_max,
            least->engines.main_delta.all_deltas_bytes_max);
  EXPECT_EQ(config->server.idle_timeout, least->server.idle_timeout);
  for (const char* setting : {"shards: 1", "clients_max: 10000", "heartbeat_every: \"500ms\"",
                              "request_timeout: \"3s\"", "segment_size: \"64MiB\"",
                              "otherwise: \"lsm\"", "compression: \"lz4\"", "level: \"info\""}) {
    EXPECT_THAT(printed, HasSubstr(setting));
  }
}

TEST(ConfigTest, EverySettingReachesItsOption) {
  const auto config = ParseConfig(net::RealSystem(), kLeast + R"(
shards: 2
resp { listen: "0.0.0.0" clients_max: 5 pipeline_max: 7 bulk_max: "2MiB" output_max: "3MiB"
       idle_timeout: "4s" drain_max: "7s" fan_out: false forward: false }
peers { listen: "::" queue_max: "1MiB" heartbeat_every: "20ms" silent_heartbeats: 9 redial_max: "2s" }
consensus { request_timeout: "5s" resend_after: "6ms" backoff: "70us" settle_after: "8ms"
            anti_entropy_every: "9ms" anti_entropy_objects: 10 queue_per_object_max: 11 queue_total_max: 12
            batch_commands_max: 13 bundle_items_max: 0 resident_max: "14MiB" copy_rate: "15MiB"
            scrub_objects: 16 compare_size: "17KiB" inventory_rate: 19 repair_slowdown_max: 4
            repair_share_percent: 21 request_window: 20
            resident_objects_max: 21 apply_after: "22ms" apply_entries_max: 23 kept_entries: 24
            copies_max: 25 copy_piece_size: "26KiB" read_elements_max: 28 }
store { segment_size: "1MiB" spare_segments: 1 group_max: "64KiB" garbage_percent_max: 30
        free_min: "18KiB" syncs_in_flight_max: 2 zero_chunk_size: "27KiB" }
log { level: "debug" }
engines { otherwise: "bitcask" rules { prefix: "t" engine: "main_delta" }
          bitcask { segment_size: "3MiB" garbage_percent_max: 31 cache_size: "7MiB" }
          lsm { memtable_size: "4MiB" cache_size: "5MiB" compression: "zstd" }
          main_delta { deltas_max: "6MiB" garbage_percent_max: 32 } }
)",
                                  "n.textproto", std::nullopt);
  ASSERT_TRUE(config.ok()) << config.status().message();
  EXPECT_EQ(config->shards, 2u);
  EXPECT_EQ(config->threads, 1u) << "more shards do not imply more threads";
  EXPECT_EQ(config->resp_listen, "0.0.0.0");
  EXPECT_EQ(config->server.clients_max, 5u);
  EXPECT_EQ(config->server.pipeline_max, 7u);
  EXPECT_EQ(config->server.bulk_bytes_max, 2u << 20);
  EXPECT_EQ(config->server.output_bytes_max, 3u << 20);
  EXPECT_EQ(config->server.idle_timeout, Seconds(4));
  EXPECT_EQ(config->server.drain_max, Seconds(7));
  EXPECT_FALSE(config->server.fan_out);
  EXPECT_FALSE(config->server.forward);
  EXPECT_EQ(config->peer_listen, "::");
  EXPECT_EQ(config->network.outgoing.queue_bytes_max, 1u << 20);
  EXPECT_EQ(config->network.heartbeat_every, Milliseconds(20));
  EXPECT_EQ(config->network.silent_heartbeats_max, 9);
  EXPECT_EQ(config->network.outgoing.redial_max, Seconds(2));
  EXPECT_EQ(config->shard->request_timeout, Seconds(5));
  EXPECT_EQ(config->shard->resend_after, Milliseconds(6));
  EXPECT_EQ(config->shard->backoff, Microseconds(70));
  EXPECT_EQ(config->shard->settle_after, Milliseconds(8));
  EXPECT_EQ(config->shard->anti_entropy_every, Milliseconds(9));
  EXPECT_EQ(config->shard->anti_entropy_objects, 10u);
  EXPECT_EQ(config->shard->queue_per_object_max, 11u);
  EXPECT_EQ(config->shard->queue_total_max, 12u);
  EXPECT_EQ(config->shard->batch_commands_max, 13u);
  EXPECT_EQ(config->shard->bundle_items_max, 0u);
  EXPECT_EQ(config->shard->resident_bytes_max, 7u << 20) << "of each shard";
  EXPECT_EQ(config->shard->copy_bytes_per_second, 15u << 20);
  EXPECT_EQ(config->shard->scrub_objects, 16u);
  EXPECT_EQ(config->shard->compare_bytes, 17u << 10);
  EXPECT_EQ(config->shard->inventory_rate, 19u);
  EXPECT_EQ(config->shard->repair_share_percent, 21u);
  EXPECT_EQ(config->shard->request_window, 20u);
  EXPECT_EQ(config->shard->resident_objects_max, 21u);
  EXPECT_EQ(config->shard->apply_after, Milliseconds(22));
  EXPECT_EQ(config->shard->apply_entries_max, 23u);
  EXPECT_EQ(config->shard->kept_entries, 24u);
  EXPECT_EQ(config->shard->copies_max, 25u);
  EXPECT_EQ(config->shard->read_elements_max, 28u);
  EXPECT_EQ(config->shard->copy_piece_bytes, 26u << 10);
  EXPECT_EQ(config->store.segment_bytes, 1u << 20);
  EXPECT_EQ(config->store.spare_segments, 1u);
  EXPECT_EQ(config->store.group_bytes_max, 64u << 10);
  EXPECT_EQ(config->store.garbage_percent_max, 30u);
  EXPECT_EQ(config->store.free_bytes_min, 18u << 10);
  EXPECT_EQ(config->store.syncs_in_flight_max, 2u);
  EXPECT_EQ(config->store.zero_chunk_bytes, 27u << 10);
  EXPECT_EQ(config->log_level, "debug");
  const storage::EngineOptions& engines = config->engines;
  EXPECT_EQ(engines.otherwise, EngineKind::kBitcask);
  ASSERT_EQ(engines.rules.size(), 1u);
  EXPECT_EQ(engines.rules[0].prefix, "t");
  EXPECT_EQ(engines.rules[0].kind, EngineKind::kMainDelta);
  EXPECT_EQ(engines.bitcask.segment_bytes, 3u << 20);
  EXPECT_EQ(engines.bitcask.garbage_percent_max, 31u);
  EXPECT_EQ(engines.bitcask.cache_bytes, 7u << 20);
  EXPECT_EQ(engines.lsm.memtable_bytes, 4u << 20);
  EXPECT_EQ(engines.lsm.cache_bytes, 5u << 20);
  EXPECT_EQ(engines.lsm.compression, storage::LsmCompression::kZstd);
  EXPECT_EQ(engines.main_delta.all_deltas_bytes_max, 6u << 20);
  EXPECT_EQ(engines.main_delta.garbage_percent_max, 32u);
}

TEST(ConfigTest, TheLongestPrefixChoosesTheEngineAndLsmHasTheRest) {
  const auto config = ParseConfig(net::RealSystem(), kLeast + R"(
engines { rules { prefix: "user" engine: "main_delta" } rules { prefix: "user:s" engine: "bitcask" } }
)",
                                  "n.textproto", std::nullopt);
  ASSERT_TRUE(config.ok()) << config.status().message();
  const auto engine = [&](std::string_view object) {
    return storage::ChooseEngine(config->engines.rules, config->engines.otherwise, object);
  };
  EXPECT_EQ(engine("user:1"), EngineKind::kMainDelta);
  EXPECT_EQ(engine("user:session"), EngineKind::kBitcask);
  EXPECT_EQ(engine("use"), EngineKind::kLsm);
}

TEST(ConfigTest, WrongEnginesAreToldWithTheirPlaceAndTheRightOnes) {
  const std::string at = "n.textproto:" + std::to_string(6) + ":";
  EXPECT_EQ(ErrorOf(kLeast + "\nengines { otherwise: \"rocks\" }"),
            at + "11: engines.otherwise: \"rocks\" is not one of bitcask, lsm, main_delta");
  EXPECT_EQ(ErrorOf(kLeast + "\nengines { rules { prefix: \"a\" engine: \"LSM\" } }"),
            at + "31: engines.rules[0].engine: \"LSM\" is not one of bitcask, lsm, main_delta");
  EXPECT_EQ(ErrorOf(kLeast + "\nengines { rules { engine: \"lsm\" } }"),
            at + "11: engines.rules[0].prefix: is missing; for all other keys, set "
                 "engines.otherwise");
  EXPECT_EQ(ErrorOf(kLeast + "\nengines { rules { prefix: \"a\" } }"),
            at + "11: engines.rules[0].engine: is missing");
  EXPECT_EQ(ErrorOf(kLeast + "\nengines { rules { prefix: \"a\" engine: \"lsm\" }\n"
                             "rules { prefix: \"a\" engine: \"bitcask\" } }"),
            "n.textproto:7:9: engines.rules[1].prefix: already has a rule");
  EXPECT_EQ(ErrorOf(kLeast + "\nengines { lsm { compression: \"gzip\" } }"),
            at + "17: engines.lsm.compression: \"gzip\" is not one of none, lz4, zstd");
}

TEST(ConfigTest, CommandLineGoesBeforeTheFile) {
  EXPECT_EQ(ParseConfig(net::RealSystem(), kLeast, "n.textproto", 3)->self, NodeId(3));
  EXPECT_EQ(ErrorOf(kLeast, 4), "n.textproto:1:31: self: there is no node 4 among the nodes");
}

TEST(ConfigTest, SyntaxErrorsAndUnknownFieldsNameLineAndColumn) {
  EXPECT_THAT(ErrorOf("cluster: \"x\"\nbogus: 1\n"),
              HasSubstr("n.textproto:2:6: Message type \"paxosstore.config.Config\" has no field "
                        "named \"bogus\""));
  EXPECT_THAT(ErrorOf("cluster: \"x\"\n\nnodes { id: \"one\" }\n"),
              HasSubstr("n.textproto:3:13: Expected integer"));
  EXPECT_THAT(ErrorOf("nodes {"), HasSubstr("n.textproto:1:8: "));
}

TEST(ConfigTest, WrongValuesNameTheFieldAndSayWhatIsAllowed) {
  const std::string at = "n.textproto:" + std::to_string(6) + ":";
  EXPECT_EQ(ErrorOf(kLeast + "\nconsensus { resend_after: \"soon\" }"),
            at + "13: consensus.resend_after: \"soon\" is not a time such as 250ms, 2s or 100us");
  EXPECT_EQ(ErrorOf(kLeast + "\nconsensus { request_timeout: \"1ms\" }"),
            at + "13: consensus.request_timeout: 1ms is not between 100ms and 1h");
  EXPECT_EQ(ErrorOf(kLeast + "\nstore { segment_size: \"64MB\" }"),
            at + "9: store.segment_size: \"64MB\" is not a size such as 4096, 64KiB or 1GiB");
  EXPECT_EQ(ErrorOf(kLeast + "\nshards: 1000"), at + "1: shards: 1000 is not between 1 and 64");
  EXPECT_EQ(ErrorOf(kLeast + "\nlog { level: \"loud\" }"),
            at + "7: log.level: \"loud\" is not one of debug, info, warn, error");
}

TEST(ConfigTest, ClustersThatCannotWorkAreRefused) {
  EXPECT_THAT(ErrorOf(kLeast + "nodes { id: 4 host: \"d\" peer_port: 1 resp_port: 2 }"),
              HasSubstr("nodes: 4 nodes; a cluster has 3 or 5 (or 1), or 6, 9 ... 156 in zones"));
  EXPECT_THAT(ErrorOf(kLeast + "nodes { id: 1 host: \"d\" peer_port: 1 resp_port: 2 }"
                               "nodes { id: 5 host: \"e\" peer_port: 1 resp_port: 2 }"),
              HasSubstr("nodes: id 1 occurs twice"));
  EXPECT_THAT(ErrorOf("cluster: \"x\" data_dir: \"d\" self: 1 shards: 3\n"
                      "nodes { id: 1 host: \"a\" peer_port: 8001 resp_port: 8003 }"),
              HasSubstr("node 1 uses a port of a that is already in use"));
  EXPECT_THAT(ErrorOf("cluster: \"x\" data_dir: \"d\" self: 1\nnodes { id: 1 host: \"a\" }"),
              HasSubstr("nodes[0].peer_port: is missing"));
}

// Six nodes, of which these are the zones.
std::string SixNodes(const std::string& zones) {
  std::string text = "cluster: \"x\" data_dir: \"d\" self: 1\n";
  for (size_t i = 0; i < zones.size(); ++i) {
    text += "nodes { id: " + std::to_string(i + 1) + " host: \"h" + std::to_string(i) +
            "\" peer_port: 8000 resp_port: 7000";
    if (zones[i] != ' ') text += std::string(" zone: \"") + zones[i] + "\"";
    text += " }\n";
  }
  return text;
}

TEST(ConfigTest, SixNodesLieInThreeZonesWhateverTheirNames) {
  const auto config = ParseConfig(net::RealSystem(), SixNodes("cbacba"), "n", std::nullopt);
  ASSERT_TRUE(config.ok()) << config.status().message();
  EXPECT_EQ(config->InitialMembersByZone(), (std::vector<NodeId>{NodeId(1), NodeId(4), NodeId(2),
                                                                 NodeId(5), NodeId(3), NodeId(6)}));
  EXPECT_EQ(config->MakePlacement().shards(), 1u);
  std::string many;
  while (many.size() < 156) many += "abc";
  EXPECT_EQ(ParseConfig(net::RealSystem(), SixNodes(many), "n", std::nullopt)
                ->MakePlacement()
                .nodes()
                .size(),
            156u);
  EXPECT_THAT(ErrorOf(SixNodes(many + "abc")), HasSubstr("159 nodes; a cluster has"));
  for (const std::string wrong : {"aabbc ", "aaabbc", "aabbcd", "      "}) {
    EXPECT_THAT(ErrorOf(SixNodes(wrong)), HasSubstr("6 nodes need three zones with 2 nodes each"));
  }
  EXPECT_THAT(ErrorOf(SixNodes("cbacba") + "groups: 8"), HasSubstr("Sets of shards are no longer"));
}

TEST(ConfigTest, ThreeNodesMayHaveAZoneEach) {
  EXPECT_TRUE(ParseConfig(net::RealSystem(), SixNodes("abc"), "n", std::nullopt).ok());
  for (const std::string wrong : {"aab", "ab "})
    EXPECT_THAT(ErrorOf(SixNodes(wrong)), HasSubstr("a different `zone`, or none"));
}

TEST(ConfigTest, AllErrorsAreReportedAtOnce) {
  EXPECT_EQ(ErrorOf("shards: 0"),
            "n.textproto: cluster: is missing\n"
            "n.textproto: data_dir: is missing\n"
            "n.textproto: nodes: is missing\n"
            "n.textproto:1:1: shards: 0 is not between 1 and 64");
}

TEST(ConfigTest, MissingFileIsNamed) {
  const auto config = LoadConfig(net::RealSystem(), "/nonexistent/node.textproto", std::nullopt);
  EXPECT_EQ(config.status().message(),
            "/nonexistent/node.textproto: cannot be read: No such file or directory");
}

}  // namespace
}  // namespace paxosstore
