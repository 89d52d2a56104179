// The search on little histories of all commands that the reference model has, several in one
// operation too, against the judge that tries every order.
#include <gtest/gtest.h>
#include <paxsim/sim_random.h>

#include <map>
#include <set>
#include <string>

#include "core/model/command_table.h"
#include "core/model/whole_state.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/model/history/linearizability.h"
#include "sim/store/model/history/witness.h"
#include "tests/nightly/nightly.h"
#include "tests/sim/store/history/brute_force.h"
#include "tests/sim/store/history/history_builder.h"

namespace paxosstore::sim {
namespace {

using model::Reply;

// Draws examples of each command from the grammar, for the keys k and j. It leaves out forms that
// are not a whole command, and the one whose effects the model cannot list without a reply.
std::map<std::string_view, std::vector<model::Command>> DrawExamples() {
  std::map<std::string_view, std::vector<model::Command>> examples;
  RandomStream random(1, nullptr);
  const Occurrence at{.key = "k", .other_key = "j", .unique = "v1;", .sizes = {.elements = 2}};
  for (size_t i = 0; i < 50 * model::kKeyTypes; ++i) {
    for (const CommandForm* form : FormsFor(static_cast<model::KeyType>(i % model::kKeyTypes))) {
      if (form->note == "prefix" || form->name == "xadd/clock") continue;
      const auto command =
          std::get<model::Command>(model::ParseCommand(DrawCommand(*form, at, random).words));
      examples[command.spec->name].push_back(command);
    }
  }
  return examples;
}

// Whole operations that happen one after the other, each at some moment of its span; some have no
// answer, of which some did nothing, and some certainly were not done.
class Drawing {
 public:
  explicit Drawing(uint64_t seed) : random_(SubSeed(seed, "commands"), nullptr) {
    // A few commands a history: only then do they meet.
    for (int i = 0; i < 3; ++i) commands_.push_back(AnyCommand());
    commands_.push_back(MakeCommand("GET k"));
    commands_.push_back(MakeCommand(random_.Below(2) == 0 ? "SET k 1" : "SET k a"));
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
  model::Command AnyCommand() {
    static const auto kExamples = DrawExamples();
    const auto named =
        std::next(kExamples.begin(), static_cast<ptrdiff_t>(random_.Below(kExamples.size())));
    return named->second[random_.Below(named->second.size())];
  }

  void Add(uint64_t start, uint64_t end) {
    Operation operation;
    operation.client = ClientId(operations_.size());
    operation.sequence = 1;
    operation.start = start;
    const uint64_t commands = random_.Below(4) == 0 ? 2 + random_.Below(2) : 1;
    for (uint64_t i = 0; i < commands; ++i) {
      operation.commands.push_back(commands_[random_.Below(commands_.size())]);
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
  std::vector<model::Command> commands_;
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
  constexpr uint64_t kHistories = 50'000;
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
    for (const model::CommandSpec& spec : model::AllCommands()) {
      if (spec.name.starts_with("evalsha") || spec.name == "eval_ro") continue;
      EXPECT_TRUE(those.answered.contains(spec.name) && those.unanswered.contains(spec.name))
          << spec.name << " " << linearizable;
    }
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

}  // namespace
}  // namespace paxosstore::sim
