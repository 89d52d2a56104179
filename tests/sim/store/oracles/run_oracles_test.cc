// The oracles that look at whole requests and whole replicas.
#include <gtest/gtest.h>

#include <functional>

#include "core/paxoslog/request_window.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/convergence.h"
#include "tests/sim/store/history/history_builder.h"
#include "tests/sim/store/oracles/played_cluster.h"

namespace paxosstore::sim {
namespace {

// The requests of node 1, which may take 5 s.
struct PlayedRequests : PlayedCluster {
  PlayedRequests()
      : PlayedCluster({"all requests end"},
                      [](WorldOptions& o) { o.shard->request_timeout = Seconds(2); }) {}
  ServedCall Begin(Instant at, std::string object = {}) {
    return PlayedCluster::Begin({std::move(object), {}, {}}, at);
  }
  void End(const ServedCall& call) { PlayedCluster::End(call, {}, time); }
  void Send(const Message& message, Instant at) {
    time = at;
    (*this)[NodeId(1)].OnSend(NodeId(2), message);
  }
};

class RequestsEndTest : public testing::Test {
 protected:
  static Instant At(int64_t seconds) { return Instant{} + Seconds(seconds); }
  PlayedRequests requests_;
  Judge& judge_ = requests_.judge();
};

TEST_F(RequestsEndTest, ABlockedRequestDoesNotExcuseOneForAnotherObject) {
  const ServedCall blocked{&requests_[NodeId(1)], /*ticket=*/0, "queue", At(0), Seconds(3600)};
  requests_.oracles().Notify<&Oracle::OnRequest>(blocked, Request());
  requests_.Begin(At(0), "queue");
  requests_.Tick(At(10));
  EXPECT_FALSE(judge_.failed());
  requests_.Begin(At(10), "other");
  requests_.Tick(At(20));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(RequestsEndTest, AcceptsAnAnswerInTime) {
  const ServedCall first = requests_.Begin(At(0));
  const ServedCall second = requests_.Begin(At(4));
  requests_.Tick(At(5));
  requests_.End(first);
  requests_.Tick(At(9));
  requests_.End(second);
  requests_.Tick(At(100));
  EXPECT_FALSE(judge_.failed());
}

TEST_F(RequestsEndTest, CountsTheOpenRequestsOfTheCurrentProcess) {
  PlayedReplica& replica = requests_[NodeId(1)];
  replica.OnRequest({}, [](Result) {}, {})({});
  replica.OnRequest({}, [](Result) {}, {});
  EXPECT_EQ(replica.open_calls(), 1u);
  replica.OnProcessEnd();
  requests_.Tick(At(100));
  EXPECT_FALSE(judge_.failed());
}

TEST_F(RequestsEndTest, RejectsARequestThatIsOverdue) {
  requests_.End(requests_.Begin(At(0)));
  requests_.Begin(At(1));
  requests_.Tick(At(7));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(RequestsEndTest, AllowsForTheTimeOfAPause) {
  requests_.Begin(At(0));
  requests_.oracles().Notify<&Oracle::OnPauseEnd>(requests_[NodeId(1)], Seconds(10));
  requests_.Tick(At(14));
  EXPECT_FALSE(judge_.failed());
  requests_.Tick(At(16));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(RequestsEndTest, APieceOfAnAnswerGivesMoreTimeOnlyToForwardedRequests) {
  ForwardQuery forward, fetch;
  forward.request.object = "forwarded";
  fetch.fetch = {.answer = 1, .offset = 10};
  requests_.Begin(At(0), "forwarded");
  requests_.Send(Message{forward}, At(0));
  requests_.Begin(At(2), "local");
  requests_.Send(Message{fetch}, At(4));
  requests_.Tick(At(7));
  EXPECT_FALSE(judge_.failed());
  requests_.Tick(At(8));
  EXPECT_TRUE(judge_.failed());
}

TEST_F(RequestsEndTest, RejectsASecondAnswer) {
  const ServedCall ticket = requests_.Begin(At(0));
  requests_.Begin(At(0));
  requests_.End(ticket);
  requests_.End(ticket);
  EXPECT_TRUE(judge_.failed());
}

// What one shard is asked, and when it answers: a request a second, each answered 3 s later.
class RequestStory {
 public:
  static constexpr size_t kRequests = 12;

  RequestStory() {
    for (size_t i = 0; i < kRequests; ++i) answers_.push_back({3 + static_cast<int64_t>(i), i});
  }
  struct Answer {
    int64_t at;  // seconds
    size_t request;
  };
  std::vector<Answer>& answers() { return answers_; }

  // Whether the oracle accepts it, looking every second.
  bool Accepted() const {
    PlayedRequests requests;
    std::vector<ServedCall> tickets;
    for (int64_t second = 0; second < 40; ++second) {
      const Instant now = Instant{} + Seconds(second);
      if (tickets.size() < kRequests) tickets.push_back(requests.Begin(now));
      for (const Answer& answer : answers_) {
        if (answer.at == second) requests.End(tickets[answer.request]);
      }
      requests.Tick(now);
    }
    return !requests.judge().failed();
  }

 private:
  std::vector<Answer> answers_;
};

TEST(RequestStories, ATrueOneIsAccepted) { EXPECT_TRUE(RequestStory().Accepted()); }

TEST(RequestStories, AnAnswerLostDoubledOrLateIsRejectedWhereverItIs) {
  for (size_t i = 0; i < RequestStory::kRequests; ++i) {
    RequestStory lost, doubled, doubled_later, late;
    lost.answers().erase(lost.answers().begin() + static_cast<ptrdiff_t>(i));
    EXPECT_FALSE(lost.Accepted()) << i;
    doubled.answers().push_back(doubled.answers()[i]);
    EXPECT_FALSE(doubled.Accepted()) << i;
    doubled_later.answers().push_back({20, i});
    EXPECT_FALSE(doubled_later.Accepted()) << i;
    late.answers()[i].at += 4;  // a look at it came when it was overdue
    EXPECT_FALSE(late.Accepted()) << i;
  }
}

TEST(RequestStories, AnAnswerInTimeIsAcceptedInAnyOrder) {
  for (size_t i = 0; i + 1 < RequestStory::kRequests; ++i) {
    RequestStory later, swapped;
    later.answers()[i].at += 2;  // at the bound
    EXPECT_TRUE(later.Accepted()) << i;
    std::swap(swapped.answers()[i].request, swapped.answers()[i + 1].request);
    EXPECT_TRUE(swapped.Accepted()) << i;
  }
}

class ConvergenceTest : public testing::Test {
 protected:
  ConvergenceTest() {
    auto value = std::make_shared<Value>();
    value->id = {NodeId(1), Incarnation(1), 1};
    value->payload = "a";
    value_ = value;
    for (uint32_t node = 1; node <= 3; ++node) {
      replicas_.push_back({NodeId(node), {EntryId(4), value_, {}}, {}});
    }
  }
  ValuePtr value_;
  std::vector<ReplicaState> replicas_;
};

TEST_F(ConvergenceTest, AcceptsEqualReplicas) {
  // Equal by content, not by address.
  replicas_[1].log.chosen_value = std::make_shared<Value>(*value_);
  // A bare promise is no pending value: nothing has to come of it.
  replicas_[2].log.pending.promised = {3, NodeId(2)};
  EXPECT_EQ(FindDivergence("k", replicas_), std::nullopt);
}

TEST_F(ConvergenceTest, ElementsHaveToBeThereAndEqual) {
  auto with_elements = std::make_shared<Value>(*value_);
  with_elements->elements = Value::Elements::kChanged;
  for (ReplicaState& replica : replicas_) {
    replica.log.chosen_value = with_elements;
    replica.held = {EntryId(4), {{"a", "1"}}};
  }
  EXPECT_EQ(FindDivergence("k", replicas_), std::nullopt);
  replicas_[1].held.elements[0].value = "2";
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
  replicas_[1].held = {EntryId(3), {{"a", "1"}}};
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
  replicas_[1].held = {};
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
}

TEST_F(ConvergenceTest, RejectsElementsThatShouldHaveGone) {
  replicas_[0].held = {EntryId(2), {{"a", "1"}}};
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
}

TEST_F(ConvergenceTest, RejectsAReplicaThatDoesNotVoteYet) {
  replicas_[1].log.recovering = true;
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
}

TEST_F(ConvergenceTest, RejectsAReplicaBehind) {
  replicas_[2].log.chosen = EntryId(3);
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
}

TEST_F(ConvergenceTest, RejectsADifferentContentUnderTheSameId) {
  auto changed = std::make_shared<Value>(*value_);
  changed->payload = "b";
  replicas_[2].log.chosen_value = changed;
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
}

TEST_F(ConvergenceTest, RejectsAValueThatIsStillPending) {
  for (ReplicaState& replica : replicas_) {
    replica.log.pending = {{1, NodeId(1)}, {1, NodeId(1)}, value_};
  }
  EXPECT_NE(FindDivergence("k", replicas_), std::nullopt);
}

// Every field of every replica counts, and none of them twice.
TEST_F(ConvergenceTest, RejectsAnyFieldOfAnyReplicaChanged) {
  const auto with = [this](auto change) {
    auto value = std::make_shared<Value>(*value_);
    change(*value);
    return value;
  };
  const std::vector<std::function<void(LogState&)>> changes = {
      [](LogState& state) { state.chosen = state.chosen.Previous(); },
      [](LogState& state) { state.chosen = state.chosen.Next(); },
      [](LogState& state) { state.chosen_value = nullptr; },
      [&](LogState& state) { state.chosen_value = with([](Value& v) { ++v.id.number; }); },
      [&](LogState& state) { state.chosen_value = with([](Value& v) { ++v.live_keys; }); },
      [&](LogState& state) { state.chosen_value = with([](Value& v) { v.window += "w"; }); },
      [&](LogState& state) { state.chosen_value = with([](Value& v) { v.payload = ""; }); },
      [this](LogState& state) {
        state.pending = {{1, NodeId(1)}, {1, NodeId(1)}, value_};
      },
  };
  for (size_t replica = 0; replica < replicas_.size(); ++replica) {
    for (size_t change = 0; change < changes.size(); ++change) {
      auto changed = replicas_;
      changes[change](changed[replica].log);
      EXPECT_NE(FindDivergence("k", changed), std::nullopt) << replica << " " << change;
    }
  }
}

TEST_F(ConvergenceTest, AcceptsTheReplicasInAnyOrder) {
  std::swap(replicas_[0], replicas_[2]);
  EXPECT_EQ(FindDivergence("k", replicas_), std::nullopt);
}

class ExactlyOnceTest : public testing::Test {
 protected:
  History::Handle Start(uint64_t client) {
    return history_.Start(0, ClientId(client), 1, {MakeCommand("INCRBY k 1")}, Instant{});
  }
  void Choose(uint64_t entry, uint64_t client) {
    RequestWindow window;
    window.RememberClient({ClientId(client), 1, EntryId(entry), ""}, 8);
    Value value;
    value.window = window.Encode();
    cluster_[NodeId(1)].OnChosen("k", EntryId(entry), value);
  }
  PlayedCluster cluster_{{"exactly once"}, [](WorldOptions& o) { o.objects = {"k"}; }};
  Judge& judge_ = cluster_.judge();
  History& history_ = cluster_.history();
};

TEST_F(ExactlyOnceTest, AcceptsOneEffectAndItsAnswer) {
  const History::Handle handle = Start(1);
  Choose(1, 1);
  history_.EndOk(handle, {model::Reply::Integer(1)}, EntryId(1), Instant{});
  cluster_.oracles().OnEnd();
  EXPECT_FALSE(judge_.failed());
}

TEST_F(ExactlyOnceTest, RejectsASecondEffect) {
  Start(1);
  Choose(1, 1);
  Choose(2, 1);
  EXPECT_TRUE(judge_.failed());
}

TEST_F(ExactlyOnceTest, RejectsAnAnswerFromElsewhere) {
  const History::Handle handle = Start(1);
  Choose(2, 1);
  history_.EndOk(handle, {model::Reply::Integer(1)}, EntryId(1), Instant{});
  cluster_.oracles().OnEnd();
  EXPECT_TRUE(judge_.failed());
}

TEST_F(ExactlyOnceTest, RejectsAnEffectThatWasReportedAsNotDone) {
  const History::Handle handle = Start(1);
  Choose(1, 1);
  history_.EndNotDone(handle, Instant{});
  cluster_.oracles().OnEnd();
  EXPECT_TRUE(judge_.failed());
}

TEST_F(ExactlyOnceTest, RejectsARequestThatNobodyMade) {
  Start(1);
  Choose(1, 9);
  EXPECT_TRUE(judge_.failed());
}

}  // namespace
}  // namespace paxosstore::sim
