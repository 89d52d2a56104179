#include "net/asio/asio_executor.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <functional>
#include <numeric>
#include <thread>
#include <utility>
#include <vector>

namespace paxosstore::net {
namespace {

void WorkFor(std::chrono::microseconds duration) {
  const auto end = std::chrono::steady_clock::now() + duration;
  while (std::chrono::steady_clock::now() < end) {
  }
}

// Another replica that gets a million objects back keeps the loop busy with such chains.
TEST(AsioExecutorTest, AChainOfLongWorkLetsSocketsInBetween) {
  constexpr int kPieces = 20;
  AsioExecutor loop;
  int pieces = 0, pieces_before_the_handler = 0;
  std::function<void()> next = [&] {
    WorkFor(std::chrono::milliseconds(1));
    // Handlers of sockets run where this one does.
    if (++pieces == 3) {
      boost::asio::post(loop.context(), [&] { pieces_before_the_handler = pieces; });
    }
    if (pieces == kPieces) return loop.Stop();
    loop.Post([&next] { next(); });
  };
  loop.Post([&next] { next(); });
  loop.Run();
  EXPECT_EQ(pieces_before_the_handler, 3);
}

// Otherwise the sockets of an overloaded node queue up, those of other nodes among them.
TEST(AsioExecutorTest, AfterLongWorkTheSocketsGetALongTurn) {
  constexpr int kHandlers = 10;
  constexpr int kTrialsMax = 200;  // the system may take the processor away in the middle of a turn
  AsioExecutor loop;
  int trials = 0, handled = 0, most_in_a_turn = 0;
  std::function<void()> next = [&] {
    most_in_a_turn = std::max(most_in_a_turn, std::exchange(handled, 0));
    if (most_in_a_turn >= kHandlers || ++trials == kTrialsMax) return loop.Stop();
    WorkFor(std::chrono::milliseconds(5));
    for (int i = 0; i < kHandlers; ++i) {
      boost::asio::post(loop.context(), [&] {
        WorkFor(std::chrono::microseconds(100));
        ++handled;
      });
    }
    loop.Post([&next] { next(); });
  };
  loop.Post([&next] { next(); });
  loop.Run();
  EXPECT_GE(most_in_a_turn, kHandlers);
}

// Nothing but that work wakes either loop, so a lost wake-up would hang them.
TEST(AsioExecutorTest, TwoLoopsWakeEachOther) {
  constexpr int kTrips = 20'000;
  AsioExecutor here, there;
  int trips = 0;
  std::function<void()> next = [&] {
    if (++trips < kTrips) return there.Post([&] { here.Post([&] { next(); }); });
    there.Post([&] { there.Stop(); });
    here.Stop();  // what it has posted is still handed over
  };
  here.Post([&] { next(); });
  std::thread other([&] { there.Run(); });
  here.Run();
  other.join();
  EXPECT_EQ(trips, kTrips);
}

TEST(AsioExecutorTest, WorkForAnotherLoopArrivesTogetherAndInOrder) {
  constexpr int kPieces = 100;
  AsioExecutor here, there;
  std::vector<int> done;
  size_t done_in_first_turn = 0;
  here.Post([&] {
    there.Post([&] {
      there.Post([&] {
        done_in_first_turn = done.size();
        there.Stop();
      });
    });
    WorkFor(std::chrono::milliseconds(20));  // it would be awake by now
    for (int i = 0; i < kPieces; ++i) there.Post([&done, i] { done.push_back(i); });
    here.Stop();
  });
  std::thread other([&] { there.Run(); });
  here.Run();
  other.join();
  std::vector<int> all(kPieces);
  std::iota(all.begin(), all.end(), 0);
  EXPECT_EQ(done, all);
  EXPECT_EQ(done_in_first_turn, all.size());
}

}  // namespace
}  // namespace paxosstore::net
