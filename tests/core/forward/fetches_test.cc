#include "core/forward/fetches.h"

#include "core/model/reply.h"
#include "tests/core/forward/forwarder_fixture.h"

namespace paxosstore {
namespace {

class LargeAnswer : public ForwarderTest {
 protected:
  // No bytes: the offer.
  void Give(const Question& question, uint64_t offset = 0, uint64_t bytes = 0) {
    network_.Answer(question, {Outcome::kOk, {}, EntryId(4), {}}, /*at_work=*/false,
                    {{/*answer=*/9, encoded_.size(), offset, encoded_.substr(offset, bytes)}});
  }
  uint64_t NextOffset() { return Next().second.fetch.value().offset; }

  static constexpr uint64_t kNoMore = ForwardQuery::Fetch::kNoMore;
  const std::vector<model::Reply> replies_ = {model::Reply::Bulk("abcdefghijklmnopqrstuvwxyz")};
  std::string encoded_ = model::EncodeReplies(replies_);
};

TEST_F(LargeAnswer, IsFetchedFromOneReplicaHoweverLongThatTakes) {
  Ask({"GET", "k"});
  const Question first = Next();
  Run(Milliseconds(200));
  const Question second = Next();
  Give(second);
  EXPECT_EQ(NextOffset(), 0u);
  Give(first);
  EXPECT_EQ(network_.asked.at(0).first, first.first);
  EXPECT_EQ(NextOffset(), kNoMore);
  network_.Answer(first, Refused());
  for (uint64_t offset = 0; offset < encoded_.size(); ++offset) {
    Run(Milliseconds(200));
    ASSERT_FALSE(answer_.has_value());
    Give(second, offset, 1);
    Give(second, offset, 1);
    ASSERT_EQ(network_.asked.size(), 1u);
    EXPECT_EQ(NextOffset(), offset + 1 < encoded_.size() ? offset + 1 : kNoMore);
  }
  EXPECT_EQ(answer_.value().replies, replies_);
  EXPECT_EQ(answer_->version, EntryId(4));
  Give(first);
  EXPECT_EQ(NextOffset(), kNoMore) << "a late offer";
}

TEST_F(LargeAnswer, IsAskedOfAnotherReplicaIfItsPiecesStop) {
  Ask({"GET", "k"});
  const Question first = Next();
  Give(first);
  Run(Milliseconds(750));
  for (int i = 0; i < Fetches::kTriesMax; ++i) EXPECT_EQ(NextOffset(), 0u);
  EXPECT_EQ(NextOffset(), kNoMore);
  const Question second = Next();
  EXPECT_NE(second.first, first.first);
  Give(second);
  Give(second, 0, encoded_.size());
  EXPECT_EQ(answer_.value().replies, replies_);
}

TEST_F(LargeAnswer, OfAWriteIsUnknownIfItIsLost) {
  Ask({"GETDEL", "k"});
  const Question first = Next();
  Give(first);
  network_.Break(first.first);
  for (int i = 0; i < 100 && !answer_.has_value(); ++i) {
    while (!network_.asked.empty()) {
      const Question question = Next();
      if (!question.second.fetch.has_value()) network_.Answer(question, Refused());
    }
    Run(Milliseconds(50));
  }
  EXPECT_EQ(answer_.value().outcome, Outcome::kUnknown);
}

TEST_F(LargeAnswer, WaitsWhileMuchIsUnderWay) {
  encoded_.resize(kAnswerPieceBytesMax);
  for (int i = 0; i < 10; ++i) Ask({"GET", "k"});
  const std::deque<Question> asked = std::exchange(network_.asked, {});
  for (const Question& question : asked) Give(question);
  EXPECT_EQ(std::exchange(network_.asked, {}).size(), 8u);
  network_.Answer(asked[0], Done(1));
  EXPECT_EQ(NextOffset(), kNoMore);
  EXPECT_EQ(Next().second.round, asked[8].second.round);
  EXPECT_TRUE(network_.asked.empty());
}

}  // namespace
}  // namespace paxosstore
