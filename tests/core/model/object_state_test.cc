#include "core/model/object_state.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <string>
#include <tuple>

#include "core/base/codec.h"
#include "core/model/lists/list_span.h"
#include "core/model/streams/stream.h"
#include "core/model/tables/table_schema.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

// Small ones: the properties below try every byte or bit.
ObjectState AnyState() {
  using Drawn = std::map<std::string, std::tuple<std::string, int64_t>>;
  ObjectState state{.stamp_ms = *rc::gen::arbitrary<int64_t>(), .keys = {}};
  state.script_time_us = *rc::gen::element<int64_t>(0, 0, 1, 1'700'000'000'000'001);
  for (const auto& [key, entry] : *rc::gen::resize(12, rc::gen::arbitrary<Drawn>())) {
    KeyEntry& made = state.keys[key] = {std::get<0>(entry), std::get<1>(entry)};
    made.type = *rc::gen::element(KeyType::kString, KeyType::kHash, KeyType::kTable, KeyType::kList,
                                  KeyType::kSet, KeyType::kSortedSet, KeyType::kStream);
    if (made.type == KeyType::kString && *rc::gen::arbitrary<bool>()) continue;
    state.last_collection += *rc::gen::element<uint64_t>(1, 1, 7, 1000);
    made.collection = state.last_collection;
    made.elements = *rc::gen::element<uint64_t>(1, 2, 300);
    made.value.clear();
    if (made.type == KeyType::kString) {
      made.layout = KeyLayout::kChunked;
      made.chunked_bytes = 10 << 20;
      continue;
    }
    if (made.type == KeyType::kHash)
      made.layout =
          *rc::gen::element(KeyLayout::kPlain, KeyLayout::kScattered, KeyLayout::kConverting);
    if (made.type == KeyType::kHash || made.type == KeyType::kSet) continue;
    if (made.type == KeyType::kStream) {
      made.value = Encode(StreamHead{made.elements, {5, 1}, {4, 0}, made.elements + 2, 0});
      continue;
    }
    if (made.type == KeyType::kSortedSet) {
      made.value = *rc::gen::element<std::string>("", "\x01", "\x0c");
      continue;
    }
    if (made.type == KeyType::kList) {
      const std::string first = FirstPlace();
      made.value =
          Encode(ListSpan{first, PlaceAfter(first, static_cast<int64_t>(made.elements) - 1)});
      continue;
    }
    made.elements = *rc::gen::element<uint64_t>(0, 1, 300);
    made.value = Encode(TableSchema{{{1, "id", ColumnType::kInt64, true, true}}, 1});
  }
  if (*rc::gen::inRange(0, 3) == 0) ++state.last_collection;
  if (*rc::gen::inRange(0, 3) == 0) {
    state.keys.clear();
    state.stored = *rc::gen::element(StoredKeys{1, 0, 0}, StoredKeys{300, 0, 0},
                                     StoredKeys{2, 2, 9}, StoredKeys{300, 1, -1});
  }
  return state;
}

// An error, or the state of exactly these bytes.
bool RejectedOrCanonical(const std::string& bytes) {
  auto state = DecodeObjectState(bytes);
  return !state.ok() || Encode(*state) == bytes;
}

RC_GTEST_PROP(ObjectStateProperty, DecodingGivesBackWhatWasEncoded, ()) {
  ObjectState state = AnyState();
  auto decoded = DecodeObjectState(Encode(state));
  RC_ASSERT(decoded.ok());
  RC_ASSERT(*decoded == state);
}

RC_GTEST_PROP(ObjectStateProperty, AReusedStateKeepsNothingOfItsPast, (std::string bytes)) {
  ObjectState reused = AnyState();
  for (const ObjectState& state : {AnyState(), ObjectState{}, AnyState()}) {
    reused.margin_ms = reused.script_time_us = 7;
    Encode(state, &bytes);
    RC_ASSERT(DecodeObjectState(bytes, &reused));
    RC_ASSERT(reused == state);
    RC_ASSERT(reused.margin_ms == 0);
  }
}

TEST(ObjectStateTest, ANewKeyOfAReusedStateGetsTheMemoryOfTheOldOne) {
  ObjectState state;
  state.keys["old"] = {std::string(100, 'v'), 9, KeyType::kList, KeyLayout::kPlain, 0, 1, 2};
  ASSERT_TRUE(DecodeObjectState("", &state));
  const KeyEntry& entry = state.keys.Add("new");
  EXPECT_EQ(entry, KeyEntry{});
  EXPECT_GE(entry.value.capacity(), 100u);
}

TEST(ObjectStateTest, AScriptTimeOfZeroIsNotCanonical) {
  EXPECT_TRUE(DecodeObjectState(std::string{5, 1, 1, 5, 0}).ok());
  EXPECT_FALSE(DecodeObjectState(std::string{5, 0, 1, 5, 0}).ok());
}

RC_GTEST_PROP(ObjectStateProperty, EveryTruncationIsRejected, ()) {
  std::string bytes = Encode(AnyState());
  // The empty string is the empty state's.
  for (size_t size = 1; size < bytes.size(); ++size) {
    RC_ASSERT(!DecodeObjectState(bytes.substr(0, size)).ok());
  }
}

RC_GTEST_PROP(ObjectStateProperty, AnyFlippedBitIsRejectedOrIsAnotherState, ()) {
  std::string bytes = Encode(AnyState());
  for (size_t bit = 0; bit < bytes.size() * 8; ++bit) {
    std::string damaged = bytes;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
    RC_ASSERT(RejectedOrCanonical(damaged));
  }
}

RC_GTEST_PROP(ObjectStateProperty, AnyBytesAreRejectedOrCanonical, (std::string bytes)) {
  RC_ASSERT(RejectedOrCanonical(bytes));
  RC_ASSERT(RejectedOrCanonical("\x01" + bytes));
}

TEST(ObjectStateTest, TheEmptyStateIsNoBytes) {
  EXPECT_EQ(Encode(ObjectState{}), "");
  EXPECT_TRUE(DecodeObjectState("").value() == ObjectState{});
  EXPECT_NE(Encode(ObjectState{.stamp_ms = 1, .keys = {}}), "");
}

TEST(ObjectStateTest, TheExampleOfTheFormatIsTrue) {
  ObjectState state{.stamp_ms = 5, .keys = {}};
  state.keys["k"] = {"v", 9};
  EXPECT_EQ(Encode(state), "\x01\x05\x01\x01k\x01\x09\x01v");
}

TEST(ObjectStateTest, TheExampleWithAHashIsTrue) {
  ObjectState state{.stamp_ms = 5, .keys = {}, .last_collection = 3};
  state.keys["h"] = {"", 0, KeyType::kHash, KeyLayout::kPlain, 0, 2, 4};
  EXPECT_EQ(Encode(state), std::string("\x02\x05\x03\x01\x01h\x02\x02\x04", 9));
}

TEST(ObjectStateTest, KeysThatAreElementsAreOnlyCounted) {
  const ObjectState state{.stamp_ms = 5, .keys = {}, .stored = {300, 2, 9}, .last_collection = 3};
  EXPECT_EQ(Encode(state), "\x04\x05\x03\xac\x02\x02\x09");
  EXPECT_EQ(DataFormatOf(Encode(state)), 0u);
  EXPECT_TRUE(HasElements(state));
}

// No key is left, but an id was given: it must never be given again.
TEST(ObjectStateTest, TheNewestIdOutlivesTheCollections) {
  WholeState state;
  RunCommand({"HSET", "h", "f", "v"}, state);
  RunCommand({"DEL", "h"}, state);
  auto decoded = DecodeObjectState(Encode(state.head));
  ASSERT_TRUE(decoded.ok());
  EXPECT_EQ(decoded->last_collection, 1u);
  EXPECT_FALSE(Evaluate(ClearObject("h"), state).changed);
  RunCommand({"HSET", "h", "f", "v"}, state);
  EXPECT_EQ(state.head.keys["h"].collection, 2u);
  EXPECT_TRUE(Evaluate(ClearObject("h"), state).changed);
  EXPECT_EQ(state.head.last_collection, 2u);
  EXPECT_FALSE(state.elements.changed());
}

TEST(ObjectStateTest, TellsWhetherAnyCollectionHasElements) {
  WholeState state;
  RunCommand({"SET", "s", "v"}, state);
  RunCommand({"TABLE.CREATE", "t", "id", "INT64", "KEY"}, state);
  EXPECT_FALSE(HasElements(state.head));
  RunCommand({"TABLE.UPSERT", "t", "id", "1"}, state);
  EXPECT_TRUE(HasElements(state.head));
  RunCommand({"TABLE.DELETE", "t", "1"}, state);
  EXPECT_FALSE(HasElements(state.head));
}

struct Malformed {
  const char* what;
  std::string bytes;
};

TEST(ObjectStateTest, OtherSpellingsOfAStateAreRejected) {
  using namespace std::string_literals;
  for (const Malformed& c : {
           Malformed{"unknown format", "\x02\x05\x00"s},
           Malformed{"the empty state spelt out", "\x01\x00\x00"s},
           Malformed{"a longer varint", "\x01\x85\x00\x00"s},
           Malformed{"keys out of order", "\x01\x05\x02\x01"s + "b\x00\x00\x01"s + "a\x00\x00"s},
           Malformed{"a key twice", "\x01\x05\x02\x01"s + "a\x00\x00\x01"s + "a\x00\x00"s},
           Malformed{"an expiry of zero", "\x01\x05\x01\x01k\x01\x00\x01v"s},
           Malformed{"an unknown kind", "\x02\x05\x01\x01\x01k\x06\x01v"s},
           Malformed{"a hash where none ever was", "\x01\x05\x01\x01k\x02\x01\x01"s},
           Malformed{"no id ever given, format 2", "\x02\x05\x00\x00"s},
           Malformed{"an id that was never given", "\x02\x05\x01\x01\x01k\x02\x02\x01"s},
           Malformed{"no id", "\x02\x05\x01\x01\x01k\x02\x00\x01"s},
           Malformed{"an id twice", "\x02\x05\x01\x02\x01k\x02\x01\x01\x01l\x02\x01\x01"s},
           Malformed{"an empty hash", "\x02\x05\x01\x01\x01k\x02\x01\x00"s},
           Malformed{"a table without columns", "\x02\x05\x01\x01\x01k\x04\x00\x01\x00"s},
           Malformed{"a table with empty columns",
                     "\x02\x05\x01\x01\x01k\x04\x03\x01\x00\x00\x01\x00"s},
           Malformed{"an id near the end of numbers",
                     "\x02\x05\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01\x00"s},
           Malformed{"bytes after the end", "\x01\x05\x00\x00"s},
       }) {
    EXPECT_FALSE(DecodeObjectState(c.bytes).ok()) << c.what;
  }
}

TEST(ObjectStateTest, AHugeCountOrLengthAllocatesNothing) {
  std::string bytes = "\x01\x05";
  PutVarint(bytes, uint64_t{1} << 62);
  EXPECT_FALSE(DecodeObjectState(bytes).ok());
  bytes = "\x01\x05\x01";
  PutVarint(bytes, uint64_t{1} << 62);
  EXPECT_FALSE(DecodeObjectState(bytes).ok());
}

}  // namespace
}  // namespace paxosstore::model
