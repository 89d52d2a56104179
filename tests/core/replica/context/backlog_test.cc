#include "core/replica/context/backlog.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

LoneOptions WithLimit(uint64_t bytes) {
  LoneOptions options;
  options.shard.backlog_bytes_max = bytes;
  return options;
}

// So that `bytes` are counted.
void Apply(LoneReplica& replica, size_t bytes) {
  constexpr size_t kOverhead = 66;
  const ElementBatch batch{
      .ops = {{ElementOp::Kind::kPut, "f", std::string(bytes - kOverhead, 'v')}}};
  ASSERT_TRUE(replica.engine.Apply("k", replica.engine.Applied("k").Next(), batch).ok());
  replica.core.backlog.OnApplied("k", batch);
}

TEST(Backlog, WhatAnEngineHasGotCountsUntilItIsDurable) {
  LoneReplica replica(WithLimit(1000));
  Backlog& backlog = replica.core.backlog;
  Apply(replica, 500);
  EXPECT_FALSE(backlog.HoldsBackWrites());
  Apply(replica, 500);
  EXPECT_TRUE(backlog.HoldsBackWrites());
  EXPECT_FALSE(backlog.IsFull());
  Apply(replica, 70);
  EXPECT_TRUE(backlog.IsFull());
  replica.Run(Milliseconds(100));
  EXPECT_EQ(backlog.bytes(), 0u);
}

TEST(Backlog, AnEngineHoldsNoDeletionBackOnAFullDisk) {
  LoneReplica replica(WithLimit(1000));
  replica.SetRoom(false);
  Apply(replica, 2000);
  EXPECT_FALSE(replica.core.backlog.HoldsBackWrites());
  EXPECT_FALSE(replica.core.backlog.IsFull());
}

// So the others can still read with this replica, and it can read what it has.
TEST(Backlog, OnlyWhatLeadsToWritesIsIgnored) {
  LoneReplica replica(WithLimit(1000));
  Backlog& backlog = replica.core.backlog;
  EXPECT_FALSE(backlog.Ignores(Message(PaxosMessage())));
  Apply(replica, 2000);
  EXPECT_FALSE(backlog.Ignores(Message(ReadQuery())));
  ReadReply reply;
  EXPECT_FALSE(backlog.Ignores(Message(reply)));
  EXPECT_FALSE(backlog.IsStalled());
  reply.newer.emplace();
  EXPECT_TRUE(backlog.Ignores(Message(reply)));
  EXPECT_TRUE(backlog.Ignores(Message(PaxosMessage())));
  EXPECT_TRUE(backlog.Ignores(Message(VersionDigest())));
  EXPECT_TRUE(backlog.Ignores(Message(ElementsReply())));
  EXPECT_TRUE(backlog.IsStalled());
}

}  // namespace
}  // namespace paxosstore
