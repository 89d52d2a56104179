#include "core/replica/objects/read_answers.h"

#include <gtest/gtest.h>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

// Whether a reader of k at this version is told that nothing has changed. The object in memory and
// the store alone have to say the same.
bool IsUnchanged(LoneReplica& replica, uint64_t version) {
  ReadAnswers answers(&replica.core, &replica.members, &replica.objects);
  const auto ask = [&] {
    replica.network.TakeAll();
    answers.Receive(n2, ReadBundle{{{"k", 7, EntryId(version)}}});
    const auto sent = replica.network.TakeAll();
    EXPECT_EQ(sent.size(), 1u);
    return std::holds_alternative<UnchangedBundle>(sent.at(0).message->body);
  };
  replica.Sync();
  replica.objects.Get("k");
  const bool unchanged = ask();
  EXPECT_TRUE(replica.objects.Evict("k"));
  EXPECT_EQ(ask(), unchanged);
  EXPECT_EQ(replica.objects.Peek("k") == nullptr, unchanged) << "loaded only for a full answer";
  return unchanged;
}

TEST(ReadAnswers, AnotherVersionIsAChange) {
  LoneReplica replica;
  EXPECT_TRUE(IsUnchanged(replica, 0));
  EXPECT_FALSE(IsUnchanged(replica, 1));
  replica.Learn("k", 1, storage::MakeValue(1, "v"));
  EXPECT_FALSE(IsUnchanged(replica, 0));
  EXPECT_TRUE(IsUnchanged(replica, 1));
  EXPECT_FALSE(IsUnchanged(replica, 2));
}

TEST(ReadAnswers, AVoteAtTheNextEntryIsAChange) {
  LoneReplica replica;
  replica.Accept("k", 1, storage::MakeValue(1, "v"));
  EXPECT_FALSE(IsUnchanged(replica, 0));
}

TEST(ReadAnswers, WhoMayHaveForgottenAVoteVouchesForNothing) {
  LoneReplica replica({{}, /*empty_disk=*/true, 3});
  EXPECT_FALSE(IsUnchanged(replica, 0));
  replica.Learn("k", 1, storage::MakeValue(1, "v"));
  EXPECT_FALSE(IsUnchanged(replica, 1));
}

TEST(ReadAnswers, NorDoesAReplicaWhoseBeginningIsNotDurable) {
  LoneReplica replica;
  GenerationTrackerPeer{replica.members.generations}.bootstrapping() = true;
  EXPECT_FALSE(IsUnchanged(replica, 0));
}

// An object that is not here has version 0, and "unchanged" would count as a replica's word on it.
TEST(ReadAnswers, NothingIsSaidOfAnObjectThatTheTwoDoNotShare) {
  LoneReplica replica;
  ReadAnswers answers(&replica.core, &replica.members, &replica.objects);
  replica.network.TakeAll();
  answers.Receive(NodeId(4), ReadBundle{{{"k", 7, EntryId(0)}, {"k", 8, EntryId(1)}}});
  EXPECT_TRUE(replica.network.TakeAll().empty());
  EXPECT_EQ(replica.objects.Peek("k"), nullptr);
}

}  // namespace
}  // namespace paxosstore
