#include "sim/store/clients/workload/client_call.h"

#include <algorithm>
#include <utility>

#include "core/base/planted_bug.h"
#include "core/replica/requests/evaluator.h"
#include "sim/store/clients/workload/client_link.h"
#include "sim/store/clients/workload/internal_commands.h"
#include "sim/store/shards/planned_stops.h"

namespace paxosstore::sim {
namespace {

constexpr uint32_t kRefusalsMax = 500;
constexpr int64_t kLatePopsMax = 5;

void FailUnlessStallIsAllowed(World& world, const Operation& operation) {
  if (MayStall(world.Abilities())) return;
  world.judge().Fail(
      "progress after healing",
      "not answered, although " + WhoCouldVote(world.Abilities()) + ": " + ToString(operation));
}

}  // namespace

ClientCall::ClientCall(ClientSession* session, Terms terms, std::function<void(ClientCall&)> on_end)
    : session_(session), terms_(std::move(terms)), on_end_(std::move(on_end)) {}

void ClientCall::Begin() {
  RenewAttempts();
  Send(terms_.first_node);
}

bool ClientCall::Retries() const {
  return terms_.id.has_value() && !session_->spec().patient &&
         terms_.kind != OperationKind::kFutureToken;
}

void ClientCall::RenewAttempts() {
  const auto made = static_cast<uint32_t>(attempts_.size());
  if (Retries()) attempts_limit_ = made + session_->spec().attempts_max;
}

ReplicaHost& ClientCall::HostOf(uint32_t attempt) {
  return session_->world().HostOf(At(attempt).node, session_->NameOf(terms_.handle.object));
}

void ClientCall::Send(NodeId node) {
  ++session_->context.counters->attempts;
  Attempt& sent = attempts_.emplace_back(Attempt{node, session_->attempts++});
  const auto attempt = static_cast<uint32_t>(attempts_.size());
  if (ClientObserver* observer = session_->context.observer) {
    observer->OnAttempt({session_->number, sent.of_client}, node);
  }
  ArmTimeout();
  const ClientMessage request{terms_.number, attempt, node};
  const std::optional<Duration> travel = DrawTravel(*session_, request);
  const Instant now = session_->world().now();
  arrives_at_ = std::max(now + travel.value_or(Duration()), terms_.arrives_from);
  const int64_t wave = session_->spec().wave_every.ns;
  is_in_wave_ = wave > 0;
  if (is_in_wave_) arrives_at_.ns = (arrives_at_.ns + wave - 1) / wave * wave;
  sent.lost = !travel.has_value();
  if (sent.lost) return;
  session_->AfterAt(HostOf(attempt), arrives_at_ - now,
                    [this, attempt] { Arrive(attempt, false); });
  if (!terms_.id.has_value()) return;
  if (const std::optional<Duration> delay = DrawDuplicate(*session_, request)) {
    maybe_done_ = true;  // The client never learns the outcome of the duplicate.
    session_->AfterAt(
        HostOf(attempt), *delay, [this, attempt] { Arrive(attempt, true); }, OnKill::kKeep);
  }
}

void ClientCall::ArmTimeout() {
  timeout_ = session_->After(session_->spec().attempt_timeout, [this] { OnTimeout(); });
}

Request ClientCall::MakeRequest(uint32_t attempt, bool is_duplicate) {
  Request request;
  request.object = session_->NameOf(terms_.handle.object);
  request.commands = CommandsToSend(terms_.kind, operation().commands);
  request.waiter =
      (uint64_t{session_->number} << 32 | At(attempt).of_client) * 2 + (is_duplicate ? 1 : 0);
  request.connection = terms_.connection;
  request.unchanged = terms_.unchanged;
  if (!terms_.id.has_value()) return request;
  request.id = *terms_.id;
  request.id.first = request.id.token != 0 && attempt == 1;
  if (PLANTED_BUG(kClientRetriesUnderNewName) && attempt > 1) {
    request.id.client = ClientId(request.id.client.value() + 1'000'000 * attempt);
  }
  return request;
}

// Runs at the node.
void ClientCall::Arrive(uint32_t attempt, bool is_duplicate) {
  // The checks at the end of a run need a cluster without requests.
  if (ended_ && session_->stopped) return;
  ClientObserver* const observer = session_->context.observer;
  if (observer != nullptr && !is_duplicate) {
    observer->OnArrival({session_->number, At(attempt).of_client});
  }
  ReplicaHost& host = HostOf(attempt);
  if (!host.serves()) return Reply(attempt, is_duplicate, {Outcome::kRefused, {}, EntryId(), {}});
  World& world = session_->world();
  if (!is_duplicate) At(attempt).open_in = world.queue().life(host.actor());
  Request request = MakeRequest(attempt, is_duplicate);
  Duration extra = host.request_bound() * terms_.behind;
  // A node that cannot tell whether its pop has taken an element tries again, even after the time
  // of the command, because the element would otherwise be lost.
  if (MayWait(request) && MayWrite(request))
    extra = extra + world.options().shard.request_timeout * kLatePopsMax;
  if (MayWait(request) && terms_.kind != OperationKind::kPlain) {
    wait_ = std::make_unique<CancelledWait>(
        session_, CancelledWait::Target{terms_.number, terms_.handle, At(attempt).node,
                                        request.waiter, terms_.connection != 0});
    extra = extra + wait_->timeout();
  }
  host.Submit(
      std::move(request),
      [this, attempt, is_duplicate, arrived = world.now()](Result result) {
        CheckOutcomeIsKnown(session_->world(), At(attempt).node, arrived, result, operation());
        Reply(attempt, is_duplicate, std::move(result));
      },
      extra);
}

// Runs at the node.
void ClientCall::Reply(uint32_t attempt, bool is_duplicate, Result result) {
  const NodeId node = At(attempt).node;
  ClientObserver* const observer = session_->context.observer;
  if (observer != nullptr && !is_duplicate) {
    observer->OnReply({session_->number, At(attempt).of_client}, result);
  }
  if (result.outcome == Outcome::kOk) {
    session_->world().watch().OnAnswer(node, session_->NameOf(terms_.handle.object),
                                       result.version);
  }
  if (is_duplicate) return;
  if (wait_ != nullptr) wait_->OnReply(result);
  const std::optional<Duration> travel =
      DrawTravel(*session_, {terms_.number, attempt, node, /*is_answer=*/true});
  if (!travel.has_value()) return At(attempt).open_in.reset();
  session_->After(*travel, [this, attempt, result = std::move(result)]() mutable {
    OnAnswer(attempt, std::move(result));
  });
}

void ClientCall::OnAnswer(uint32_t attempt, Result result) {
  if (ClientObserver* observer = session_->context.observer) {
    observer->OnAnswer({session_->number, At(attempt).of_client});
  }
  if (ended_) return;
  if (result.token != 0) session_->known_token = result.token;
  answered_by_ = At(attempt).node;
  answer_ = std::move(result);
  const bool is_newest = attempt == attempts_.size();
  switch (answer_.outcome) {
    case Outcome::kOk:
      return OnOk();
    case Outcome::kExpired:
      // This attempt had no effect. The outcome of earlier attempts is unknown, and a later one may
      // still take effect.
      maybe_done_ = (maybe_done_ || !is_newest) && !PLANTED_BUG(kClientTakesExpiredForNo);
      return GiveUp();
    case Outcome::kUnknown:
      maybe_done_ = maybe_done_ || !PLANTED_BUG(kClientTakesUnknownForNo);
      // A forwarder reports an expired request like this if it has also sent it to a replica that
      // did not answer. Every further attempt would expire too.
      if (Retries() && (answer_.reason == kRequestForgotten || answer_.reason == kTokenAhead))
        return GiveUp();
      break;
    case Outcome::kRefused:
      if (answer_.for_good && is_newest) return GiveUp();
      // A node that is overloaded or down may refuse. A client that keeps asking must be answered.
      if (session_->answers_expected && Retries() && attempts_.size() < kRefusalsMax) {
        ++attempts_limit_;
      }
      break;
  }
  // An answer to an older attempt changes nothing, because the newer one is under way.
  if (is_newest) TryAgain();
}

void ClientCall::OnOk() {
  ++session_->context.counters->ok;
  if (attempts_.size() > 1) ++session_->context.counters->retries_answered;
  session_->unknown_in_a_row = 0;
  History& history = session_->world().history();
  const Instant now = session_->world().now();
  const bool is_aborted = terms_.kind == OperationKind::kExec && answer_.replies.empty();
  const bool is_cancelled = wait_ != nullptr && wait_->IsCancellation(answer_);
  std::optional<std::vector<model::Reply>> replies;
  if (!is_aborted && !is_cancelled) {
    replies = RepliesToRecord(
        terms_.kind, operation().commands,
        terms_.kind == OperationKind::kWatch ? answer_.replies : std::move(answer_.replies));
  }
  if (replies.has_value()) {
    history.EndOk(terms_.handle, *std::move(replies), answer_.version, now);
  } else if (std::ranges::any_of(operation().commands, &model::Command::MayWrite)) {
    history.EndNotDone(terms_.handle, now);
  } else {
    // Another attempt of a read may be in the log, because it has removed an expired key.
    history.EndUnknown(terms_.handle, now);
  }
  End();
}

void ClientCall::OnTimeout() {
  const auto attempt = static_cast<uint32_t>(attempts_.size());
  const bool is_patient = session_->spec().patient || terms_.kind == OperationKind::kPipelined ||
                          terms_.kind == OperationKind::kLongWait;
  if (is_patient &&
      At(attempt).open_in == session_->world().queue().life(HostOf(attempt).actor())) {
    return ArmTimeout();
  }
  // A real client cannot know that its only attempt was lost, but using this knowledge makes the
  // check stricter.
  const bool was_never_sent = !Retries() && At(attempt).lost;
  maybe_done_ = maybe_done_ || (!was_never_sent && !PLANTED_BUG(kClientTakesSilenceForNo));
  if (session_->draws().Abandons(terms_.number, attempt)) return GiveUp();
  TryAgain();
}

void ClientCall::TryAgain() {
  session_->world().queue().Cancel(timeout_);
  const auto made = static_cast<uint32_t>(attempts_.size());
  if (made < attempts_limit_) {
    // A late answer to the attempt that has timed out starts this pause anew.
    timeout_ = session_->After(session_->draws().RetryPause(terms_.number, made), [this, made] {
      Send(session_->draws().OtherNode(terms_.number, made, attempts_.back().node));
    });
    return;
  }
  // A patient client gets as many operations as another client gets attempts.
  if (session_->answers_expected &&
      (Retries() ||
       (session_->spec().patient && maybe_done_ && terms_.kind == OperationKind::kPlain &&
        ++session_->unknown_in_a_row > session_->spec().attempts_max))) {
    FailUnlessStallIsAllowed(session_->world(), operation());
  }
  GiveUp();
}

void ClientCall::GiveUp() {
  World& world = session_->world();
  if (maybe_done_) {
    ++session_->context.counters->unknown;
    world.history().EndUnknown(terms_.handle, world.now());
  } else {
    ++session_->context.counters->not_done;
    world.history().EndNotDone(terms_.handle, world.now());
  }
  End();
}

void ClientCall::End() {
  World& world = session_->world();
  if (world.tracing()) world.Trace("answer: " + ToString(operation()));
  if (ClientObserver* observer = session_->context.observer) {
    observer->OnEnd(session_->number, terms_.handle);
  }
  world.queue().Cancel(timeout_);
  ended_ = true;
  on_end_(*this);
}

}  // namespace paxosstore::sim
