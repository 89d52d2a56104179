#include "net/server/count_sync.h"

#include <utility>

namespace paxosstore::net {

CountSync::CountSync(ServerCore* first, SendFn send)
    : core_(*first), send_(std::move(send)), feed_(first->random->Next(Draw::kKnob)) {}

CountSync::~CountSync() { core_.executor->Cancel(timer_); }

void CountSync::Announce(ServerCore& here, SubscriptionKind kind, std::vector<std::string> names,
                         int delta, Work done) {
  for (const std::string& name : names) local_bytes_ += delta * CountFeed::SizeOf(name);
  if (&here != &core_ && done != nullptr)
    done = [&here, work = std::move(done)]() mutable { here.executor->Post(std::move(work)); };
  auto change = [this, kind, names = std::move(names), delta, done = std::move(done)]() mutable {
    for (const std::string& name : names) feed_.Change(kind, name, delta);
    feed_.Await(core_.clock->Now(), std::move(done));
    ScheduleFlush();
  };
  if (&here == &core_) return change();
  core_.executor->Post(std::move(change));
}

void CountSync::OnConnected(NodeId node) {
  remote_.Lock()->AddPeer(node);
  send_(node, CountAck{CountAck::kNoCopy});
  feed_.StartCopy(node);
  ScheduleFlush();
}

void CountSync::OnDisconnected(NodeId node) {
  remote_.Lock()->RemovePeer(node);
  feed_.RemovePeer(node);
  ScheduleFlush();
}

void CountSync::OnUpdate(NodeId node, const CountUpdate& update) {
  if (remote_.Lock()->Apply(node, update)) send_(node, CountAck{update.id});
}

void CountSync::OnAck(NodeId node, const CountAck& ack) {
  feed_.OnAck(node, ack, core_.clock->Now());
  ScheduleFlush();
}

// All changes from one iteration of the event loop are sent together.
void CountSync::ScheduleFlush() {
  if (std::exchange(flush_is_due_, true)) return;
  core_.executor->Cancel(timer_);
  timer_ = core_.executor->After(Duration(), [this] { Flush(); });
}

void CountSync::Flush() {
  flush_is_due_ = false;
  const Instant now = core_.clock->Now();
  std::vector<Work> ended = feed_.Advance(now);
  for (auto& [node, update] : feed_.TakeUpdates(now)) send_(node, std::move(update));
  if (const std::optional<Instant> deadline = feed_.deadline())
    timer_ = core_.executor->After(*deadline - now, [this] { Flush(); });
  // The callbacks run last, because one may close a connection, which calls Announce.
  for (Work& done : ended) std::move(done)();
}

}  // namespace paxosstore::net
