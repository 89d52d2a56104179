// The budgets for the memory of clients and for their TLS handshakes.
#include <gtest/gtest.h>
#include <paxsim/sim_executor.h>

#include <map>

#include "core/base/cost.h"
#include "net/server/client_memory.h"
#include "net/server/handshake_queue.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

TEST(ClientMemoryTest, EvictsTheLargestStalledClientUntilTheRestFits) {
  ClientMemory memory(100);
  const Instant start, later = start + ClientMemory::kStalledAfter;
  memory.Update({1, 0, 20, start});
  memory.Update({2, 0, 30, start});
  EXPECT_FALSE(memory.Evict(later));
  memory.Update({3, 0, 60, later});
  EXPECT_FALSE(memory.Evict(later - Milliseconds(1)));
  EXPECT_EQ(memory.Evict(later).value().client, 2u);
  memory.Update({2, 0, 40, start});  // The evicted client is not closed yet.
  EXPECT_FALSE(memory.IsUsedUp());
  memory.Update({2, 0, 0, start});
  memory.Update({3, 0, 81, later});
  EXPECT_EQ(memory.Evict(later).value().client, 1u);
}

TEST(ClientMemoryTest, ProgressProtectsAClientUpToTheHardLimit) {
  ClientMemory memory(100);
  memory.Update({1, 0, 400, Instant()});
  EXPECT_FALSE(memory.Evict(Instant()));
  memory.Update({2, 0, 1, Instant()});
  EXPECT_EQ(memory.Evict(Instant()).value().client, 1u);
  EXPECT_FALSE(memory.Evict(Instant()));
}

TEST_F(ServerTest, APipelineOfLargeValuesIsPausedAndGetsAllReplies) {
  ServerOptions options;
  options.memory_max = options.output_bytes_max = 16 << 20;
  StartServer(options);
  auto wire = Connect();
  const std::string bulk = "$400000\r\n" + std::string(400'000, 'v') + "\r\n";
  ASSERT_TRUE(Says(*wire, "SETRANGE k 399999 v\r\n", ":400000\r\n"));
  wire->got.clear();
  std::string commands;
  for (int i = 0; i < 1000; ++i) commands += "GET k\r\n";
  wire->Send(commands);
  size_t bytes = 0, most_ahead = 0;
  RunUntil(loop_, [&] {
    bytes += std::exchange(wire->got, {}).size();
    most_ahead = std::max(most_ahead, backend_.objects.size() - bytes / bulk.size());
    return wire->closed || bytes == 1000 * bulk.size();
  });
  EXPECT_EQ(bytes, 1000 * bulk.size());
  EXPECT_LT(most_ahead, 250u);
}

TEST(HandshakeQueueTest, AFloodTakesHalfOfTheTimeInShortSlicesAndLetsOtherAddressesPass) {
  paxsim::DeterminismHash hash;
  paxsim::EventQueue events(&hash);
  paxsim::SimClock clock(&events);
  paxsim::SimExecutor executor(&events, events.AddActor("loop"), &clock);
  HandshakeQueue queue(&executor, &clock);
  events.RunUntil(Instant() + Seconds(10));
  std::map<Instant, int> slices;
  int done = 0;
  for (int i = 0; i < 1000; ++i) {
    queue.Add("10.0.0.1", /*is_first=*/true, [&, i] {
      EXPECT_EQ(done++, i);
      ++slices[clock.Now()];
      Spend(Milliseconds(1));
    });
  }
  events.RunUntil(Instant() + Seconds(11));
  EXPECT_NEAR(done, 500, 10);
  queue.Add("10.0.0.1", /*is_first=*/false, [&, earlier = done] { EXPECT_EQ(done, earlier); });
  int done_before_other = 1000;
  queue.Add("10.0.0.2", /*is_first=*/true,
            [&, earlier = done] { done_before_other = done - earlier; });
  events.RunUntil(Instant() + Seconds(12));
  EXPECT_EQ(done_before_other, 0);
  EXPECT_TRUE(queue.empty());
  for (const auto& [at, steps] : slices) EXPECT_LE(steps, 6);
}

}  // namespace
}  // namespace paxosstore::net
