// Tests batches that an engine prepares in slices before it applies them.
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "core/base/cost.h"
#include "core/base/slices.h"
#include "tests/conformance/engine/engine_machine.h"
#include "tests/storage/lsm/lsm_fixture.h"
#include "tests/storage/main_delta/fixture.h"

namespace paxosstore {
namespace {

ElementBatch BatchThatPuts(std::string name) {
  return {false, {{ElementOp::Kind::kPut, std::move(name), "v"}}};
}

void ExpectBatchAppearsAtOnce(const EngineFixture& fixture) {
  for (const std::string written : {"other", "object"}) {
    SCOPED_TRACE(written);
    EngineMachine machine(fixture, 1);
    ASSERT_TRUE(machine.Open().ok());
    const auto has = [&](std::string_view object, std::string_view name) {
      std::string value;
      return machine.engine().Get(object, name, &value).value();
    };
    ASSERT_TRUE(machine.engine().Apply("object", EntryId(1), BatchThatPuts("a1")).ok());
    ElementBatch batch{false, {{ElementOp::Kind::kDeleteRange, "a", "b"}}};
    for (int i = 0; i < 5000; ++i)
      batch.ops.push_back({ElementOp::Kind::kPut, "n" + std::to_string(i), "v"});
    SlicedTask task([&] { machine.engine().Stage("object", EntryId(3), batch); });
    const CostMeter meter;
    ASSERT_TRUE(task.RunSlice());
    EXPECT_LT(meter.spent(), Milliseconds(2));
    ASSERT_TRUE(machine.engine().Apply(written, EntryId(2), BatchThatPuts("a2")).ok());
    while (task.RunSlice()) EXPECT_FALSE(has("object", "n0"));
    ASSERT_NE(batch.staged, nullptr);
    ASSERT_TRUE(machine.engine().Apply("object", EntryId(3), batch).ok());
    for (int starts = 0; starts < 2; ++starts) {
      EXPECT_TRUE(has("object", "n0") && has("object", "n4999"));
      EXPECT_FALSE(has("object", "a1"));
      EXPECT_EQ(has(written, "a2"), written == "other");
      ASSERT_TRUE(machine.Flush().ok());
      machine.Crash();
      ASSERT_TRUE(machine.Open().ok());
    }
  }
}

TEST(LsmStaging, ABatchAppearsAtOnceWhateverIsWrittenBetweenItsSlices) {
  ExpectBatchAppearsAtOnce(LsmFixture([](uint64_t) { return storage::LsmOptions(); }));
}

TEST(MainDeltaStaging, ABatchAppearsAtOnceWhateverIsWrittenBetweenItsSlices) {
  ExpectBatchAppearsAtOnce(storage::MainDeltaFixture(storage::MainDeltaOptions()));
}

TEST(MainDeltaStaging, AStagedBatchIsNotInsertedAgain) {
  EngineMachine machine(storage::MainDeltaFixture(storage::MainDeltaOptions()), 1);
  ASSERT_TRUE(machine.Open().ok());
  ElementBatch batch = BatchThatPuts("a");
  machine.engine().Stage("object", EntryId(1), batch);
  batch.ops[0].name = "b";  // A second insertion would add this element.
  ASSERT_TRUE(machine.engine().Apply("object", EntryId(1), batch).ok());
  EXPECT_EQ(machine.engine().stats().elements, 1u);
}

}  // namespace
}  // namespace paxosstore
