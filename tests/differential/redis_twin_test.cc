// Sends random sequences of commands from the simulator's grammar to our server and to Redis. The
// replies must be equal byte by byte, apart from what differences.txt lists.
//
// A longer run: RC_PARAMS="max_success=100000".
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <fstream>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/model/command_table.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "tests/differential/redis_judge.h"
#include "tests/differential/redis_process.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

// A family lists the sections of the grammar from which one sequence is drawn.
using Family = std::vector<std::string>;
const Family kFamilies[] = {
    {"strings"},
    {"strings: expiry", "strings: locks", "any type: expiry", "strings", "any type"},
    {"hashes"},
    {"lists"},
    {"sets"},
    {"sorted sets"},
    {"sorted sets", "sets"},
    {"sorted sets: equal scores"},
    {"streams"},
    {"streams", "streams: groups"},
    {"any type", "any type: expiry", "strings", "hashes", "lists", "sets", "sorted sets",
     "streams"},
    {"any type", "streams", "streams: groups"},
};

std::string LineOf(const Argv& argv) { return absl::CEscape(absl::StrJoin(argv, " ")); }

// Returns the first word of the row of differences.txt that matches, or "".
std::string TreatmentOf(const Argv& argv, std::string_view our_reply = "") {
  static const auto kRows = [] {
    std::vector<std::pair<std::string, testing::Matcher<std::string>>> rows;
    std::ifstream file("tests/differential/differences.txt");
    for (std::string line; std::getline(file, line);) {
      if (line.empty() || line[0] == '#') continue;
      const size_t space = line.find(' ');
      rows.emplace_back(line.substr(0, space), testing::ContainsRegex(line.substr(space + 1)));
    }
    return rows;
  }();
  const std::string line = absl::AsciiStrToUpper(LineOf(argv) + " => " + std::string(our_reply));
  for (const auto& [treatment, matcher] : kRows) {
    if (matcher.Matches(line)) return treatment;
  }
  return "";
}

Argv DrawArgv(const Family& family, bool counter, sim::RandomStream& random) {
  const Argv keys = {"{t}a", "{t}b", "{t}c"};
  // No key expires during a sequence, and its expiry times lie far apart.
  const std::string seconds = std::to_string(3'000'000 + random.Below(1'000'000'000)) + "000";
  const sim::Occurrence at{
      .key = keys[random.Below(2) == 0 ? 0 : random.Below(3)],
      .other_key = keys[random.Below(3)],
      .unique = "v" + std::to_string(random.Below(20)) + ";",
      .counter = counter,
      .bound = {{"ttl-seconds", {seconds}},
                {"ttl-ms", {seconds + "000"}},
                {"unix-seconds", {seconds}},
                {"unix-ms", {seconds + "000"}},
                {"seed", {"SEED"}},
                {"inexact-score", {"0.25"}}}};  // Redis 7.0 prints those with more digits.
  const auto forms = sim::FormsOf(family[random.Below(family.size())]);
  const sim::CommandForm& form =
      random.Below(2) == 0 ? DrawForm(forms, random) : forms[random.Below(forms.size())];
  Argv argv =
      random.Below(3) == 0 ? DrawUnusual(form, at, random) : DrawCommand(form, at, random).words;
  std::erase(argv, "SEED");
  return argv;
}

// Draws at most one command for each seed, so that a sequence shrinks with its seeds.
std::vector<Argv> DrawSequence(const Family& family, bool counter,
                               const std::vector<uint64_t>& seeds) {
  std::vector<Argv> commands;
  if (family.back() == "streams: groups") {  // Random commands alone rarely meet a pending entry.
    commands.assign(6, {"XADD", "{t}a", "1-*", "f", "v"});
    commands.push_back({"XGROUP", "CREATE", "{t}a", "g", "0"});
    commands.push_back({"XREADGROUP", "GROUP", "g", "ann", "COUNT", "4", "STREAMS", "{t}a", ">"});
  }
  for (const uint64_t seed : seeds) {
    sim::RandomStream random(seed, nullptr);
    Argv argv = DrawArgv(family, counter, random);
    const auto parsed = model::ParseCommand(argv);
    const auto* const command = std::get_if<model::Command>(&parsed);
    const auto has_tag = [](std::string_view key) { return key.starts_with("{t}"); };
    if (command != nullptr && !std::ranges::all_of(command->Keys(), has_tag)) continue;
    if (TreatmentOf(argv) == "skip") continue;
    // Inside a transaction, a blocking command answers at once.
    const bool waits =
        (model::FindCommand(argv[0])->flags & model::kFlagWaits) != 0 && command != nullptr;
    // WithTrueLags needs the state of the stream.
    if (argv[0] == "XINFO" && argv.size() > 2) commands.push_back({"XINFO", "STREAM", argv[2]});
    if (waits) commands.push_back({"MULTI"});
    commands.push_back(std::move(argv));
    if (waits) commands.push_back({"EXEC"});
  }
  return commands;
}

bool RepliesAgree(const Argv& argv, std::string_view wanted, std::string_view got,
                  int64_t took_ms) {
  if (Comparable(argv[0], wanted) == Comparable(argv[0], got)) return true;
  const std::string treatment = TreatmentOf(argv, got);
  const Argv a = absl::StrSplit(std::string(wanted), "\r\n"),
             b = absl::StrSplit(std::string(got), "\r\n");
  if (treatment == "kind") return a[0] == b[0];
  if (treatment == "error") return wanted[0] == '-' && got[0] == '-';
  if (treatment == "nil") return a[0] == "$-1" && b[0] == "*-1";
  if (treatment == "zero") {
    return absl::StrReplaceAll(std::string(wanted),
                               {{"$2\r\n-0\r", "$1\r\n0\r"}, {",-0\r", ",0\r"}}) == got;
  }
  const auto is_time = [](const std::string& line) {
    return line.starts_with(':') && line[1] != '-';
  };
  return treatment == "time" && std::ranges::equal(a, b, [&](const auto& x, const auto& y) {
           return x == y ||
                  (is_time(x) && is_time(y) &&
                   std::abs(std::stoll(x.substr(1)) - std::stoll(y.substr(1))) <= took_ms);
         });
}

// Corrects Redis's `reply` to XINFO in the one case in which our lag differs: the greatest deleted
// id is not before the group's position, and is before the first entry. The group has exactly the
// remaining entries to read, but Redis 7.0 counts the removed ones too. `stream` is Redis's reply
// to XINFO STREAM.
std::string WithTrueLags(const std::string& reply, const std::string& stream) {
  using Id = std::pair<uint64_t, uint64_t>;
  const auto id_after = [](Argv::const_iterator name) {
    return Id(std::stoull(name[2]), std::stoull(name[2].substr(name[2].find('-') + 1)));
  };
  const Argv head = absl::StrSplit(stream, "\r\n");
  const auto field = [&](const char* name) { return std::ranges::find(head, name); };
  if (field("max-deleted-entry-id") == head.end()) return reply;
  const Id deleted = id_after(field("max-deleted-entry-id"));
  if (deleted == Id() || deleted >= id_after(field("recorded-first-entry-id"))) return reply;
  Argv lines = absl::StrSplit(reply, "\r\n");
  Id position;
  for (auto line = lines.begin(); line != lines.end(); ++line) {
    if (*line == "last-delivered-id") position = id_after(line);
    if (*line == "lag" && position <= deleted) line[1] = field("length")[1];
  }
  return absl::StrJoin(lines, "\r\n");
}

class RedisTwin : public ServerTest {
 protected:
  RedisTwin() { ours_ = Connect(); }

  std::string AskOurs(const std::string& requests, size_t replies) {
    ours_->got.clear();
    ours_->Send(requests);
    RunUntil(loop_, [&] { return SplitReplies(ours_->got).size() >= replies; });
    return ours_->got;
  }

  // Returns the commands up to the first one whose replies differ, and those replies, or "".
  std::string FindDifference(std::vector<Argv> commands, const std::string& protocol) {
    for (const char* pattern : {"*", "{t}[ab]", "?t?a", "x*"})
      commands.push_back({"KEYS", pattern});
    std::string requests = ToRequest({"FLUSHALL"}) + ToRequest({"HELLO", protocol});
    for (const Argv& argv : commands) requests += ToRequest(argv);
    const size_t count = commands.size() + 2;
    backend_.now_ms = WallMs();
    const std::string redis = redis_.Ask(requests, count);
    const int64_t took_ms = WallMs() - backend_.now_ms + 1;
    const std::string ours = AskOurs(requests, count);
    const auto wanted = SplitReplies(redis), got = SplitReplies(ours);
    if (wanted.size() != count || got.size() != count) return "the number of replies is wrong";
    std::string story = "RESP" + protocol;
    for (size_t i = 0; i < commands.size(); ++i) {
      story += "\n" + LineOf(commands[i]);
      std::string expected(wanted[i + 2]);
      if (commands[i][0] == "XINFO" && i > 0)
        expected = WithTrueLags(expected, std::string(wanted[i + 1]));
      // The reply of EXEC is "*1\r\n", followed by the reply of the command before it.
      const size_t is_exec = commands[i][0] == "EXEC" ? 1 : 0;
      if (RepliesAgree(commands[i - is_exec], expected.substr(4 * is_exec),
                       got[i + 2].substr(4 * is_exec), took_ms))
        continue;
      return story + "\nRedis: " + testing::PrintToString(wanted[i + 2]) +
             "\nwe:    " + testing::PrintToString(got[i + 2]);
    }
    return "";
  }

 private:
  RedisProcess redis_;
  std::unique_ptr<Wire> ours_;
};

TEST_F(RedisTwin, LagsAgreeAfterEachDeletion) {
  std::vector<Argv> commands = DrawSequence({"streams: groups"}, false, {});
  for (const char* id : {"1-0", "1-1", "1-2", "1-4", "1-3", "1-5"}) {
    commands.push_back({"XDEL", "{t}a", id});
    commands.push_back({"XINFO", "STREAM", "{t}a"});
    commands.push_back({"XINFO", "GROUPS", "{t}a"});
  }
  EXPECT_EQ(FindDifference(commands, "2"), "");
}

TEST_F(RedisTwin, RepliesAreRedissByteByByte) {
  const auto seed =
      rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<uint64_t>()));
  for (const Family& family : kFamilies) {
    EXPECT_TRUE(rc::check(absl::StrJoin(family, ", "), [&](bool counter, bool resp3) {
      const auto seeds = *rc::gen::container<std::vector<uint64_t>>(seed);
      const std::string difference =
          FindDifference(DrawSequence(family, counter, seeds), resp3 ? "3" : "2");
      if (!difference.empty()) RC_FAIL(difference);
    }));
  }
}

}  // namespace
}  // namespace paxosstore::net
