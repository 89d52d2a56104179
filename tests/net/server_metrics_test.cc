#include <gmock/gmock.h>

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
  EXPECT_THAT(answer, HasSubstr("# HELP paxosstore_writes_total writes\n"
                                "# TYPE paxosstore_writes_total counter\n"
                                "paxosstore_writes_total 7\n"));
  EXPECT_THAT(answer, HasSubstr("# TYPE paxosstore_keys gauge\npaxosstore_keys 1\n"));
  EXPECT_THAT(answer, HasSubstr("\npaxosstore_clients 1\n"));
  EXPECT_THAT(answer, HasSubstr("\npaxosstore_engine_merges{engine=\"lsm\"} 0\n"));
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
