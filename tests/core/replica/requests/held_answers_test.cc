#include "core/replica/requests/held_answers.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "core/model/reply.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

using Piece = ForwardReply::Piece;

// Node 2 has passed a request on, under the number 7.
class HeldAnswersTest : public testing::Test {
 protected:
  static Result Done(size_t bytes, char fill = 'v') {
    return {Outcome::kOk, {model::Reply::Bulk(std::string(bytes, fill))}, EntryId(3), {}};
  }
  static ForwardQuery Attempt() {
    ForwardQuery query;
    query.request.forward_id = 7;
    return query;
  }
  ForwardReply Sent() {
    auto sent = replica_.network.Take<ForwardReply>();
    EXPECT_EQ(sent.size(), 1u);
    return std::move(sent.at(0).second);
  }
  Piece Offer(Result result) {
    answers_.Answer(n2, 1, 7, std::move(result));
    return Sent().piece.value();
  }
  void Fetch(const Piece& offer, uint64_t offset) {
    ForwardQuery query = Attempt();
    query.fetch = {offer.answer, offset};
    EXPECT_TRUE(answers_.Receive(n2, query));
  }

  LoneReplica replica_;
  HeldAnswers answers_{&replica_.core};
};

TEST_F(HeldAnswersTest, ASmallAnswerIsSentWholeAndSoIsAnyToAnOlderProgram) {
  answers_.Answer(n2, 1, 7, Done(100'000));
  EXPECT_EQ(Sent().result.replies, Done(100'000).replies);
  answers_.Answer(n2, 1, /*number=*/0, Done(5 << 20));
  EXPECT_EQ(Sent().result.replies.size(), 1u);
  EXPECT_TRUE(answers_.empty());
}

TEST_F(HeldAnswersTest, ALargeOneLeavesOnlyAsItIsFetched) {
  EXPECT_FALSE(answers_.Receive(n2, Attempt()));
  const Piece offer = Offer(Done(5 << 20));
  EXPECT_EQ(offer.bytes, "");
  EXPECT_FALSE(answers_.Receive(n3, Attempt())) << "another node's number";
  EXPECT_TRUE(answers_.Receive(n2, Attempt())) << "it is not evaluated again";
  EXPECT_EQ(Sent().piece, offer);
  Fetch(offer, 0);
  std::string got = Sent().piece->bytes;
  EXPECT_EQ(got.size(), kAnswerPieceBytesMax);
  Fetch(offer, got.size());
  got += Sent().piece->bytes;
  EXPECT_TRUE(got == model::EncodeReplies(Done(5 << 20).replies));
  Fetch(offer, ForwardQuery::Fetch::kNoMore);
  EXPECT_TRUE(answers_.empty());
}

TEST_F(HeldAnswersTest, APieceIsNotSentAgainWhileItIsUnderWay) {
  const Piece offer = Offer(Done(1 << 20));
  replica_.network.underway = 1;
  Fetch(offer, 0);
  Fetch(offer, 0);
  Sent();
  replica_.network.underway = 0;
  Fetch(offer, 0);
  Sent();
}

TEST_F(HeldAnswersTest, AnAnswerThatNobodyFetchesGoesAndALaterOneIsAnother) {
  const Piece first = Offer(Done(1 << 20, 'a'));
  replica_.Run(Seconds(2));
  Fetch(first, 0);
  Sent();
  replica_.Run(Seconds(2));
  EXPECT_FALSE(answers_.empty());
  replica_.Run(Seconds(2));
  EXPECT_TRUE(answers_.empty());
  Offer(Done(1 << 20, 'b'));
  Fetch(first, 100);
  EXPECT_EQ(Sent().piece->total, 0u);
}

TEST_F(HeldAnswersTest, OnlySoMuchIsHeld) {
  const Piece offer = Offer(Done(HeldAnswers::kBytesMax));
  answers_.Answer(n2, 2, 8, Done(1 << 20));
  EXPECT_EQ(Sent().result.outcome, Outcome::kUnknown);
  Fetch(offer, ForwardQuery::Fetch::kNoMore);
  Offer(Done(1 << 20));
}

}  // namespace
}  // namespace paxosstore
