#include "core/replica/requests/delegation.h"

#include <gtest/gtest.h>

#include <deque>

#include "absl/strings/str_split.h"
#include "core/replica/context/owner_link.h"
#include "tests/core/replica/requests/serving_replica.h"

namespace paxosstore {
namespace {

// A replica whose `INCR k` has lost two entries to node 2. The test answers for that node.
struct DelegatingReplica final : ServingReplica, OwnerLink {
  struct Call {
    Request request;
    ResultFn done;
  };

  explicit DelegatingReplica(const ShardOptions& settings = {}) : ServingReplica(settings) {
    core.seam.owner_link = this;
    AskAndExchange("SET k 0");
    first = &Ask("INCR k");
    for (const uint64_t entry : {2u, 3u}) {
      EXPECT_TRUE(calls.empty());
      Run(Milliseconds(1));
      ChooseElsewhere("k", entry, "0");
    }
  }

  uint64_t Delegate(NodeId owner, Request request, ResultFn done) override {
    EXPECT_EQ(owner, n2);
    calls.push_back({std::move(request), std::move(done)});
    return calls.size() - 1;
  }
  void Abandon(uint64_t call) override { calls.at(call).done = nullptr; }
  bool IsFetching(uint64_t) const override { return false; }

  // Submits a command of a connection, and returns the place of its result.
  const std::optional<Result>& Send(uint64_t connection, const std::string& command,
                                    bool delegated = false) {
    Request request;
    request.object = "k";
    request.connection = connection;
    request.delegated = delegated;
    request.commands = {
        std::get<model::Command>(model::ParseCommand(absl::StrSplit(command, ' ')))};
    std::optional<Result>& place = results.emplace_back();
    requests.Submit(std::move(request), [&place](Result result) { place = std::move(result); });
    return place;
  }
  // Answers the last call. A success has the replies 1, 2, 3 and so on.
  void Reply(Outcome outcome) {
    Result result{outcome, {}, EntryId(3 + calls.size() * (1 + foreign_entries)), {}};
    while (outcome == Outcome::kOk && result.replies.size() < calls.back().request.commands.size())
      result.replies.push_back(model::Reply::Integer(std::ssize(result.replies) + 1));
    std::exchange(calls.back().done, nullptr)(std::move(result));
    Run(Milliseconds(1));
  }
  const std::optional<Batch>& batch() { return objects.Find("k")->requests.batch; }

  const std::string* first = nullptr;
  uint64_t foreign_entries = 0;  // The owner writes this many other entries in each round.
  std::deque<Call> calls;
  std::deque<std::optional<Result>> results;
};

TEST(Delegation, WritesWithoutIdsTravelAsOneRequest) {
  DelegatingReplica replica;
  replica.Send(1, "INCR k");
  replica.Send(2, "INCR k");
  const auto& read = replica.Send(1, "STRLEN k");
  replica.Reply(Outcome::kOk);
  EXPECT_EQ(*replica.first, "(integer) 1");
  ASSERT_EQ(replica.calls.size(), 2u);
  EXPECT_EQ(replica.calls[1].request.id.client, replica.calls[0].request.id.client);
  EXPECT_TRUE(replica.requests.HasEarlier({"k", {}, {}, 0, /*connection=*/2}));
  replica.Reply(Outcome::kOk);
  EXPECT_EQ(read.value().replies, std::vector{model::Reply::Integer(3)});
  EXPECT_EQ(replica.requests.queue.size(), 0u);
  EXPECT_EQ(replica.core.stats.claims, 0u);
}

TEST(Delegation, AWriteDoesNotPassAReadOfItsConnection) {
  DelegatingReplica replica;
  replica.Send(1, "INCR k");
  replica.Send(2, "GET k");
  replica.Send(2, "INCR k");
  replica.Reply(Outcome::kOk);
  EXPECT_EQ(replica.calls.at(1).request.commands.size(), 1u);
}

TEST(Delegation, TheWriteIsProposedUnderItsIdIfTheOwnerIsSilent) {
  DelegatingReplica replica;
  replica.Run(Milliseconds(19));
  EXPECT_FALSE(replica.batch().has_value());
  replica.Run(Milliseconds(2));
  EXPECT_EQ(replica.batch().value().ops[0]->request.id.client,
            replica.calls.at(0).request.id.client);
  replica.Exchange();
  EXPECT_EQ(*replica.first, "(integer) 1");
}

TEST(Delegation, ABusyOwnerKeepsItsTurn) {
  DelegatingReplica replica;
  for (int slice = 0; slice < 20; ++slice) {
    replica.requests.fairness.Receive(n2, "k", {EntryId(), 60'000});
    replica.Run(Milliseconds(50));
  }
  ASSERT_EQ(replica.calls.size(), 1u);
  EXPECT_TRUE(replica.calls[0].done != nullptr);
  replica.Run(Milliseconds(60));
  EXPECT_TRUE(replica.batch().has_value());
}

TEST(Delegation, ARefusedWriteIsProposedWithoutAnId) {
  DelegatingReplica replica;
  replica.Reply(Outcome::kRefused);
  EXPECT_EQ(replica.batch().value().ops[0]->request.id.client, ClientId(0));
}

TEST(Delegation, AWriteThatTheOwnerMayExecuteIsNotRefused) {
  DelegatingReplica replica;
  const std::string& unsent = replica.Ask("INCR k");
  {
    Turn turn(&replica.core);
    replica.requests.RefuseAll("stopped");
  }
  EXPECT_EQ(*replica.first, "unknown");
  EXPECT_EQ(unsent, "refused");
}

TEST(Delegation, AnOversizedWriteThatIsTakenBackFailsAlone) {
  ShardOptions settings;
  settings.object_bytes_max = 4096;
  DelegatingReplica replica(settings);
  const auto& before = replica.Send(1, "INCR k");
  const auto& large = replica.Send(2, "APPEND k " + std::string(5000, 'v'));
  const auto& after = replica.Send(3, "INCR k");
  replica.Reply(Outcome::kOk);
  const Request merged = replica.calls.at(1).request;
  ASSERT_EQ(merged.commands.size(), 3u);
  replica.Run(Milliseconds(30));
  replica.Exchange();
  EXPECT_EQ(before.value().replies, std::vector{model::Reply::Integer(1)});
  EXPECT_EQ(large.value().outcome, Outcome::kRefused);
  EXPECT_EQ(after.value().replies, std::vector{model::Reply::Integer(2)});
  replica.AskAndExchange("INCR k", merged.id);
  EXPECT_EQ(replica.AskAndExchange("GET k"), "\"2\"") << "the cancelled id has taken effect";
  EXPECT_EQ(replica.requests.queue.size(), 0u);
}

TEST(Delegation, ADelegatedRequestIsNotPassedOn) {
  DelegatingReplica replica;
  const auto& result = replica.Send(0, "INCR k", /*delegated=*/true);
  replica.Run(Milliseconds(1));
  EXPECT_EQ(result.value().outcome, Outcome::kRefused);
}

TEST(Delegation, ALongPipelineDoesNotTimeOutWhileItsRoundsSucceed) {
  DelegatingReplica replica;
  replica.foreign_entries = 1;
  for (int i = 0; i < 220; ++i) replica.Send(1, "SET k " + std::string(256 << 10, 'v'));
  while (replica.calls.back().done != nullptr) {
    replica.Run(Milliseconds(16));
    replica.Reply(Outcome::kOk);
  }
  EXPECT_EQ(replica.results.back().value().outcome, Outcome::kOk);
}

TEST(Delegation, TheOnlyWriterTakesTheObjectOver) {
  DelegatingReplica replica;
  while (!replica.batch().has_value()) {
    ASSERT_LT(replica.calls.size(), 100u);
    replica.Send(1, "INCR k");
    replica.Reply(Outcome::kOk);
  }
}

TEST(Delegation, LastsWhileTheOwnerHasOtherWrites) {
  DelegatingReplica replica;
  replica.foreign_entries = 1;
  for (int round = 0; round < 200; ++round) {
    replica.Send(1, "INCR k");
    replica.Reply(Outcome::kOk);
    ASSERT_FALSE(replica.batch().has_value()) << round;
  }
}

}  // namespace
}  // namespace paxosstore
