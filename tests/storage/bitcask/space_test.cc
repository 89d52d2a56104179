// The disk space of a Bitcask engine stays in proportion to what is live, whatever is written.
#include <gtest/gtest.h>
#include <paxsim/sim_random.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "tests/conformance/engine/bitcask_fixture.h"
#include "tests/conformance/engine/engine_machine.h"

namespace paxosstore {
namespace {

using Kind = ElementOp::Kind;

constexpr uint64_t kSegment = 8 << 10;

class BitcaskSpace : public testing::Test {
 protected:
  BitcaskSpace() : machine_(BitcaskFixture([this](uint64_t) { return options_; }), 1) {
    options_.segment_bytes = kSegment;
    options_.flush_bytes = 1 << 10;
  }

  void Open() { ASSERT_TRUE(machine_.Open().ok()); }

  void Apply(const std::string& object, std::vector<ElementOp> ops) {
    const EntryId next = machine_.engine().Applied(object).Next();
    ASSERT_TRUE(machine_.engine().Apply(object, next, {false, std::move(ops)}).ok());
    if (++applied_ % 8 == 0) machine_.RunSome(40);
    if (applied_ % 64 == 0) most_ = std::max(most_, DiskBytes());
  }
  void Put(const std::string& object, uint64_t name) {
    Apply(object, {{Kind::kPut, "name-" + std::to_string(name), std::string(100, 'v')}});
  }

  // Of all files but hints; these have their share.
  uint64_t DiskBytes() {
    uint64_t bytes = 0;
    hint_bytes_ = 0;
    const std::vector<std::string> names = *machine_.mounted()->List();
    for (const std::string& name : names) {
      const uint64_t size = *(*machine_.mounted()->Open(name, OpenMode::kExisting))->Size();
      (name.starts_with("bitcask-hint-") ? hint_bytes_ : bytes) += size;
    }
    EXPECT_LE(hint_bytes_, bytes);
    return bytes;
  }

  storage::BitcaskOptions options_;
  EngineMachine machine_;
  sim::RandomStream stream_{1, nullptr};
  uint64_t applied_ = 0;
  uint64_t most_ = 0;
  uint64_t hint_bytes_ = 0;
};

TEST_F(BitcaskSpace, StaysBoundedUnderOverwrites) {
  for (const uint32_t garbage_percent : {20, 50, 80}) {
    options_.garbage_percent_max = garbage_percent;
    most_ = 0;
    Open();
    for (uint64_t i = 0; i < 20'000; ++i) {
      Put("object-" + std::to_string(stream_.Below(3)), stream_.Below(200));
    }
    const uint64_t live = machine_.engine().stats().live_bytes;
    ASSERT_GT(live, 3 * kSegment);
    EXPECT_LE(most_, live * 100 / (100 - garbage_percent) + 6 * kSegment) << garbage_percent;
    ASSERT_TRUE(machine_.Settle());
    const uint64_t bytes = DiskBytes();
    EXPECT_EQ(machine_.engine().stats().file_bytes, bytes + hint_bytes_);
    machine_.Crash();
  }
}

// Each deletion is needed while the segments of the cold object are there, which have no garbage.
TEST_F(BitcaskSpace, AQueueBesideColdDataStaysBounded) {
  Open();
  for (uint64_t i = 0; i < 500; ++i) Put("cold", i);
  const uint64_t live = machine_.engine().stats().live_bytes;
  for (uint64_t i = 0; i < 20'000; ++i) {
    const std::string head = "name-" + std::to_string(i);
    Apply("queue", {{Kind::kDelete, head, ""}, {Kind::kPut, "name-" + std::to_string(i + 9), "v"}});
  }
  EXPECT_LE(most_, 3 * live + 6 * kSegment);
  machine_.Crash();
  Open();
  std::string value;
  for (uint64_t i = 0; i < 500; ++i) {
    ASSERT_TRUE(*machine_.engine().Get("cold", "name-" + std::to_string(i), &value));
  }
}

TEST_F(BitcaskSpace, ObjectsThatComeAndGoLeaveNothing) {
  Open();
  for (uint64_t i = 0; i < 5'000; ++i) {
    const std::string object = "object-" + std::to_string(i);
    Put(object, 1);
    ASSERT_TRUE(machine_.engine().Drop(object).ok());
  }
  EXPECT_LE(most_, 8 * kSegment);
  EXPECT_EQ(machine_.engine().stats().objects, 0u);
}

// Each start begins a new segment.
TEST_F(BitcaskSpace, ManyStartsLeaveFewFiles) {
  for (int start = 0; start < 200; ++start) {
    Open();
    Put("object", start % 10);
    ASSERT_TRUE(machine_.Flush().ok());
    ASSERT_TRUE(machine_.Settle());
    ASSERT_LE(machine_.mounted()->List()->size(), 8u);
    machine_.KillProcess();
  }
}

TEST_F(BitcaskSpace, AFileThatGrewForALargeBatchIsNotKept) {
  Open();
  for (int i = 0; i < 10; ++i) Apply("large", {{Kind::kPut, "a", std::string(60'000, 'L')}});
  for (int i = 0; i < 2'000; ++i) Put("large", 1);
  Apply("large", {{Kind::kDelete, "a", ""}});
  for (int i = 0; i < 2'000; ++i) Put("large", 1);
  ASSERT_TRUE(machine_.Settle());
  EXPECT_LE(DiskBytes(), 6 * kSegment);
}

TEST_F(BitcaskSpace, TheGarbageOfABurstIsMergedAfterIt) {
  Open();
  for (int i = 0; i < 300; ++i)
    Apply("object", {{Kind::kPut, std::to_string(i), std::string(1000, 'v')}});
  ASSERT_TRUE(machine_.Settle());
  StorageEngine& engine = machine_.engine();
  for (int i = 0; i < 300; ++i) {
    if (i % 5 == 0) continue;
    const ElementBatch batch{false, {{Kind::kDelete, std::to_string(i), ""}}};
    ASSERT_TRUE(engine.Apply("object", engine.Applied("object").Next(), batch).ok());
  }
  ASSERT_TRUE(machine_.Settle());
  EXPECT_LE(DiskBytes(), 2 * engine.stats().live_bytes + 6 * kSegment);
}

TEST_F(BitcaskSpace, AnIdleEngineDoesNothing) {
  Open();
  for (uint64_t i = 0; i < 2'000; ++i) Put("object", i % 50);
  for (int start = 0; start < 3; ++start) {
    ASSERT_TRUE(machine_.Settle());
    ASSERT_TRUE(machine_.Settle());
    const sim::DiskCounters before = machine_.disk().counters();
    ASSERT_TRUE(machine_.Settle());
    EXPECT_EQ(machine_.disk().counters().writes, before.writes);
    EXPECT_EQ(machine_.disk().counters().syncs, before.syncs);
    machine_.KillProcess();
    Open();
  }
}

// What is copied waits in memory until the disk takes it. Here there is suddenly much to merge, and
// the disk stalls.
TEST_F(BitcaskSpace, AMergeDoesNotOutrunTheDisk) {
  options_.segment_bytes = 64 << 10;
  Open();
  for (uint64_t i = 0; i < 3'000; ++i) Put(i % 5 < 2 ? "stays" : "goes", i);
  ASSERT_TRUE(machine_.Settle());
  machine_.on_durable = [this](std::string_view, EntryId) {
    machine_.disk().StallUntil(Instant() + Seconds(1'000'000));
  };
  ASSERT_TRUE(machine_.engine().Drop("goes").ok());
  Put("stays", 0);
  machine_.engine().Flush({});
  ASSERT_TRUE(machine_.Settle());
  EXPECT_GT(machine_.engine().stats().unflushed_bytes, options_.flush_bytes) << "nothing is merged";
  EXPECT_LE(machine_.engine().stats().unflushed_bytes, 10 * options_.flush_bytes);
}

}  // namespace
}  // namespace paxosstore
