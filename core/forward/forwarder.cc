#include "core/forward/forwarder.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>
#include <variant>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/forward/stop_notices.h"
#include "core/runtime/runtime.h"

namespace paxosstore {
namespace {

// The pause after each pass over all replicas.
constexpr auto kAfterAll = ExponentialBackoff::Doubling(Milliseconds(5), kDoublingsMax);
constexpr Duration kAfterRefusedWatch = Milliseconds(50);
constexpr Duration kListAgainAfter = Milliseconds(60);
// How long to wait for a slow replica's answer when nothing else can reveal the outcome of a write.
constexpr Duration kLastWait = Milliseconds(250);

// A replica that is working on a long read is polled at this interval.
constexpr Duration kWhileAtWork = Milliseconds(100);

Result Unknown(std::string reason) { return {Outcome::kUnknown, {}, EntryId(), std::move(reason)}; }

// Returns a query that has no effect. A version without tickets interprets it as the release of an
// answer that does not exist.
ForwardQuery QueryWithoutEffect(const std::string& object) {
  ForwardQuery query;
  query.fetch = {0, ForwardQuery::Fetch::kNoMore};
  query.request.object = object;
  query.request.commands.push_back(model::ListKeys(object, "", 0));
  return query;
}

ObjectListing::Groups GroupsOf(const Configuration& members) {
  ObjectListing::Groups groups;
  for (const SlotGroup& group : members.AllGroups()) groups.push_back(group.Replicas());
  return groups;
}

ObjectListing::Context ListingOf(const Forwarder::Context& context, Duration timeout) {
  const auto ask = [context](NodeId to, const ListQuery& query) {
    const auto message = std::make_shared<Message>(query);
    if (!PLANTED_BUG(kListedAmongFounders)) message->configuration = context.route->members.id;
    DECISION(kWholeNode, "asks node {} for its objects in configuration {}", to,
             message->configuration);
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
                  Forward(std::move(request), std::nullopt, std::move(done));
                },
                [](absl::FunctionRef<void()> work) { work(); },
                [this](const std::string& object) {
                  const auto watch = watches_.find(object);
                  return watch == watches_.end() || !watch->second.has_value();
                },
                context_.waiting_order}),
      ordering_(context_.clock, request_timeout, std::bind_front(&Forwarder::Begin, this)),
      fetches_(context_.executor, context_.network, request_timeout / 4 / Fetches::kTriesMax,
               [this](uint64_t number, std::optional<Result> result) {
                 if (result.has_value()) return End(number, *std::move(result));
                 ForwardedRequest& forwarded = forwarded_.at(number);
                 forwarded.had_setback = true;
                 if (!PLANTED_BUG(kLostAnswerTakenForRefusal)) forwarded.maybe_done = true;
                 if (PLANTED_BUG(kLostAnswerTakenForRefusal)) forwarded.in_doubt.reset();
                 GiveUpAttempt(number);
               }) {
  // A reply to a request from before a restart must not be mistaken for a reply to a new request.
  if (!PLANTED_BUG(kPassedOnNumbersReused)) {
    last_number_ = context_.random->Next(Draw::kClient) / (2 * kAttemptsMax);
  }
  context_.network->SetHandler([this](NodeId from, const Frame& frame) {
    const auto& message = static_cast<const Message&>(*frame);
    ReportMessage(detector_, from, message, context_.clock->Now());
    if (const auto* reply = std::get_if<ForwardReply>(&message.body)) Receive(from, *reply);
    if (message.configuration != context_.route->members.id) return;
    if (const auto* reply = std::get_if<ListReply>(&message.body)) listing_.Receive(from, *reply);
  });
  context_.network->SetBreakHandler([this](NodeId node) {
    DECISION_IF(!forwarded_.empty(), kWholeNode,
                "sees its connection to node {} break, with {} forwarded requests open", node,
                forwarded_.size());
    tickets_.OnBreak(node);
    GiveUpAttempts([node](const ForwardedRequest& forwarded) { return forwarded.asked == node; });
    fetches_.OnBreak(node);
  });
}

Forwarder::~Forwarder() {
  context_.network->SetHandler(nullptr);
  context_.network->SetBreakHandler(nullptr);
  for (auto& [number, forwarded] : forwarded_) context_.executor->Cancel(forwarded.timer);
  for (auto& [object, timer] : watches_) context_.executor->Cancel(timer.value_or(TimerId()));
}

void Forwarder::Submit(Request&& request, ResultFn&& done) {
  ordering_.Add(std::move(request), std::move(done));
}

void Forwarder::OnNewMembers() {
  const Configuration& members = context_.route->members;
  DECISION(kWholeNode, "forwards by {} from now on", members);
  listing_.Regroup(GroupsOf(members), NodeId());
  // A replica that has left still answers open requests, but sees no further changes, so its
  // watches are moved to another replica.
  GiveUpAttempts([&members](const ForwardedRequest& forwarded) {
    return forwarded.query.newer_than.has_value() && forwarded.asked != NodeId() &&
           !members.Holds(forwarded.asked, forwarded.query.request.object);
  });
}

void Forwarder::Begin(Request request, ResultFn done) {
  // A request with a token can be sent to several replicas, so it does not need RequestId::first. A
  // waiter would trust the client's flag, which is unsafe here because the data format is unknown.
  if (request.id.token != 0 || MayWait(request)) request.id.first = false;
  if (!MayWait(request)) return Forward(std::move(request), std::nullopt, std::move(done));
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
  // The request may still be queued. If it began to wait later, it would pop an element that no
  // client receives.
  ResultFn done = ordering_.Withdraw(object, waiter);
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

// Long-polls the object's version for as long as the object has waiters.
void Forwarder::Watch(const std::string& object, EntryId seen) {
  if (!waiting_.WaitsFor(object)) {
    watches_.erase(object);
    return;
  }
  Request look;
  look.object = object;
  look.commands.push_back(model::ListKeys(object, "", 0));
  Forward(std::move(look), seen, [this, object, seen](const Result& result) {
    if (result.outcome != Outcome::kOk) {
      watches_[object] = context_.executor->After(kAfterRefusedWatch,
                                                  [this, object, seen] { Watch(object, seen); });
      return;
    }
    watches_[object].reset();
    if (result.version != seen)
      waiting_.OnChosen(object, seen, result.version, AttachedChangedKeys(result));
    Watch(object, result.version);
  });
}

void Forwarder::Forward(Request request, std::optional<EntryId> newer_than, ResultFn done) {
  CHECK(!request.commands.empty());
  const uint64_t number = ++last_number_;
  ForwardedRequest& forwarded = forwarded_[number];
  forwarded.writes = MayWrite(request);

  forwarded.named_here = forwarded.writes && request.id.client == ClientId(0);
  if (forwarded.named_here) request.id = names_.Take(request.object);
  request.waiter = 0;
  request.forward_id = newer_than.has_value() ? 0 : number;
  forwarded.query = {0, std::move(request), newer_than};
  forwarded.done = std::move(done);
  forwarded.begun = context_.clock->Now();
  AskFirst(number);
}

uint64_t Forwarder::Delegate(NodeId owner, Request request, ResultFn done) {
  const uint64_t number = ++last_number_;
  ForwardedRequest& forwarded = forwarded_[number];
  forwarded.writes = MayWrite(request);
  request.waiter = 0;
  request.forward_id = number;
  request.delegated = true;
  forwarded.query.request = std::move(request);
  forwarded.done = std::move(done);
  forwarded.begun = context_.clock->Now();
  forwarded.among = context_.route->members.id;
  forwarded.order = {owner};
  Ask(number);
  return number;
}

void Forwarder::Abandon(uint64_t number) {
  const auto abandoned = forwarded_.extract(number);
  if (abandoned.empty()) return;
  context_.executor->Cancel(abandoned.mapped().timer);
  fetches_.Cancel(number);
}

void Forwarder::AskFirst(uint64_t number) {
  ForwardedRequest& forwarded = forwarded_.at(number);
  forwarded.among = context_.route->members.id;
  forwarded.order = context_.route->OrderOf(forwarded.query.request.object, forwarded.writes);
  forwarded.position = 0;
  const bool moves_on_soon =
      !forwarded.query.request.id.first && !forwarded.query.newer_than.has_value();
  const Instant now = context_.clock->Now();
  detector_.Arrange(forwarded.order, forwarded.service(), /*may_try=*/moves_on_soon, now);
  if (HasMissedProbe(detector_, forwarded.order.front(), now) && !PLANTED_BUG(kPassedOnToSilent)) {
    SendProbe(detector_, *context_.network, forwarded.order.front(), forwarded.query.request.object,
              /*usual=*/{}, now);
    std::rotate(forwarded.order.begin(), forwarded.order.begin() + 1, forwarded.order.end());
  }
  if (std::ranges::any_of(forwarded.order, std::cref(context_.is_stopping)))
    std::ranges::stable_partition(forwarded.order, std::not_fn(context_.is_stopping));
  Ask(number);
  if (!forwarded.writes) return;
  for (const NodeId node : forwarded.order) {
    if (node == forwarded.asked || !context_.network->Connected(node) ||
        !tickets_.ShouldAskForSession(node)) {
      continue;
    }
    ForwardQuery query = QueryWithoutEffect(forwarded.query.request.object);
    query.round = ++last_number_ * kAttemptsMax;
    query.ticket = tickets_.Next(node, query.round);
    context_.network->Send(node, std::make_shared<const Message>(std::move(query)));
  }
}

void Forwarder::Ask(uint64_t number) {
  ForwardedRequest& forwarded = forwarded_.at(number);
  const size_t replicas = forwarded.order.size();
  for (size_t i = 0; i < replicas && !forwarded.CanAskNext(*context_.network); ++i)
    ++forwarded.position;
  forwarded.asked = forwarded.order[forwarded.position++ % replicas];
  forwarded.asked_at = forwarded.timeout_at = context_.clock->Now();
  const uint64_t attempt = forwarded.attempts++ % kAttemptsMax;
  forwarded.in_doubt.set(attempt);
  ForwardQuery query = forwarded.query;
  query.round = number * kAttemptsMax + attempt;
  if (forwarded.writes) query.ticket = tickets_.Next(forwarded.asked, query.round);
  if (PLANTED_BUG(kPassedOnUnderNewName) && attempt > 0) {
    query.request.id.client = ClientId(context_.random->Next(Draw::kClient));
  }
  DECISION(query.request.object,
           "forwards {} to node {} as number {}, attempt {} (order {} of configuration {})",
           query.request, forwarded.asked, number, forwarded.attempts, forwarded.order,
           forwarded.among);
  context_.network->Send(forwarded.asked, std::make_shared<const Message>(std::move(query)));
  if (forwarded.query.request.delegated) return;  // The local replica watches the time.
  const Duration wait = forwarded.Await(detector_, *context_.network, forwarded.asked_at,
                                        UsualTimeOf(forwarded), request_timeout_);
  forwarded.timer = context_.executor->After(wait, [this, number] { OnTimer(number); });
}

// Returns the time within which the replica of the current attempt usually answers.
Duration Forwarder::UsualTimeOf(const ForwardedRequest& forwarded) {
  const Duration of_any = detector_.request_time().For(forwarded.asked);
  return forwarded.writes ? of_any : std::min(of_any, read_time_.For(forwarded.asked));
}

void Forwarder::NoteTime(NodeId replica, const ForwardedRequest& forwarded) {
  const Duration took = context_.clock->Now() - forwarded.asked_at;
  detector_.request_time().Note(replica, took);
  if (!forwarded.writes) read_time_.Note(replica, took);
}

void Forwarder::OnTimer(uint64_t number) {
  ForwardedRequest& forwarded = forwarded_.at(number);
  const Instant now = context_.clock->Now();
  const Duration usual = UsualTimeOf(forwarded);
  const auto has_queue = [&](NodeId node) {
    return retries_.HasQueue(node, forwarded, forwarded_.size(), now);
  };
  if (now >= forwarded.timeout_at && std::ranges::any_of(forwarded.order, has_queue))
    forwarded.Extend(now, request_timeout_);
  if (!forwarded.IsProbed() || !HasMissedProbe(detector_, forwarded.asked, now)) {
    if (now < forwarded.timeout_at ||
        forwarded.MayBeAtWork(*context_.network, now, request_timeout_) ||
        !retries_.TakeRetry(forwarded, now)) {
      forwarded.timer = context_.executor->After(
          forwarded.Await(detector_, *context_.network, now, usual, request_timeout_),
          [this, number] { OnTimer(number); });
      return;
    }
    detector_.request_time().NoteLate(forwarded.asked);
    if (!forwarded.writes) read_time_.NoteLate(forwarded.asked);
    if (!has_queue(forwarded.asked))
      detector_.OnFailure(forwarded.asked, forwarded.service(), forwarded.asked_at, now);
    // A replica whose round trip is unknown is probed, although its default timeout suggests that
    // it is far away. Otherwise a client's request would test it again every second.
    const bool is_measured = detector_.RoundTrip(forwarded.asked, Instant{INT64_MIN}).has_value();
    const std::string& object = forwarded.query.request.object;
    if (context_.route->members.Holds(forwarded.asked, object)) {
      SendProbe(detector_, *context_.network, forwarded.asked, object,
                is_measured ? usual : Duration(), now);
    }
  }
  forwarded.maybe_done = true;
  GiveUpAttempt(number);
}

void Forwarder::GiveUpAttempts(absl::FunctionRef<bool(const ForwardedRequest&)> is_cut_off) {
  std::vector<uint64_t> cut_off;  // collected first, because callbacks may start new requests
  for (const auto& [number, forwarded] : forwarded_) {
    if (is_cut_off(forwarded)) cut_off.push_back(number);
  }
  for (const uint64_t number : cut_off) {
    if (!forwarded_.contains(number)) continue;  // An earlier callback has abandoned it.
    ForwardedRequest& forwarded = forwarded_.at(number);
    context_.executor->Cancel(forwarded.timer);
    if (!PLANTED_BUG(kBrokenTakenForRefusal)) forwarded.maybe_done = true;
    if (PLANTED_BUG(kBrokenTakenForRefusal)) forwarded.in_doubt.reset();
    GiveUpAttempt(number);
  }
}

void Forwarder::GiveUpAttempt(uint64_t number) {
  const ForwardedRequest& forwarded = forwarded_.at(number);
  DECISION(forwarded.query.request.object,
           "gives up attempt {} of number {} at node {} (may have taken effect: {})",
           forwarded.attempts, number, forwarded.asked, forwarded.MayHaveActed());
  const Result silence = Unknown("no replica of the object has answered");
  // A first attempt that arrives very late would take effect again if the object has forgotten that
  // another replica executed the same request id. Only a version from before the request could
  // prevent that, so the write is not retried.
  if (forwarded.writes && forwarded.query.request.id.first) return End(number, silence);
  AskNext(number, silence);
}

void Forwarder::AskNext(uint64_t number, const Result& because) {
  ForwardedRequest& forwarded = forwarded_.at(number);
  const size_t replicas = forwarded.order.size();
  forwarded.asked = NodeId();
  const bool may_retry = !forwarded.query.request.delegated &&
                         context_.clock->Now() - forwarded.begun < request_timeout_;
  const bool has_moved =
      forwarded.among != context_.route->members.id && !PLANTED_BUG(kPassedOnToFormer);
  if (may_retry && has_moved) return AskFirst(number);
  while (forwarded.position % replicas != 0 && !forwarded.CanAskNext(*context_.network))
    ++forwarded.position;
  const bool all_asked = forwarded.position % replicas == 0;
  const bool all_refuse = all_asked && !forwarded.maybe_done;
  if (!all_refuse && may_retry) {
    if (!all_asked) return Ask(number);
    forwarded.timer = context_.executor->After(kAfterAll.At(forwarded.position / replicas),
                                               [this, number] { Ask(number); });
    return;
  }
  Result result = because;
  const bool may_have_acted = forwarded.MayHaveActed();
  result.outcome = may_have_acted ? Outcome::kUnknown : Outcome::kRefused;
  End(number, std::move(result));
}

void Forwarder::Receive(NodeId from, const ForwardReply& reply) {
  const uint64_t number = reply.round / kAttemptsMax;
  if (reply.piece.has_value()) return OnPiece(from, number, reply);
  if (reply.ticket.has_value()) tickets_.Learn(from, reply.round, *reply.ticket);
  const auto found = forwarded_.find(number);
  if (found == forwarded_.end()) return;
  if (fetches_.Has(number) && reply.result.outcome != Outcome::kOk) return;
  if (reply.at_work) return OnAtWork(number, from);
  ForwardedRequest& forwarded = found->second;
  const uint64_t attempt = reply.round % kAttemptsMax;
  const bool newest = attempt == (forwarded.attempts - 1) % kAttemptsMax;
  if (newest && !forwarded.query.newer_than.has_value() && !reply.ticket.has_value()) {
    NoteTime(from, forwarded);
    // A refusal does not show that the replica is healthy: it is fast even with a stalled disk.
    if (reply.result.outcome == Outcome::kOk)
      detector_.OnServed(from, forwarded.service(), context_.clock->Now());
  }
  const Result& result = reply.result;
  DECISION(forwarded.query.request.object, "takes from node {} for attempt {} of number {}: {}",
           from, attempt + 1, number, result);
  // The request ends below unless this reply is a failure, so the flag can be set in any case.
  forwarded.had_setback = true;
  switch (result.outcome) {
    case Outcome::kOk:
      retries_.OnServed(from, forwarded, attempt, context_.clock->Now());
      return End(number, result);
    case Outcome::kExpired:
      // This attempt did not take effect. It is unknown whether an earlier one did.
      forwarded.in_doubt.reset(attempt);
      if (forwarded.named_here && forwarded.query.request.id.first) break;
      if (forwarded.in_doubt.any() || forwarded.attempts >= kAttemptsMax)
        return AwaitLateAnswer(number, result.reason);
      // A client that set the request id itself may have made attempts that are not known here.
      if (!forwarded.named_here) return End(number, result);
      context_.executor->Cancel(forwarded.timer);
      forwarded.Restart();
      return AskFirst(number);
    case Outcome::kUnknown:
      forwarded.maybe_done = true;
      if (forwarded.writes && forwarded.query.request.id.first) return End(number, result);
      break;
    case Outcome::kRefused:
      forwarded.in_doubt.reset(attempt);
      if (result.for_good && !forwarded.MayHaveActed()) return End(number, result);
      // The other replicas would refuse it too, so only an earlier attempt can still succeed.
      SOMETIMES_IF(result.for_good && newest, kFinalRefusalWithAttemptInDoubt);
      if (result.for_good && newest) return AwaitLateAnswer(number, result.reason);
      if (newest && !reply.ticket.has_value() && !forwarded.query.request.delegated) {
        SOMETIMES(kRefusalCountedAsFailure);
        detector_.OnFailure(from, forwarded.service(), forwarded.asked_at, context_.clock->Now());
      }
      break;
  }
  if (!newest) return;  // a later attempt has been sent already
  // The replica of an earlier attempt may have reported since that it is working on the request.
  if (forwarded.asked != from && forwarded.asked != NodeId()) return;
  context_.executor->Cancel(forwarded.timer);
  const bool has_moved = forwarded.among != context_.route->members.id;
  if (!reply.ticket.has_value() || forwarded.asked != from || has_moved)
    return AskNext(number, result);
  --forwarded.position;  // retry at the same replica, with its current session
  Ask(number);
}

void Forwarder::OnAtWork(uint64_t number, NodeId replica) {
  ForwardedRequest& forwarded = forwarded_.at(number);
  if (forwarded.query.request.delegated) return;
  const auto place = std::ranges::find(forwarded.order, replica);
  if (place == forwarded.order.end() || PLANTED_BUG(kLongReadTimesOut)) return;
  DECISION(forwarded.query.request.object, "keeps waiting for number {}: node {} is working on it",
           number, replica);
  if (forwarded.writes) return forwarded.OnProgress(context_.clock->Now(), request_timeout_);
  if (!forwarded.had_setback) forwarded.begun = context_.clock->Now();
  detector_.OnServed(replica, forwarded.service(), context_.clock->Now());
  forwarded.position = static_cast<size_t>(place - forwarded.order.begin()) + 1;
  forwarded.asked = replica;
  context_.executor->Cancel(forwarded.timer);
  forwarded.timer =
      context_.executor->After(std::min(kWhileAtWork, request_timeout_ / 4), [this, number] {
        --forwarded_.at(number).position;  // The same replica is asked again.
        Ask(number);
      });
}

// While the answer to a request is being fetched, no other replica is asked.
void Forwarder::OnPiece(NodeId from, uint64_t number, const ForwardReply& reply) {
  fetches_.Receive(from, number, reply, /*is_wanted=*/forwarded_.contains(number));
  if (!fetches_.Has(number)) return;
  ForwardedRequest& forwarded = forwarded_.at(number);
  const Instant now = context_.clock->Now();
  if (std::exchange(forwarded.asked, NodeId()) == from) NoteTime(from, forwarded);
  detector_.OnServed(from, forwarded.service(), now);
  context_.executor->Cancel(forwarded.timer);
}

// Asks no further replica. The outcome is unknown unless an earlier attempt is answered soon.
void Forwarder::AwaitLateAnswer(uint64_t number, const std::string& reason) {
  ForwardedRequest& forwarded = forwarded_.at(number);
  DECISION(forwarded.query.request.object,
           "asks no further replica for number {}, and waits for a late answer", number);
  context_.executor->Cancel(forwarded.timer);
  forwarded.asked = NodeId();
  const Instant now = context_.clock->Now();
  const auto has_queue = [&](NodeId node) {
    return retries_.HasQueue(node, forwarded, forwarded_.size(), now);
  };
  // Under overload, the earlier attempt most likely still waits in a queue.
  const Duration wait = std::ranges::any_of(forwarded.order, has_queue)
                            ? request_timeout_
                            : std::clamp(kLastWait, request_timeout_ / 12, request_timeout_ / 4);
  forwarded.timer =
      context_.executor->After(wait, [this, number, reason] { End(number, Unknown(reason)); });
}

void Forwarder::End(uint64_t number, Result result) {
  CHECK(forwarded_.contains(number));
  const auto found = forwarded_.find(number);
  ForwardedRequest forwarded = std::move(found->second);
  forwarded_.erase(found);
  context_.executor->Cancel(forwarded.timer);
  fetches_.Cancel(number);
  retries_.OnEnd(forwarded);
  const Request& request = forwarded.query.request;
  DECISION(request.object, "ends the forwarded {} after {} attempts, {} of them unanswered: {}",
           request, forwarded.attempts, forwarded.in_doubt.count(), result);
  if (result.outcome == Outcome::kOk) names_.Learn(request.object, result);
  // The client id is reused only if no attempt can still be in flight. Such an attempt would be
  // mistaken for a predecessor of the next request with this client id.
  if (forwarded.named_here &&
      (forwarded.attempts == 1 || (!forwarded.maybe_done && result.outcome == Outcome::kOk))) {
    names_.GiveBack(request.id);
  }
  std::move(forwarded.done)(std::move(result));
}

}  // namespace paxosstore
