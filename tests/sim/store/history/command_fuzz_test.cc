// The search on little histories of all commands that the reference model has, several in one
// operation too, against the judge that tries every order.
#include <gtest/gtest.h>
#include <paxsim/sim_random.h>

#include <map>
#include <set>
#include <string>

#include "core/model/command_table.h"
#include "core/model/whole_state.h"
#include "sim/store/model/history/linearizability.h"
#include "sim/store/model/history/witness.h"
#include "sim/store/model/reference/commands.h"
#include "sim/store/model/reference/reference.h"
#include "sim/store/model/reference/scripts.h"
#include "tests/nightly/nightly.h"
#include "tests/sim/store/history/brute_force.h"
#include "tests/sim/store/history/history_builder.h"

namespace paxosstore::sim {
namespace {

using model::Reply;

// Each command in the forms that matter; k and j are keys of one object.
const std::map<std::string_view, std::vector<std::string>> kForms = {
    {"append", {"APPEND k 1", "APPEND j x"}},
    {"bitcount", {"BITCOUNT k"}},
    {"blmove", {"BLMOVE k j LEFT RIGHT 1"}},
    {"blpop", {"BLPOP k j 1"}},
    {"brpop", {"BRPOP k 0"}},
    {"bzpopmax", {"BZPOPMAX k 1"}},
    {"bzpopmin", {"BZPOPMIN k j 1"}},
    {"copy", {"COPY k j", "COPY k j REPLACE"}},
    {"decr", {"DECR k"}},
    {"decrby", {"DECRBY k 2"}},
    {"del", {"DEL k", "DEL k j"}},
    {"delifeq", {"DELIFEQ k 1"}},
    {"eval", {"EVAL script 1 k 5"}},
    {"exists", {"EXISTS k", "EXISTS k j k"}},
    {"expire", {"EXPIRE k 100", "EXPIRE k 0", "EXPIRE k 50 GT"}},
    {"expireat", {"EXPIREAT k 200", "EXPIREAT k 100 NX"}},
    {"expiretime", {"EXPIRETIME k"}},
    {"get", {"GET k", "GET j"}},
    {"getbit", {"GETBIT k 7"}},
    {"getdel", {"GETDEL k"}},
    {"getex", {"GETEX k", "GETEX k PERSIST", "GETEX k EX 70"}},
    {"getrange", {"GETRANGE k 0 0"}},
    {"getset", {"GETSET k 7", "GETSET k a"}},
    {"hdel", {"HDEL k f", "HDEL k f g"}},
    {"hexists", {"HEXISTS k f"}},
    {"hget", {"HGET k f", "HGET k g"}},
    {"hgetall", {"HGETALL k"}},
    {"hincrby", {"HINCRBY k f 2", "HINCRBY j f 1"}},
    {"hkeys", {"HKEYS k"}},
    {"hlen", {"HLEN k"}},
    {"hmget", {"HMGET k f g"}},
    {"hset", {"HSET k f 1", "HSET k g a f b", "HSET j f 1"}},
    {"hsetnx", {"HSETNX k f 4"}},
    {"hstrlen", {"HSTRLEN k f"}},
    {"hvals", {"HVALS k"}},
    {"incr", {"INCR k"}},
    {"incrby", {"INCRBY k 3"}},
    {"lindex", {"LINDEX k 0", "LINDEX k -1"}},
    {"linsert", {"LINSERT k BEFORE a 1", "LINSERT k AFTER 1 a"}},
    {"llen", {"LLEN k"}},
    {"lmove", {"LMOVE k j LEFT RIGHT", "LMOVE k k LEFT RIGHT"}},
    {"lmpop", {"LMPOP 2 k j LEFT COUNT 2"}},
    {"lpop", {"LPOP k", "LPOP k 2"}},
    {"lpos", {"LPOS k a"}},
    {"lpush", {"LPUSH k a 1", "LPUSH j 1"}},
    {"lpushx", {"LPUSHX k b"}},
    {"lrange", {"LRANGE k 0 -1"}},
    {"lrem", {"LREM k 0 a", "LREM k -1 1"}},
    {"lset", {"LSET k 0 b"}},
    {"ltrim", {"LTRIM k 0 1", "LTRIM k 1 0"}},
    {"mget", {"MGET k j"}},
    {"mset", {"MSET k 1 j 2", "MSET j a k b"}},
    {"msetnx", {"MSETNX k 1 j 2"}},
    {"persist", {"PERSIST k"}},
    {"pexpire", {"PEXPIRE k 1500"}},
    {"pexpireat", {"PEXPIREAT k 2500 LT"}},
    {"pexpiretime", {"PEXPIRETIME k"}},
    {"psetex", {"PSETEX k 900 p"}},
    {"pttl", {"PTTL k"}},
    {"rename", {"RENAME k j"}},
    {"renamenx", {"RENAMENX j k"}},
    {"rpop", {"RPOP k", "RPOP j"}},
    {"rpoplpush", {"RPOPLPUSH k j"}},
    {"rpush", {"RPUSH k a", "RPUSH j a b"}},
    {"rpushx", {"RPUSHX k 1"}},
    {"sadd", {"SADD k a 1", "SADD j 1 b"}},
    {"scard", {"SCARD k"}},
    {"sdiff", {"SDIFF k j"}},
    {"sdiffstore", {"SDIFFSTORE k k j"}},
    {"set",
     {"SET k a", "SET k 1", "SET k b NX", "SET k c XX GET", "SET k d EX 9", "SET j 3 KEEPTTL"}},
    {"setbit", {"SETBIT k 7 1"}},
    {"setex", {"SETEX k 60 s"}},
    {"setnx", {"SETNX k n"}},
    {"setrange", {"SETRANGE k 1 z"}},
    {"sinter", {"SINTER k j"}},
    {"sinterstore", {"SINTERSTORE j k j"}},
    {"sismember", {"SISMEMBER k a"}},
    {"smembers", {"SMEMBERS k"}},
    {"smismember", {"SMISMEMBER k a 1"}},
    {"smove", {"SMOVE k j a"}},
    {"spop", {"SPOP k SEED 1", "SPOP k 1 SEED 2"}},
    {"srandmember", {"SRANDMEMBER k SEED 1", "SRANDMEMBER k 3 SEED 2"}},
    {"srem", {"SREM k a", "SREM k 1 b"}},
    {"sscan", {"SSCAN k 0"}},
    {"strlen", {"STRLEN k"}},
    {"sunion", {"SUNION k j"}},
    {"sunionstore", {"SUNIONSTORE j k j"}},
    {"table.count", {"TABLE.COUNT k"}},
    {"table.create", {"TABLE.CREATE k id INT64 KEY n INT64", "TABLE.CREATE j id INT64 KEY"}},
    {"table.delete", {"TABLE.DELETE k 1"}},
    {"table.get", {"TABLE.GET k 1"}},
    {"table.insert", {"TABLE.INSERT k id 1"}},
    {"table.scan", {"TABLE.SCAN k", "TABLE.SCAN k REVERSE LIMIT 1"}},
    {"table.update", {"TABLE.UPDATE k id 1 n 2"}},
    {"table.upsert", {"TABLE.UPSERT k id 1", "TABLE.UPSERT j id 2"}},
    {"ttl", {"TTL k"}},
    {"type", {"TYPE k"}},
    {"unlink", {"UNLINK k"}},
    {"xack", {"XACK k g 1-1"}},
    {"xadd", {"XADD k 1-1 f v", "XADD k 2-* f w", "XADD k MAXLEN 1 3-1 f x"}},
    {"xdel", {"XDEL k 1-1"}},
    {"xgroup", {"XGROUP CREATE k g 0 MKSTREAM"}},
    {"xlen", {"XLEN k"}},
    {"xpending", {"XPENDING k g"}},
    {"xrange", {"XRANGE k - +"}},
    {"xread", {"XREAD STREAMS k 0"}},
    {"xreadgroup", {"XREADGROUP GROUP g c STREAMS k >"}},
    {"xrevrange", {"XREVRANGE k + - COUNT 1"}},
    {"xtrim", {"XTRIM k MAXLEN 1"}},
    {"zadd", {"ZADD k 1 a 2 b", "ZADD j 1 a", "ZADD k GT 1 a"}},
    {"zcard", {"ZCARD k"}},
    {"zcount", {"ZCOUNT k 1 (2"}},
    {"zdiffstore", {"ZDIFFSTORE k 2 k j"}},
    {"zincrby", {"ZINCRBY k 0.5 a"}},
    {"zinterstore", {"ZINTERSTORE j 2 k j"}},
    {"zmscore", {"ZMSCORE k a b"}},
    {"zpopmax", {"ZPOPMAX k"}},
    {"zpopmin", {"ZPOPMIN k 2"}},
    {"zrange", {"ZRANGE k 0 -1", "ZRANGE k 0 0 WITHSCORES"}},
    {"zrangebyscore", {"ZRANGEBYSCORE k (1 inf"}},
    {"zrank", {"ZRANK k b"}},
    {"zrem", {"ZREM k a"}},
    {"zremrangebyrank", {"ZREMRANGEBYRANK k 1 -1"}},
    {"zremrangebyscore", {"ZREMRANGEBYSCORE k 2 9"}},
    {"zrevrange", {"ZREVRANGE k 0 -1"}},
    {"zrevrangebyscore", {"ZREVRANGEBYSCORE k inf 0 LIMIT 0 1"}},
    {"zrevrank", {"ZREVRANK k a"}},
    {"zscore", {"ZSCORE k a"}},
    {"zunionstore", {"ZUNIONSTORE j 2 k j"}},
};

// A script has spaces, so its line names it only.
model::Command CommandOf(const std::string& line) {
  model::Command command = MakeCommand(line);
  if (command.args[0] == "script") command.args[0] = reference::kAppendScript;
  return command;
}

// Whole operations that happen one after the other, each at some moment of its span; some have no
// answer, of which some did nothing, and some certainly were not done.
class Drawing {
 public:
  explicit Drawing(uint64_t seed) : random_(SubSeed(seed, "commands"), nullptr) {
    // A few commands a history: only then do they meet.
    for (int i = 0; i < 3; ++i) lines_.push_back(AnyLine());
    lines_.push_back("GET k");
    lines_.push_back(random_.Below(2) == 0 ? "SET k 1" : "SET k a");
  }

  std::vector<Operation> Draw() {
    struct Plan {
      uint64_t start, effect, end;
    };
    std::vector<Plan> plans;
    const uint64_t count = 2 + random_.Below(6);
    for (uint64_t i = 0; i < count; ++i) {
      const uint64_t start = random_.Below(40) * 1000 + 3 * i;
      const uint64_t length = 100 + random_.Below(12) * 1000;
      plans.push_back({start, start + 1 + random_.Below(length), start + length + 1});
    }
    std::sort(plans.begin(), plans.end(),
              [](const Plan& a, const Plan& b) { return a.effect < b.effect; });
    for (const Plan& plan : plans) Add(plan.start, plan.end);
    std::sort(operations_.begin(), operations_.end(),
              [](const Operation& a, const Operation& b) { return a.start < b.start; });
    if (random_.Below(3) != 0) Damage();
    if (random_.Below(3) == 0) Damage();
    return std::move(operations_);
  }

 private:
  std::string AnyLine() {
    auto form = kForms.begin();
    std::advance(form, static_cast<ptrdiff_t>(random_.Below(kForms.size())));
    return form->second[random_.Below(form->second.size())];
  }

  void Add(uint64_t start, uint64_t end) {
    Operation operation;
    operation.client = ClientId(operations_.size());
    operation.sequence = 1;
    operation.start = start;
    const uint64_t commands = random_.Below(4) == 0 ? 2 + random_.Below(2) : 1;
    for (uint64_t i = 0; i < commands; ++i) {
      operation.commands.push_back(CommandOf(lines_[random_.Below(lines_.size())]));
    }
    const uint64_t fate = random_.Below(8);
    if (fate == 0) operation.fate = Fate::kNotDone;
    if (fate >= 2) operation.fate = Fate::kOk;
    const bool done = fate >= 2 || (fate == 1 && random_.Below(2) == 0);
    for (const model::Command& command : operation.commands) {
      if (!done) break;
      Reply reply = model::Evaluate(command, state_).reply;
      if (operation.fate == Fate::kOk) operation.replies.push_back(std::move(reply));
    }
    if (operation.fate == Fate::kOk) operation.end = end;
    AddHints(done, operation);
    operations_.push_back(std::move(operation));
  }

  // As a store gives them: of requests with and without names, seldom wrong.
  void AddHints(bool done, Operation& operation) {
    if (random_.Below(3) != 0) ++entry_;
    const EntryId entry(random_.Below(10) == 0 ? 1 + random_.Below(5) : entry_);
    if (operation.fate == Fate::kOk) operation.version = entry;
    if (!done || random_.Below(2) == 0) return;
    operation.effect_entry = entry;
    operation.effect_position = static_cast<uint32_t>(operations_.size());
  }

  // One reply becomes that of another operation, or one span shrinks.
  void Damage() {
    Operation& one = operations_[random_.Below(operations_.size())];
    if (one.fate != Fate::kOk) return;
    if (random_.Below(4) == 0) {
      one.end = one.start + 1;
      return;
    }
    const Operation& other = operations_[random_.Below(operations_.size())];
    if (other.fate != Fate::kOk) return;
    one.replies[random_.Below(one.replies.size())] =
        other.replies[random_.Below(other.replies.size())];
  }

  RandomStream random_;
  std::vector<std::string> lines_;
  uint64_t entry_ = 1;
  model::WholeState state_;
  std::vector<Operation> operations_;
};

std::string Text(const std::vector<Operation>& operations) {
  std::string text;
  for (const Operation& operation : operations) {
    text += ToString(operation) + " events " + std::to_string(operation.start) + ".." +
            (operation.fate == Fate::kOk ? std::to_string(operation.end) : "") + "\n";
  }
  return text;
}

bool Disagree(const std::vector<Operation>& operations) {
  const Verdict verdict = SearchHistory(operations, 10'000'000).verdict;
  return verdict !=
         (LinearizableByBruteForce(operations) ? Verdict::kLinearizable : Verdict::kViolation);
}

// Without all that the disagreement does not need.
std::vector<Operation> MakeSmall(std::vector<Operation> operations) {
  for (size_t i = 0; i < operations.size();) {
    std::vector<Operation> fewer = operations;
    fewer.erase(fewer.begin() + static_cast<ptrdiff_t>(i));
    const bool smaller = Disagree(fewer);
    if (smaller) operations = std::move(fewer);
    i = smaller ? 0 : i + 1;
  }
  return operations;
}

// What the histories of one verdict held.
struct Held {
  uint64_t histories = 0, several = 0, unknown = 0, not_done = 0;
  std::set<std::string_view> answered, unanswered;  // names of commands

  void Add(const std::vector<Operation>& operations) {
    ++histories;
    for (const Operation& operation : operations) {
      several += operation.commands.size() > 1 ? 1 : 0;
      unknown += operation.fate == Fate::kUnknown ? 1 : 0;
      not_done += operation.fate == Fate::kNotDone ? 1 : 0;
      for (const model::Command& command : operation.commands) {
        if (operation.fate == Fate::kOk) answered.insert(command.spec->name);
        if (operation.fate == Fate::kUnknown) unanswered.insert(command.spec->name);
      }
    }
  }
};

TEST(CommandFuzz, TheSearchSaysOfEveryCommandWhatTryingAllOrdersSays) {
  constexpr uint64_t kHistories = 20'000;
  std::map<bool, Held> held;
  for (uint64_t seed = 1; seed <= kHistories; ++seed) {
    const std::vector<Operation> operations = Drawing(seed).Draw();
    if (Disagree(operations)) {
      const std::vector<Operation> small = MakeSmall(operations);
      FAIL() << "seed " << seed << ": trying all orders says "
             << (LinearizableByBruteForce(small) ? "linearizable" : "violation")
             << ", the search does not\n"
             << Text(small);
    }
    held[LinearizableByBruteForce(operations)].Add(operations);
  }
  for (const auto& [linearizable, those] : held) {
    EXPECT_GE(those.histories, kHistories * 15 / 100) << linearizable;
    EXPECT_GE(those.several, 1000u) << linearizable;
    EXPECT_GE(those.unknown, 1000u) << linearizable;
    EXPECT_GE(those.not_done, 1000u) << linearizable;
    EXPECT_EQ(those.answered.size(), kForms.size()) << linearizable;
    EXPECT_EQ(those.unanswered.size(), kForms.size()) << linearizable;
  }
}

TEST(CommandFuzz, WhatTheWitnessProvesIsRightWhateverTheHints) {
  uint64_t proven = 0, right = 0;
  for (uint64_t seed = 1; seed <= ShortOrNightly(4000, 20'000); ++seed) {
    const std::vector<Operation> operations = Drawing(seed).Draw();
    const bool linearizable = LinearizableByBruteForce(operations);
    right += linearizable ? 1 : 0;
    if (!ProvenByWitness(operations)) continue;
    ++proven;
    ASSERT_TRUE(linearizable) << "seed " << seed << "\n" << Text(operations);
  }
  EXPECT_GT(proven * 2, right);  // not vacuous, and worth having
}

// A command that joins the reference model has to join the fuzzing.
TEST(CommandFuzz, HasAFormOfEveryCommandOfTheModel) {
  for (const model::CommandSpec& spec : model::AllCommands()) {
    ASSERT_EQ(kForms.contains(spec.name), reference::FindRow(spec.name) != nullptr) << spec.name;
    if (!kForms.contains(spec.name)) continue;
    for (const std::string& line : kForms.at(spec.name)) {
      const model::Command command = CommandOf(line);
      EXPECT_EQ(command.spec, &spec) << line;
      EXPECT_TRUE(reference::IsKnown({spec.name, command.args})) << line;
      EXPECT_EQ(reference::MayWrite(spec.name), command.MayWrite()) << line;
    }
  }
}

}  // namespace
}  // namespace paxosstore::sim
