#include <gtest/gtest.h>
#include <paxsim/runtime/fiber.h>

#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

namespace paxosstore {
namespace {

using paxsim::Fiber;
using paxsim::FiberStackPtr;

TEST(FiberTest, RunsOnlyWhileItIsResumed) {
  std::string steps;
  Fiber* inside = nullptr;
  Fiber fiber(nullptr, [&] {
    for (const char step : {'a', 'b', 'c'}) {
      steps += step;
      inside->Pause();
    }
  });
  inside = &fiber;
  EXPECT_EQ(steps, "");
  while (!fiber.done()) {
    fiber.Resume();
    steps += '.';
  }
  EXPECT_EQ(steps, "a.b.c..");
}

TEST(FiberTest, SeveralTakeTurnsAndKeepWhatIsOnTheirStacks) {
  constexpr int kFibers = 10;
  std::vector<std::unique_ptr<Fiber>> fibers;
  std::vector<int> sums(kFibers);
  for (int i = 0; i < kFibers; ++i) {
    fibers.push_back(std::make_unique<Fiber>(nullptr, [&, i] {
      int sum = 0;
      for (int step = 0; step < 100; ++step) {
        sum += i;
        fibers[i]->Pause();
      }
      sums[i] = sum;
    }));
  }
  for (int step = 0; step <= 100; ++step) {
    for (const auto& fiber : fibers) fiber->Resume();
  }
  for (int i = 0; i < kFibers; ++i) EXPECT_EQ(sums[i], 100 * i);
}

TEST(FiberTest, AnErrorInsideIsOneOutside) {
  Fiber* inside = nullptr;
  Fiber fiber(nullptr, [&] {
    inside->Pause();
    throw std::runtime_error("inside");
  });
  inside = &fiber;
  fiber.Resume();
  EXPECT_THROW(fiber.Resume(), std::runtime_error);
  EXPECT_TRUE(fiber.done());
}

TEST(FiberTest, OneAfterTheOtherCanUseAStack) {
  int runs = 0;
  FiberStackPtr stack;
  for (int i = 0; i < 3; ++i) {
    Fiber fiber(std::move(stack), [&] { ++runs; });
    fiber.Resume();
    stack = fiber.TakeStack();
  }
  EXPECT_EQ(runs, 3);
}

TEST(FiberTest, AnAbandonedFiberRunsNoMoreCodeAndItsStackCanBeReused) {
  struct Local {
    ~Local() { *log += "destroyed "; }
    std::string* log;
  };
  std::string log;
  FiberStackPtr stack;
  {
    Fiber* inside = nullptr;
    Fiber fiber(nullptr, [&] {
      const Local local{&log};
      log += "paused ";
      inside->Pause();
      log += "resumed ";
    });
    inside = &fiber;
    fiber.Resume();
    fiber.Abandon();
    EXPECT_TRUE(fiber.done());
    stack = fiber.TakeStack();
  }
  Fiber next(std::move(stack), [&] { log += "next"; });
  next.Resume();
  EXPECT_EQ(log, "paused next");
}

TEST(FiberTest, AFiberThatIsAbandonedBeforeItsStartNeverRuns) {
  Fiber fiber(nullptr, [] { ADD_FAILURE() << "the fiber has run"; });
  fiber.Abandon();
  EXPECT_TRUE(fiber.done());
}

}  // namespace
}  // namespace paxosstore
