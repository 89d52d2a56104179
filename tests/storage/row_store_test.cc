// The entry store's calls for rows: handles, votes with encoded values, and reads that do not
// block.
#include <gtest/gtest.h>

#include <string>

#include "tests/storage/machine.h"

namespace paxosstore::storage {
namespace {

class RowStoreTest : public testing::Test {
 protected:
  RowStoreTest() { EXPECT_TRUE(machine_.Open().ok()); }

  static std::string Encoded(const ValuePtr& value) {
    std::string bytes;
    EncodeValue(*value, bytes);
    return bytes;
  }
  EntryStore& store() { return machine_.store(); }
  void SetDisk(sim::Ratio cache_misses, Duration read_delay = {}) {
    sim::DiskOptions options;
    options.cache_misses = cache_misses;
    options.read_delay = read_delay;
    machine_.disk().set_options(options);
  }
  void BeginRead() {
    read_ = "waiting";
    store().ReadChosen("a", [this](auto value) { read_ = value.value_or("failed"); });
    EXPECT_EQ(read_, "waiting");
  }

  Machine machine_{1};
  const ValuePtr value_ = MakeValue(1, "x");
  StoreHandle handle_;
  std::string read_;
};

TEST_F(RowStoreTest, AVoteWritesTheSameBytesAsARecord) {
  Machine twin(1);
  ASSERT_TRUE(twin.Open().ok());
  for (uint32_t entry = 1; entry <= 6; ++entry) {
    auto value = std::make_shared<Value>(*MakeValue(entry, "x", entry));
    if (entry % 3 == 0) value->expiry = {1, 1000};
    const std::string encoded = Encoded(value);
    ValueView view;
    ASSERT_TRUE(ParseValue(encoded, &view));
    const RowMemory& memory =
        store().WriteVote("a", &handle_, {EntryId(entry), entry > 1, kBallot}, view);
    twin.store().Write(Accept("a", entry, kBallot, value, entry > 1), Done());
    const StoredRow row = store().FindRow("a", &handle_);
    EXPECT_EQ(row.memory, &memory);
    EXPECT_EQ(row.chosen, EntryId(entry - 1));
    EXPECT_EQ(row.accepted, kBallot);
    EXPECT_EQ(row.chosen_keys, entry - 1);
    EXPECT_EQ(row.accepted_keys, entry);
  }
  machine_.RunAll();
  twin.RunAll();
  EXPECT_EQ(machine_.disk().DurableDigest(), twin.disk().DurableDigest());
}

TEST_F(RowStoreTest, MemoryAndHandlesFollowAnObjectThatARemovalMoves) {
  StoreHandle moved;
  store().Write(Chosen("a", 1, value_), Done());
  store().Write(Chosen("b", 1, value_), Done());
  store().FindRow("a", &handle_).memory->chosen_ms = 1;
  store().FindRow("b", &moved).memory->chosen_ms = 2;
  store().Write(RemovalOf("a"), Done());
  EXPECT_EQ(store().FindRow("a", &handle_).memory, nullptr);
  EXPECT_EQ(store().FindRow("b", &moved).memory, &store().RowAt(0));
  EXPECT_EQ(store().RowAt(0).chosen_ms, 2u);
  store().Write(Chosen("a", 1, value_), Done());
  EXPECT_EQ(store().FindRow("a", &handle_).memory->chosen_ms, 0u);
}

TEST_F(RowStoreTest, AValueIsReadBeforeAndAfterItReachesTheDisk) {
  SetDisk({1, 1});
  store().Write(Chosen("a", 1, value_), Done());
  EXPECT_EQ(store().TryReadChosen("a", &handle_), Encoded(value_));
  BeginRead();
  machine_.RunAll();
  EXPECT_EQ(read_, Encoded(value_));
  EXPECT_EQ(store().TryReadChosen("a", &handle_), std::nullopt);
  SetDisk({});
  EXPECT_EQ(store().TryReadChosen("a", &handle_), Encoded(value_));
  BeginRead();
  store().Write(Chosen("a", 2, MakeValue(2, "y")), Done());
  machine_.RunAll();
  EXPECT_EQ(read_, Encoded(value_));
}

TEST_F(RowStoreTest, AMisdirectedReadFails) {
  SetDisk({});
  ASSERT_TRUE(machine_.WriteDurably(Chosen("a", 1, value_)).ok());
  machine_.disk().MisdirectNextReads(2);
  EXPECT_EQ(store().TryReadChosen("a", &handle_), std::nullopt);
  BeginRead();
  machine_.RunAll();
  EXPECT_EQ(read_, "failed");
  EXPECT_TRUE(store().Load("a").ok());
}

TEST_F(RowStoreTest, AReadFailsAsSoonAsItsSegmentIsFreed) {
  SetDisk({}, Seconds(3600));
  ASSERT_TRUE(machine_.WriteDurably(Chosen("a", 1, value_)).ok());
  BeginRead();
  for (uint64_t entry = 1; entry < 2000; ++entry)
    ASSERT_TRUE(machine_.WriteDurably(Chosen("b", entry, value_)).ok());
  EXPECT_EQ(read_, "failed");
  BeginRead();
  machine_.RunAll();
  EXPECT_EQ(read_, Encoded(value_));
}

}  // namespace
}  // namespace paxosstore::storage
