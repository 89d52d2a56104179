#include "net/server/reply_queue.h"

#include <gtest/gtest.h>

namespace paxosstore::net {
namespace {

using model::Reply;

Reply Long() { return Reply::Array(std::vector<Reply>(100'000, Reply::Bulk("element"))); }

std::string Written(const Reply& reply) {
  std::string out;
  AppendReply(reply, RespVersion::kResp2, out);
  return out;
}

TEST(ReplyQueue, ALongReplyComesInPiecesAndTheNextOneBehindIt) {
  ReplyQueue queue;
  const ReplyQueue::Ticket first = queue.Reserve(RespVersion::kResp2, false);
  const ReplyQueue::Ticket second = queue.Reserve(RespVersion::kResp2, false);
  std::string out;
  queue.Fill(second, Reply::Ok(), out);
  queue.Write(out);
  EXPECT_EQ(out, "");
  queue.Fill(first, Long(), out);
  std::string all;
  int pieces = 0;
  for (; queue.size() > 0; ++pieces) {
    EXPECT_GT(queue.ready_bytes(), 0u);
    queue.Write(out);
    EXPECT_LT(out.size(), 300'000u);
    all += std::exchange(out, {});
  }
  EXPECT_EQ(queue.ready_bytes(), 0u);
  EXPECT_GT(pieces, 3);
  EXPECT_EQ(all, Written(Long()) + "+OK\r\n");
}

TEST(ReplyQueue, AMessageNeverComesIntoTheMiddleOfAReply) {
  ReplyQueue queue;
  const ReplyQueue::Ticket first = queue.Reserve(RespVersion::kResp2, false);
  const ReplyQueue::Ticket silent = queue.Reserve(RespVersion::kResp2, true);
  const ReplyQueue::Ticket last = queue.Reserve(RespVersion::kResp2, false);
  std::string out;
  queue.Push("before ", out);
  queue.Fill(first, Long(), out);
  queue.Fill(silent, Reply::Ok(), out);
  queue.Write(out);
  const size_t before = queue.ready_bytes();
  queue.Push("behind ", out);
  EXPECT_EQ(queue.ready_bytes(), before + 7) << "else a subscriber's messages have no limit";
  while (queue.size() > 1) {
    std::string more;
    queue.Write(more);
    out += more;
  }
  queue.Fill(last, Reply::Ok(), out);
  queue.Write(out);
  EXPECT_EQ(out, "before " + Written(Long()) + "behind ");
  std::string rest;
  queue.Write(rest);
  EXPECT_EQ(rest, "+OK\r\n");
  EXPECT_EQ(queue.ready_bytes(), 0u);
}

TEST(HeldPushes, FollowTheirSlotAndPrecedeLaterReplies) {
  ReplyQueue queue;
  std::string out;
  const ReplyQueue::Ticket held = queue.Reserve(RespVersion::kResp2, /*silent=*/true);
  queue.Push("a", out);
  queue.HoldPushes();
  queue.Push("b", out);
  queue.Fill(queue.Reserve(RespVersion::kResp2, /*silent=*/false), model::Reply::Ok(), out);
  EXPECT_EQ(out, "a");
  queue.Fill(held, model::Reply::Ok(), out);
  queue.Push("c", out);
  EXPECT_EQ(out, "ab+OK\r\nc");
}

}  // namespace
}  // namespace paxosstore::net
