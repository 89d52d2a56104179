#include "core/forward/forwarder.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>
#include <variant>

#include "core/base/planted_bug.h"
#include "core/forward/stop_notices.h"

namespace paxosstore {
namespace {

constexpr Duration kAfterAll = Milliseconds(5);
constexpr Duration kAfterRefusedWatch = Milliseconds(50);
constexpr Duration kListAgainAfter = Milliseconds(60);
// For the answer of a slow replica, when nothing else can tell what became of a write.
constexpr Duration kLastWait = Milliseconds(250);

// A replica that is at work on a long read is asked so often whether it still is.
constexpr Duration kWhileAtWork = Milliseconds(100);

Result Unknown(std::string reason) { return {Outcome::kUnknown, {}, EntryId(), std::move(reason)}; }

// A program that knows no tickets reads this as the release of an answer that does not exist.
ForwardQuery QueryWithoutEffect(const std::string& object) {
  ForwardQuery query;
  query.fetch = {0, ForwardQuery::Fetch::kNoMore};
  query.request.object = object;
  query.request.commands.push_back(model::ListKeys(object, "", 0));
  return query;
}

ObjectListing::Groups GroupsOf(const Configuration& members) {
  ObjectListing::Groups groups;
  for (const SlotGroup& group : members.GroupsIn(SlotSet::All()))
    groups.push_back(group.Replicas());
  return groups;
}

ObjectListing::Context ListingOf(const Forwarder::Context& context, Duration timeout) {
  const auto ask = [context](NodeId to, const ListQuery& query) {
    const auto message = std::make_shared<Message>(query);
    if (!PLANTED_BUG(kListedAmongFounders)) message->configuration = context.route->members.id;
    if (to != context.route->self) context.network->Send(to, message);
  };
  return {context.clock, context.executor, GroupsOf(context.route->members),
          ask,           kListAgainAfter,  timeout};
}

}  // namespace

Forwarder::Forwarder(Context context, Duration request_timeout)
    : context_(context),
      request_timeout_(request_timeout),
      listing_(ListingOf(context, request_timeout)),
      waiting_({context_.executor, context_.random,
                [this](Request request, ResultFn done) {
                  PassOn(std::move(request), std::nullopt, std::move(done));
                },
                [](absl::FunctionRef<void()> work) { work(); },
                [this](const std::string& object) {
                  const auto watch = watches_.find(object);
                  return watch == watches_.end() || !watch->second.has_value();
                }}),
      lines_(context_.clock, request_timeout, std::bind_front(&Forwarder::Begin, this)),
      fetches_(context_.executor, context_.network, request_timeout / 4 / Fetches::kTriesMax,
               std::bind_front(&Forwarder::OnFetched, this)) {
  // An answer to an earlier life of this process must not pass for one to ours.
  if (!PLANTED_BUG(kPassedOnNumbersReused)) {
    last_number_ = context_.random->Next(Draw::kClient) / (2 * kAttemptsMax);
  }
  context_.network->SetHandler([this](NodeId from, const Frame& frame) {
    const auto& message = static_cast<const Message&>(*frame);
    probes_.Hear(from, message);
    if (const auto* reply = std::get_if<ForwardReply>(&message.body)) Receive(from, *reply);
    if (message.configuration != context_.route->members.id) return;
    if (const auto* reply = std::get_if<ListReply>(&message.body)) listing_.Receive(from, *reply);
  });
  context_.network->SetBreakHandler([this](NodeId node) {
    tickets_.OnBreak(node);
    GiveUpAttempts([node](const Passed& passed) { return passed.asked == node; });
    fetches_.OnBreak(node);
  });
}

Forwarder::~Forwarder() {
  context_.network->SetHandler(nullptr);
  context_.network->SetBreakHandler(nullptr);
  for (auto& [number, passed] : passed_) context_.executor->Cancel(passed.timer);
  for (auto& [object, timer] : watches_) context_.executor->Cancel(timer.value_or(TimerId()));
}

void Forwarder::Submit(Request request, ResultFn done) {
  lines_.Add(std::move(request), std::move(done));
}

void Forwarder::OnNewMembers() {
  const Configuration& members = context_.route->members;
  listing_.Regroup(GroupsOf(members), NodeId());
  // One that has left answers what it was asked, but sees no more changes.
  GiveUpAttempts([&members](const Passed& passed) {
    return passed.query.newer_than.has_value() && passed.asked != NodeId() &&
           !members.Holds(passed.asked, passed.query.request.object);
  });
}

void Forwarder::Begin(Request request, ResultFn done) {
  // With a token a request can go to several replicas. A waiter would take its client's word here,
  // where the data format is not known (RequestId::first).
  if (request.id.token != 0 || MayWait(request)) request.id.first = false;
  if (!MayWait(request)) return PassOn(std::move(request), std::nullopt, std::move(done));
  if (refuses_waiters_) {
    return context_.executor->Post([done = std::move(done)]() mutable {
      std::move(done)({Outcome::kRefused, {}, EntryId(), kShuttingDown});
    });
  }
  const std::string object = request.object;
  waiting_.Start(std::move(request), std::move(done));
  if (watches_.try_emplace(object).second) Watch(object, EntryId());
}

bool Forwarder::StopWaiting(const std::string& object, uint64_t waiter, bool with_error) {
  if (waiting_.Stop(object, waiter, with_error)) return true;
  // It may not have begun to wait. If it did later, an element would be taken for nobody.
  ResultFn done = lines_.Withdraw(object, waiter);
  if (done == nullptr) return false;
  context_.executor->Post([done = std::move(done), with_error]() mutable {
    std::move(done)(Waiting::Stopped(EntryId(), with_error));
  });
  return true;
}

void Forwarder::ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) {
  const Shard* const own = context_.own();
  const ListQuery query = ObjectListing::QueryFor(++last_number_, from, limit);
  std::optional<ObjectListing::Own> here;
  if (own != nullptr && own->configuration().id == context_.route->members.id) {
    if (std::optional<ListReply> reply = own->ListHeld(query))
      here = {context_.route->self, *std::move(reply), own->has_taken_over()};
  }
  listing_.Next(query, std::move(here), std::move(done));
}

void Forwarder::DismissWaiters() {
  refuses_waiters_ = true;
  waiting_.Dismiss(kShuttingDown, [](std::string_view) { return true; });
}

// Asks for the version again and again: each answer comes when there is another one.
void Forwarder::Watch(const std::string& object, EntryId seen) {
  if (!waiting_.WaitsFor(object)) {
    watches_.erase(object);
    return;
  }
  Request look;
  look.object = object;
  look.commands.push_back(model::ListKeys(object, "", 0));
  PassOn(std::move(look), seen, [this, object, seen](const Result& result) {
    if (result.outcome != Outcome::kOk) {
      watches_[object] = context_.executor->After(kAfterRefusedWatch,
                                                  [this, object, seen] { Watch(object, seen); });
      return;
    }
    watches_[object].reset();
    if (result.version != seen) waiting_.OnChosen(object);
    Watch(object, result.version);
  });
}

void Forwarder::PassOn(Request request, std::optional<EntryId> newer_than, ResultFn done) {
  const uint64_t number = ++last_number_;
  Passed& passed = passed_[number];
  passed.writes = MayWrite(request);
  passed.left_out = passed.writes ? &for_writes_ : &for_reads_;
  passed.named_here = passed.writes && request.id.client == ClientId(0);
  if (passed.named_here) request.id = names_.Take(request.object);
  request.waiter = 0;
  request.passed_on = newer_than.has_value() ? 0 : number;
  passed.query = {0, std::move(request), newer_than};
  passed.done = std::move(done);
  passed.begun = context_.clock->Now();
  AskFirst(number);
}

void Forwarder::AskFirst(uint64_t number) {
  Passed& passed = passed_.at(number);
  passed.among = context_.route->members.id;
  passed.order = context_.route->OrderOf(passed.query.request.object, passed.writes);
  passed.position = 0;
  const bool moves_on_soon = !passed.query.request.id.first && !passed.query.newer_than.has_value();
  passed.left_out->Arrange(passed.order, /*may_try=*/moves_on_soon, context_.clock->Now());
  if (probes_.IsSilent(passed.order.front()) && !PLANTED_BUG(kPassedOnToSilent)) {
    probes_.Probe(passed.order.front(), passed.query.request.object, /*usual=*/{});
    std::rotate(passed.order.begin(), passed.order.begin() + 1, passed.order.end());
  }
  if (std::ranges::any_of(passed.order, std::cref(context_.is_stopping)))
    std::ranges::stable_partition(passed.order, std::not_fn(context_.is_stopping));
  Ask(number);
  if (!passed.writes) return;
  for (const NodeId node : passed.order) {
    if (node == passed.asked || !context_.network->Connected(node) ||
        !tickets_.ShouldAskForSession(node)) {
      continue;
    }
    ForwardQuery query = QueryWithoutEffect(passed.query.request.object);
    query.round = ++last_number_ * kAttemptsMax;
    query.ticket = tickets_.Next(node, query.round);
    context_.network->Send(node, std::make_shared<const Message>(std::move(query)));
  }
}

void Forwarder::Ask(uint64_t number) {
  Passed& passed = passed_.at(number);
  const size_t replicas = passed.order.size();
  for (size_t i = 0; i < replicas && !passed.CanAskNext(*context_.network); ++i) ++passed.position;
  passed.asked = passed.order[passed.position++ % replicas];
  passed.asked_at = passed.patient_until = context_.clock->Now();
  const uint64_t attempt = passed.attempts++ % kAttemptsMax;
  passed.in_doubt.set(attempt);
  ForwardQuery query = passed.query;
  query.round = number * kAttemptsMax + attempt;
  if (passed.writes) query.ticket = tickets_.Next(passed.asked, query.round);
  if (PLANTED_BUG(kPassedOnUnderNewName) && attempt > 0) {
    query.request.id.client = ClientId(context_.random->Next(Draw::kClient));
  }
  context_.network->Send(passed.asked, std::make_shared<const Message>(std::move(query)));
  const Duration wait =
      passed.Await(probes_, passed.asked_at, patience_.For(passed.asked), request_timeout_);
  passed.timer = context_.executor->After(wait, [this, number] { OnTimer(number); });
}

void Forwarder::OnTimer(uint64_t number) {
  Passed& passed = passed_.at(number);
  const Instant now = context_.clock->Now();
  const Duration usual = patience_.For(passed.asked);
  if (!passed.IsProbed() || !probes_.IsSilent(passed.asked)) {
    if (now < passed.patient_until ||
        passed.MayBeAtWork(*context_.network, now, request_timeout_)) {
      passed.timer = context_.executor->After(passed.Await(probes_, now, usual, request_timeout_),
                                              [this, number] { OnTimer(number); });
      return;
    }
    patience_.NoteLate(passed.asked);
    passed.left_out->OnFailure(passed.asked, passed.asked_at, now);
    probes_.Probe(passed.asked, passed.query.request.object, usual);
  }
  passed.maybe_done = true;
  GiveUpAttempt(number);
}

void Forwarder::GiveUpAttempts(absl::FunctionRef<bool(const Passed&)> is_cut_off) {
  std::vector<uint64_t> cut_off;  // whoever is answered may begin new requests
  for (const auto& [number, passed] : passed_) {
    if (is_cut_off(passed)) cut_off.push_back(number);
  }
  for (const uint64_t number : cut_off) {
    Passed& passed = passed_.at(number);
    context_.executor->Cancel(passed.timer);
    if (!PLANTED_BUG(kBrokenTakenForRefusal)) passed.maybe_done = true;
    if (PLANTED_BUG(kBrokenTakenForRefusal)) passed.in_doubt.reset();
    GiveUpAttempt(number);
  }
}

void Forwarder::GiveUpAttempt(uint64_t number) {
  const Passed& passed = passed_.at(number);
  const Result silence = Unknown("no replica of the object has answered");
  // A first attempt that comes very late would act again, when the object has forgotten what
  // another replica did under this name. Only a version from before it could tell.
  if (passed.writes && passed.query.request.id.first) return End(number, silence);
  AskNext(number, silence);
}

void Forwarder::AskNext(uint64_t number, const Result& because) {
  Passed& passed = passed_.at(number);
  const size_t replicas = passed.order.size();
  passed.asked = NodeId();
  const bool in_time = context_.clock->Now() - passed.begun < request_timeout_;
  const bool has_moved =
      passed.among != context_.route->members.id && !PLANTED_BUG(kPassedOnToFormer);
  if (in_time && has_moved) return AskFirst(number);
  while (passed.position % replicas != 0 && !passed.CanAskNext(*context_.network))
    ++passed.position;
  const bool all_asked = passed.position % replicas == 0;
  const bool all_refuse = all_asked && !passed.maybe_done;
  if (!all_refuse && in_time) {
    if (!all_asked) return Ask(number);
    const size_t round = std::min(passed.position / replicas, kDoublingsMax);
    passed.timer = context_.executor->After(kAfterAll * (int64_t{1} << round),
                                            [this, number] { Ask(number); });
    return;
  }
  Result result = because;
  const bool may_have_acted = passed.MayHaveActed();
  result.outcome = may_have_acted ? Outcome::kUnknown : Outcome::kRefused;
  End(number, std::move(result));
}

void Forwarder::Receive(NodeId from, const ForwardReply& reply) {
  const uint64_t number = reply.round / kAttemptsMax;
  if (reply.piece.has_value()) return OnPiece(from, number, reply);
  if (reply.ticket.has_value()) tickets_.Learn(from, reply.round, *reply.ticket);
  const auto found = passed_.find(number);
  if (found == passed_.end()) return;
  if (fetches_.Has(number) && reply.result.outcome != Outcome::kOk) return;
  if (reply.at_work) return OnAtWork(number, from);
  Passed& passed = found->second;
  const uint64_t attempt = reply.round % kAttemptsMax;
  const bool newest = attempt == (passed.attempts - 1) % kAttemptsMax;
  if (newest && !passed.query.newer_than.has_value() && !reply.ticket.has_value()) {
    patience_.Note(from, context_.clock->Now() - passed.asked_at);
    // Also with a disk that stands still a replica refuses fast.
    if (reply.result.outcome == Outcome::kOk)
      passed.left_out->OnAnswer(from, context_.clock->Now());
  }
  const Result& result = reply.result;
  passed.had_setback = true;  // or it ends now
  switch (result.outcome) {
    case Outcome::kOk:
      return End(number, result);
    case Outcome::kExpired:
      // Not done by this attempt. Of an earlier one nobody knows.
      passed.in_doubt.reset(attempt);
      if (passed.named_here && passed.query.request.id.first) break;
      if (passed.in_doubt.any() || passed.attempts >= kAttemptsMax)
        return AwaitLateAnswer(number, result.reason);
      // A client that has named the request may have made attempts that are not known here.
      if (!passed.named_here) return End(number, result);
      context_.executor->Cancel(passed.timer);
      passed.Restart();
      return AskFirst(number);
    case Outcome::kUnknown:
      passed.maybe_done = true;
      if (passed.writes && passed.query.request.id.first) return End(number, result);
      break;
    case Outcome::kRefused:
      passed.in_doubt.reset(attempt);
      if (result.for_good && !passed.MayHaveActed()) return End(number, result);
      // The other replicas would refuse it too, so only an earlier attempt can still succeed.
      if (result.for_good && newest) return AwaitLateAnswer(number, result.reason);
      if (newest && !reply.ticket.has_value())
        passed.left_out->OnFailure(from, passed.asked_at, context_.clock->Now());
      break;
  }
  if (!newest) return;  // the next one has been asked already
  context_.executor->Cancel(passed.timer);
  const bool has_moved = passed.among != context_.route->members.id;
  if (!reply.ticket.has_value() || passed.asked != from || has_moved)
    return AskNext(number, result);
  --passed.position;  // the same replica again, in its current session
  Ask(number);
}

void Forwarder::OnAtWork(uint64_t number, NodeId replica) {
  Passed& passed = passed_.at(number);
  const auto place = std::ranges::find(passed.order, replica);
  if (place == passed.order.end() || PLANTED_BUG(kLongReadTimesOut)) return;
  if (!passed.had_setback) passed.begun = context_.clock->Now();
  passed.left_out->OnAnswer(replica, context_.clock->Now());
  passed.position = static_cast<size_t>(place - passed.order.begin());
  passed.asked = replica;
  context_.executor->Cancel(passed.timer);
  passed.timer = context_.executor->After(std::min(kWhileAtWork, request_timeout_ / 4),
                                          [this, number] { Ask(number); });
}

// While its answer is fetched, a request asks nobody else.
void Forwarder::OnPiece(NodeId from, uint64_t number, const ForwardReply& reply) {
  fetches_.Receive(from, number, reply, /*is_wanted=*/passed_.contains(number));
  if (!fetches_.Has(number)) return;
  Passed& passed = passed_.at(number);
  const Instant now = context_.clock->Now();
  if (std::exchange(passed.asked, NodeId()) == from) patience_.Note(from, now - passed.asked_at);
  passed.left_out->OnAnswer(from, now);
  context_.executor->Cancel(passed.timer);
}

void Forwarder::OnFetched(uint64_t number, std::optional<Result> result) {
  if (result.has_value()) return End(number, *std::move(result));
  Passed& passed = passed_.at(number);
  passed.had_setback = true;
  if (!PLANTED_BUG(kLostAnswerTakenForRefusal)) passed.maybe_done = true;
  if (PLANTED_BUG(kLostAnswerTakenForRefusal)) passed.in_doubt.reset();
  GiveUpAttempt(number);
}

// Asks no further replica. The outcome is unknown unless an earlier attempt is answered soon.
void Forwarder::AwaitLateAnswer(uint64_t number, const std::string& reason) {
  Passed& passed = passed_.at(number);
  context_.executor->Cancel(passed.timer);
  passed.asked = NodeId();
  passed.timer =
      context_.executor->After(std::clamp(kLastWait, request_timeout_ / 12, request_timeout_ / 4),
                               [this, number, reason] { End(number, Unknown(reason)); });
}

void Forwarder::End(uint64_t number, Result result) {
  const auto found = passed_.find(number);
  Passed passed = std::move(found->second);
  passed_.erase(found);
  context_.executor->Cancel(passed.timer);
  fetches_.Cancel(number);
  const Request& request = passed.query.request;
  if (result.outcome == Outcome::kOk) names_.Learn(request.object, result);
  // An attempt that is still under way must not be taken for an older request of the next one.
  if (passed.named_here &&
      (passed.attempts == 1 || (!passed.maybe_done && result.outcome == Outcome::kOk))) {
    names_.GiveBack(request.id);
  }
  std::move(passed.done)(std::move(result));
}

}  // namespace paxosstore
