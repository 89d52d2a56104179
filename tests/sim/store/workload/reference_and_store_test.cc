// The reference model judges the replies of core/model to random commands from the grammar. It must
// accept them, also if it knows the time only roughly or sees no reply, and reject changed ones.
#include <gtest/gtest.h>

#include "absl/strings/str_split.h"
#include "core/model/command_table.h"
#include "core/model/sources.h"
#include "core/model/whole_state.h"
#include "sim/store/model/reference/reference.h"
#include "tests/sim/store/workload/every_form.h"

namespace paxosstore::sim {
namespace {

using model::Reply;
using reference::Fit;

// The rounds after these send long transactions, whose commands are edited at random.
constexpr uint32_t kUsualRounds = 350;

// Returns true if a replica would let the command wait without evaluating it.
bool WouldWait(const model::Command& command, model::WholeState& store) {
  if (!command.WaitMs().has_value()) return false;
  const Reply levels = Evaluate(model::LevelsOf(SourcesOf(command)), store).reply;
  return std::ranges::all_of(levels.items,
                             [](const Reply& level) { return ParseLevel(level).count == 0; });
}

class ReferenceAndStore : public testing::Test {
 protected:
  struct Changes {
    uint64_t made = 0, rejected = 0;
  };

  // Sends requests to one object, most of whose keys have the type that `round` selects.
  void RunRound(uint32_t round) {
    WorkloadSpec spec;
    spec.objects = 2;
    spec.tagged_of_ten = 10;
    spec.of_ten = {};
    spec.of_ten[round % model::kKeyTypes] = 10;
    spec.wrong_type = {round % 3 == 0 ? 1u : 0u, 30};
    spec.sizes = {.name_bytes = round % 11 == 0 ? 130u : 0u,
                  .value_bytes = round % 11 == 0 ? 100u : 0u,
                  .elements = round % 13 == 0 ? 300u : 8u,
                  .time_to_live = Milliseconds(100)};
    spec.unusual_arguments = {1, 4};
    if (round >= kUsualRounds) spec.transaction_length = 8;
    spec.mix = MixOfEveryForm();
    // Without some of the commands, values live longer.
    std::erase_if(spec.mix, [&](const CommandWeight& one) {
      return one.weight <= 4 && random_.Below(3) == 0;
    });
    const CommandMaker maker(&spec);
    model::WholeState store;
    reference::Possibilities object;
    for (uint32_t i = 0; i < 300; ++i) {
      // The clock may go back by 2 ms, as it does from one node to another.
      const int64_t latest = 1'704'067'200'000 + i;
      const bool unknown = random_.Below(20) == 0;
      const int64_t now = store.head.stamp_ms =
          unknown ? model::kNoTime : latest - static_cast<int64_t>(random_.Below(3));
      const int64_t blur = round % 5 == 0 ? 10 : 0;
      for (const model::Command& command : maker.Draw(round % 2, i, random_)) {
        const bool waits = WouldWait(command, store);
        const std::vector<Reply> replies = {waits ? Reply::NullArray()
                                                  : Evaluate(command, store).reply};
        if (!Judge({{{command.spec->name, command.args}},
                    &replies,
                    reference::Transport::kDirect,
                    {now - blur, now + blur, now - blur, latest + blur, unknown}},
                   &object))
          return;
      }
    }
  }

  bool Judge(reference::Step step, reference::Possibilities* object) {
    const reference::CommandView command = step.commands[0];
    const reference::Possibilities before = *object;
    const auto story = [&, step] {
      return std::string(command.name) + " " +
             testing::PrintToString(Words(command.args.begin(), command.args.end())) +
             "\nstore: " + ToString(step.replies->at(0)) +
             "\nmodel: " + ToString(RightReplies(step, before)[0]) +
             "\nstate: " + reference::InWords(before.states[0]);
    };
    if (!IsKnown(command) || Apply(step, object) != Fit::kFits) {
      ADD_FAILURE() << story();
      return false;
    }
    if (std::vector<Reply> changed = *step.replies; changed[0].kind != Reply::Kind::kError) {
      Change(changed[0]);
      step.replies = &changed;
      reference::Possibilities copy = before;
      ++changes_[command.name].made;
      changes_[command.name].rejected += Apply(step, &copy) == Fit::kContradicts ? 1 : 0;
    }
    // The reply of PEXPIRETIME narrows a deadline. Other replies only select among the outcomes.
    const auto expires = [](const auto& key) { return key.second.deadline.has_value(); };
    if (before.states.size() > 1 || std::ranges::any_of(before.states[0], expires)) return true;
    step.replies = nullptr;
    reference::Possibilities unanswered = before;
    const bool listed = Apply(step, &unanswered) != Fit::kUndecidable;
    EXPECT_TRUE(MayBranch(command) || (listed && unanswered == *object)) << story();
    EXPECT_TRUE(!listed || std::ranges::includes(unanswered.states, object->states)) << story();
    return true;
  }

  // Makes one small change anywhere in `reply`.
  void Change(Reply& reply) {
    if (!reply.items.empty()) {
      random_.Below(4) == 0 ? reply.items.pop_back()
                            : Change(reply.items[random_.Below(reply.items.size())]);
    } else if (reply.kind == Reply::Kind::kInteger) {
      reply.integer ^= 1;
    } else if (!reply.text.empty()) {
      reply.text.insert(0, "7");
    } else {
      reply = Reply::Integer(0);
    }
  }

  RandomStream random_{61, nullptr};
  std::map<std::string_view, Changes> changes_;
};

TEST_F(ReferenceAndStore, AgreeOnEveryDataCommand) {
  for (uint32_t round = 0; round < kUsualRounds + 28; ++round) RunRound(round);
  for (const model::CommandSpec& spec : model::AllCommands()) {
    SCOPED_TRACE(spec.name);
    EXPECT_EQ(reference::MayWrite(spec.name), (spec.flags & model::kFlagWrite) != 0);
    // Only a node knows scripts by their hashes.
    if (spec.name.starts_with("evalsha")) continue;
    const Changes& changes = changes_[spec.name];
    EXPECT_GE(changes.made, 20u) << "add the command to the grammar and to the reference model";
    // A change may be right too where the time is rough, and MEMORY only estimates.
    EXPECT_GE(changes.rejected, spec.name == "memory" ? 1 : changes.made * 8 / 10);
  }
}

// Version 1.0.0 got each of the last four commands wrong.
TEST_F(ReferenceAndStore, AgreeOnDeliveriesWhileTheClockGoesBack) {
  model::WholeState store;
  reference::Possibilities object;
  int64_t& now = store.head.stamp_ms = 1000;
  for (const char* line :
       {"XADD k 1 f v", "XADD k 2 f v", "XGROUP CREATE k g 0",
        "XREADGROUP GROUP g ann COUNT 1 STREAMS k >", "XREADGROUP GROUP g ann STREAMS k 0",
        "XCLAIM k g bob 0 1", "XCLAIM k g bob 0 2 FORCE", "XCLAIM k g ann 0 1 RETRYCOUNT -1"}) {
    --now;
    for (const char* text : {line, "XINFO STREAM k FULL"}) {
      const auto command = std::get<model::Command>(model::ParseCommand(absl::StrSplit(text, ' ')));
      const std::vector<Reply> replies = {Evaluate(command, store).reply};
      ASSERT_TRUE(Judge({{{command.spec->name, command.args}},
                         &replies,
                         reference::Transport::kDirect,
                         {now, now, now, now, false}},
                        &object));
    }
  }
}

TEST_F(ReferenceAndStore, TheDeadlineZeroRemovesAKeyAlsoWithoutTheTime) {
  model::WholeState store;
  store.head.stamp_ms = model::kNoTime;
  Evaluate({model::FindCommand("set"), {"k", "v"}}, store);
  Evaluate({model::FindCommand("expireat"), {"k", "0"}}, store);
  EXPECT_EQ(InWords(store), "no key");
}

TEST_F(ReferenceAndStore, AnInvalidReadOfAStreamDoesNotWait) {
  model::WholeState store;
  Evaluate({model::FindCommand("xgroup"), {"CREATE", "k", "g", "0", "MKSTREAM"}}, store);
  const auto waits = [&](const char* line) {
    return WouldWait(std::get<model::Command>(model::ParseCommand(absl::StrSplit(line, ' '))),
                     store);
  };
  EXPECT_TRUE(waits("XREADGROUP GROUP g c BLOCK 1 STREAMS k >"));
  EXPECT_FALSE(waits("XREADGROUP GROUP g c BLOCK 1 STREAMS k $"));
  EXPECT_FALSE(waits("XREADGROUP GROUP  c BLOCK 1 STREAMS k >")) << "no group has the empty name";
  EXPECT_FALSE(waits("XREAD BLOCK 1 STREAMS k >"));
}

}  // namespace
}  // namespace paxosstore::sim
