// Gives the model of a connection transcripts whose last reply is right, and then wrong.
#include "sim/store/clients/resp/connection_model.h"

#include <gtest/gtest.h>

#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "sim/store/clients/oracle_names.h"
#include "tests/sim/store/clients/fake_cluster.h"

namespace paxosstore::sim::resp {
namespace {

struct TranscriptWire : ConnectionModel::Wire {
  Frame Receive() override {
    return DecodeFrame(absl::StrReplaceAll(reply + "/", {{"/", "\r\n"}}));
  }
  std::string EndWait(const Words&, const std::string&) override { return "-UNBLOCKED"; }
  bool IsQuiet() const override { return true; }
  bool MustBeOpen() const override { return true; }

  std::string reply;
};

// Returns the oracle that rejects `transcript`, or "". Its steps have the form "REQUEST > REPLY",
// where "/" is a line break.
std::string OracleThatRejects(const std::string& transcript) {
  const FakeLoop loop(nullptr);
  FakeFacts facts(&loop);
  facts.server.password = "pw";
  facts.server.has_limited_users = facts.server.is_upgraded = true;
  ConversationState state{&facts, {"{t}a", "{t}b", "_c"}};
  TranscriptWire wire;
  ConnectionModel model(&state, &wire, NodeId(1), /*is_logged_in=*/true);
  try {
    for (const absl::string_view step : absl::StrSplit(transcript, "; ")) {
      const Words halves = absl::StrSplit(step, " > ");
      const Words words = absl::StrSplit(halves[0], ' ');
      wire.reply = halves.back();
      model.Follow({words});
    }
  } catch (const WrongReply& wrong) {
    return wrong.oracle;
  }
  return "";
}

TEST(ConnectionModel, TellsRightRepliesFromWrongOnes) {
  const struct {
    std::string before, right, wrong, oracle = kRepliesMatchName;
  } cases[] = {
      {"INCR _c > :1; INCR _c > -OVERLOADED not done; INCR _c", ":2", ":3"},
      {"INCR _c > -UNKNOWN x; INCR _c > :1; INCR _c", ":3", ":4"},
      {"INCR _c > -UNKNOWN x; INCR _c > :2; INCR _c", ":3", ":4"},
      {"MSET {t}a 1 _c 1 > -UNKNOWN x; EXISTS {t}a _c", ":1", ":3"},
      {"GET _c", "$-1", "_"},
      {"LPOP _c 2", "*-1", "$-1"},
      {"GET _c", "-OVERLOADED not done", "-CLUSTERDOWN not done"},
      {"BLPOP _c 0", "-UNBLOCKED client", "*-1"},
      {"INCR _c > :1; SELECT 1 > +OK; INCR _c", ":1", ":2"},
      {"WATCH _c > +OK; INCR _c > :1; DEL _c > :1; MULTI > +OK; EXEC", "*-1", "*0"},
      {"WATCH {t}a > +OK; INCR {t}b > :1; MULTI > +OK; EXEC", "*0", "*-1"},
      {"WATCH _c > -OVERLOADED not done; MULTI > +OK; EXEC", "-EXECABORT x", "*0"},
      {"WATCH _c > +OK; MULTI > +OK; INCR {t}a > +QUEUED; EXEC", "-CROSSSLOT x", "*1/:1"},
      {"CLIENT ONCE 1 1 > +OK; INCR _c > :1; CLIENT ONCE 1 1 AGAIN > +OK; INCR _c", ":1", ":2"},
      {"CLIENT REPLY SKIP; ECHO a; ECHO b", "$1/b", "$1/a"},
      {"SUBSCRIBE x > *3/$9/subscribe/$1/x/:1; GET _c", "-ERR Can't execute", "$-1"},
      {"RESET > +RESET; AUTH x > -WRONGPASS; GET _c", "-NOAUTH", "$-1", kLoginFirstName},
      {"AUTH reader pw > +OK; INCR _c", "-NOPERM", ":1", kUserLimitsName}};
  for (const auto& one : cases) {
    EXPECT_EQ(OracleThatRejects(one.before + " > " + one.right), "") << one.before;
    EXPECT_EQ(OracleThatRejects(one.before + " > " + one.wrong), one.oracle) << one.before;
  }
}

}  // namespace
}  // namespace paxosstore::sim::resp
