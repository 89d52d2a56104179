#include "core/replica/context/repair_share.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <utility>

#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

// A thread on which a client and an endless repair compete.
class SharedThread : Clock, Executor {
 public:
  explicit SharedThread(uint32_t percent) : replica_({.shard = {.repair_share_percent = percent}}) {
    replica_.core.seam.clock = this;
    replica_.core.seam.executor = this;
  }

  // Starts a client whose requests take `each`, with a pause of `pause` after each.
  void Serve(Duration each, Duration pause) {
    After(pause, [=, this] {
      now_ = now_ + each;
      replica_.core.repair.NoteClient();
      Serve(each, pause);
    });
  }

  // Runs for a second, and returns the percentage of it that repair has had.
  int PercentOfRepair() {
    Repair();
    while (now_ < Instant() + Seconds(1)) {
      auto task = tasks_.extract(tasks_.begin());
      now_ = std::max(now_, task.key());
      std::move(task.mapped())();
    }
    return steps_ / 40;
  }

 private:
  void Repair() {
    replica_.core.repair.Run([this] {
      now_ = now_ + Microseconds(250);
      ++steps_;
      Repair();
    });
  }

  Instant Now() const override { return now_; }
  WallTime WallNow() const override { return {}; }
  void Post(Work work) override { After({}, std::move(work)); }
  TimerId After(Duration delay, Work work) override {
    tasks_.emplace(now_ + delay, std::move(work));
    return TimerId(1);
  }
  void Cancel(TimerId) override {}

  Instant now_;
  std::multimap<Instant, Work> tasks_;
  int steps_ = 0;
  LoneReplica replica_;
};

TEST(RepairShare, GetsExactlyItsShareOfABusyThread) {
  for (const uint32_t percent : {10, 25, 50}) {
    for (const Duration request : {Microseconds(5), Microseconds(300), Milliseconds(8)}) {
      SharedThread thread(percent);
      thread.Serve(request, /*pause=*/{});
      EXPECT_NEAR(thread.PercentOfRepair(), percent, 2) << ToString(request);
    }
  }
}

TEST(RepairShare, GetsWhatClientsLeaveUnused) {
  EXPECT_GE(SharedThread(25).PercentOfRepair(), 95);
  SharedThread thread(25);
  thread.Serve(Milliseconds(1), /*pause=*/Milliseconds(9));
  EXPECT_GE(thread.PercentOfRepair(), 80);
}

}  // namespace
}  // namespace paxosstore
