// Removed elements do not keep costing time, in any engine. The tests count visited entries.
#include <gtest/gtest.h>

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/base/check.h"
#include "core/base/imports.h"
#include "core/model/command.h"
#include "core/model/key_table.h"
#include "storage/engines/engine_set.h"
#include "tests/conformance/engine/bitcask_fixture.h"
#include "tests/conformance/engine/engine_machine.h"
#include "tests/core/elements/map_view.h"
#include "tests/storage/lsm/lsm_fixture.h"
#include "tests/storage/main_delta/fixture.h"

namespace paxosstore::storage {
namespace {

// Opens all three engines with their default options. Objects go to the one of this kind.
EngineFixture EngineSetFixture(EngineKind kind) {
  return {"set",
          [kind](Disk* disk, Executor* executor, EngineHooks,
                 uint64_t) -> absl::StatusOr<std::unique_ptr<StorageEngine>> {
            EngineSet::Engines engines = {*BitcaskEngine::Open(disk, executor, {}, {}),
                                          *LsmEngine::Open(disk, executor, {}, {}),
                                          *MainDeltaEngine::Open(disk, executor, {}, {})};
            return std::make_unique<EngineSet>(std::move(engines), std::vector<EngineRule>(), kind);
          }};
}

// One object in an engine that is never started, so that no merge drops a removed element.
class StoredObject {
 public:
  explicit StoredObject(EngineKind kind) : machine_(EngineSetFixture(kind), 1) {
    CHECK(machine_.Open().ok());
    Apply({});
  }

  EngineSet& engine() { return static_cast<EngineSet&>(machine_.engine()); }
  void Apply(const ElementBatch& batch) {
    CHECK(engine().Apply("o", engine().Applied("o").Next(), batch).ok());
  }

  // Runs commands that are separated by ';', with `number` in place of '#'. Returns how many
  // entries the engine has visited.
  uint64_t Run(const std::string& commands, int number = 0) {
    const uint64_t before = engine().entries_visited();
    const std::string text = absl::StrReplaceAll(commands, {{"#", std::to_string(number)}});
    for (const auto& line : absl::StrSplit(text, ';', absl::SkipEmpty())) {
      Apply(EffectsOf(absl::StrSplit(line, ' ', absl::SkipEmpty())));
    }
    return engine().entries_visited() - before;
  }

 private:
  ElementBatch EffectsOf(std::vector<std::string> argv) {
    const std::unique_ptr<ElementView> view = engine().Snapshot("o");
    ElementOverlay elements(view.get());
    const auto command = std::get<model::Command>(model::ParseCommand(std::move(argv)));
    const model::Reply reply = Evaluate(command, state_, elements).reply;
    EXPECT_NE(reply.kind, model::Reply::Kind::kError) << reply.text;
    if (state_.keys.size() > 1) MoveKeysToElements(state_, elements);
    return elements.Batch();
  }

  EngineMachine machine_;
  model::ObjectState state_;
};

struct Churn {
  std::string setup;
  std::string add_and_remove;
  std::string read;
};

std::vector<Churn> ChurnOfEveryType() {
  return {
      {"ZADD k 1e9 last", "ZADD k # m#; ZREM k m#", "ZRANGEBYSCORE k -inf 1e10 LIMIT 0 1"},
      {"ZADD k 0 first", "ZADD k # m#; ZPOPMAX k", "ZREVRANGEBYSCORE k inf 0 LIMIT 0 1; ZSCAN k 0"},
      {"HSET k z 1", "HSET k f# 1; HDEL k f#", "HGETALL k"},
      {"SADD k stays", "SADD k m#; SREM k m#", "SMEMBERS k; SRANDMEMBER k"},
      {"RPUSH k a", "RPUSH k #; LPOP k", "LRANGE k 0 -1; LPOS k none RANK -1"},
      {"XADD k 0-1 f v", "XADD k #-1 f v; XTRIM k MAXLEN 1", "XRANGE k - +; XREVRANGE k + -"},
      {"XGROUP CREATE k g 0 MKSTREAM",
       "XADD k #-1 f v; XREADGROUP GROUP g c STREAMS k >; XACK k g #-1",
       "XPENDING k g - + 10; XREADGROUP GROUP g c STREAMS k 0"},
      {"TABLE.CREATE k id INT64 KEY", "TABLE.UPSERT k id #; TABLE.DELETE k #", "TABLE.SCAN k"},
      // A change of an expiry time reads the first entry of the index of expiry times.
      {"MSET {o}a 1 {o}b 1", "SET {o}k# v PXAT #; DEL {o}k#", "EXPIRE {o}a 100; PERSIST {o}a"},
  };
}

class RemovedElements : public testing::TestWithParam<EngineKind> {};

TEST_P(RemovedElements, DoNotMakeReadsOfAnyTypeSlower) {
  constexpr int kRounds = 300;
  for (const Churn& churn : ChurnOfEveryType()) {
    StoredObject object(GetParam());
    object.Run(churn.setup);
    uint64_t visited[4] = {};
    for (int i = 0; i < 4 * kRounds; ++i) {
      visited[i / kRounds] += object.Run(churn.add_and_remove, i + 1) + object.Run(churn.read);
    }
    // A cost in proportion to the removals would make the last quarter 7 times the first.
    EXPECT_LE(visited[3], 2 * visited[0]) << churn.read;
  }
}

TEST_P(RemovedElements, AreVisitedOnce) {
  StoredObject object(GetParam());
  object.Run("HSET k z 1");
  for (int i = 0; i < 1000; ++i) object.Run("HSET k f# 1; HDEL k f#", i);
  EXPECT_GT(object.Run("HGETALL k"), 1000u) << "the engine has to show what it skips";
  EXPECT_LT(object.Run("HGETALL k"), 20u);
  object.Run("HSET k f5 1; HDEL k f5");
  EXPECT_LT(object.Run("HGETALL k"), 20u) << "an element that came and went has split the run";
}

void ExpectShows(const ElementView& view, const ElementMap& expected, const std::string& from) {
  const std::unique_ptr<ElementCursor> cursor = view.NewCursor();
  ElementMap seen;
  for (cursor->Seek(from); cursor->Valid(); cursor->Next()) {
    seen.emplace(cursor->name(), cursor->value());
  }
  for (cursor->SeekBack(from); cursor->Valid(); cursor->Previous()) {
    seen.emplace(cursor->name(), cursor->value());
  }
  ASSERT_EQ(seen, expected);
}

TEST_P(RemovedElements, NeverHideALiveElementFromAnySnapshot) {
  StoredObject object(GetParam());
  uint64_t random = 1;
  const auto below = [&](uint64_t bound) { return (random = MixSeed(random)) % bound; };
  const auto name = [&] { return std::to_string(100 + below(100)); };
  ElementMap elements;
  std::deque<std::pair<std::unique_ptr<ElementView>, ElementMap>> snapshots;
  for (int step = 0; step < 2000; ++step) {
    ElementBatch batch{below(200) == 0, {{ElementOp::Kind::kPut, name(), std::to_string(step)}}};
    for (int i = 0; i < 8; ++i) batch.ops.push_back({ElementOp::Kind::kDelete, name(), {}});
    if (below(10) == 0) batch.ops.push_back({ElementOp::Kind::kDeleteRange, name(), name()});
    object.Apply(batch);
    ApplyTo(batch, elements);
    snapshots.emplace_back(object.engine().Snapshot("o"), elements);
    for (const auto& [view, expected] : snapshots) {
      ASSERT_NO_FATAL_FAILURE(ExpectShows(*view, expected, name())) << "step " << step;
    }
    if (below(4) == 0) snapshots.clear();
  }
}

INSTANTIATE_TEST_SUITE_P(Engines, RemovedElements,
                         testing::Values(EngineKind::kBitcask, EngineKind::kLsm,
                                         EngineKind::kMainDelta),
                         [](const auto& test) { return std::string(ToString(test.param)); });

}  // namespace
}  // namespace paxosstore::storage
