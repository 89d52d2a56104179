// Debian's redis-server checks the simulator's reference model. Both get the commands of simulated
// clients, and the model must accept each reply of Redis and reject a changed one.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/sim_executor.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_join.h"
#include "core/model/command_table.h"
#include "net/resp/reply_parser.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/model/reference/reference.h"
#include "tests/differential/redis_process.h"
#include "tests/sim/store/workload/every_form.h"

namespace paxosstore::sim {
namespace {

// Every form of the workload that Redis 7.0 has, on keys of every type but tables.
WorkloadSpec EverythingOfRedis(const Sizes& sizes) {
  WorkloadSpec spec;
  spec.objects = 10;
  spec.tagged_of_ten = 7;
  spec.of_ten = {0, 1, 0, 2, 2, 2, 1};
  spec.wrong_type = {1, 20};
  spec.sizes = sizes;
  spec.unusual_arguments = {1, 5};
  spec.mix =
      MixOfEveryForm({"set/handover", "delifeq", "delex", "eval/undone", "dump", "restore",
                      "restore/expiring", "object", "memory", "sscan", "sscan/special", "zscan"});
  std::erase_if(spec.mix, [](const CommandWeight& one) {
    return FindForm(one.command)->section == "any type: scripts";
  });
  return spec;
}

// Returns true if the model follows the store where Redis 7.0 differs or specifies nothing.
bool DiffersInRedis(std::string line, const reference::State& state) {
  static const testing::Matcher<std::string> kDiffers = testing::ContainsRegex(
      " seed|setseen|rank .*withscore( |$)|"  // Only the store has these options.
      "argv.* (b[lrz]|xread.* block)|"        // Redis refuses blocking commands in scripts.
      " ~ |sort.* (nosort|alpha|by [^{])|"    // These depend on Redis's encodings and locale.
      "xinfo (consumers|.* full)|"            // In Redis, an empty read updates the seen time.
      "bitcount.* -.* -.* ([^b]|$)|"          // Redis ignores the unit of an empty range.
      "(xadd|xsetid) .*-18446744073709551615|maxdeletedid 0");
  absl::AsciiStrToLower(&line);
  for (const auto& [key, entry] : state) {
    // Redis 7.0 trusts a group's counter again once the deleted entries are before the first one.
    const auto* const stream = std::get_if<reference::StreamValue>(entry.value.get());
    if (stream != nullptr && stream->deleted != reference::StreamValue::Id() &&
        line.find("xinfo groups") != line.npos)
      return true;
    const auto* const set = std::get_if<reference::SortedSet>(entry.value.get());
    if (set == nullptr || line.find("lex") == line.npos) continue;
    for (const auto& [member, score] : *set) {
      if (score != set->begin()->second) return true;
    }
  }
  return kDiffers.Matches(line);
}

class ReferenceModelAndRedis : public testing::Test {
 protected:
  // Redis has no option SEED, and the absolute times of the workload count from the simulator's
  // start.
  static Argv ForRedis(const model::Command& command) {
    Argv args = command.args;
    if (args.size() > 2 && args[args.size() - 2] == "SEED") args.resize(args.size() - 2);
    const std::string simulated = std::to_string(SimClock::kWallStart.ms).substr(0, 7);
    for (std::string& arg : args) {
      if (!arg.starts_with(simulated) || arg.size() > 13) continue;
      const int64_t shift_ms = WallMs() - SimClock::kWallStart.ms - 4000;
      arg = std::to_string(std::stoll(arg) + (arg.size() > 10 ? shift_ms : shift_ms / 1000));
    }
    return args;
  }

  // Inside a transaction, a blocking command answers at once.
  model::Reply AskRedis(std::string_view name, Argv argv) {
    argv.emplace(argv.begin(), name);
    const std::string bytes =
        redis_.Ask(ToRequest({"MULTI"}) + ToRequest(argv) + ToRequest({"EXEC"}), 3);
    std::string_view last = SplitReplies(bytes).back();
    model::Reply reply;
    EXPECT_EQ(net::ReplyParser().Next(last, reply), net::ParseStatus::kDone);
    return reply.items.empty() ? reply : reply.items[0];
  }

  void Compare(const model::Command& command, reference::Possibilities* object) {
    const Argv args = ForRedis(command);
    const std::string line =
        std::string(command.spec->name) + " " + absl::CEscape(absl::StrJoin(args, " "));
    if (DiffersInRedis(line, object->states[0])) return;
    // The bounds come from the clock, so they hold however slow the machine is.
    const int64_t before = WallMs();
    std::vector<model::Reply> replies = {AskRedis(command.spec->name, args)};
    const int64_t after = WallMs();
    const reference::Step step{{{command.spec->name, args}},
                               &replies,
                               reference::Transport::kResp3,
                               {before - 1, after + 1, before - 2, after + 1, false}};
    const reference::Possibilities old = *object;
    ASSERT_EQ(Apply(step, object), reference::Fit::kFits)
        << line << " on " << reference::InWords(old.states[0])
        << "\nRedis: " << ToString(replies[0])
        << "\nmodel: " << ToString(RightReplies(step, old)[0]);
    replies[0] = model::Reply::Array({replies[0], replies[0]});
    reference::Possibilities copy = old;
    ASSERT_EQ(Apply(step, &copy), reference::Fit::kContradicts) << command.spec->name;
  }

  void Run(const Sizes& sizes, uint64_t requests) {
    redis_.Ask(ToRequest({"HELLO", "3"}), 1);
    const WorkloadSpec spec = EverythingOfRedis(sizes);
    const CommandMaker maker(&spec);
    RandomStream random(61, nullptr);
    std::vector<reference::Possibilities> objects(spec.objects);
    for (uint64_t i = 0; i < requests; ++i) {
      const uint32_t object = maker.DrawObject(random);
      for (const model::Command& command : maker.Draw(object, i, random)) {
        ASSERT_NO_FATAL_FAILURE(Compare(command, &objects[object]));
      }
    }
  }

  RedisProcess redis_;
};

TEST_F(ReferenceModelAndRedis, AgreeOnSmallCollectionsThatExpireSoon) {
  Run({.keys_per_tag = 4, .time_to_live = Milliseconds(30)}, 20'000);
}

TEST_F(ReferenceModelAndRedis, AgreeOnLargeCollections) {
  Run({.name_bytes = 70, .value_bytes = 100, .elements = 200, .keys_per_tag = 3}, 5000);
}

}  // namespace
}  // namespace paxosstore::sim
