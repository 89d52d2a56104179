#include "net/asio/asio_executor.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <iterator>
#include <memory>
#include <utility>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"

namespace paxosstore::net {
namespace {

constexpr size_t kCompactMin = 256;

using SteadyClock = std::chrono::steady_clock;

// Socket input and posted work take turns of about this length, so that neither starves the other.
// Shorter turns would be expensive, because polling the sockets costs more than a short piece of
// work.
constexpr Duration kTurn = Microseconds(250);
// If the posted work took longer than kTurn, the sockets get as much time, up to this limit.
// Otherwise thousands of sockets queue up under overload, and the replies of other nodes wait in
// that queue until the requests are resent.
constexpr Duration kSocketsTurnMax = Milliseconds(10);
// Asio rounds the timeout of a wait for the sockets up to a multiple of this.
constexpr Duration kTimeoutResolution = Milliseconds(1);

thread_local AsioExecutor* loop_of_thread = nullptr;  // set during Run

Instant SteadyNow() {
  return {std::chrono::nanoseconds(SteadyClock::now().time_since_epoch()).count()};
}

}  // namespace

Mailbox::~Mailbox() {
  std::vector<Work> dropped;
  TakeAll(&dropped);
}

void Mailbox::Put(std::vector<Work> work) {
  auto* const parcel = new Parcel{std::move(work), newest_};
  while (!newest_.compare_exchange_weak(parcel->next, parcel)) {
  }
}

void Mailbox::TakeAll(std::vector<Work>* taken) {
  if (empty()) return;
  Parcel* oldest = nullptr;
  for (Parcel* rest = newest_.exchange(nullptr); rest != nullptr;) {
    Parcel* const parcel = std::exchange(rest, rest->next);
    parcel->next = std::exchange(oldest, parcel);
  }
  while (oldest != nullptr) {
    const std::unique_ptr<Parcel> parcel(std::exchange(oldest, oldest->next));
    std::ranges::move(parcel->work, std::back_inserter(*taken));
  }
}

bool TimerHeap::Later(const Element& a, const Element& b) {
  return a.time != b.time ? a.time > b.time : a.key > b.key;
}

TimerId TimerHeap::Add(Instant at, Work work) {
  if (free_slots_.empty()) {
    CHECK_LT(slots_.size(), size_t{1} << kSlotBits);
    free_slots_.push_back(static_cast<uint32_t>(slots_.size()));
    slots_.emplace_back();
  }
  const uint32_t slot = free_slots_.back();
  free_slots_.pop_back();
  const uint64_t key = ++sequence_ << kSlotBits | slot;
  slots_[slot] = {std::move(work), key};
  ++live_;
  heap_.push_back({at.ns, key});
  std::push_heap(heap_.begin(), heap_.end(), Later);
  return TimerId(key);
}

Work TimerHeap::Release(uint64_t key) {
  Slot& slot = slots_[key & kSlotMask];
  Work work = std::move(slot.work);
  slot.work = nullptr;
  slot.key = 0;
  free_slots_.push_back(static_cast<uint32_t>(key & kSlotMask));
  --live_;
  return work;
}

void TimerHeap::Cancel(TimerId id) {
  const uint64_t key = id.value();
  if (key == 0 || (key & kSlotMask) >= slots_.size() || slots_[key & kSlotMask].key != key) return;
  Work dropped = Release(key);
  CompactIfMostlyStale();
}

void TimerHeap::CompactIfMostlyStale() {
  if (heap_.size() < kCompactMin || heap_.size() < 2 * live_) return;
  std::erase_if(heap_, [this](const Element& e) { return Stale(e); });
  std::make_heap(heap_.begin(), heap_.end(), Later);
}

void TimerHeap::DropStale() {
  while (!heap_.empty() && Stale(heap_.front())) {
    std::pop_heap(heap_.begin(), heap_.end(), Later);
    heap_.pop_back();
  }
}

std::optional<Instant> TimerHeap::Earliest() {
  DropStale();
  if (heap_.empty()) return std::nullopt;
  return Instant{heap_.front().time};
}

std::optional<Work> TimerHeap::TakeDue(Instant now) {
  DropStale();
  if (heap_.empty() || heap_.front().time > now.ns) return std::nullopt;
  const uint64_t key = heap_.front().key;
  std::pop_heap(heap_.begin(), heap_.end(), Later);
  heap_.pop_back();
  return Release(key);
}

AsioExecutor::AsioExecutor()
    : context_(1),
      guard_(boost::asio::make_work_guard(context_)),
      timer_(context_),
      streams_(&context_, this) {}

AsioExecutor::~AsioExecutor() {
  // Drop pending work before the context is destroyed, because the work may own sockets. Move it
  // out of the members first, since its destructors may call back into this executor.
  const std::vector<Work> posted = std::move(posted_);
  const std::vector<Work> running = std::move(running_);
  TimerHeap timers;
  std::swap(timers, timers_);
  std::vector<Work> foreign;
  mailbox_.TakeAll(&foreign);
}

void AsioExecutor::Post(Work work) {
  if (loop_of_thread == this) return posted_.push_back(std::move(work));
  if (loop_of_thread == nullptr) {
    std::vector<Work> alone;
    alone.push_back(std::move(work));
    return Receive(std::move(alone));
  }
  auto& all = loop_of_thread->for_others_;
  auto own = std::ranges::find(all, this, [](const auto& to) { return to.first; });
  if (own == all.end()) own = all.emplace(own, this, std::vector<Work>());
  own->second.push_back(std::move(work));
}

// The loop sets `sleeps_` before it checks the mailbox a last time, so it either sees this work or
// is woken.
void AsioExecutor::Receive(std::vector<Work> work) {
  mailbox_.Put(std::move(work));
  if (sleeps_.exchange(false)) boost::asio::post(context_, [] {});
}

void AsioExecutor::HandOver() {
  for (auto& [loop, work] : for_others_) loop->Receive(std::move(work));
  for_others_.clear();
}

TimerId AsioExecutor::After(Duration delay, Work work) {
  return timers_.Add(SteadyNow() + std::max(delay, Duration{}), std::move(work));
}

void AsioExecutor::Cancel(TimerId timer) { timers_.Cancel(timer); }

void AsioExecutor::Run() {
  CHECK(loop_of_thread == nullptr);
  loop_of_thread = this;
  const absl::Cleanup leave = [] { loop_of_thread = nullptr; };
  context_.restart();
  while (!stop_) {
    mailbox_.TakeAll(&posted_);
    RunPosted();
    RunDueTimers();
    HandOver();
    if (!stop_) WaitForSockets();
    HandOver();
  }
  stop_ = false;
}

void AsioExecutor::Stop() {
  stop_ = true;
  context_.stop();
}

bool AsioExecutor::HasReadyWork() const { return !posted_.empty() || !mailbox_.empty(); }

void AsioExecutor::RunPosted() {
  // A batch that Stop interrupted comes first.
  if (next_running_ == running_.size()) {
    running_.clear();
    next_running_ = 0;
    running_.swap(posted_);
  }
  while (next_running_ < running_.size() && !stop_) {
    Work work = std::move(running_[next_running_++]);
    std::move(work)();
  }
}

void AsioExecutor::RunDueTimers() {
  if (timers_.size() == 0) return;
  const Instant now = SteadyNow();
  while (!stop_) {
    std::optional<Work> due = timers_.TakeDue(now);
    if (!due) return;
    std::move (*due)();
  }
}

void AsioExecutor::ArmTimer(Instant at) {
  // A timer that fires too early is harmless. Since most timers are cancelled, leaving it armed is
  // cheaper than rearming it.
  if (armed_ && armed_for_ <= at) return;
  armed_ = true;
  armed_for_ = at;
  timer_.expires_at(SteadyClock::time_point(std::chrono::nanoseconds(at.ns)));
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (!error) armed_ = false;
  });
}

bool AsioExecutor::RunOneHandler(Instant now) {
  if (const std::optional<Instant> earliest = timers_.Earliest()) {
    const Duration timeout = *earliest - now - kTimeoutResolution;
    if (timeout > Duration{}) return context_.run_one_for(std::chrono::nanoseconds(timeout.ns)) > 0;
    ArmTimer(*earliest);
  }
  return context_.run_one() > 0;
}

bool AsioExecutor::Sleep(Instant now) {
  sleeps_ = true;
  if (!mailbox_.empty() || stop_) {
    sleeps_ = false;
    return true;
  }
  const bool timed_out = !RunOneHandler(now);
  const bool woken_by_post = !sleeps_.exchange(false);
  return !timed_out && !woken_by_post;
}

void AsioExecutor::WaitForSockets() {
  // A Stop that raced with the end of the previous Run may reach the context only now.
  if (context_.stopped() && !stop_) context_.restart();
  const Instant now = SteadyNow();
  const Duration worked = now - polled_at_;
  const bool has_work = HasReadyWork();
  if (has_work && worked < kTurn) return;
  const bool must_poll = has_work || Sleep(now);
  polled_at_ = SteadyNow();
  if (!must_poll) return;
  const Instant end = polled_at_ + std::clamp(worked, kTurn, kSocketsTurnMax);
  while (polled_at_ < end && context_.poll_one() > 0) polled_at_ = SteadyNow();
}

}  // namespace paxosstore::net
