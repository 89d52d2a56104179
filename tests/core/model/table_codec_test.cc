#include "core/model/tables/table_codec.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <tuple>

#include "core/base/codec.h"
#include "core/model/element_name.h"

namespace paxosstore::model {
namespace {

// Every type twice: in the key and outside of it.
TableSchema AllTypes() {
  TableSchema schema;
  for (const bool key : {true, false}) {
    for (const ColumnType type :
         {ColumnType::kText, ColumnType::kInt64, ColumnType::kBool, ColumnType::kBytes}) {
      const uint64_t id = ++schema.last_id;
      schema.columns.push_back({id, "c" + std::to_string(id), type, key, key});
    }
  }
  return schema;
}

// Whatever the size is that a case is to have.
int Drawn(int bound) { return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, bound)); }

std::string AnyText() {
  static const std::vector<std::string> kHard = {
      "",     std::string(1, '\0'),    std::string("\0\0", 2), "a", std::string("a\0", 2), "ab",
      "\xff", std::string("\0\xff", 2)};
  return Drawn(2) == 0 ? *rc::gen::elementOf(kHard)
                       : *rc::gen::resize(6, rc::gen::string<std::string>());
}

Datum AnyDatum(ColumnType type) {
  if (type == ColumnType::kBool) return int64_t{*rc::gen::element(0, 1)};
  if (type != ColumnType::kInt64) return AnyText();
  return *rc::gen::oneOf(rc::gen::arbitrary<int64_t>(),
                         rc::gen::element<int64_t>(INT64_MIN, -256, -1, 0, 1, 255, INT64_MAX));
}

Row AnyRow(const TableSchema& schema) {
  Row row;
  for (const Column& column : schema.columns) {
    const bool is_null = !column.key && Drawn(3) == 0;
    row.push_back(is_null ? Datum() : AnyDatum(column.type));
  }
  return row;
}

RC_GTEST_PROP(TableCodecProperty, ARowComesBackAsItWas, ()) {
  const TableSchema schema = AllTypes();
  const Row row = AnyRow(schema);
  const auto back = DecodeRow(schema, EncodeKey(schema, row), EncodeRow(schema, row));
  RC_ASSERT(back.has_value());
  RC_ASSERT(*back == row);
}

RC_GTEST_PROP(TableCodecProperty, KeysCompareAsTheirColumnsDo, ()) {
  const TableSchema schema = AllTypes();
  const Row a = AnyRow(schema);
  Row b = AnyRow(schema);
  // Often the same in their first columns.
  for (int i = Drawn(5) - 1; i >= 0; --i) b[static_cast<size_t>(i)] = a[static_cast<size_t>(i)];
  const auto columns = [](const Row& row) {
    return std::tuple(std::get<std::string>(row[0]), std::get<int64_t>(row[1]),
                      std::get<int64_t>(row[2]), std::get<std::string>(row[3]));
  };
  const std::string key_a = EncodeKey(schema, a), key_b = EncodeKey(schema, b);
  RC_ASSERT((key_a < key_b) == (columns(a) < columns(b)));
  RC_ASSERT((key_a == key_b) == (columns(a) == columns(b)));
  RC_ASSERT(key_a == key_b || (!key_a.starts_with(key_b) && !key_b.starts_with(key_a)));
}

RC_GTEST_PROP(TableCodecProperty, APrefixEndsBeforeAllThatDoNotBeginWithIt, ()) {
  const std::string prefix = AnyText();
  const std::string other = AnyText();
  RC_PRE(!prefix.empty());
  const std::string end = PrefixEnd(prefix);
  const bool inside = other >= prefix && (end.empty() || other < end);
  RC_ASSERT(inside == other.starts_with(prefix));
}

// Whatever the bytes are: no row, or one that is told by other bytes or these.
RC_GTEST_PROP(TableCodecProperty, DamagedRowsAreRejectedOrAreOthers, ()) {
  const TableSchema schema = AllTypes();
  const Row row = AnyRow(schema);
  const std::string key = EncodeKey(schema, row);
  const std::string value = EncodeRow(schema, row);
  for (size_t bit = 0; bit < key.size() * 8; ++bit) {
    std::string damaged = key;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
    const auto back = DecodeRow(schema, damaged, value);
    if (back.has_value()) RC_ASSERT(EncodeKey(schema, *back) == damaged);
  }
  for (size_t size = 0; size < key.size(); ++size) {
    RC_ASSERT(!DecodeRow(schema, key.substr(0, size), value).has_value());
  }
  for (size_t bit = 0; bit < value.size() * 8; ++bit) {
    std::string damaged = value;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
    const auto back = DecodeRow(schema, key, damaged);
    // A flipped id may name a column that is gone, which is passed over.
    if (back.has_value()) RC_ASSERT(EncodeRow(schema, *back).size() <= damaged.size());
  }
}

RC_GTEST_PROP(TableCodecProperty, AnyBytesAreARowOrNone, (std::string key, std::string value)) {
  const TableSchema schema = AllTypes();
  const auto row = DecodeRow(schema, key, value);
  if (row.has_value()) RC_ASSERT(EncodeKey(schema, *row) == key);
}

TEST(TableCodecTest, TheExamplesOfTheFormatsAreTrue) {
  const TableSchema schema{{{1, "id", ColumnType::kInt64, true, true},
                            {2, "name", ColumnType::kText, false, false},
                            {3, "n", ColumnType::kInt64, false, false}},
                           3};
  const Row row = {int64_t{5}, std::string("Al"), int64_t{-1}};
  EXPECT_EQ(EncodeKey(schema, row), std::string("\x80\0\0\0\0\0\0\x05", 8));
  EXPECT_EQ(EncodeRow(schema, row), "\x05\x02\x41\x6c\x06\x01");
  std::string text;
  AppendKeyColumn(ColumnType::kText, std::string("a\0", 2), text);
  EXPECT_EQ(text, std::string("a\0\xff\0\0", 5));
  const TableSchema small{{schema.columns[0], schema.columns[1]}, 2};
  EXPECT_EQ(Encode(small), "\x01\x02\x02\x01\x02\x69\x64\x03\x02\x04\x6e\x61\x6d\x65\x04");
}

// Columns come and go without a row being written anew.
TEST(TableCodecTest, RowsOutliveChangesOfTheColumns) {
  const Column id{1, "id", ColumnType::kInt64, true, true};
  const Column old{2, "old", ColumnType::kText, false, false};
  const Column kept{3, "kept", ColumnType::kBool, false, false};
  const Column added{4, "added", ColumnType::kBytes, false, false};
  const TableSchema before{{id, old, kept}, 3};
  const TableSchema after{{id, kept, added}, 4};
  const Row row = {int64_t{7}, std::string("gone"), int64_t{1}};
  const auto back = DecodeRow(after, EncodeKey(before, row), EncodeRow(before, row));
  ASSERT_TRUE(back.has_value());
  EXPECT_EQ(*back, (Row{int64_t{7}, int64_t{1}, Datum()}));
}

bool SchemaRejectedOrCanonical(const std::string& bytes) {
  const auto schema = DecodeTableSchema(bytes);
  return !schema.ok() || Encode(*schema) == bytes;
}

RC_GTEST_PROP(TableSchemaProperty, DamagedBytesAreRejectedOrAreAnotherSchema, (std::string any)) {
  const std::string bytes = Encode(AllTypes());
  RC_ASSERT(DecodeTableSchema(bytes).ok());
  RC_ASSERT(SchemaRejectedOrCanonical(any));
  RC_ASSERT(SchemaRejectedOrCanonical("\x01" + any));
  for (size_t size = 0; size < bytes.size(); ++size) {
    RC_ASSERT(!DecodeTableSchema(bytes.substr(0, size)).ok());
  }
  for (size_t bit = 0; bit < bytes.size() * 8; ++bit) {
    std::string damaged = bytes;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
    RC_ASSERT(SchemaRejectedOrCanonical(damaged));
  }
}

TEST(TableSchemaTest, WhatCouldNotHaveBeenMadeIsRejected) {
  const Column id{1, "id", ColumnType::kInt64, true, true};
  const auto accepted = [](TableSchema schema) { return DecodeTableSchema(Encode(schema)).ok(); };
  EXPECT_TRUE(accepted({{id}, 1}));
  EXPECT_TRUE(accepted({{id}, 9}));
  EXPECT_FALSE(accepted({{id}, 0})) << "an id that was never given";
  EXPECT_FALSE(accepted({{}, 0})) << "no column";
  EXPECT_FALSE(accepted({{{1, "id", ColumnType::kInt64, false, false}}, 1})) << "no key";
  EXPECT_FALSE(accepted({{{1, "id", ColumnType::kInt64, true, false}}, 1})) << "a key may be NULL";
  EXPECT_FALSE(accepted({{{0, "id", ColumnType::kInt64, true, true}}, 1})) << "no id";
  EXPECT_FALSE(accepted({{id, {1, "n", ColumnType::kInt64, false, false}}, 1})) << "an id twice";
  EXPECT_FALSE(accepted({{id, {2, "id", ColumnType::kInt64, false, false}}, 2})) << "a name twice";
  EXPECT_FALSE(accepted({{{1, "from", ColumnType::kInt64, true, true}}, 1})) << "a reserved name";
  std::string bytes = {1, 1};
  PutVarint(bytes, uint64_t{1} << 62);
  EXPECT_FALSE(DecodeTableSchema(bytes).ok()) << "a huge count";
}

}  // namespace
}  // namespace paxosstore::model
