#include "sim/store/clients/workload/command_maker.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/command_table.h"
#include "core/model/whole_state.h"

namespace paxosstore::sim {
namespace {

using model::CommandGroup;
using model::KeyType;
using model::Reply;

// The clients of one run against the model, without a store between them.
class Workload {
 public:
  explicit Workload(WorkloadSpec spec)
      : spec_(std::move(spec)), maker_(&spec_), states_(spec_.objects) {}

  template <typename Visit>
  void Run(uint64_t requests, Visit visit) {
    for (uint64_t i = 0; i < requests; ++i) {
      const uint32_t object = maker_.DrawObject(random_);
      for (const model::Command& command : maker_.Draw(object, i, random_)) {
        visit(command, Evaluate(command, states_[object]).reply);
      }
    }
  }

  const CommandMaker& maker() const { return maker_; }

 private:
  const WorkloadSpec spec_;
  const CommandMaker maker_;
  std::vector<model::WholeState> states_;
  RandomStream random_{7, nullptr};
};

bool IsError(const Reply& reply) { return reply.kind == Reply::Kind::kError; }

WorkloadSpec With(const std::map<KeyType, uint32_t>& of_ten) {
  WorkloadSpec spec;
  spec.objects = 10;
  for (const auto& [type, keys] : of_ten) spec.of_ten[static_cast<size_t>(type)] = keys;
  return spec;
}

TEST(CommandMaker, WithoutOtherTypesAllCommandsAreOfStringsOrAnyType) {
  Workload(With({})).Run(2000, [](const model::Command& command, const Reply&) {
    EXPECT_TRUE(command.spec->group == CommandGroup::kString ||
                command.spec->group == CommandGroup::kGeneric)
        << command.spec->name;
  });
}

TEST(CommandMaker, OfTenKeysSoManyHoldEachType) {
  WorkloadSpec spec = With({{KeyType::kHash, 4}, {KeyType::kTable, 2}, {KeyType::kList, 1}});
  spec.tagged_of_ten = 0;
  const CommandMaker maker(&spec);
  std::map<std::string_view, int> reads;
  for (uint32_t object = 0; object < spec.objects; ++object) {
    ++reads[maker.MakeRead(object).at(0).spec->name];
  }
  EXPECT_EQ(reads, (std::map<std::string_view, int>{
                       {"get", 3}, {"hgetall", 4}, {"lrange", 1}, {"table.scan", 2}}));
}

TEST(CommandMaker, UnderOneTagThereAreTwoTypesIfThereAreAsManyOfBoth) {
  WorkloadSpec spec = With({{KeyType::kHash, 5}, {KeyType::kTable, 5}});
  spec.tagged_of_ten = 10;
  const CommandMaker maker(&spec);
  for (uint32_t object = 0; object < spec.objects; ++object) {
    const std::vector<model::Command> reads = maker.MakeRead(object);
    ASSERT_EQ(reads.size(), 2u);
    EXPECT_NE(reads[0].spec, reads[1].spec) << object;
  }
}

// Every command in the mixes does its work, and comes to a key of another type, or a table that is
// not there, now and then.
TEST(CommandMaker, EveryCommandMostlySucceedsAndSometimesMeetsTheWrongType) {
  struct Seen {
    int answers = 0, errors = 0;
  };
  std::map<std::string_view, Seen> seen;
  int wrong_types = 0;
  Workload(With({{KeyType::kHash, 1},
                 {KeyType::kTable, 3},
                 {KeyType::kList, 2},
                 {KeyType::kSet, 1},
                 {KeyType::kSortedSet, 2},
                 {KeyType::kStream, 1}}))
      .Run(30'000, [&](const model::Command& command, const Reply& reply) {
        Seen& of_command = seen[command.spec->name];
        ++(IsError(reply) ? of_command.errors : of_command.answers);
        wrong_types += IsError(reply) && reply.text.starts_with("WRONGTYPE") ? 1 : 0;
      });
  EXPECT_GT(wrong_types, 100);
  int of_collections = 0;
  for (const auto& [name, counts] : seen) {
    const CommandGroup group = model::FindCommand(name)->group;
    if (group == CommandGroup::kString || group == CommandGroup::kGeneric) continue;
    ++of_collections;
    // A table is made once and found there many times.
    if (name != "table.create") {
      EXPECT_GT(counts.answers, 3 * counts.errors) << name;
    }
    EXPECT_GT(counts.answers, 0) << name;
  }
  EXPECT_EQ(of_collections, 9 + 6 + 13 + 12 + 13 + 4);  // all but DEL
}

TEST(CommandMaker, ScansShowSeveralRowsInBothOrders) {
  std::map<bool, int> with_several;
  Workload(With({{KeyType::kTable, 10}}))
      .Run(5000, [&](const model::Command& command, const Reply& reply) {
        if (command.spec->name != "table.scan" || IsError(reply) || reply.items.size() < 3) return;
        const auto& words = command.args;
        ++with_several[std::find(words.begin(), words.end(), "REVERSE") != words.end()];
      });
  EXPECT_GT(with_several[false], 100);
  EXPECT_GT(with_several[true], 100);
}

TEST(CommandMaker, AListIsShortAndSeldomEmpty) {
  std::vector<size_t> lengths;
  Workload(With({{KeyType::kList, 10}}))
      .Run(5000, [&](const model::Command& command, const Reply& reply) {
        if (command.spec->name == "llen" && !IsError(reply)) {
          lengths.push_back(static_cast<size_t>(reply.integer));
        }
      });
  std::sort(lengths.begin(), lengths.end());
  ASSERT_GT(lengths.size(), 100u);
  EXPECT_GE(lengths[lengths.size() / 2], 2u);
  EXPECT_LE(lengths.back(), 30u);
}

TEST(CommandMaker, AMixReplacesTheCommandsOfItsTypesAlone) {
  WorkloadSpec spec = With({{KeyType::kHash, 5}});
  spec.wrong_type = {};
  spec.mix = {{"hset", 3}, {"del", 1}};
  std::map<std::string_view, int> seen;
  Workload(spec).Run(
      2000, [&](const model::Command& command, const Reply&) { ++seen[command.spec->name]; });
  EXPECT_EQ(seen.count("hget"), 0u);
  EXPECT_GT(seen["hset"], 2 * seen["del"]);
  EXPECT_GT(seen["get"], 100);
}

// So that the checker can follow all the states that a hash may be in.
TEST(CommandMaker, AHashHasAtMostADozenFields) {
  size_t most = 0;
  Workload(With({{KeyType::kHash, 10}}))
      .Run(5000, [&](const model::Command& command, const Reply& reply) {
        if (command.spec->name == "hgetall") most = std::max(most, reply.items.size() / 2);
      });
  EXPECT_GE(most, 6u);
  EXPECT_LE(most, 12u);
}

}  // namespace
}  // namespace paxosstore::sim
