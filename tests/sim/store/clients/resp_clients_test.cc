// Runs the clients against nodes that break one promise each, and checks which oracle says so.
#include "sim/store/clients/resp_clients.h"

#include <gtest/gtest.h>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/oracle_names.h"
#include "tests/sim/store/clients/fake_cluster.h"

namespace paxosstore::sim::resp {
namespace {

std::string BulkBytes(const std::string& text) {
  return absl::StrCat("$", text.size(), "\r\n", text, "\r\n");
}

// Returns a node that answers a command with its entry in `replies`, and any other with OK.
FakeNode Answering(std::map<std::string, std::string> replies) {
  return [replies](const Words& words) {
    const auto found = replies.find(words[0]);
    return found == replies.end() ? std::string("+OK\r\n") : found->second;
  };
}

struct ClientsRun {
  explicit ClientsRun(FakeNode node) : loop(std::move(node)) {
    spec.clients = spec.objects = 1;
    spec.tagged_of_ten = 0;
    spec.mix = {{"get", 1}};
  }

  // Runs the clients for `length`, and returns the oracle that has failed, or "".
  std::string Go(bool expects_answers = false, Duration length = Seconds(2)) {
    History history(spec.objects);
    RespClients clients(
        {&loop, &facts, &spec, &decisions, std::vector<ActorId>(spec.clients, ActorId(1)), &history,
         &judge, &tape, nullptr,
         [this](const std::string& line) { trace.push_back(ToString(loop.now()) + line); }});
    if (expects_answers) clients.ExpectAnswers();
    clients.Begin();
    loop.After(length, [&] { clients.Stop(); });
    loop.After(Seconds(60), [&] {
      EXPECT_TRUE(clients.idle());
      clients.ReadAllKeys();
    });
    loop.Run();
    EXPECT_TRUE(clients.idle());
    clients.Finish();
    return judge.failed() ? judge.failure()->oracle : "";
  }

  FakeLoop loop;
  FakeFacts facts{&loop};
  WorkloadSpec spec;
  Decisions decisions{1, nullptr};
  Judge judge{[] { return Moment(); }};
  std::vector<ScriptedOperation> tape;
  std::vector<std::string> trace;
};

constexpr Ratio kEveryTime{1, 1};

TEST(RespClients, AnEmptyStoreIsRight) {
  ClientsRun run(Answering({{"get", "_\r\n"}}));
  run.spec.resp.split_bytes = run.spec.resp.inline_commands = {1, 2};
  EXPECT_EQ(run.Go(/*expects_answers=*/true), "");
  EXPECT_GT(run.tape.size(), 10u);
}

TEST(RespClients, FindASecondReply) {
  EXPECT_EQ(ClientsRun(Answering({{"get", "_\r\n_\r\n"}})).Go(), kRepliesMatchName);
}

TEST(RespClients, FindTheReplyOfAnotherCommand) {
  ClientsRun run(Answering({{"ECHO", "_\r\n"}}));
  run.spec.use.pipelines = kEveryTime;
  EXPECT_EQ(run.Go(), kRepliesMatchName);
}

TEST(RespClients, FindAnUnknownOutcomeOnlyWithoutFaults) {
  for (const bool is_fault_free : {false, true}) {
    ClientsRun run(Answering({{"get", "-UNKNOWN the outcome\r\n"}}));
    run.facts.is_fault_free = is_fault_free;
    EXPECT_EQ(run.Go(), is_fault_free ? kPlannedStopName : "");
  }
}

TEST(RespClients, FindALackOfProgressOnlyWhenAnswersAreExpected) {
  const FakeNode refusing = Answering({{"get", "-CLUSTERDOWN not done\r\n"}});
  EXPECT_EQ(ClientsRun(refusing).Go(), "");
  EXPECT_EQ(ClientsRun(refusing).Go(/*expects_answers=*/true), kClientsProgressName);
}

TEST(RespClients, FindAnExecAfterAChange) {
  ClientsRun run(Answering({{"get", "+QUEUED\r\n"}, {"EXEC", "*2\r\n_\r\n_\r\n"}}));
  run.spec.use.transactions = kEveryTime;
  EXPECT_EQ(run.Go(), "WATCH isolates");
}

TEST(RespClients, FindAPartOfASplitCommandThatWasNotDone) {
  std::map<std::string, std::string> values;
  ClientsRun run([&values](const Words& words) -> std::string {
    for (size_t i = 2; words[0] == "MSET" && i < words.size(); i += 2)
      values[words[i - 1]] = words[i];
    if (words[0] != "MGET") return words[0] == "HELLO" ? "+OK\r\n" : "-OVERLOADED not done\r\n";
    std::string reply = absl::StrCat("*", words.size() - 1, "\r\n");
    for (size_t i = 1; i < words.size(); ++i) reply += BulkBytes(values[words[i]]);
    return reply;
  });
  run.spec.resp.split_commands = kEveryTime;
  EXPECT_EQ(run.Go(), "not done is true");
}

TEST(RespClients, FindAScanThatDoesNotEnd) {
  const std::string page = "*2\r\n$1\r\n7\r\n*0\r\n";
  ClientsRun run(Answering({{"SCAN", page}, {"HSCAN", page}, {"KEYS", "*0\r\n"}}));
  run.spec.use.listings = kEveryTime;
  EXPECT_EQ(run.Go(), "listings are complete");
}

TEST(RespClients, FindLostJobs) {
  ClientsRun run(Answering({{"RPUSH", ":1\r\n"},
                            {"BLPOP", "_\r\n"},
                            {"BRPOP", "_\r\n"},
                            {"BLMPOP", "_\r\n"},
                            {"LRANGE", "*0\r\n"}}));
  run.spec.resp.jobs = kEveryTime;
  EXPECT_EQ(run.Go(), kJobsAreKeptName);
}

TEST(RespClients, FindSilenceInAConversationOnlyInAQuietCluster) {
  for (const bool is_quiet : {false, true}) {
    ClientsRun run([](const Words&) { return ""; });
    run.facts.is_quiet = is_quiet;
    run.spec.resp.counts = kEveryTime;
    EXPECT_EQ(run.Go(), is_quiet ? kRepliesMatchName : "");
  }
}

// Returns a node whose counter is 5 for the publisher and 4 for the subscriber. If `delivers`, a
// subscription is followed by the first message at once.
FakeNode BrokenPubSub(bool delivers) {
  return [delivers](const Words& words) -> std::string {
    if (!words[0].ends_with("SUBSCRIBE")) {
      return Answering({{"PING", "+PONG\r\n"},
                        {"INCR", ":5\r\n"},
                        {"GET", BulkBytes("4")},
                        {"EVAL", ":0\r\n"},
                        {"PUBLISH", ":1\r\n"}})(words);
    }
    const std::string confirmation = "*3\r\n_\r\n_\r\n:1\r\n";
    if (!delivers || words[0] != "SUBSCRIBE") return confirmation;
    return confirmation + "*3\r\n" + BulkBytes("message") + BulkBytes(words[1]) + BulkBytes("0");
  };
}

TEST(RespClients, FindLostMessagesOnlyWithoutFaults) {
  for (const bool is_fault_free : {false, true}) {
    ClientsRun run(BrokenPubSub(/*delivers=*/false));
    run.facts.is_fault_free = is_fault_free;
    run.spec.resp.messages = kEveryTime;
    EXPECT_EQ(run.Go(), is_fault_free ? kMessagesArriveName : "");
  }
}

TEST(RespClients, FindAMessageThatOvertakesAWrite) {
  ClientsRun run(BrokenPubSub(/*delivers=*/true));
  run.facts.is_fault_free = false;
  run.spec.resp.messages = kEveryTime;
  EXPECT_EQ(run.Go(), "publish follows earlier writes");
}

TEST(RespClients, FindAWaitThatACutOffNodeDoesNotEnd) {
  std::string name;
  ClientsRun run([&name](const Words& words) -> std::string {
    if (words[0] == "EXISTS") return "-CLUSTERDOWN not done: this node cannot reach a quorum\r\n";
    if (words[0] == "BLPOP" || words[0] == "XREAD") return "";
    if (words[1] == "SETNAME") name = words[2];
    if (words[1] == "LIST") return BulkBytes("id=1 name=" + name + " in-flight=1 thread=0\n");
    return words[1] == "ID" ? ":1\r\n" : "+OK\r\n";
  });
  run.spec.resp.blocks = kEveryTime;
  EXPECT_EQ(run.Go(/*expects_answers=*/false, Seconds(6)), kCutOffNodeName);
}

TEST(RespClients, TheTapeRepeatsTheRun) {
  const FakeNode node = Answering({{"get", "_\r\n"}});
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    ClientsRun drawn(node), scripted(node);
    RandomStream random(seed, nullptr);
    drawn.spec.use.pipelines = drawn.spec.use.transactions = {1, 4};
    DrawRespUse(random, &drawn.spec);
    drawn.Go();
    scripted.spec = drawn.spec;
    scripted.spec.script = drawn.tape;
    scripted.Go();
    EXPECT_EQ(scripted.trace, drawn.trace) << "seed " << seed;
  }
}

}  // namespace

}  // namespace paxosstore::sim::resp
