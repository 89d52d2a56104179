// Random sequences of commands.txt, family by family: our replies are Redis's, byte by byte.
//
// A longer run: RC_PARAMS="max_success=100000".
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <fstream>
#include <map>
#include <sstream>

#include "tests/differential/redis_judge.h"
#include "tests/differential/redis_process.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

using Families = std::map<std::string, std::vector<Argv>>;

Families ReadFamilies() {
  Families families;
  std::ifstream file("tests/differential/commands.txt");
  std::string family;
  for (std::string line; std::getline(file, line);) {
    if (line.empty() || line[0] == '#') continue;
    if (line.starts_with("= ")) {
      family = line.substr(2);
      continue;
    }
    std::istringstream words(line);
    families[family].emplace_back(std::istream_iterator<std::string>(words),
                                  std::istream_iterator<std::string>());
  }
  return families;
}

// What may stand in the place of a capital letter.
const std::map<std::string, std::vector<std::string>> kDrawn = {
    {"K", {"{t}a", "{t}b", "{t}c"}},
    {"V", {"", "a", "b", "ab", "1", "7", "-12", "007", "x\r\ny"}},
    {"F", {"f", "g", "", "h"}},
    {"N", {"0", "1", "2", "5"}},
    {"I", {"-100", "-3", "-2", "-1", "0", "1", "2", "3", "100"}},
    {"S", {"-inf", "-2", "-0.5", "0", "1", "1.5", "3", "1e3", "inf"}},
    {"B", {"-inf", "(-2", "-0.5", "0", "(0", "1", "(1.5", "3", "+inf", "(inf"}},
    {"L", {"-", "+", "[a", "(a", "[ab", "(b", "[", "[b"}},
    {"E", {"0", "1-0", "1-1", "2", "2-1", "3-0", "4-5"}},
    {"G", {"g", "h"}},
    {"C", {"ann", "bob"}},
    {"P", {"*", "{t}[ab]", "?t?a", "x*"}},
};

Argv AnyOf(const std::vector<Argv>& forms) {
  Argv argv = *rc::gen::elementOf(forms);
  for (std::string& word : argv) {
    const auto drawn = kDrawn.find(word);
    if (drawn != kDrawn.end()) word = *rc::gen::elementOf(drawn->second);
  }
  return argv;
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

  void Compare(const std::vector<Argv>& commands, const std::string& protocol) {
    std::string requests = ToRequest({"FLUSHALL"}) + ToRequest({"HELLO", protocol});
    for (const Argv& argv : commands) requests += ToRequest(argv);
    const size_t count = commands.size() + 2;
    const std::string redis = redis_.Ask(requests, count), ours = AskOurs(requests, count);
    const auto wanted = SplitReplies(redis), got = SplitReplies(ours);
    RC_ASSERT(wanted.size() == count);
    RC_ASSERT(got.size() == count);
    std::string story;
    for (size_t i = 0; i < commands.size(); ++i) {
      story += "\n";
      for (const std::string& word : commands[i]) story += testing::PrintToString(word) + " ";
      const std::string& name = commands[i][0];
      if (Comparable(name, wanted[i + 2]) == Comparable(name, got[i + 2])) continue;
      RC_FAIL("RESP" + protocol + story + "\nRedis: " + testing::PrintToString(wanted[i + 2]) +
              "\nwe:    " + testing::PrintToString(got[i + 2]));
    }
  }

 private:
  RedisProcess redis_;
  std::unique_ptr<Wire> ours_;
};

TEST_F(RedisTwin, RepliesAreRedissByteByByte) {
  const Families families = ReadFamilies();
  ASSERT_GE(families.size(), 6u);
  for (const auto& [family, forms] : families) {
    EXPECT_TRUE(rc::check(family, [&] {
      const auto commands =
          *rc::gen::container<std::vector<Argv>>(rc::gen::exec([&] { return AnyOf(forms); }));
      Compare(commands, *rc::gen::element<std::string>("2", "3"));
    }));
  }
}

}  // namespace
}  // namespace paxosstore::net
