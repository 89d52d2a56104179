#include <gmock/gmock.h>
#include <paxsim/story_text.h>

#include "absl/strings/str_join.h"
#include "core/base/decision.h"
#include "sim/lib/trace/causes.h"
#include "tests/sim/test/support.h"

namespace paxsim {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

Trace RecordedRun(SimBody body) {
  const TestCase test("test", std::move(body));
  Trace trace;
  RunSettings settings;
  settings.recording = &trace;
  EXPECT_EQ(test.Run(1, settings).trace_hash, test.Run(1, {}).trace_hash);
  return trace;
}

std::string JoinedStory(const Trace& trace, size_t lines_max = 80) {
  return absl::StrJoin(StoryText(trace, lines_max), "\n");
}

// Node 1 sends a message on a timer, which makes node 2 fail. Node 3 has no part in it.
void RelayedFailure(Sim& sim) {
  sim.Nodes(3, [&sim](Node& node) {
    node.Log("prepares");
    node.On<int>([&sim, &node](NodeId, int) {
      DECISION("k", "receives {}", 7);
      node.Sleep(Seconds(1));
      sim.Fail("oracle", "n2 is wrong");
    });
    if (node.id() != n1) return;
    node.After(Seconds(1), [&node] {
      node.Log("sends");
      node.Send(n2, 7);
      node.Sleep(Milliseconds(100));
      node.Log("goes on");
    });
    node.After(Seconds(5), [] {});
  });
  sim.Run();
}

TEST(CausalStory, EachEventKnowsItsCause) {
  const Trace trace = RecordedRun(RelayedFailure);
  ASSERT_EQ(trace.decisions.size(), 6u);
  const auto event = [&trace](size_t decision) { return trace.decisions[decision].at.event; };
  EXPECT_THAT(CauseChain(trace, trace.end.event, 9),
              testing::ElementsAre(trace.end.event, event(4), event(3), event(0)));
  EXPECT_THAT(NodeActivityText(trace, n1),
              HasSubstr("timers\n    due at 5.000000s, set at 0.000000s e1\n"));
}

TEST(CausalStory, HasOnlyTheCausalPast) {
  const std::string story = JoinedStory(RecordedRun(RelayedFailure));
  EXPECT_THAT(story,
              ContainsRegex("n1 prepares.*n2 prepares.*n1 sends.*timer set at 0.000000s e1.*n2 .k. "
                            "receives 7  .tests/sim/test/story_test.cc:[0-9]+.*VIOLATION"));
  EXPECT_THAT(story, Not(HasSubstr("n3 prepares")));
  EXPECT_THAT(story, Not(HasSubstr("n1 goes on")));
}

TEST(CausalStory, DecisionsArePrintedWithoutARecorder) {
  std::string log;
  RunSettings settings;
  settings.trace = [&log](const std::string& line) { log += line; };
  TestCase("test", RelayedFailure).Run(1, settings);
  EXPECT_THAT(log, HasSubstr("n2 [k] receives 7  (tests/sim/test/story_test.cc:"));
}

TEST(CausalStory, ARareDecisionOutlastsRepetitions) {
  const std::string story = JoinedStory(RecordedRun(OneNode([](Node& node) {
                                          node.Log("forgets its vote");
                                          for (int i = 0; i < 500; ++i, node.Sleep(Milliseconds(1)))
                                            node.Log("ticks " + std::to_string(i));
                                          Sim::Current()->Fail("oracle", "wrong");
                                        })),
                                        10);
  EXPECT_THAT(story, ContainsRegex("left out.*forgets its vote.*49. similar.*ticks 499"));
}

TEST(CausalStory, ShowsFileOperationsAndWhatAPowerCutLoses) {
  const std::string story = JoinedStory(RecordedRun([](Sim& sim) {
    sim.Nodes(1, [](Node& node) {
      node.WriteFile("safe", "abc");
      for (int i = 0; i < 12; ++i)
        node.disk().Open("f" + std::to_string(i), OpenMode::kCreate).IgnoreError();
    });
    sim.RunFor(Seconds(1));
    sim.Crash(n1);
    sim.Fail("oracle", "wrong");
  }));
  EXPECT_THAT(story, ContainsRegex("writes 3 bytes at 0 of safe.tmp.*has synced safe.tmp.*renames "
                                   "safe.tmp to safe.*loses the file f[0-9]+ in the power cut"));
  EXPECT_THAT(story, Not(HasSubstr("safe in the power cut")));
}

TEST(CausalStory, MarksWhereARequestHangs) {
  const std::string story = JoinedStory(RecordedRun([](Sim& sim) {
    sim.Nodes(1, [](Node& node) {
      node.Serve<int>([&node](int) {
        node.Log("takes the request");
        for (int i = 0; i < 50; ++i, node.Sleep(Seconds(1))) node.Log("retries");
        node.Sleep(Seconds(100));
        return 0;
      });
    });
    sim.Do(sim.AddClient(), [](Client& client) {
      client.Record("ask", [&] { return client.Call<int>(n1, 1, Seconds(100)); });
    });
  }));
  EXPECT_THAT(story, ContainsRegex("takes the request[^\n]*\n[^\n]*retries[^\n]*\n--- here c1#1 "
                                   "stops making progress.*waiting at the end: c1#1 ask"));
}

}  // namespace
}  // namespace paxsim
