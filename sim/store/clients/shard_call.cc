// One call of a shard. A request with an id may be retried at other nodes; any other is sent once.
//
// An answer may come after the call has ended, and a request may arrive after that. The store has
// to cope with both, so a call lives to the end of the run.
#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/object_of_key.h"
#include "core/base/planted_bug.h"
#include "core/model/command_table.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/requests/evaluator.h"
#include "sim/store/clients/cancelled_wait.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/clients/shard_client.h"
#include "sim/store/clients/workload/client_cuts.h"
#include "sim/store/clients/workload/lua_clients.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/pipeline_order.h"
#include "sim/store/oracles/right_to_stall.h"
#include "sim/store/oracles/transactions.h"
#include "sim/store/shards/planned_stops.h"

namespace paxosstore::sim {
namespace {

constexpr uint32_t kRefusalsMax = 500;
constexpr int64_t kLatePopsMax = 5;
// A token in Unix microseconds that lies beyond any time that a clock fault can produce.
constexpr uint64_t kFarFutureToken = uint64_t{1} << 60;

// --- The links between a client and the nodes ---

constexpr Duration kLinkStateLasts = Milliseconds(250);

enum class LinkState : uint8_t { kGood, kNoRequests, kNoAnswers, kBlocked, kLossy, kSlow };
constexpr uint64_t kBadLinkStates = 5;

// The state is a function of the client, the node and the time. No operation has the number 0, so
// that number identifies these choices.
LinkState StateOfLink(const ShardClient& client, NodeId node) {
  const ClientCuts* const cuts = client.group().cuts;
  if (cuts != nullptr && cuts->IsCut(client.number(), node, client.world().now()))
    return LinkState::kBlocked;
  const auto period = static_cast<uint64_t>(client.world().now().ns / kLinkStateLasts.ns);
  RandomStream random = client.draws().At(purposes::kClientLoss, 0, period << 8 | node.value());
  if (!random.Chance(client.spec().links.bad)) return LinkState::kGood;
  return static_cast<LinkState>(1 + random.Below(kBadLinkStates));
}

// Delays of every order of magnitude up to the maximum are about equally likely.
Duration DrawLinkDelay(const ShardClient& client, RandomStream& random) {
  return random.Between({}, client.spec().links.delay_max / (int64_t{1} << random.Below(8)));
}

// Draws the latency of the request or the answer of an attempt. Returns nullopt if it is lost.
std::optional<Duration> DrawTravel(const ShardClient& client, uint64_t operation, uint32_t attempt,
                                   NodeId node, bool is_answer) {
  const uint64_t ordinal = attempt * 2 + (is_answer ? 1 : 0);
  const LinkState state = StateOfLink(client, node);
  const LinkState one_way = is_answer ? LinkState::kNoAnswers : LinkState::kNoRequests;
  if (state == LinkState::kBlocked || state == one_way) return std::nullopt;
  RandomStream loss = client.draws().At(purposes::kClientLoss, operation, ordinal);
  if (loss.Chance(state == LinkState::kLossy ? Ratio{1, 2} : client.spec().loss)) {
    return std::nullopt;
  }
  RandomStream delay = client.draws().At(purposes::kClientDelay, operation, ordinal);
  const Duration usual = Sample(client.spec().latency, delay);
  return state == LinkState::kSlow ? usual + DrawLinkDelay(client, delay) : usual;
}

// --- Internal commands ---
//
// The server implements WATCH, KEYS and FLUSHALL with commands that Redis clients do not have.
// Simulated clients send those commands too, but their histories have public commands with the same
// meaning, so that any checker of Redis commands can judge them.

constexpr uint64_t kKeysListedMax = 100;

// EXISTS removes the keys that have expired and counts the others, as DEL does.
model::Command ExistsOfAllKeys(const std::vector<model::Command>& commands) {
  std::vector<std::string> keys;
  for (const model::Command& command : commands) {
    for (const std::string_view key : command.Keys()) keys.emplace_back(key);
  }
  return {model::FindCommand("exists"), std::move(keys)};
}

// `listed` alternates between names and types.
model::Reply TypeInList(std::string_view key, const std::vector<model::Reply>& listed) {
  for (size_t i = 0; i < listed.size(); i += 2) {
    if (listed[i].text == key) return model::Reply::Simple(listed[i + 1].text);
  }
  return model::Reply::Simple("none");
}

std::vector<model::Command> CommandsToSend(OperationKind kind,
                                           const std::vector<model::Command>& commands) {
  const std::string_view key = commands[0].Key(0);
  switch (kind) {
    case OperationKind::kWatch:
      return {model::LookAt(std::string(key)), commands[0]};
    case OperationKind::kKeys:
      return {ExistsOfAllKeys(commands),
              model::ListKeys(std::string(ObjectOfKey(key)), "", kKeysListedMax)};
    case OperationKind::kClear:
      return {ExistsOfAllKeys(commands), model::ClearObject(std::string(ObjectOfKey(key)))};
    default:
      return commands;
  }
}

// Translates the store's `replies` to the result of CommandsToSend back into replies to the Redis
// `commands`, for the history. Returns nullopt if the store's list of keys is incomplete.
std::optional<std::vector<model::Reply>> RepliesToRecord(
    OperationKind kind, const std::vector<model::Command>& commands,
    std::vector<model::Reply> replies) {
  // The checker rejects a wrong number of replies.
  if (replies.size() != 2) return replies;
  if (kind == OperationKind::kWatch) replies.erase(replies.begin());
  if (kind == OperationKind::kClear) replies.pop_back();
  if (kind != OperationKind::kKeys) return replies;
  if (replies[1].items.size() % 2 != 0) return std::nullopt;
  std::vector<model::Reply> types;
  for (const model::Command& type : commands) {
    types.push_back(TypeInList(type.Key(0), replies[1].items));
  }
  return types;
}

}  // namespace

class ShardCall final : public Call {
 public:
  ShardCall(ShardClient* client, Terms of);

  void Send() override;
  std::optional<Retry> PlanRetry() override;
  void OnEnded() override;

 private:
  struct Attempt {
    NodeId node;
    ClientObserver::Attempt id;
    bool lost = false;
    // The incarnation of the node's process that accepted the attempt. It is nullopt if no node has
    // accepted the attempt, or if the answer was lost.
    std::optional<Life> open_in = {};
  };

  // Returns the attempt with this number. The attempts of a call are numbered from 1.
  Attempt& At(uint32_t attempt) { return sent_[attempt - 1]; }
  const std::string& object() const { return client_->NameOf(terms.handle.object); }
  ReplicaHost& HostOf(uint32_t attempt) { return world_.HostOf(At(attempt).node, object()); }
  const Operation& operation() const { return world_.history().at(terms.handle); }
  bool Retries() const {
    return id_.has_value() && !client_->spec().patient && terms.kind != OperationKind::kFutureToken;
  }
  std::optional<RequestId> MakeId() const;
  Request MakeRequest(uint32_t attempt, bool is_duplicate);
  void Arrive(uint32_t attempt, bool is_duplicate);
  void Reply(uint32_t attempt, bool is_duplicate, Result result);
  void OnAnswer(uint32_t attempt, Result result);
  void OnOk(NodeId from, Result result);
  void ArmTimeout();
  void OnTimeout();
  void Tell(Progress news);
  std::optional<std::string> FindWrongAbort() const;
  std::optional<std::string> FindWrongOrder() const;

  ShardClient* const client_;
  World& world_ = client_->world();
  ClientGroup& group_ = client_->group();
  // The id by which the store recognizes retries, or nullopt if the request has none.
  const std::optional<RequestId> id_ = MakeId();
  SeenKey seen_;             // For a WATCH and its EXEC, this is the key as WATCH saw it.
  uint64_t connection_ = 0;  // the id of the connection of a pipelined request, or 0
  Instant arrives_from_;     // A pipelined request does not arrive before the previous one.
  Instant arrives_at_;       // The last attempt reaches its node at this time, unless it is lost.
  bool is_in_wave_ = false;  // True if the request was delayed by WorkloadSpec::wave_every.
  std::vector<Attempt> sent_;
  bool ended_ = false;
  TimerId timeout_;
  // Cancels a blocking request after a random time. It is null until such a request has reached its
  // node, and for all other requests.
  std::unique_ptr<CancelledWait> wait_;
};

ShardCall::ShardCall(ShardClient* client, Terms of) : Call(std::move(of)), client_(client) {
  ++client->open_;
  if (terms.watch != nullptr) seen_ = static_cast<const ShardCall*>(terms.watch)->seen_;
  if (terms.behind > 0) {
    const auto& previous = static_cast<const ShardCall&>(*client->calls_.back());
    connection_ = previous.connection_;
    arrives_from_ = previous.arrives_at_;
  } else if (terms.kind == OperationKind::kPipelined) {
    connection_ = uint64_t{client->number()} << 32 | terms.number;
  }
}

std::optional<RequestId> ShardCall::MakeId() const {
  if (terms.kind == OperationKind::kPipelined || terms.kind == OperationKind::kLongWait)
    return std::nullopt;
  RequestId id{operation().client, operation().sequence, EntryId(), false, kFarFutureToken};
  if (terms.kind == OperationKind::kFutureToken) return id;
  // A Lua program does not know that it has to read, and a request without an id cannot expire.
  const bool is_of_lua = group_.lua != nullptr && group_.lua->IsInStep(client_->number());
  if (is_of_lua && client_->must_read_[terms.handle.object]) return std::nullopt;
  // A client that expects an answer must be able to ask again.
  if (!group_.answers_expected &&
      client_->draws().At(purposes::kCommand, terms.number, 1).Chance(group_.spec.nameless)) {
    return std::nullopt;
  }
  id.token = group_.spec.once ? client_->known_token_ : 0;
  if (id.token == 0) id.since = client_->known_[terms.handle.object];
  return id;
}

void ShardCall::Send() {
  const uint32_t attempt = attempts;
  Attempt& sent = sent_.emplace_back(Attempt{node, client_->NoteAttempt(node)});
  ArmTimeout();
  const std::optional<Duration> travel =
      DrawTravel(*client_, terms.number, attempt, node, /*is_answer=*/false);
  const Instant now = world_.now();
  arrives_at_ = std::max(now + travel.value_or(Duration()), arrives_from_);
  const int64_t wave = group_.spec.wave_every.ns;
  is_in_wave_ = wave > 0;
  if (is_in_wave_) arrives_at_.ns = (arrives_at_.ns + wave - 1) / wave * wave;
  sent.lost = !travel.has_value();
  if (sent.lost) return;
  client_->AfterAt(HostOf(attempt), arrives_at_ - now, [this, attempt] { Arrive(attempt, false); });
  if (!id_.has_value()) return;
  RandomStream random =
      client_->draws().At(purposes::kClientLoss, terms.number, uint64_t{attempt} << 32);
  if (!random.Chance(group_.spec.links.duplicate)) return;
  maybe_done = true;  // The client never learns the outcome of the duplicate.
  const Duration delay = group_.spec.latency.base + DrawLinkDelay(*client_, random);
  client_->AfterAt(
      HostOf(attempt), delay, [this, attempt] { Arrive(attempt, true); }, OnKill::kKeep);
}

Request ShardCall::MakeRequest(uint32_t attempt, bool is_duplicate) {
  Request request;
  request.object = object();
  request.commands = CommandsToSend(terms.kind, operation().commands);
  request.waiter =
      (uint64_t{client_->number()} << 32 | At(attempt).id.number) * 2 + (is_duplicate ? 1 : 0);
  request.connection = connection_;
  if (terms.watch != nullptr) request.unchanged = {seen_};
  if (!id_.has_value()) return request;
  request.id = *id_;
  request.id.first = request.id.token != 0 && attempt == 1;
  if (PLANTED_BUG(kClientRetriesUnderNewName) && attempt > 1) {
    request.id.client = ClientId(request.id.client.value() + 1'000'000 * attempt);
  }
  return request;
}

// Runs at the node.
void ShardCall::Arrive(uint32_t attempt, bool is_duplicate) {
  // The checks at the end of a run need a cluster without requests.
  if (ended_ && group_.stopped) return;
  if (group_.observer != nullptr && !is_duplicate) group_.observer->OnArrival(At(attempt).id);
  ReplicaHost& host = HostOf(attempt);
  if (!host.serves()) return Reply(attempt, is_duplicate, {Outcome::kRefused, {}, EntryId(), {}});
  if (!is_duplicate) At(attempt).open_in = world_.queue().life(host.actor());
  Request request = MakeRequest(attempt, is_duplicate);
  Duration extra = host.request_bound() * terms.behind;
  // A node that cannot tell whether its pop has taken an element tries again, even after the time
  // of the command, because the element would otherwise be lost.
  if (MayWait(request) && MayWrite(request))
    extra = extra + world_.options().shard->request_timeout * kLatePopsMax;
  if (MayWait(request) && terms.kind != OperationKind::kPlain) {
    wait_ = std::make_unique<CancelledWait>(
        client_, CancelledWait::Target{terms.number, terms.handle, At(attempt).node, request.waiter,
                                       connection_ != 0});
    extra = extra + wait_->timeout();
  }
  host.Submit(
      std::move(request),
      [this, attempt, is_duplicate, arrived = world_.now()](Result result) {
        CheckOutcomeIsKnown(world_, At(attempt).node, arrived, result, operation());
        Reply(attempt, is_duplicate, std::move(result));
      },
      extra);
}

// Runs at the node.
void ShardCall::Reply(uint32_t attempt, bool is_duplicate, Result result) {
  const NodeId from = At(attempt).node;
  if (group_.observer != nullptr && !is_duplicate) group_.observer->OnReply(At(attempt).id, result);
  if (result.outcome == Outcome::kOk) {
    world_.oracles().OnAnswer(from, object(), result.version);
  }
  if (is_duplicate) return;
  if (wait_ != nullptr) wait_->OnReply(result);
  const std::optional<Duration> travel =
      DrawTravel(*client_, terms.number, attempt, from, /*is_answer=*/true);
  if (!travel.has_value()) return At(attempt).open_in.reset();
  client_->After(*travel, [this, attempt, result = std::move(result)]() mutable {
    OnAnswer(attempt, std::move(result));
  });
}

void ShardCall::OnAnswer(uint32_t attempt, Result result) {
  if (group_.observer != nullptr) group_.observer->OnAnswer(At(attempt).id);
  if (ended_) return;
  if (result.token != 0) client_->known_token_ = result.token;
  const bool is_newest = attempt == attempts;
  switch (result.outcome) {
    case Outcome::kOk:
      return OnOk(At(attempt).node, std::move(result));
    case Outcome::kExpired:
      // This attempt had no effect. The outcome of earlier attempts is unknown, and a later one may
      // still take effect.
      maybe_done = (maybe_done || !is_newest) && !PLANTED_BUG(kClientTakesExpiredForNo);
      client_->must_read_[terms.handle.object] = !id_.has_value() || id_->token == 0;
      return Tell(Progress::kFailedForGood);
    case Outcome::kUnknown:
      maybe_done = maybe_done || !PLANTED_BUG(kClientTakesUnknownForNo);
      // A forwarder reports an expired request like this if it has also sent it to a replica that
      // did not answer. Every further attempt would expire too.
      if (Retries() && (result.reason == kRequestForgotten || result.reason == kTokenAhead))
        return Tell(Progress::kFailedForGood);
      break;
    case Outcome::kRefused:
      if (result.for_good && is_newest) return Tell(Progress::kFailedForGood);
      // A node that is overloaded or down may refuse. A client that keeps asking must be answered.
      if (group_.answers_expected && Retries() && attempts < kRefusalsMax) ++free_attempts;
      break;
  }
  // An answer to an older attempt changes nothing, because the newer one is under way.
  if (is_newest) Tell(Progress::kFailed);
}

void ShardCall::OnOk(NodeId from, Result result) {
  ++client_->progress_;
  client_->unknown_in_a_row_ = 0;
  client_->last_good_ = from;
  version = result.version;
  client_->known_[terms.handle.object] = std::max(client_->known_[terms.handle.object], version);
  client_->must_read_[terms.handle.object] = false;
  if (terms.kind == OperationKind::kWatch)
    seen_ = {std::string(operation().commands[0].Key(0)), result.replies.at(0).text, version};
  const bool is_aborted = terms.kind == OperationKind::kExec && result.replies.empty();
  const bool is_cancelled = wait_ != nullptr && wait_->IsCancellation(result);
  if (!is_aborted && !is_cancelled)
    replies = RepliesToRecord(terms.kind, operation().commands, std::move(result.replies));
  Tell(Progress::kAnswered);
}

void ShardCall::ArmTimeout() {
  timeout_ = client_->After(group_.spec.attempt_timeout, [this] { OnTimeout(); });
}

void ShardCall::OnTimeout() {
  const bool is_patient = group_.spec.patient || terms.kind == OperationKind::kPipelined ||
                          terms.kind == OperationKind::kLongWait;
  if (is_patient && At(attempts).open_in == world_.queue().life(HostOf(attempts).actor())) {
    return ArmTimeout();
  }
  // A real client cannot know that its only attempt was lost, but using this knowledge makes the
  // check stricter.
  const bool was_never_sent = !Retries() && At(attempts).lost;
  maybe_done = maybe_done || (!was_never_sent && !PLANTED_BUG(kClientTakesSilenceForNo));
  Tell(Progress::kInDoubt);
}

void ShardCall::Tell(Progress news) {
  client_->Cancel(timeout_);
  progress = news;
  client_->Wake();
}

std::optional<Call::Retry> ShardCall::PlanRetry() {
  const WorkloadSpec& spec = group_.spec;
  if (Retries() && attempts < free_attempts + spec.attempts_max) return Retry();
  if (!group_.answers_expected) return std::nullopt;
  // A patient client gets as many operations as another client gets attempts.
  const bool was_due =
      Retries() || (spec.patient && maybe_done && terms.kind == OperationKind::kPlain &&
                    ++client_->unknown_in_a_row_ > spec.attempts_max);
  const auto replicas = world_.Abilities(world_.HoldersOf(object()));
  if (was_due && !world_.judge()
                      .tally(resp::kClientsProgressName)
                      .ExemptIf(MayStall(replicas), kNoHealthyMajority)) {
    group_.Report(resp::kClientsProgressName, "not answered, although " + WhoCouldVote(replicas) +
                                                  ": " + ToString(operation()));
  }
  return std::nullopt;
}

void ShardCall::OnEnded() {
  if (world_.tracing()) world_.Trace("answer: " + ToString(operation()));
  ended_ = true;
  --client_->open_;
  client_->EnsureName();
  if (progress != Progress::kAnswered) {
    // A client that expects answers stops preferring a node that is permanently down.
    NodeId& preferred = client_->last_good_;
    if (group_.answers_expected && preferred != NodeId() && !world_.running(preferred))
      preferred = NodeId();
  } else if (terms.kind == OperationKind::kExec && operation().fate != Fate::kOk) {
    group_.Report(kWatchIsolatesName, FindWrongAbort());
  } else if (terms.kind == OperationKind::kPipelined) {
    group_.judge.tally(kPipelineOrderName).Judged();
    group_.Report(kPipelineOrderName, FindWrongOrder());
  } else if (terms.kind == OperationKind::kFutureToken) {
    group_.Report(
        "exactly once",
        "a token from the future, which makes the requests of others expire, was accepted: " +
            ToString(operation()));
  }
}

std::optional<std::string> ShardCall::FindWrongAbort() const {
  const std::optional<model::KeyEntry> key = model::DecodeKeyEntry(seen_.content);
  Tally& aborts = group_.judge.tally(kWatchIsolatesName + std::string(": aborts"));
  if (aborts.ExemptIf(!key.has_value(), "the key did not exist") ||
      aborts.ExemptIf(key->expires_at_ms != 0, "the key may have expired"))
    return std::nullopt;
  // A key that was written before all nodes had data format 15 has no version of its own.
  if (!aborts.JudgedUnless(seen_.key != object() && key->version == 0, "the key has no version"))
    return std::nullopt;
  return FindNeedlessAbort(group_.history.of(terms.handle.object),
                           group_.history.at(terms.watch->terms.handle), operation());
}

// Checks the order of this call against the others of its pipeline. A connection takes new requests
// only while one is open, so these are the client's most recent calls.
std::optional<std::string> ShardCall::FindWrongOrder() const {
  for (auto call = client_->calls_.rbegin(); call != client_->calls_.rend(); ++call) {
    const auto& other = static_cast<const ShardCall&>(**call);
    if (other.connection_ != connection_) break;
    if (&other == this) continue;
    const bool is_earlier = other.terms.number < terms.number;
    const ShardCall& earlier = is_earlier ? other : *this;
    const ShardCall& later = is_earlier ? *this : other;
    // The requests of all clients in a wave arrive at one time, in the order in which they were
    // sent.
    const bool may_be_apart =
        earlier.is_in_wave_ && earlier.operation().started_at != later.operation().started_at;
    const bool are_adjacent = !may_be_apart && earlier.terms.number + 1 == later.terms.number &&
                              earlier.arrives_at_ == later.arrives_at_;
    auto wrong = FindOvertaking(earlier.operation(), later.operation(), are_adjacent);
    if (wrong.has_value()) return wrong;
  }
  return std::nullopt;
}

std::unique_ptr<Call> NewShardCall(ShardClient* client, Call::Terms terms) {
  return std::make_unique<ShardCall>(client, std::move(terms));
}

}  // namespace paxosstore::sim
