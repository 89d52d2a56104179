// Each test changes a real store without the knowledge of its shadow, as a bug in the store would,
// or uses the stores in a way that a shard must not.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <paxsim/sim_executor.h>

#include <memory>
#include <string>

#include "sim/store/oracles/probe/engine_probe.h"
#include "sim/store/oracles/shadow/store_shadow.h"
#include "sim/store/shards/small_engines.h"
#include "storage/stores.h"

namespace paxosstore::sim {
namespace {

using testing::HasSubstr;

ElementBatch PutOf(std::string name, std::string value) {
  return {false, {{ElementOp::Kind::kPut, std::move(name), std::move(value)}}};
}

EntryRecord ChosenWithElements(uint64_t entry, std::string object = "k") {
  auto value = std::make_shared<Value>();
  value->id = {NodeId(1), Incarnation(1), entry};
  value->live_keys = 1;
  value->elements = entry == 1 ? Value::Elements::kAll : Value::Elements::kChanged;
  EntryRecord record;
  record.kind = EntryRecord::Kind::kChosen;
  record.object = std::move(object);
  record.entry = EntryId(entry);
  record.value = std::move(value);
  return record;
}

class Shadows : public testing::Test {
 protected:
  Shadows() { Open(); }

  void Open() {
    executor_ = std::make_unique<SimExecutor>(&queue_, actor_, nullptr);
    mounted_ = disk_.Mount();
    storage::StoreOptions options;
    options.segment_bytes = 16 << 10;
    real_ = *storage::OpenStores(mounted_.get(), executor_.get(), options, SmallEngines(), {},
                                 [](const absl::Status& status) { CHECK(status.ok()); });
    RunAll();
    checked_ = shadow_.Wrap(real_.entries.get(), real_.engine.get(), executor_.get());
  }
  void Restart() {
    queue_.Kill(actor_);
    checked_.reset();
    real_.engine.reset();
    real_.entries.reset();
    disk_.Crash();
    Open();
  }
  void RunAll() {
    while (queue_.RunOne()) {
    }
  }
  void Flush(StorageEngine& engine) {
    engine.Flush([](const absl::Status&) {});
    RunAll();
  }
  // Gives the real engine `given`, and tells the shadow that it was given `told`.
  void ApplyAnother(uint64_t entry, const ElementBatch& told, const ElementBatch& given) {
    ASSERT_TRUE(engine().Apply("k", EntryId(entry), told).ok());
    ASSERT_TRUE(real_.engine->Drop("k").ok());
    ASSERT_TRUE(real_.engine->Apply("k", EntryId(entry), given).ok());
  }
  StorageEngine& engine() { return *checked_->engine; }
  EntryStore& log() { return *checked_->entries; }
  std::string Verdict() const {
    return judge_.failed() ? judge_.failure()->oracle + ": " + judge_.failure()->what : "";
  }

  DeterminismHash hash_;
  EventQueue queue_{&hash_};
  const ActorId actor_ = queue_.AddActor("n1");
  Decisions decisions_{1, &hash_};
  DiskModel disk_{&queue_, actor_, &decisions_};
  Judge judge_{[] { return Moment(); }};
  StoreShadow::Digests digests_;
  StoreShadow shadow_{{"n1", &judge_, &disk_, &digests_, 0, 1, [](std::string_view) {}}};
  std::unique_ptr<SimExecutor> executor_;
  std::unique_ptr<SimDisk> mounted_;
  storage::Stores real_;
  std::unique_ptr<CheckedStores> checked_;
};

TEST_F(Shadows, ACrashMayUndoWhatWasNotDurable) {
  log().Write(ChosenWithElements(1), [](const absl::Status&) {});
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  Flush(engine());
  log().Write(ChosenWithElements(2), Done());
  ASSERT_TRUE(engine().Apply("k", EntryId(2), PutOf("b", "2")).ok());
  Restart();
  EXPECT_EQ(log().Load("k")->chosen, EntryId(1));
  EXPECT_EQ(engine().Applied("k"), EntryId(1));
  RandomStream random(1, nullptr);
  ReadObject(engine(), "k", random);
  EXPECT_EQ(Verdict(), "");
}

TEST_F(Shadows, AGetOfAWrongValueFails) {
  ApplyAnother(1, PutOf("a", "right"), PutOf("a", "wrong"));
  std::string value;
  engine().Get("k", "a", &value).IgnoreError();
  EXPECT_THAT(Verdict(), HasSubstr("is \"wrong\" instead of \"right\""));
}

TEST_F(Shadows, ACursorThatSkipsAnElementFails) {
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  ApplyAnother(2, PutOf("b", "2"), PutOf("b", "2"));
  const std::unique_ptr<ElementView> view = engine().Snapshot("k");
  const std::unique_ptr<ElementCursor> cursor = view->NewCursor();
  cursor->SeekToLast();
  EXPECT_EQ(Verdict(), "");
  cursor->Previous();
  EXPECT_THAT(Verdict(), HasSubstr("Previous leads to the end"));
}

TEST_F(Shadows, AnImageWithoutAnElementFails) {
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  ApplyAnother(2, PutOf("b", "2"), PutOf("b", "2"));
  engine().ReadChanges("k", EntryId(), "", 1000).IgnoreError();
  EXPECT_THAT(Verdict(), HasSubstr("lacks \"a\""));
}

TEST_F(Shadows, OnlyDamageExcusesALostObject) {
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  ASSERT_TRUE(engine().Apply("l", EntryId(1), PutOf("a", "1")).ok());
  ASSERT_TRUE(real_.engine->Drop("k").ok());
  engine().Applied("k");
  EXPECT_THAT(Verdict(), HasSubstr("has nothing instead of entry 1"));

  judge_ = Judge([] { return Moment(); });
  ASSERT_TRUE(disk_.FlipBit("log-000001", 9000, 0).ok());
  ASSERT_TRUE(real_.engine->Drop("l").ok());
  engine().Applied("l");
  EXPECT_EQ(Verdict(), "");
}

TEST_F(Shadows, ARestartBeforeWhatWasReportedDurableFails) {
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  shadow_.OnLogDurable(ChosenWithElements(1), 1);
  shadow_.OnEngineDurable("k", EntryId(1));
  EXPECT_EQ(Verdict(), "");
  Restart();
  EXPECT_THAT(Verdict(), HasSubstr("finds nothing, but entry 1 was durable"));
}

TEST_F(Shadows, AnEngineMustNotBeAheadOfTheLog) {
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  shadow_.OnEngineDurable("k", EntryId(1));
  EXPECT_THAT(Verdict(), HasSubstr("not yet durable in the log"));
}

TEST_F(Shadows, TheLogMustNotReleaseWhatTheEngineMayLose) {
  log().Write(ChosenWithElements(1), Done());
  log().Release("k", EntryId(1));
  EXPECT_THAT(Verdict(), HasSubstr("not yet durable in the engine"));
}

TEST_F(Shadows, TheNewestElementsMustNotBeDropped) {
  log().Write(ChosenWithElements(1), Done());
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  ASSERT_TRUE(engine().Drop("k").ok());
  EXPECT_THAT(Verdict(), HasSubstr("drops the elements of entry 1"));
}

TEST_F(Shadows, TheSameEntryMustLeadToTheSameElements) {
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "1")).ok());
  ASSERT_TRUE(engine().Drop("k").ok());
  ASSERT_TRUE(engine().Apply("k", EntryId(1), PutOf("a", "2")).ok());
  EXPECT_THAT(Verdict(), HasSubstr("elements agree"));
}

TEST_F(Shadows, ALoadOfAnotherStateFails) {
  log().Write(ChosenWithElements(1), Done());
  real_.entries->Write(ChosenWithElements(2), Done());
  log().Load("k").IgnoreError();
  EXPECT_THAT(Verdict(), HasSubstr("differs from the written one"));
}

TEST_F(Shadows, AnEntryThatWasNotReleasedMustBeHeld) {
  for (uint64_t entry = 1; entry <= 3; ++entry) log().Write(ChosenWithElements(entry), Done());
  EXPECT_EQ(log().HeldEntries("k").size(), 3u);
  real_.entries->Release("k", EntryId(1));
  log().HeldEntries("k");
  EXPECT_THAT(Verdict(), HasSubstr("entry 1 is gone"));
}

TEST_F(Shadows, AnObjectThatNobodyWroteIsFoundInTheListings) {
  real_.entries->Write(ChosenWithElements(1, "stranger"), Done());
  for (uint64_t entry = 1; entry <= 50; ++entry) log().Write(ChosenWithElements(entry), Done());
  EXPECT_THAT(Verdict(), HasSubstr("the counts are wrong"));
}

TEST(EngineSpace, FilesThatNoEngineRemovesAreFound) {
  std::string failed;
  const ShadowContext context{
      [&failed](const char* oracle, const std::string&) { failed = oracle; }, [] { return false; }};
  DiskImage image;
  ProbeEngineSpace(image, SmallEngines(), EngineShadow(), context);
  EXPECT_EQ(failed, "");
  for (const char* name : {"lsm-forgotten-a", "lsm-forgotten-b"}) {
    image[name] = std::make_shared<ImageFile>(nullptr, 10'000);
  }
  ProbeEngineSpace(image, SmallEngines(), EngineShadow(), context);
  EXPECT_EQ(failed, kSpaceGivenBackName);
}

}  // namespace
}  // namespace paxosstore::sim
