// net/server/admission.h, as clients see it.
#include <gtest/gtest.h>

#include "absl/strings/str_join.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

std::string Times(size_t count, const std::string& text) {
  std::string all;
  for (size_t i = 0; i < count; ++i) all += text;
  return all;
}

class OverloadTest : public ServerTest {
 protected:
  void Start(uint32_t in_flight_max, Duration wait_max, uint64_t bytes_max = 1 << 20) {
    ServerOptions options;
    options.in_flight_bytes_max = bytes_max;
    options.in_flight_max = in_flight_max;
    options.wait_max = wait_max;
    StartServer(options);
    backend_.hold = true;
  }
  // A new connection whose commands the server has read.
  Wire& Sends(const std::string& commands) {
    Wire& wire = *wires_.emplace_back(Connect());
    EXPECT_TRUE(Says(wire, "PING\r\n" + commands, "+PONG\r\n"));
    return wire;
  }
  // Answers what is under way. The objects of what is under way then, in its order.
  std::string NextRound() {
    backend_.objects.clear();
    while (!backend_.held.empty()) backend_.Release(0);
    Settle();
    return absl::StrJoin(backend_.objects, "");
  }

  std::vector<std::unique_ptr<Wire>> wires_;
};

TEST_F(OverloadTest, ALongPipelineKeepsNobodyOutAndGivesUpHalfOfTheNode) {
  Start(64, Seconds(3600));
  Sends(Times(200, "GET a\r\n"));
  Sends(Times(200, "GET b\r\n"));
  EXPECT_EQ(absl::StrJoin(backend_.objects, ""), Times(64, "a") + Times(32, "b"));
  for (int i = 0; i < 40; ++i) backend_.Release(0);
  Settle();
  EXPECT_EQ(backend_.held.size(), 64u);
}

TEST_F(OverloadTest, ConnectionsShareTheBytesAndEachMayHaveOneCommand) {
  Start(1024, Seconds(3600), /*bytes_max=*/400);
  const std::string value(100, 'v');
  Sends(Times(9, "SET a " + value + "\r\n"));
  Sends(Times(9, "SET b " + value + "\r\n"));
  Sends(Times(2, "SET c " + Times(9, value) + "\r\n"));
  EXPECT_EQ(absl::StrJoin(backend_.objects, ""), "aaaabbc");
}

TEST_F(OverloadTest, EachObjectOfACommandCounts) {
  Start(1024, Seconds(3600), /*bytes_max=*/1500);
  Sends(Times(3, "DEL a b\r\n"));
  EXPECT_EQ(absl::StrJoin(backend_.objects, ""), "ab");
  EXPECT_EQ(NextRound(), "ab");
}

TEST_F(OverloadTest, ConnectionsOfAFullNodeTakeTurns) {
  Start(16, Seconds(3600));
  Sends(Times(100, "GET a\r\n"));
  Sends(Times(100, "GET b\r\n"));
  Sends("GET c\r\n");
  EXPECT_EQ(backend_.held.size(), 16u);
  EXPECT_EQ(NextRound(), Times(16, "b"));
  EXPECT_EQ(NextRound(), "c" + Times(16, "a"));
  EXPECT_EQ(NextRound(), Times(16, "b"));
}

TEST_F(OverloadTest, NewcomersAreRefusedAndPipelinesAreFinished) {
  Start(1, Nanoseconds(1));
  Wire& loader = Sends("");
  loader.Send(Times(40, "SET l 1\r\n"));
  ASSERT_TRUE(RunUntil(loop_, [&] { return !backend_.held.empty(); }));
  Sends(Times(40, "GET b\r\n"));
  Wire& late = Sends("");
  EXPECT_TRUE(
      Says(late, "INCR n\r\n",
           "-OVERLOADED not done: too many clients are waiting at this node; try again later\r\n"));
  while (!NextRound().empty()) continue;
  backend_.hold = false;
  EXPECT_TRUE(Says(late, "INCR n\r\n", ":1\r\n"));
  EXPECT_EQ(loader.got, "+PONG\r\n" + Times(40, "+OK\r\n"));
}

TEST_F(OverloadTest, ARefusalKeepsItsPlaceAmongTheRepliesAndMayBeSkipped) {
  Start(1, Nanoseconds(1));
  Sends("GET a\r\n");
  Sends("GET b\r\n");
  Wire& late = Sends("");
  const std::string refusal =
      "-OVERLOADED not done: too many clients are waiting at this node; try again later\r\n";
  EXPECT_TRUE(Says(late, "CLIENT REPLY SKIP\r\nINCR n\r\nPING\r\nINCR n\r\nPING\r\n",
                   "+PONG\r\n" + refusal + "+PONG\r\n"));
}

// Otherwise whoever tries passwords could keep all others out.
TEST_F(OverloadTest, OnlyWhatHasToWaitForItsTurnTakesRoom) {
  Start(1, Seconds(3600));
  for (const char* command : {"INFO\r\n", "WATCH a\r\n", "WATCH b\r\n"}) Sends(command);
  EXPECT_EQ(absl::StrJoin(backend_.objects, ""), "a");
  EXPECT_EQ(NextRound(), "b");
}

TEST_F(OverloadTest, TheLineGoesOnWhenConnectionsAreClosed) {
  Start(1, Seconds(3600));
  for (const char* command : {"GET a\r\n", "GET b\r\n", "GET c\r\n"}) Sends(command);
  EXPECT_TRUE(Says(Sends(""), "CLIENT KILL ID 1\r\nCLIENT KILL ID 2\r\n", ":1\r\n:1\r\n"));
  EXPECT_EQ(NextRound(), "c");
}

TEST(AdmissionTest, TheLoopsThatAreBusyShareTheLimit) {
  AsioExecutor loop;
  ServerOptions options;
  options.in_flight_max = 2 * Admission::kTurn;
  std::atomic<uint32_t> busy_loops = 0;
  Admission one(&loop, &options, &busy_loops), other(&loop, &options, &busy_loops);
  Admission::Share pipeline, single;
  for (uint32_t i = 0; i < Admission::kTurn; ++i) one.Begin(pipeline);
  EXPECT_TRUE(one.IsOpen() && !one.IsUsedUp(pipeline));
  other.Begin(single);
  EXPECT_TRUE(!one.IsOpen() && one.IsUsedUp(pipeline));
  EXPECT_TRUE(other.IsOpen());
  other.End(single);
  EXPECT_TRUE(one.IsOpen());
}

TEST(AdmissionTest, ALineGoesOnWhenAnotherLoopFallsIdle) {
  AsioExecutor loop;
  ServerOptions options;
  options.in_flight_max = 2;
  std::atomic<uint32_t> busy_loops = 0;
  Admission one(&loop, &options, &busy_loops), other(&loop, &options, &busy_loops);
  Admission::Share hangs, ends;
  one.Begin(hangs);
  other.Begin(ends);
  bool called = false;
  one.Join(Instant(), [&] { called = true; });
  loop.After(Admission::kGatherMax * 2, [&] {
    EXPECT_FALSE(called);
    other.End(ends);
  });
  EXPECT_TRUE(RunUntil(loop, [&] { return called; }));
}

TEST(AdmissionTest, ALineIsOverdueAsSoonAsItsPaceShowsThat) {
  AsioExecutor loop;
  ServerOptions options;
  options.in_flight_max = 1;
  options.wait_max = Milliseconds(100);
  std::atomic<uint32_t> busy_loops = 0;
  Admission admission(&loop, &options, &busy_loops);
  Admission::Share share;
  admission.Begin(share);
  const auto join = [&](int count) {
    for (int i = 0; i < count; ++i) admission.Join(Instant(), [&] { admission.Begin(share); });
  };
  const Instant later = Instant() + Milliseconds(60);
  join(150);
  EXPECT_FALSE(admission.IsOverdue(later)) << "it may be a pause of the disk";
  const auto serve = [&](int turns) {
    for (int i = 0; i < turns; ++i) {
      admission.End(share);
      ASSERT_TRUE(RunUntil(loop, [&] { return share.in_flight == 1; }));
    }
  };
  serve(60);
  EXPECT_FALSE(admission.IsOverdue(later)) << "90 wait, a millisecond each";
  join(20);
  EXPECT_TRUE(admission.IsOverdue(later));
  serve(80);
  EXPECT_FALSE(admission.IsOverdue(Instant() + Milliseconds(140))) << "it would run empty";
  EXPECT_TRUE(admission.IsOverdue(Instant() + Milliseconds(201))) << "it stands still";
}

// Has one timer, which the test lets run.
struct OneTimer : Executor {
  void Post(Work) override { ADD_FAILURE(); }
  TimerId After(Duration its_delay, Work its_work) override {
    EXPECT_TRUE(work == nullptr);
    delay = its_delay;
    work = std::move(its_work);
    return TimerId(1);
  }
  void Cancel(TimerId timer) override {
    if (timer != TimerId()) work = nullptr;
  }
  void Run() { std::exchange(work, nullptr)(); }

  Duration delay;
  Work work;
};

TEST(AdmissionTest, ALongLineMovesInWavesAndAlsoIfCommandsHang) {
  constexpr uint32_t kMax = 256;
  OneTimer loop;
  ServerOptions options;
  options.in_flight_max = kMax;
  std::atomic<uint32_t> busy_loops = 0;
  Admission admission(&loop, &options, &busy_loops);
  std::vector<Admission::Share> shares(3 * kMax);
  size_t begun = 0, ended = 0;
  while (admission.IsOpen()) admission.Begin(shares[begun++]);
  for (size_t i = begun; i < shares.size(); ++i)
    admission.Join(Instant(), [&] { admission.Begin(shares[begun++]); });
  while (ended < kMax / 2 - 1) admission.End(shares[ended++]);
  EXPECT_EQ(loop.delay, Admission::kGatherMax);
  admission.End(shares[ended++]);
  EXPECT_EQ(loop.delay, Duration());
  loop.Run();
  EXPECT_EQ(begun - ended, kMax);
  admission.End(shares[ended++]);
  loop.Run();
  EXPECT_EQ(begun - ended, kMax);
}

TEST_F(ServerTest, WhatIsAnsweredOrWaitsForElementsTakesNoRoom) {
  ServerOptions options;
  options.in_flight_max = 1;
  StartServer(options);
  auto waiter = Connect(), other = Connect();
  EXPECT_TRUE(Says(*waiter, "MSET a 1 b 2\r\nDBSIZE\r\nMULTI\r\nINCR a\r\nEXEC\r\n",
                   "+OK\r\n:2\r\n+OK\r\n+QUEUED\r\n*1\r\n:2\r\n"));
  backend_.hold = true;
  waiter->Send("BLPOP q 0\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return backend_.held.size() == 1; }));
  backend_.hold = false;
  EXPECT_TRUE(Says(*other, "INCR n\r\n", ":1\r\n"));
}

}  // namespace
}  // namespace paxosstore::net
