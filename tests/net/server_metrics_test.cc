#include <gmock/gmock.h>

#include <bit>

#include "net/server/metrics_page.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

using ::testing::HasSubstr;

struct MetricsTest : ServerTest {
  std::string Ask(const std::string& request) {
    Wire wire(&loop_, server_->metrics_port());
    wire.Send(request);
    EXPECT_TRUE(RunUntil(loop_, [&] { return wire.closed; }));
    return wire.got;
  }
};

TEST_F(MetricsTest, ArePrometheusText) {
  StartServer({}, /*with_metrics=*/true);
  auto wire = Connect();
  ASSERT_TRUE(Says(*wire, "SET a 1\r\n", "+OK\r\n"));
  backend_.stats.writes = 7;
  const std::string answer = Ask("GET /metrics HTTP/1.1\r\nHost: here\r\n\r\n");
  EXPECT_THAT(answer, HasSubstr("HTTP/1.1 200 OK\r\n"));
  EXPECT_THAT(answer, HasSubstr("# HELP paxosstore_writes_total Successful writes.\n"
                                "# TYPE paxosstore_writes_total counter\n"
                                "paxosstore_writes_total 7\n"));
  EXPECT_THAT(answer, HasSubstr("# TYPE paxosstore_keys gauge\npaxosstore_keys 1\n"));
  EXPECT_THAT(answer, HasSubstr("\npaxosstore_clients 1\n"));
  EXPECT_THAT(answer, HasSubstr("\npaxosstore_engine_merges_total{engine=\"lsm\"} 0\n"));
}

TEST_F(MetricsTest, ALiveNodeIsReadyOnlyWhileItCanServe) {
  StartServer({}, /*with_metrics=*/true);
  const auto expect = [&](const char* status, const char* reason) {
    EXPECT_THAT(Ask("GET /readyz HTTP/1.1\r\n\r\n"),
                testing::AllOf(HasSubstr(status), HasSubstr(reason)));
    EXPECT_THAT(Ask("GET /healthz HTTP/1.1\r\n\r\n"), HasSubstr("200 OK"));
  };
  backend_.quorum = false;
  expect("503", "no majority");
  backend_.quorum = true;
  backend_.stats.shards_stalled = 1;
  expect("503", "does not keep up");
  backend_.stats.shards_stalled = 0;
  backend_.stats.shards_restoring = 1;
  expect("503", "has not restored");
  backend_.stats.shards_restoring = 0;
  server_->SetDeclarations({{}, {}, "reading"});
  expect("503", "single_objects");
  server_->SetDeclarations({});
  backend_.stats.disk_full = true;  // Clients must still be able to read and to delete.
  expect("200", "ok");
  server_->Drain(/*keeps_serving=*/true, [] {});
  expect("503", "shutting down");
}

TEST_F(MetricsTest, AQueryStringIsIgnoredAndHeadGetsOnlyTheHeader) {
  StartServer({}, /*with_metrics=*/true);
  const std::string whole = Ask("GET /readyz?verbose=1 HTTP/1.1\r\n\r\n");
  EXPECT_THAT(whole, HasSubstr("200 OK"));
  EXPECT_EQ(Ask("HEAD /readyz HTTP/1.1\r\n\r\n") + "ok\n", whole);
}

TEST_F(MetricsTest, AStartingNodeIsAliveButNotReady) {
  server_ = std::make_unique<Server>(&RealSystem(), std::vector{server_loop_},
                                     std::make_shared<spdlog::logger>("test"), ServerOptions(),
                                     NodeFacts());
  ASSERT_TRUE(server_->ListenForMetrics("127.0.0.1", 0).ok());
  EXPECT_THAT(Ask("GET /healthz HTTP/1.1\r\n\r\n"), HasSubstr("200 OK"));
  EXPECT_THAT(Ask("GET /readyz HTTP/1.1\r\n\r\n"), HasSubstr("503"));
  EXPECT_THAT(Ask("GET /metrics HTTP/1.1\r\n\r\n"), HasSubstr("503"));
}

TEST(MetricsPageTest, BucketsAreCumulativeAndIncludeTheirBounds) {
  LatencyHistogram histogram;
  histogram.Record(Seconds(-1));
  for (const uint64_t bound : LatencyHistogram::kBoundsUs) {
    histogram.Record(Microseconds(bound), 2);
    histogram.Record(Microseconds(bound + 1));
  }
  histogram.Record(Seconds(100), 2);
  EXPECT_THAT(histogram.buckets, testing::Each(3u));
  MetricsPage page;
  page.Begin("t", "histogram", "Time.").Samples(histogram, MetricLabel("a", "b"));
  const std::string text = page.Take();
  EXPECT_THAT(text, HasSubstr("t_bucket{a=\"b\",le=\"0.00025\"} 6\n"));
  EXPECT_THAT(text, HasSubstr("t_bucket{a=\"b\",le=\"5\"} 45\n"
                              "t_bucket{a=\"b\",le=\"+Inf\"} 48\n"
                              "t_sum{a=\"b\"} 228.333065\nt_count{a=\"b\"} 48\n"));
}

TEST(CommandStatsTest, InventedErrorCodesAreBoundedAndHideNoRealOnes) {
  CommandStats stats;
  for (const char* text : {"", "A\"B c", "A\r\nB:1", "lower case"}) stats.CountError(text);
  EXPECT_EQ(stats.Totals().errors.at("OTHER"), 4u);
  for (int i = 0; i < 1000; ++i) stats.CountError(absl::StrCat("E", i, " text"));
  stats.CountError("CLUSTERDOWN not done");
  EXPECT_EQ(stats.Totals().errors.size(), CommandStats::kErrorCodesMax);
  EXPECT_EQ(stats.Totals().errors.at("CLUSTERDOWN"), 1u);
}

TEST(CommandStatsTest, TheRateCoversTheLastInterval) {
  CommandStats stats;
  stats.SampleRate(100, Instant() + Seconds(1));
  stats.SampleRate(700, Instant() + Seconds(3));
  EXPECT_EQ(stats.Totals().per_second, 300u);
  stats.Reset();
  stats.SampleRate(5, Instant() + Seconds(4));
  EXPECT_EQ(stats.Totals().per_second, 5u);
}

TEST(ClusterViewTest, SpareReplicasAgreeWithTryingAllFailures) {
  const std::pair<size_t, unsigned> shapes[] = {{1, 0}, {2, 0}, {3, 0},
                                                {4, 0}, {5, 0}, {4, 0b0110}};
  for (const auto& [size, handover] : shapes) {
    Group group;
    group.size = size;
    group.handover = handover;
    for (unsigned voting = 0; voting < 1u << size; ++voting) {
      int fewest_fatal = kReplicasMax;
      for (unsigned failed = 0; failed < 1u << size; ++failed) {
        if (!group.IsQuorum(voting & ~failed))
          fewest_fatal = std::min(fewest_fatal, std::popcount(failed));
      }
      EXPECT_EQ(std::max(SpareReplicas(group, voting), -1), fewest_fatal - 1)
          << size << " " << voting;
    }
  }
}

TEST_F(MetricsTest, IdleConnectionsAreFewAndKeepNobodyOut) {
  StartServer({}, /*with_metrics=*/true);
  std::vector<std::unique_ptr<Wire>> idle;
  for (size_t i = 0; i < MetricsServer::kExchangesMax; ++i)
    idle.push_back(std::make_unique<Wire>(&loop_, server_->metrics_port()));
  EXPECT_THAT(Ask("GET /metrics HTTP/1.1\r\n\r\n"), HasSubstr("200 OK"));
  Settle();
  EXPECT_TRUE(idle[0]->closed && !idle[1]->closed);
}

TEST_F(MetricsTest, NothingElseIsServedThere) {
  StartServer({}, /*with_metrics=*/true);
  EXPECT_THAT(Ask("GET / HTTP/1.1\r\n\r\n"), HasSubstr("404 Not Found"));
  EXPECT_THAT(Ask("POST /metrics HTTP/1.1\r\nContent-Length: 0\r\n\r\n"),
              HasSubstr("404 Not Found"));
  EXPECT_EQ(Ask("SET key what-is-no-request-of-HTTP\r\n\r\n"), "");
}

}  // namespace
}  // namespace paxosstore::net
