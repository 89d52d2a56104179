#include "sim/store/clients/store_client.h"

#include <paxsim/runtime/fiber.h>

#include <algorithm>
#include <set>

#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "core/base/check.h"
#include "core/base/object_of_key.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "sim/store/clients/workload/lua_clients.h"
#include "sim/store/library.h"
#include "sim/store/oracles/expected_answer.h"
#include "sim/store/oracles/transactions.h"

namespace paxosstore::sim {
namespace {

// An object that has held a hash or a large string tells writes from other entries, such as those
// of a conversion (core/model/key_versions.h).
bool MayMakeHashOrLargeString(const Operation& operation) {
  constexpr std::string_view kMakers[] = {"append", "setrange", "setbit", "bitfield", "restore"};
  const auto is_large = [](const std::string& word) { return word.size() > 32 << 10; };
  return std::ranges::any_of(operation.commands, [&](const model::Command& command) {
    const model::CommandGroup group = command.spec->group;
    return group == model::CommandGroup::kHash || group == model::CommandGroup::kScripting ||
           (group == model::CommandGroup::kString &&
            (IS_LOWERED(kFirstChunkBits) || std::ranges::any_of(command.args, is_large))) ||
           std::ranges::count(kMakers, command.spec->name) > 0;
  });
}

// The exception that unwinds the fiber of a client.
struct ClientEnded {};

// Returns whether `command` is a SET whose EXAT or PXAT may have passed when no clock showed more
// than `latest`.
bool MaySetPastExpiry(const model::Command& command, std::optional<WallTime> latest) {
  constexpr int64_t kRoundedUpMs = 2;  // A replica rounds the readings of the clocks up.
  if (command.spec->name != "set") return false;
  for (size_t i = 2; i + 1 < command.args.size(); ++i) {
    const bool in_seconds = absl::EqualsIgnoreCase(command.args[i], "exat");
    if (!in_seconds && !absl::EqualsIgnoreCase(command.args[i], "pxat")) continue;
    int64_t expiry = 0;
    if (!absl::SimpleAtoi(command.args[i + 1], &expiry)) continue;
    if (!latest.has_value() || expiry <= (latest->ms + kRoundedUpMs) / (in_seconds ? 1000 : 1))
      return true;
  }
  return false;
}

// Removes the replies to each SET whose expiry may have passed, because they prove no write. If the
// key is missing, such a command answers OK and does nothing.
std::vector<Operation> WithoutSetsOfPastExpiry(std::vector<Operation> operations,
                                               const StoreClient& client) {
  for (Operation& operation : operations) {
    for (size_t i = 0; i < std::min(operation.commands.size(), operation.replies.size()); ++i) {
      if (MaySetPastExpiry(operation.commands[i], client.LatestWallAt(operation.ended_at)))
        operation.replies[i] = model::Reply::Null();
    }
  }
  return operations;
}

}  // namespace

bool Writes(const std::vector<model::Command>& commands) {
  return std::ranges::any_of(commands, &model::Command::MayWrite);
}

bool Blocks(const std::vector<model::Command>& commands) {
  return commands.size() == 1 && commands[0].WaitMs().has_value();
}

StoreClient::StoreClient(ClientGroup* group, uint32_t number, const ClientDraws& draws)
    : group_(group), number_(number), draws_(draws) {
  for (const ScriptedOperation& operation : spec().script) {
    if (operation.client == number) plan_.push_back(operation);
  }
}

StoreClient::~StoreClient() { Unwind(); }

// --- Operations ---

void StoreClient::Begin() {
  RunOnFiber([this] { RunOperations(); });
}

void StoreClient::RunOperations() {
  while (!is_scripted() || !plan_.empty()) {
    Await([this] { return pipeline_.empty() || (!plan_.empty() && JoinsPipeline(plan_.front())); });
    Sleep(DrawPause());
    // The rest of a pipeline may have been dropped during the pause.
    if (group_->stopped || (plan_.empty() && !pipeline_.empty())) {
      Suspend();
    } else if (!is_scripted() && now() < group_->paused_until) {
      if (group_->paused_until != ClientGroup::kUntilWoken)
        After(group_->paused_until - now(), [this] { Wake(); });
      Suspend();
    } else {
      if (plan_.empty() && group_->lua != nullptr && group_->lua->Drives(number_))
        plan_.emplace_back().kind = OperationKind::kLua;
      if (plan_.empty()) plan_ = DrawPlan(last_number_ + 1);
      if (!RunNext()) break;
    }
  }
  Await([this] { return pipeline_.empty(); });
}

Duration StoreClient::DrawPause() const {
  if (is_scripted()) return std::max(plan_.front().at - now(), Duration());
  if (pipeline_.empty()) return draws_.Think(last_number_ + 1);
  // Half of the requests of a pipeline are sent together with the one before.
  RandomStream random = draws_.At(purposes::kThink, last_number_ + 1, 0);
  if (random.Below(2) == 0) return {};
  return random.Between({}, Microseconds(int64_t{50} << random.Below(8)));
}

ScriptedOperation StoreClient::TakeNext() {
  ScriptedOperation next = std::move(plan_.front());
  plan_.pop_front();
  next.client = number_;
  next.number = last_number_ = is_scripted() ? next.number : last_number_ + 1;
  next.at = now();
  if (!pipeline_.empty()) next.node = pipeline_.back()->node;
  if (next.node == NodeId()) next.node = draws_.FirstNode(next.number, PreferredNode(next.object));
  if (group_->tape != nullptr) group_->tape->push_back(next);
  return next;
}

const Operation& StoreClient::Perform(ScriptedOperation operation) {
  const NodeId node = operation.node;
  Call& call = BeginCall(std::move(operation));
  CallWithRetries(call, node);
  EndCall(call);
  return group_->history.at(call.terms.handle);
}

void StoreClient::Pipeline(ScriptedOperation operation) {
  const NodeId node = operation.node;
  Send(*pipeline_.emplace_back(&BeginCall(std::move(operation))), node);
}

bool StoreClient::RunLuaStep(const ScriptedOperation& operation) {
  group_->lua->Begin(operation, draws_.At(purposes::kCommand, operation.number, 0));
  for (const Operation* ended = nullptr;;) {
    LuaClients::Wait wait = group_->lua->Resume(number_, std::exchange(ended, nullptr), now());
    if (group_->stopped) return false;
    if (wait.request.has_value()) {
      ended = &Perform(*std::move(wait.request));
    } else if (wait.pause.has_value()) {
      Sleep(*wait.pause);
    } else {
      return true;
    }
  }
}

std::vector<std::string> StoreClient::Scan(const std::string& what,
                                           absl::FunctionRef<std::optional<Page>()> next_page,
                                           absl::FunctionRef<ExpectedNames()> expected) {
  std::vector<std::string> found;
  std::set<std::string> cursors;
  std::optional<Page> page;
  while ((page = next_page()).has_value()) {
    found.insert(found.end(), page->names.begin(), page->names.end());
    if (!page->cursor.has_value()) break;
    if (cursors.insert(*page->cursor).second) continue;
    group_->Report(kListingsName, what + " returned the cursor " + *page->cursor + " twice");
    return found;
  }
  group_->judge.tally(kListingsName).JudgedUnless(!page.has_value(), "the listing was cut short");
  if (const auto wrong = FindWrongListing(found, expected(), /*is_whole=*/page.has_value()))
    group_->Report(kListingsName, what + " " + *wrong);
  return found;
}

// --- Calls ---

void StoreClient::CallWithRetries(Call& call, NodeId node) {
  const auto has_news = [&call] { return call.progress != Call::Progress::kWaiting; };
  const uint64_t operation = call.terms.number;
  Send(call, node);
  for (;;) {
    Await(has_news);
    const std::optional<Call::Retry> retry = PlanRetry(call);
    if (!retry.has_value()) break;
    call.progress = Call::Progress::kWaiting;
    // An attempt that has timed out may still be answered during the pause.
    if (!Sleep(draws_.RetryPause(operation, call.attempts) * retry->pause_factor, has_news))
      continue;
    Send(call, retry->node != NodeId() ? retry->node
                                       : draws_.OtherNode(operation, call.attempts, call.node));
  }
  if (call.progress == Call::Progress::kAnswered && call.attempts > 1)
    ++group_->counters.retries_answered;
}

void StoreClient::Send(Call& call, NodeId node) {
  ++group_->counters.attempts;
  ++call.attempts;
  call.node = node;
  call.Send();
}

std::optional<Call::Retry> StoreClient::PlanRetry(Call& call) const {
  const bool goes_on = call.progress == Call::Progress::kInDoubt
                           ? !draws_.Abandons(call.terms.number, call.attempts)
                           : call.progress == Call::Progress::kFailed;
  return goes_on ? call.PlanRetry() : std::nullopt;
}

ClientObserver::Attempt StoreClient::NoteAttempt(NodeId node) {
  const ClientObserver::Attempt attempt{number_, attempts_++};
  if (group_->observer != nullptr) group_->observer->OnAttempt(attempt, node);
  return attempt;
}

void StoreClient::EnsureName() {
  if (name_ != ClientId()) return;
  name_ = ClientId(++group_->names);
  sequence_ = 0;
}

// Returns the previous call if it is a successful WATCH whose read `exec` repeats, or else null.
const Call* StoreClient::WatchBefore(const ScriptedOperation& exec) const {
  if (calls_.empty() || calls_.back()->terms.kind != OperationKind::kWatch) return nullptr;
  const Operation& watch = group_->history.at(calls_.back()->terms.handle);
  const bool matches = exec.commands.size() > 1 &&
                       watch.commands[0].spec == exec.commands[0].spec &&
                       watch.commands[0].args == exec.commands[0].args;
  return matches && watch.fate == Fate::kOk ? calls_.back().get() : nullptr;
}

Call& StoreClient::BeginCall(ScriptedOperation operation) {
  Call::Terms terms{.kind = operation.kind,
                    .number = operation.number,
                    .behind = static_cast<uint32_t>(pipeline_.size()),
                    .expect = std::move(operation.expect)};
  if (terms.kind == OperationKind::kExec) {
    terms.watch = WatchBefore(operation);
    if (terms.watch == nullptr) terms.kind = OperationKind::kPlain;
  }
  if (terms.behind > 0) name_ = ClientId();  // The operations of one name must not overlap.
  EnsureName();
  if (!PLANTED_BUG(kClientReusesNumber) || sequence_ == 0) ++sequence_;
  terms.handle = group_->history.Start(operation.object, name_, sequence_,
                                       std::move(operation.commands), now());
  if (group_->observer != nullptr) group_->observer->OnBegin(number_, terms.handle);
  return *calls_.emplace_back(NewCall(std::move(terms)));
}

void StoreClient::EndCall(Call& call) {
  History& history = group_->history;
  const History::Handle handle = call.terms.handle;
  const Operation& operation = history.at(handle);
  const bool is_answered = call.progress == Call::Progress::kAnswered;
  ClientCounters& counters = group_->counters;
  ++(is_answered ? counters.ok : call.maybe_done ? counters.unknown : counters.not_done);
  // A read that was answered without running may be in the log nevertheless, because another
  // attempt has removed an expired key.
  const bool maybe_done = is_answered ? !Writes(operation.commands) : call.maybe_done;
  if (call.replies.has_value()) {
    history.EndOk(handle, *std::move(call.replies), call.version, now());
  } else if (maybe_done) {
    history.EndUnknown(handle, now());
    name_ = ClientId();  // The request may still take effect, so it stays open under the old name.
  } else {
    history.EndNotDone(handle, now());
  }
  if (group_->observer != nullptr) group_->observer->OnEnd(number_, handle);
  call.OnEnded();
  CheckExpectedAnswer(call.terms.expect, history, handle, &group_->judge);
  if (call.terms.watch == nullptr || operation.fate != Fate::kOk) return;
  const std::string_view key = operation.commands[0].Key(0);
  const Operation& watch = history.at(call.terms.watch->terms.handle);
  const std::vector<Operation>& operations = history.of(handle.object);
  // A key with a version of its own is judged like one with a tag: by the writes in the history.
  const bool has_tag =
      ObjectOfKey(key) != key ||
      !group_->judge.tally(kWatchIsolatesName + std::string(": entries"))
           .JudgedUnless(operation.version > watch.version.Next() &&
                             std::ranges::any_of(operations, MayMakeHashOrLargeString),
                         "the key may have a version of its own");
  const auto missed = FindMissedChange(operations, watch, operation, has_tag);
  const bool is_unproven =
      missed.has_value() &&
      !FindMissedChange(WithoutSetsOfPastExpiry(operations, *this), watch, operation, has_tag);
  if (group_->judge.tally(kWatchIsolatesName)
          .JudgedUnless(is_unproven, "a SET may have had an expiry in the past"))
    group_->Report(kWatchIsolatesName, missed);
}

// --- The fiber ---

void StoreClient::RunOnFiber(Work work) {
  Unwind();
  fiber_ = std::make_unique<Fiber>(nullptr, std::move(work));
  Wake();
}

void StoreClient::Wake() {
  if (fiber_ != nullptr && !fiber_->done()) fiber_->Resume();
}

void StoreClient::Unwind() {
  is_unwinding_ = true;
  try {
    Wake();
  } catch (const ClientEnded&) {
  }
  is_unwinding_ = false;
}

void StoreClient::Suspend() {
  fiber_->Pause();
  if (is_unwinding_) throw ClientEnded();
  std::erase_if(pipeline_, [this](Call* call) {
    if (call->progress == Call::Progress::kWaiting) return false;
    const bool is_retried = PlanRetry(*call).has_value();
    CHECK_MSG(!is_retried, "a retry would change the order of a pipeline");
    EndCall(*call);
    return true;
  });
}

void StoreClient::Await(absl::FunctionRef<bool()> condition) {
  while (!condition()) Suspend();
}

bool StoreClient::Sleep(Duration length, absl::FunctionRef<bool()> is_interrupted) {
  const uint64_t sleep = ++sleeps_;
  const TimerId timer = After(length, [this, sleep] {
    expired_sleep_ = sleep;
    Wake();
  });
  Await([&] { return expired_sleep_ == sleep || is_interrupted(); });
  if (expired_sleep_ == sleep) return true;
  Cancel(timer);
  return false;
}

}  // namespace paxosstore::sim
