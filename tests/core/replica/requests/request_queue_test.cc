#include "core/replica/requests/request_queue.h"

#include <gtest/gtest.h>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

struct QueueingReplica : LoneReplica {
  void OnTurnEnd() override { queue.HandOutResults(); }
  void Advance(Object& object) override { advanced += object.name; }

  // A request that adds its letter to the answers, with the first letter of its outcome.
  OpPtr MakeOp(char letter) {
    auto op = std::make_unique<Op>();
    op->request.object = letter;
    op->done = [this, letter](const Result& result) {
      answers += letter;
      answers += ToString(result.outcome)[0];
    };
    return op;
  }
  std::string Waiting(const Object& object) {
    std::string letters;
    for (const OpPtr& op : object.requests.queued) letters += op->request.object;
    return letters;
  }

  std::string advanced;
  std::string answers;
  RequestQueue queue{&core, &members.wall_clock};
};

TEST(RequestQueue, RequestsOfOneTurnAreProcessedTogether) {
  QueueingReplica replica;
  Object& k = *replica.objects.Get("k");
  Object& m = *replica.objects.Get("m");
  replica.queue.Add(k, replica.MakeOp('a'));
  replica.queue.Add(m, replica.MakeOp('b'));
  replica.queue.Add(k, replica.MakeOp('c'));
  EXPECT_EQ(replica.advanced, "") << "others may still come";
  replica.Run(Nanoseconds(1));
  EXPECT_EQ(replica.advanced, "km");
  EXPECT_EQ(replica.Waiting(k), "ac");
  EXPECT_EQ(replica.queue.size(), 3u);
}

TEST(RequestQueue, WhatIsPutBackComesFirstAndInItsOrder) {
  QueueingReplica replica;
  Object& k = *replica.objects.Get("k");
  for (const char letter : {'a', 'b', 'c'}) replica.queue.Add(k, replica.MakeOp(letter));
  std::vector<OpPtr> proposed;
  for (int i = 0; i < 2; ++i) {
    proposed.push_back(std::move(k.requests.queued.front()));
    k.requests.queued.erase(k.requests.queued.begin());
    proposed.back()->proposed = true;
  }
  replica.queue.PutBack(k, std::move(proposed));
  EXPECT_EQ(replica.Waiting(k), "abc");
  EXPECT_FALSE(k.requests.queued.front()->proposed);
}

TEST(RequestQueue, WhatWasAnsweredAsUnknownIsNotTriedAgain) {
  QueueingReplica replica;
  Object& k = *replica.objects.Get("k");
  for (const char letter : {'a', 'b'}) replica.queue.Add(k, replica.MakeOp(letter));
  std::vector<OpPtr> proposed;
  for (OpPtr& op : std::exchange(k.requests.queued, {})) proposed.push_back(std::move(op));
  proposed[0]->proposed = true;
  replica.queue.Answer(*proposed[0], Result{});
  replica.queue.PutBack(k, std::move(proposed));
  EXPECT_EQ(replica.Waiting(k), "b");
  EXPECT_EQ(replica.queue.size(), 1u);
}

TEST(RequestQueue, AnswersComeWhenTheTurnEnds) {
  QueueingReplica replica;
  Object& k = *replica.objects.Get("k");
  {
    Turn outer(&replica.core);
    replica.queue.Add(k, replica.MakeOp('a'));
    {
      Turn inner(&replica.core);
      replica.queue.Refuse(std::move(k.requests.queued.front()), Outcome::kRefused, "");
      k.requests.queued.erase(k.requests.queued.begin());
    }
    EXPECT_EQ(replica.answers, "") << "the object may be in the middle of a step";
  }
  EXPECT_EQ(replica.answers, "ar");
}

}  // namespace
}  // namespace paxosstore
