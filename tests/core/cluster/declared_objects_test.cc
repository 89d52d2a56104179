// Declared objects: the mapping of keys, the record, and the gate of a replica.
#include "core/cluster/declared_objects.h"

#include <gtest/gtest.h>

#include <string>
#include <variant>
#include <vector>

#include "core/cluster/object_gate.h"
#include "core/model/move_marker.h"
#include "net/transport/declaration_use.h"

namespace paxosstore {
namespace {

DeclaredObjects QueueAndDatabase() {
  DeclaredObjects declared;
  EXPECT_TRUE(declared.Add("{prefix}rq:").ok());
  EXPECT_TRUE(declared.Add("{db}1").ok());
  return declared;
}

TEST(DeclaredObjects, AKeyBelongsToExactlyOneObjectInUse) {
  const DeclaredObjects declared = QueueAndDatabase();
  const std::pair<const char*, const char*> cases[] = {
      {"rq:a", "{prefix}rq:"},   {"rq:", "{prefix}rq:"}, {"{rq:a}b", "{prefix}rq:"},
      {"rq:{}", "{prefix}rq:"},  {"rq:{a}", "a"},        {"rq", "rq"},
      {"{prefix}rq:", "prefix"}, {"{db}1", "db"}};
  for (const auto& [key, object] : cases) {
    EXPECT_EQ(declared.ObjectOf(0, key), object);
    EXPECT_EQ(declared.ObjectOf(1, key), "{db}1");
    for (const std::string other : {"{prefix}rq:", "{prefix}", "rq:a", "a", "rq", "prefix", "db"})
      EXPECT_EQ(declared.Uses(other) && BelongsTo(key, other), other == object)
          << key << " " << other;
  }
}

TEST(DeclaredObjects, OverlapsAndMalformedNamesAreRefused) {
  for (const char* name : {"{prefix}rq:", "{prefix}rq:a", "{prefix}r", "{prefix}", "{prefix}a*",
                           "{prefix}{a}", "{db}1", "{db}0", "{db}16", "a"})
    EXPECT_FALSE(QueueAndDatabase().Add(name).ok()) << name;
  EXPECT_TRUE(QueueAndDatabase().Add("{db}10").ok());
}

TEST(DeclaredObjects, TheRecordKeepsItsEncoding) {
  const DeclarationRecord record{
      7, QueueAndDatabase(), DeclaredObjects(), {{NodeId(2), 5}}, {NodeId(3)}};
  const std::string bytes("\7\2\5{db}1\13{prefix}rq:\1\0\1\2\5\1\3", 27);
  EXPECT_EQ(Encode(record), bytes);
  EXPECT_TRUE(DecodeDeclarationRecord(bytes) == record);
  for (size_t size = 0; size < bytes.size(); ++size)
    EXPECT_FALSE(DecodeDeclarationRecord(bytes.substr(0, size)).has_value()) << size;
}

class ObjectGateTest : public testing::Test {
 protected:
  static Request WriteTo(const std::string& object) {
    Request request;
    request.object = object;
    request.commands.push_back(std::get<model::Command>(model::ParseCommand({"SET", "k", "v"})));
    return request;
  }
  bool Admits(const std::string& object) const { return gate_.Refusal(WriteTo(object)) == nullptr; }

  DeclarationUse use_;
  ObjectGate gate_{&use_};
  DeclarationRecord record_;
};

TEST_F(ObjectGateTest, AWriteInFlightIsNotAcknowledgedOnceItsKeyIsPaused) {
  EXPECT_TRUE(Admits("rq:a"));
  EXPECT_FALSE(Admits("{prefix}rq:"));
  use_.Learn(DeclarationUse::kBegun);
  EXPECT_FALSE(Admits("other"));
  record_.next = QueueAndDatabase();
  gate_.Follow(record_, 0);
  EXPECT_TRUE(Admits("other"));
  EXPECT_FALSE(Admits("{prefix}rq:"));
  Result result{Outcome::kOk, {model::Reply::Ok()}, {}, {}};
  gate_.Review(WriteTo("rq:a"), result);
  EXPECT_EQ(result.outcome, Outcome::kUnknown);
}

TEST_F(ObjectGateTest, AnUndeclaredDatabaseIsAlwaysListedButWrittenOnlyAfterTheUpgrade) {
  EXPECT_FALSE(Admits("{db}2"));
  use_.Learn(DeclarationUse::kBegun);
  gate_.Follow(record_, 0);
  EXPECT_FALSE(Admits("{db}2"));
  Result result{Outcome::kOk, {model::Reply::Integer(3)}, {}, {}};
  gate_.Review({"{db}2", {model::CountKeysOf("{db}2")}, {}}, result);
  EXPECT_EQ(result.replies.at(0).integer, 3);
  use_.data_format = kDataFormatOfAllDatabases;
  EXPECT_TRUE(Admits("{db}2"));
}

TEST_F(ObjectGateTest, AnAbandonedObjectIsListedAsEmpty) {
  use_.Learn(DeclarationUse::kBegun);
  record_.agreed = QueueAndDatabase();
  gate_.Follow(record_, 0);
  Request list = WriteTo("rq:a");
  list.commands = {model::ListKeys("rq:a", "", 10)};
  Result result{Outcome::kOk, {model::Reply::Array({model::Reply::Bulk("rq:a")})}, {}, {}};
  gate_.Review(list, result);
  EXPECT_TRUE(result.replies.at(0).items.empty());
}

TEST_F(ObjectGateTest, OnlyTheCurrentPhaseOfAKeyMoveReachesItsObjects) {
  use_.Learn(DeclarationUse::kBegun);
  record_.next = QueueAndDatabase();
  record_.move = KeyMove{7, NodeId(1), QueueAndDatabase()};
  EXPECT_EQ(DecodeDeclarationRecord(Encode(record_)), record_);
  gate_.Follow(record_, 0);
  Request copy = WriteTo("{prefix}rq:");
  copy.commands.insert(copy.commands.begin(), model::MoveMarker(copy.object, 7));
  EXPECT_EQ(gate_.Refusal(copy), nullptr);
  EXPECT_TRUE(gate_.MustRecheck(copy));
  EXPECT_FALSE(gate_.MustRecheck(WriteTo("{prefix}rq:")));
  EXPECT_NE(gate_.Refusal({"rq:a", {model::ClearObject("rq:a")}, {}}), nullptr);
  EXPECT_TRUE(Admits("other"));
  record_.agreed = *record_.next;
  record_.next.reset();
  record_.move->id = 8;
  gate_.Follow(record_, 0);
  EXPECT_NE(gate_.Refusal(copy), nullptr);
  EXPECT_TRUE(Admits("{prefix}rq:"));
}

TEST_F(ObjectGateTest, ANewMemberTrustsOnlyAReadThatBeganAfterItJoined) {
  use_.Learn(DeclarationUse::kRequested);
  gate_.SetMember(false);
  const uint64_t before = use_.joins;
  gate_.SetMember(true);
  gate_.Follow(record_, before);
  EXPECT_FALSE(Admits("rq:a"));
  gate_.Follow(record_, use_.joins);
  EXPECT_TRUE(Admits("rq:a"));
}

}  // namespace
}  // namespace paxosstore
