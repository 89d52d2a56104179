// Log-and-object: earlier chosen entries are held for as long as an engine may need them.
#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <vector>

#include "tests/storage/machine.h"

namespace paxosstore::storage {
namespace {

using Elements = Value::Elements;

ValuePtr Of(uint64_t entry, Elements elements) {
  return MakeElementsValue(entry, "effects of " + std::to_string(entry), elements);
}

std::vector<uint64_t> Held(Machine& machine) {
  std::vector<uint64_t> held;
  for (EntryId entry : machine.store().HeldEntries("o")) held.push_back(entry.value());
  return held;
}

void WriteChosen(Machine& machine, uint64_t entry, Elements elements) {
  ASSERT_TRUE(machine.WriteDurably(Chosen("o", entry, Of(entry, elements))).ok());
}

// Until the log has left every segment there was, twice over.
void GoRound(Machine& machine) {
  for (uint64_t i = 1; i <= 600; ++i) {
    const uint64_t entry = machine.store().Load("hot")->chosen.value() + 1;
    ASSERT_TRUE(
        machine.WriteDurably(Chosen("hot", entry, MakeValue(i, std::string(200, 'h')))).ok());
  }
}

TEST(KeptEntries, StayThroughCleaningAndCrashesUntilReleased) {
  Machine machine(1);
  ASSERT_TRUE(machine.Open().ok());
  WriteChosen(machine, 1, Elements::kAll);
  for (uint64_t entry = 2; entry <= 5; ++entry) WriteChosen(machine, entry, Elements::kChanged);
  for (int round = 0; round < 3; ++round) {
    GoRound(machine);
    EXPECT_EQ(Held(machine), (std::vector<uint64_t>{1, 2, 3, 4, 5}));
    for (uint64_t entry = 1; entry <= 5; ++entry) {
      const ValuePtr value = *machine.store().LoadEntry("o", EntryId(entry));
      ASSERT_NE(value, nullptr);
      EXPECT_EQ(value->effects, "effects of " + std::to_string(entry));
    }
    machine.Crash();
    ASSERT_TRUE(machine.Open().ok());
  }
  machine.store().Release("o", EntryId(3));
  EXPECT_EQ(Held(machine), (std::vector<uint64_t>{4, 5}));
  GoRound(machine);
  machine.Crash();
  ASSERT_TRUE(machine.Open().ok());
  EXPECT_EQ(Held(machine), (std::vector<uint64_t>{4, 5}));  // nothing is left that brings 3 back
  EXPECT_EQ(*machine.store().LoadEntry("o", EntryId(3)), nullptr);
}

TEST(KeptEntries, TheNewestIsNeverReleasedButNotKeptLater) {
  Machine machine(1);
  ASSERT_TRUE(machine.Open().ok());
  WriteChosen(machine, 1, Elements::kAll);
  WriteChosen(machine, 2, Elements::kChanged);
  machine.store().Release("o", EntryId(9));
  EXPECT_EQ(Held(machine), (std::vector<uint64_t>{2}));
  WriteChosen(machine, 3, Elements::kChanged);
  EXPECT_EQ(Held(machine), (std::vector<uint64_t>{3}));
  WriteChosen(machine, 4, Elements::kChanged);  // 3 was not among those released
  EXPECT_EQ(Held(machine), (std::vector<uint64_t>{3, 4}));
}

TEST(KeptEntries, AnObjectWithoutElementsHoldsItsNewestOnly) {
  Machine machine(1);
  ASSERT_TRUE(machine.Open().ok());
  EXPECT_TRUE(Held(machine).empty());
  for (uint64_t entry = 1; entry <= 3; ++entry) WriteChosen(machine, entry, Elements::kNone);
  EXPECT_EQ(Held(machine), (std::vector<uint64_t>{3}));
  EXPECT_EQ(*machine.store().LoadEntry("o", EntryId(2)), nullptr);
  EXPECT_EQ(*machine.store().LoadEntry("o", EntryId(4)), nullptr);
  EXPECT_EQ(*machine.store().LoadEntry("o", EntryId(0)), nullptr);
}

TEST(KeptEntries, ABarrierIsPassedOnceWhatWasWrittenIsDurable) {
  Machine machine(1);
  ASSERT_TRUE(machine.Open().ok());
  std::vector<int> order;
  machine.store().Barrier([&](const absl::Status& s) { order.push_back(s.ok() ? 0 : -1); });
  machine.store().Write(Chosen("o", 1, Of(1, Elements::kAll)),
                        [&](const absl::Status&) { order.push_back(1); });
  machine.store().Barrier([&](const absl::Status& s) { order.push_back(s.ok() ? 2 : -1); });
  EXPECT_TRUE(order.empty());
  machine.RunAll();
  EXPECT_EQ(order, (std::vector<int>{0, 1, 2}));
  machine.disk().FailNextSyncs(1);
  machine.store().Write(Chosen("o", 2, Of(2, Elements::kChanged)), Done());
  std::optional<absl::Status> told;
  machine.store().Barrier([&](const absl::Status& s) { told = s; });
  machine.RunAll();
  ASSERT_TRUE(told.has_value());
  EXPECT_FALSE(told->ok());
  machine.store().Barrier([&](const absl::Status& s) { EXPECT_EQ(s, *told); });
  machine.RunAll();
}

// --- Every short history of one object, beside what the contract says.

struct Model {
  uint64_t chosen = 0;
  Elements pending = Elements::kNone;
  bool has_pending = false;
  std::map<uint64_t, bool> earlier;  // held for sure; false: may be back after a restart
  bool newest_released = false;

  void Choose(uint64_t entry, Elements elements) {
    if (elements != Elements::kChanged) {
      earlier.clear();
    } else if (chosen > 0) {
      earlier[chosen] = !newest_released;
    }
    chosen = entry;
    newest_released = has_pending = false;
  }
  void Release(uint64_t upto) {
    for (auto& [entry, held] : earlier) held = held && entry > upto;
    newest_released = newest_released || upto >= chosen;
  }
};

constexpr int kSteps = 9;

void Step(int step, Machine& machine, Model& model) {
  EntryStore& store = machine.store();
  const uint64_t next = model.chosen + 1;
  const auto elements = static_cast<Elements>(step % 3);
  if (step < 3) {
    store.Write(Chosen("o", next, Of(next, elements)), Done());
    model.Choose(next, elements);
  } else if (step < 6) {
    const bool promote = model.has_pending;
    if (promote) model.Choose(next, model.pending);
    const uint64_t entry = model.chosen + 1;
    store.Write(Accept("o", entry, kBallot, Of(entry, elements), promote), Done());
    model.pending = elements;
    model.has_pending = true;
  } else if (step < 8) {
    const uint64_t upto =
        step == 6 ? model.chosen : model.chosen - std::min<uint64_t>(model.chosen, 1);
    store.Release("o", EntryId(upto));
    model.Release(upto);
  } else {
    machine.RunAll();
    machine.KillProcess();
    ASSERT_TRUE(machine.Open().ok());
    for (auto& [entry, held] : model.earlier) held = true;  // nothing was cleaned
    model.newest_released = false;
  }
}

void ExpectHeld(Machine& machine, const Model& model, const std::string& steps) {
  std::vector<uint64_t> expected;
  for (const auto& [entry, held] : model.earlier) {
    if (held) expected.push_back(entry);
  }
  if (model.chosen > 0) expected.push_back(model.chosen);
  ASSERT_EQ(Held(machine), expected) << steps;
  for (const uint64_t entry : expected) {
    const absl::StatusOr<ValuePtr> value = machine.store().LoadEntry("o", EntryId(entry));
    ASSERT_TRUE(value.ok() && *value != nullptr) << steps;
    ASSERT_EQ((*value)->id.number, entry) << steps;
  }
}

TEST(KeptEntries, EveryShortHistoryHoldsWhatTheContractSays) {
  constexpr int kLength = 4;
  int histories = 1;
  for (int i = 0; i < kLength; ++i) histories *= kSteps;
  for (int history = 0; history < histories; ++history) {
    Machine machine(1);
    ASSERT_TRUE(machine.Open().ok());
    Model model;
    std::string steps;
    for (int i = 0, rest = history; i < kLength; ++i, rest /= kSteps) {
      steps += std::to_string(rest % kSteps) + " ";
      Step(rest % kSteps, machine, model);
      ExpectHeld(machine, model, steps);
      if (HasFatalFailure()) return;
    }
    Step(8, machine, model);
    ExpectHeld(machine, model, steps + "restart");
    if (HasFatalFailure()) return;
  }
}

// If this took quadratic time, it would take many minutes.
TEST(KeptEntries, ALogFullOfThemIsReplayed) {
  constexpr uint64_t kEntries = 600'000;
  Machine machine(1, StoreOptions());
  ASSERT_TRUE(machine.Open().ok());
  for (uint64_t entry = 1; entry <= kEntries; ++entry) {
    machine.store().Write(Chosen("o", entry, Of(entry, Elements::kChanged)), Done());
    machine.store().Release("o", EntryId(entry));
    if (entry % 10'000 == 0) machine.RunAll();
  }
  machine.Crash();
  ASSERT_TRUE(machine.Open().ok());
  EXPECT_EQ(Held(machine).size(), kEntries);
}

}  // namespace
}  // namespace paxosstore::storage
