#include "core/replica/requests/waiting.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/imports.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/model/command_table.h"
#include "core/model/errors.h"
#include "core/model/sources.h"

namespace paxosstore {
namespace {

constexpr Duration kAfterRefusal = Milliseconds(50);
// A waiter that times out before the first read has returned gets this much extra time, so that it
// receives an element that is already there.
constexpr Duration kForFirstAnswer = Seconds(1);
// A waiter that has timed out or was dismissed retries at most this many times, so that it does not
// wait forever for a majority.
constexpr int kLateAttemptsMax = 5;
// Waiters are refused only after several failed checks, so a brief disconnect does not end them.
constexpr Duration kCheckMajorityEvery = Milliseconds(500);
constexpr int kFailedChecksMax = 2;
constexpr int kChecksPerPoll = 2;

bool FindsOne(const model::Command& command, auto& levels, bool or_wrong_type) {
  for (const std::string& source : SourcesOf(command)) {
    const auto level = levels.find(source);
    if (level == levels.end()) continue;  // The source is still empty.
    int64_t& count = level->second.count;
    if (count > 0) {
      if (TakesWhatItFinds(command)) --count;
      return true;
    }
    if (count < 0 && or_wrong_type) return true;
  }
  return false;
}

// Assigns elements to the waiters at other nodes, during one pass over the local waiters.
class RemoteShares {
 public:
  RemoteShares(const WaitingOrder* order, const std::string& object, auto& levels) : order_(order) {
    for (auto& [source, level] : levels) {
      if (level.count > 0) counts_[HashOfName(source)] = &level.count;
    }
    if (order != nullptr && !counts_.empty()) others_ = order->Others(object);
  }

  // Reserves one available element for each waiter at another node that is to be served before
  // `local`.
  void AssignBefore(const WaiterNotice::Waiter& local) {
    for (; next_ < others_.size() && order_->Precedes(others_[next_], local.since); ++next_) {
      for (const uint64_t source : others_[next_].waiter.sources) {
        const auto count = counts_.find(source);
        if (count == counts_.end() || *count->second == 0) continue;
        --*count->second;
        first_takers_.emplace(source, next_);
        break;
      }
    }
  }

  // Returns a remote waiter that was assigned an element which `command` could have taken.
  std::optional<WaitingOrder::Remote> AheadOf(const model::Command& command) const {
    for (const std::string& source : SourcesOf(command)) {
      const auto taker = first_takers_.find(HashOfName(source));
      if (taker != first_takers_.end()) return others_[taker->second];
    }
    return std::nullopt;
  }

 private:
  const WaitingOrder* order_;
  std::vector<WaitingOrder::Remote> others_;
  size_t next_ = 0;
  // The keys of both maps are hashes of sources. A taker is an index into `others_`.
  std::map<uint64_t, int64_t*> counts_;
  std::map<uint64_t, size_t> first_takers_;
};

WaiterNotice::Waiter ListedWaiter(const Request& request, EntryId since) {
  WaiterNotice::Waiter listed{request.waiter, since, {}};
  for (const std::string& source : SourcesOf(request.commands[0])) {
    if (listed.sources.size() < THRESHOLD(kAnnouncedSources, WaiterNotice::kSourcesMax))
      listed.sources.push_back(HashOfName(source));
  }
  return listed;
}

// Whether the command is XREADGROUP.
bool IsOfGroup(const model::Command& command) {
  return command.spec->group == model::CommandGroup::kStream && TakesWhatItFinds(command);
}

Result NothingAt(EntryId version) {
  return {Outcome::kOk, {model::Reply::NullArray()}, version, {}};
}

Result Refusal(std::string why) { return {Outcome::kRefused, {}, EntryId(), std::move(why)}; }

}  // namespace

// Returns a callback that runs `work` in its own turn, unless this object has been destroyed.
template <typename F>
auto Waiting::InTurn(F work) {
  return [this, alive = alive_, work = std::move(work)](auto&&... result) mutable {
    if (*alive) context_.turn([&] { work(std::move(result)...); });
  };
}

void Waiting::Start(Request request, ResultFn done) {
  CHECK(MayWait(request));
  auto waiter = std::make_shared<Waiter>();
  const std::string object = request.object;
  const int64_t wait_ms = request.commands[0].WaitMs().value_or(0);
  waiter->named = request.id.client != ClientId(0);
  if (!waiter->named) {
    const uint64_t name = context_.random->Next(Draw::kClient) | RequestId::kByReplica;
    request.id = {ClientId(name), 1, EntryId()};
  }
  DECISION(object, "lets {} block, with a timeout of {} ms", request, wait_ms);
  waiter->request = std::move(request);
  waiter->done = std::move(done);
  if (wait_ms > 0) {
    waiter->timer = context_.executor->After(
        Milliseconds(wait_ms), InTurn([this, object, waiter] { OnTime(object, waiter); }));
  }
  Crowd& crowd = crowds_[object];
  const uint64_t serial = waiter->serial = ++last_serial_;
  waiter->sources = SourcesOf(waiter->request.commands[0]);
  crowd.index.Add(serial, waiter->sources);
  crowd.by_number.emplace(waiter->request.waiter, serial);
  if (TakesWhatItFinds(waiter->request.commands[0])) crowd.takers.insert(serial);
  crowd.unsettled.insert(serial);
  crowd.waiters.emplace(serial, std::move(waiter));
  crowd.changed = true;
  CheckMajoritiesLater();
  if (crowd.open == 0) context_.turn([&] { Serve(object); });
}

void Waiting::CheckMajoritiesLater() {
  if (PLANTED_BUG(kBlockedWithoutMajority) || std::exchange(checks_majorities_, true)) return;
  context_.executor->After(kCheckMajorityEvery, InTurn([this] { CheckMajorities(); }));
}

void Waiting::CheckMajorities() {
  checks_majorities_ = false;
  std::set<std::string, std::less<>> cut_off;
  std::vector<std::string> idle;
  for (auto& [object, crowd] : crowds_) {
    crowd.checks_failed = context_.has_majority(object) ? 0 : crowd.checks_failed + 1;
    DECISION_IF(crowd.checks_failed > 0, object,
                "has found no quorum for its blocked requests {} times", crowd.checks_failed);
    if (crowd.checks_failed > kFailedChecksMax) cut_off.insert(object);
    if (context_.polls && ++crowd.checks_since_read >= kChecksPerPoll) idle.push_back(object);
  }
  if (!cut_off.empty()) {
    Dismiss("this node cannot reach a quorum of the replicas",
            [&cut_off](std::string_view object) { return cut_off.contains(object); });
  }
  // A poll needs no result, because the replica calls OnChosen if the read makes it learn an entry.
  for (const std::string& object : idle) {
    const auto found = crowds_.find(object);
    if (found == crowds_.end() || found->second.open > 0 || found->second.polling) continue;
    if (PLANTED_BUG(kWaitersMissLostEntry)) continue;
    found->second.polling = true;
    found->second.checks_since_read = 0;
    context_.submit({object, {model::CountKeysOf(object)}, {}},
                    InTurn([this, object](const Result&) {
                      if (WaitsFor(object)) crowds_.at(object).polling = false;
                    }));
  }
  if (!crowds_.empty()) CheckMajoritiesLater();
}

void Waiting::OnChosen(std::string_view object, EntryId after, EntryId upto,
                       const ChangedKeys& keys) {
  const auto found = crowds_.find(object);
  if (found == crowds_.end() || PLANTED_BUG(kWaitersNotWoken)) return;
  Crowd& crowd = found->second;
  const bool has_gap = after > crowd.known_upto.value_or(EntryId());
  crowd.known_upto = upto;
  crowd.index.OnChanged(has_gap ? std::nullopt : keys);
  if (crowd.index.HasStale() || !crowd.unsettled.empty()) return Wake(found->first);
  if (crowd.open == 0 && upto >= crowd.read_version) crowd.empty_at = upto;
}

void Waiting::Wake(const std::string& object) {
  Crowd& crowd = crowds_.at(object);
  DECISION(object, "checks the changed keys of its {} blocked requests", crowd.waiters.size());
  crowd.changed = true;
  if (crowd.open == 0) ServeAfter({}, object);
}

// Schedules the object's waiters to be served after `pause`. They are never served synchronously,
// because an entry may be chosen in the middle of a protocol step.
void Waiting::ServeAfter(Duration pause, const std::string& object) {
  Crowd& crowd = crowds_[object];
  crowd.changed = true;
  ++crowd.open;
  context_.executor->After(pause, InTurn([this, object] { FinishOne(object); }));
}

void Waiting::Serve(const std::string& object) {
  Crowd& crowd = crowds_[object];
  crowd.changed = false;
  std::set<std::string> sources = crowd.index.TakeStale();
  if (sources.empty() && crowd.unsettled.empty()) return Yield(object, std::nullopt);
  for (const uint64_t serial : crowd.unsettled) {
    const Waiter& waiter = *crowd.waiters.at(serial);
    sources.insert(waiter.sources.begin(), waiter.sources.end());
  }
  crowd.read_covers = last_serial_;
  crowd.checks_since_read = 0;
  ++crowd.open;
  const model::Command look = model::LevelsOf({sources.begin(), sources.end()});
  context_.submit({object, {look}, {}}, InTurn([this, object, look](const Result& result) {
                    Take(object, look, result);
                    FinishOne(object);
                  }));
}

// New waiters and those that have timed out get the error. The others keep waiting.
void Waiting::OnFailedRead(const std::string& object, const Result& result) {
  Crowd& crowd = crowds_.at(object);
  crowd.index.OnChanged(std::nullopt);
  for (const uint64_t serial : std::set(crowd.unsettled)) {
    const WaiterPtr waiter = crowd.waiters.at(serial);
    // A waiter that has timed out meanwhile may have its own attempt in flight.
    if ((waiter->seen.has_value() && !waiter->over) || waiter->taking) continue;
    End(object, waiter, {result.outcome, {}, {}, result.reason});
  }
  if (!crowd.waiters.empty()) ServeAfter(kAfterRefusal, object);
}

// Visits the unsettled waiters, and the waiters of each source until its items are used up, all in
// the order of their arrival.
void Waiting::Take(const std::string& object, const model::Command& look, const Result& result) {
  if (result.outcome != Outcome::kOk) return OnFailedRead(object, result);
  Crowd& crowd = crowds_.at(object);
  crowd.read_version = result.version;
  if (!crowd.known_upto.has_value()) crowd.known_upto = result.version;
  std::set<uint64_t> to_visit = crowd.unsettled;
  const auto visit_next = [&](const std::string& source, uint64_t after) {
    if (const auto next = crowd.index.Next(source, after)) to_visit.insert(*next);
  };
  Levels levels;
  for (size_t i = 0; i < look.args.size(); ++i) {
    const std::string& source = look.args[i];
    const auto& level = levels[source] = model::ParseLevel(result.replies.at(0).items.at(i));
    crowd.index.OnRead(source, level.count > 0);
    if (level.count != 0) visit_next(source, 0);
  }
  RemoteShares remote(context_.order, object, levels);
  std::optional<WaitingOrder::Remote> yields_to;
  for (const uint64_t serial : to_visit) {
    // The counts would be stale for a waiter that arrived after the read began. The next read
    // covers that waiter.
    if (serial > crowd.read_covers) break;
    // An attempt may have found that the store has failed, which ends all waiters.
    if (!crowd.waiters.contains(serial)) continue;
    const WaiterPtr waiter = crowd.waiters.at(serial);
    if (!waiter->listed.has_value()) waiter->listed = ListedWaiter(waiter->request, result.version);
    remote.AssignBefore(*waiter->listed);
    for (const std::string& source : waiter->sources) {
      if (levels.contains(source) && levels.at(source).count != 0) visit_next(source, serial);
    }
    if (waiter->taking) continue;
    Examine(object, waiter, levels);
    if (waiter->taking) continue;
    if (waiter->passed_over && !yields_to.has_value())
      yields_to = remote.AheadOf(waiter->request.commands[0]);
    if (waiter->over) OnTime(object, waiter);
  }
  Yield(object, std::move(yields_to));
}

// Lets the waiter try a pop if `levels` has an item for it, and otherwise keeps it blocked.
void Waiting::Examine(const std::string& object, const WaiterPtr& waiter, Levels& levels) {
  Crowd& crowd = crowds_.at(object);
  model::Command& command = waiter->request.commands[0];
  // If an earlier attempt may have taken effect, its version is kept. With a newer version, a
  // second element would be taken once the object has forgotten that attempt.
  RequestId& id = waiter->request.id;
  if (std::exchange(id.first, false) || !waiter->MayHaveActed()) id.since = crowd.read_version;
  // A new waiter gets an error for a key of the wrong type. The other waiters treat such a key as
  // empty, unless their consumer group was deleted with the stream.
  const bool or_wrong_type = IsOfGroup(command) || !waiter->seen.has_value();
  // An attempt with an unknown outcome may have taken the last element.
  if (FindsOne(command, levels, or_wrong_type) || waiter->unknown) return Attempt(object, waiter);
  DECISION(object, "keeps {} blocked: entry {} has nothing for it", waiter->request,
           crowd.read_version);
  if (crowd.index.HasItems(waiter->sources)) {
    waiter->passed_over = true;
    crowd.unsettled.insert(waiter->serial);
  }
  std::vector<model::SourceLevel> own;
  for (const std::string& source : waiter->sources) {
    // Only a read of all its sources shows that a version has nothing for the waiter.
    if (!levels.contains(source)) return;
    own.push_back(levels.at(source));
  }
  waiter->passed_over = crowd.index.HasItems(waiter->sources);
  if (!waiter->passed_over) crowd.unsettled.erase(waiter->serial);
  if (!waiter->seen.has_value() && !TakesWhatItFinds(command)) {
    PinStart(command, own);
    crowd.index.Remove(waiter->serial, std::exchange(waiter->sources, SourcesOf(command)));
    crowd.index.Add(waiter->serial, waiter->sources);
  }
  waiter->seen = crowd.read_version;
  command.has_blocked = true;
}

// Records to which remote waiter an element is left, if to any. If that waiter does not take the
// element in time, its node may be dead or slow, and all waiters of that node lose their turn.
void Waiting::Yield(const std::string& object, std::optional<WaitingOrder::Remote> to) {
  Crowd& crowd = crowds_.at(object);
  if (crowd.yields_to == to) return;
  context_.executor->Cancel(crowd.yield_timer);
  crowd.yields_to = std::move(to);
  if (!crowd.yields_to.has_value()) return;
  const NodeId node = crowd.yields_to->node;
  DECISION(object, "leaves an element to a request that has been blocked at node {} since entry {}",
           node, crowd.yields_to->waiter.since);
  if (PLANTED_BUG(kElementLeftForEver)) return;
  crowd.yield_timer = context_.executor->After(
      context_.order->yield_max(), InTurn([this, object, node] {
        DECISION(object, "stops leaving elements to node {}, which has not taken one in time",
                 node);
        crowds_.at(object).yields_to.reset();
        context_.order->Forget(object, node);
        Wake(object);
      }));
}

// Tells the other nodes which requests are blocked on `object` here. This is not done during a read
// or a pop, so that the others do not keep leaving elements to a node whose pops hang.
void Waiting::Announce(const std::string& object) {
  if (context_.order == nullptr) return;
  const Crowd& crowd = crowds_.at(object);
  if (crowd.waiters.empty()) Yield(object, std::nullopt);
  WaitingOrder::Waiters listed;
  for (const uint64_t serial : crowd.takers) {
    const WaiterPtr& waiter = crowd.waiters.at(serial);
    if (listed.size() == THRESHOLD(kAnnouncedWaiters, WaiterNotice::kWaitersMax)) break;
    if (!waiter->listed.has_value()) break;
    listed.push_back(*waiter->listed);
  }
  context_.order->Announce(object, std::move(listed), InTurn([this, object] {
                             const auto found = crowds_.find(object);
                             if (found != crowds_.end() && found->second.yields_to.has_value())
                               Wake(object);
                           }));
}

void Waiting::Attempt(const std::string& object, const WaiterPtr& waiter) {
  CHECK(!waiter->taking);
  Crowd& crowd = crowds_.at(object);
  ++crowd.open;
  crowd.unsettled.insert(waiter->serial);
  waiter->taking = true;
  DECISION(object, "tries the blocked {} (an earlier attempt may have taken effect: {})",
           waiter->request, waiter->unknown);
  context_.submit(waiter->request, InTurn([this, object, waiter](Result result) {
                    OnAttempt(object, waiter, std::move(result));
                    FinishOne(object);
                  }));
  waiter->request.id.first = false;
}

void Waiting::OnAttempt(const std::string& object, const WaiterPtr& waiter, Result result) {
  waiter->taking = false;
  if (waiter->done == nullptr) return;  // the waiter has ended meanwhile
  if (result.outcome != Outcome::kOk) return OnFailedAttempt(object, waiter, std::move(result));
  waiter->unknown = false;  // this answer covers all attempts with this request id
  const std::string& text = result.replies.at(0).text;
  const bool is_gone = result.replies[0].kind == model::Reply::Kind::kError &&
                       (text.starts_with("NOGROUP") || text.starts_with("WRONGTYPE"));
  if (is_gone && waiter->seen.has_value() && IsOfGroup(waiter->request.commands[0])) {
    result.replies[0] = model::GroupIsGoneError();
  }
  const bool nothing = result.replies.at(0).kind == model::Reply::Kind::kNullArray;
  if (nothing && waiter->stopped.has_value()) return End(object, waiter, *waiter->stopped);
  if (!nothing || waiter->named || waiter->over) return End(object, waiter, std::move(result));
  if (waiter->dismissed.has_value()) return End(object, waiter, Refusal(*waiter->dismissed));
  SOMETIMES(kSomebodyElseTookIt);
  waiter->seen = result.version;
  waiter->request.commands[0].has_blocked = true;
  waiter->passed_over = false;
  ++waiter->request.id.sequence;
}

void Waiting::OnFailedAttempt(const std::string& object, const WaiterPtr& waiter, Result result) {
  if (result.outcome == Outcome::kUnknown) waiter->unknown = true;
  // An expired attempt certainly had no effect, but the outcome of an earlier one can no longer be
  // determined.
  const bool lost = result.outcome == Outcome::kExpired && waiter->MayHaveActed();
  const bool refused = result.outcome == Outcome::kRefused;
  const bool dismissed = waiter->dismissed.has_value();
  if (dismissed && !waiter->unknown && !lost && !result.for_good)
    return End(object, waiter, Refusal(*waiter->dismissed));
  const bool late =
      (waiter->over || dismissed) && (refused || ++waiter->late_attempts > kLateAttemptsMax);
  if (lost || late || result.for_good || waiter->stopped.has_value()) {
    return End(object, waiter, std::move(result));
  }
  if (refused) return ServeAfter(kAfterRefusal, object);
  if (result.outcome == Outcome::kUnknown) {
    SOMETIMES(kTakenAgain);
    if (PLANTED_BUG(kTakenUnderNewName)) ++waiter->request.id.sequence;
  }
  if (result.outcome == Outcome::kExpired) {
    if (!std::exchange(waiter->outrun, true)) return ServeAfter({}, object);
    // The object is so busy that any version is too old on arrival. The next attempt is sent
    // without a version, so it cannot be retried.
    waiter->request.id.first = true;
  }
  Attempt(object, waiter);
}

void Waiting::OnTime(const std::string& object, const WaiterPtr& waiter) {
  if (waiter->done == nullptr) return;
  const bool was_over = std::exchange(waiter->over, true);
  if (waiter->taking) return;
  const Crowd& crowd = crowds_.at(object);
  if (waiter->seen.has_value() && crowd.index.HasItems(waiter->sources)) {
    waiter->passed_over = true;
    if (!waiter->MayHaveActed()) waiter->request.id.since = crowd.read_version;
  }
  // The timeout is final only if no element can be due to this waiter. A client that set the
  // request id may have retried at another replica, which took an element; only the log knows.
  // Also, the waiter to which an element was assigned may not have taken it.
  const bool is_certain =
      waiter->named ? PLANTED_BUG(kTimeoutNotInLog) : !waiter->passed_over && !waiter->unknown;
  DECISION(object,
           "times out the blocked {} (named by its client: {}, certainly without effect: {})",
           waiter->request, waiter->named, is_certain);
  if (!is_certain) return Attempt(object, waiter);
  if (waiter->seen.has_value())
    return End(object, waiter, NothingAt(std::max(*waiter->seen, crowd.empty_at)));
  if (was_over) return End(object, waiter, Refusal("timed out: no quorum answered"));
  waiter->timer = context_.executor->After(
      kForFirstAnswer, InTurn([this, object, waiter] { OnTime(object, waiter); }));
}

void Waiting::FinishOne(const std::string& object) {
  const auto found = crowds_.find(object);
  if (found == crowds_.end() || --found->second.open > 0) return;
  Crowd& crowd = found->second;
  if (!crowd.index.HasStale() && crowd.known_upto >= crowd.read_version)
    crowd.empty_at = *crowd.known_upto;
  Announce(object);
  if (crowd.waiters.empty()) {
    crowds_.erase(found);
  } else if (crowd.changed) {
    Serve(object);
  }
}

void Waiting::End(const std::string& object, const WaiterPtr& waiter, Result result) {
  CHECK(waiter->done != nullptr);
  // An earlier attempt may have taken an element, whatever the outcome of the last one.
  if (waiter->unknown) result = {Outcome::kUnknown, {}, EntryId(), result.reason};
  if (result.outcome == Outcome::kRefused && !PLANTED_BUG(kStreamStartForgotten))
    result.resume_with = std::make_shared<const model::Command>(waiter->request.commands[0]);
  DECISION(object, "ends the blocked {} (an attempt is in flight: {}, can be resumed: {}): {}",
           waiter->request, waiter->taking, result.resume_with != nullptr, result);
  context_.executor->Cancel(waiter->timer);
  context_.executor->Post(
      [done = std::exchange(waiter->done, nullptr), result = std::move(result)]() mutable {
        std::move(done)(std::move(result));
      });
  Crowd& crowd = crowds_[object];
  crowd.index.Remove(waiter->serial, waiter->sources);
  crowd.by_number.erase({waiter->request.waiter, waiter->serial});
  crowd.takers.erase(waiter->serial);
  crowd.unsettled.erase(waiter->serial);
  crowd.waiters.erase(waiter->serial);
  if (crowd.waiters.empty() || crowd.open == 0) Announce(object);
  if (crowd.waiters.empty() && crowd.open == 0) crowds_.erase(object);
}

bool Waiting::Stop(const std::string& object, uint64_t number, bool with_error) {
  const auto found = crowds_.find(object);
  if (found == crowds_.end()) return false;
  const Crowd& crowd = found->second;
  const auto numbered = crowd.by_number.lower_bound({number, 0});
  if (numbered == crowd.by_number.end() || numbered->first != number) return false;
  const WaiterPtr one = crowd.waiters.at(numbered->second);
  const EntryId seen = one->seen.has_value() ? std::max(*one->seen, crowd.empty_at) : EntryId();
  one->stopped = Stopped(seen, with_error);
  if (!one->taking) End(object, one, *one->stopped);
  return true;
}

Result Waiting::Stopped(EntryId seen, bool with_error) {
  Result result = NothingAt(seen);
  if (with_error) {
    result.replies = {model::Reply::Error("UNBLOCKED client unblocked via CLIENT UNBLOCK")};
  }
  return result;
}

std::vector<Waiting::WaiterPtr> Waiting::WaitersOf(
    absl::FunctionRef<bool(std::string_view object)> concerns) const {
  std::vector<WaiterPtr> waiters;
  for (const auto& [object, crowd] : crowds_) {
    if (!concerns(object)) continue;
    for (const auto& [serial, waiter] : crowd.waiters) waiters.push_back(waiter);
  }
  return waiters;
}

bool Waiting::Dismiss(const std::string& why,
                      absl::FunctionRef<bool(std::string_view object)> concerns) {
  if (PLANTED_BUG(kDismissedWhileTaking)) Refuse(why, concerns);
  bool all_ended = true;
  for (const WaiterPtr& waiter : WaitersOf(concerns)) {
    // The attempt of an earlier waiter may have found that the store has failed, which ends all
    // waiters.
    if (waiter->done == nullptr) continue;
    if (!waiter->taking && !waiter->unknown) {
      End(waiter->request.object, waiter, Refusal(why));
      continue;
    }
    all_ended = false;
    waiter->dismissed = why;
    if (!waiter->taking) Attempt(waiter->request.object, waiter);
  }
  return all_ended;
}

void Waiting::Refuse(const std::string& why,
                     absl::FunctionRef<bool(std::string_view object)> concerns) {
  for (const WaiterPtr& waiter : WaitersOf(concerns)) {
    const Outcome outcome = waiter->taking ? Outcome::kUnknown : Outcome::kRefused;
    End(waiter->request.object, waiter, {outcome, {}, EntryId(), why});
  }
}

}  // namespace paxosstore
