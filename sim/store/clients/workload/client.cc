#include "sim/store/clients/workload/client.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/planted_bug.h"
#include "sim/store/clients/workload/call_checks.h"
#include "sim/store/clients/workload/expected_answer.h"
#include "sim/store/clients/workload/lua_clients.h"

namespace paxosstore::sim {
namespace {

// A token in Unix microseconds that lies beyond any time that a clock fault can produce.
constexpr uint64_t kFarFutureToken = uint64_t{1} << 60;

// Half of the requests of a pipeline are sent together with the one before.
Duration DrawPipelineGap(const ClientDraws& draws, uint64_t operation) {
  RandomStream random = draws.At(purposes::kThink, operation, 0);
  if (random.Below(2) == 0) return {};
  return random.Between({}, Microseconds(int64_t{50} << random.Below(8)));
}

}  // namespace

Client::Client(ClientContext context, uint32_t number)
    : session_{context, number,
               context.world->queue().AddActor("client " + std::to_string(number))},
      known_(context.world->history().objects()),
      must_read_(known_.size()) {
  TakeNewName();
  for (const ScriptedOperation& operation : context.spec->script) {
    if (operation.client == number && !NeedsResp(operation.kind)) plan_.push_back(operation);
  }
}

void Client::TakeNewName() {
  name_ = ClientId(++*session_.context.client_ids);
  sequence_ = 0;
}

void Client::ExpectAnswers() {
  session_.answers_expected = true;
  if (session_.spec().script.empty()) plan_.clear();
  if (!calls_.empty()) calls_.back().RenewAttempts();
}

bool Client::Joins(const ScriptedOperation& next) const {
  if (next.kind != OperationKind::kPipelined || calls_.empty()) return false;
  const ClientCall& last = calls_.back();
  const std::vector<model::Command>& commands = last.operation().commands;
  const bool blocks = commands.size() == 1 && commands[0].WaitMs().has_value();
  return last.terms().kind == OperationKind::kPipelined && last.terms().number == operations_ &&
         last.terms().handle.object == next.object && !blocks;
}

void Client::ScheduleNext() {
  const bool is_scripted = !session_.spec().script.empty();
  if (is_scheduled_ || IsInLuaStep() || (is_scripted && plan_.empty())) return;
  if (open_ > 0 && (plan_.empty() || !Joins(plan_.front()))) return;
  Duration pause;
  if (is_scripted) {
    pause = std::max(plan_.front().at - session_.world().now(), Duration());
  } else if (open_ > 0) {
    pause = DrawPipelineGap(session_.draws(), operations_ + 1);
  } else {
    pause = session_.draws().Think(operations_ + 1);
  }
  is_scheduled_ = true;
  session_.After(pause, [this] { BeginNext(); });
}

void Client::BeginNext() {
  is_scheduled_ = false;
  if (session_.stopped || (plan_.empty() && open_ > 0)) return;
  const Instant now = session_.world().now();
  const bool is_scripted = !session_.spec().script.empty();
  if (!is_scripted && now < paused_until_) {
    session_.After(paused_until_ - now, [this] { ScheduleNext(); });
    return;
  }
  LuaClients* const lua = session_.context.lua;
  if (plan_.empty() && lua != nullptr && lua->Drives(session_.number))
    plan_.emplace_back().kind = OperationKind::kLua;
  if (plan_.empty()) {
    const uint64_t unique = uint64_t{session_.number} * 10'000'000 + operations_ + 1;
    plan_ = DrawPlan(session_, operations_ + 1, unique, must_read_);
  }
  ScriptedOperation next = std::move(plan_.front());
  plan_.pop_front();
  next.client = session_.number;
  next.number = operations_ = is_scripted ? next.number : operations_ + 1;
  next.at = now;
  if (open_ > 0) next.node = calls_.back().terms().first_node;
  if (next.node == NodeId()) {
    const ClientDraws draws = session_.draws();
    next.node = draws.FirstNode(operations_, draws.Preferred(next.object, last_good_));
  }
  if (session_.context.record != nullptr) session_.context.record->push_back(next);
  if (next.kind == OperationKind::kLua) {
    lua->Begin(next, session_.draws().At(purposes::kCommand, next.number, 0));
    return ContinueLuaStep(nullptr);
  }
  if (next.kind != OperationKind::kList) return BeginCall(std::move(next));
  ++open_;
  listings_.emplace_back(&session_, next, [this, is_scripted](const std::vector<uint32_t>& found) {
    --open_;
    if (!is_scripted && !session_.answers_expected) {
      plan_ = DrawAfterListing(session_, operations_, found);
    }
    ScheduleNext();
  });
}

bool Client::IsInLuaStep() const {
  return session_.context.lua != nullptr && session_.context.lua->IsInStep(session_.number);
}

void Client::ContinueLuaStep(const Operation* ended) {
  LuaClients::Wait wait =
      session_.context.lua->Resume(session_.number, ended, session_.world().now());
  if (session_.stopped) return;
  if (wait.request.has_value()) return BeginCall(*std::move(wait.request));
  if (!wait.pause.has_value()) return ScheduleNext();
  session_.After(*wait.pause, [this] { ContinueLuaStep(nullptr); });
}

void Client::BeginCall(ScriptedOperation operation) {
  ClientCall::Terms terms;
  terms.kind = operation.kind;
  terms.number = operation.number;
  terms.first_node = operation.node;
  if (terms.kind == OperationKind::kExec) {
    const std::optional<SeenKey> watched = WatchedFor(operation);
    if (watched.has_value()) terms.unchanged = {*watched};
    if (!watched.has_value()) terms.kind = OperationKind::kPlain;
  }
  if (open_ > 0) {
    TakeNewName();  // Operations under one client id must not overlap in a history.
    terms.connection = calls_.back().terms().connection;
    terms.behind = open_;
    terms.arrives_from = calls_.back().arrives_at();
  } else if (terms.kind == OperationKind::kPipelined) {
    terms.connection = uint64_t{session_.number} << 32 | operation.number;
  }
  if (!PLANTED_BUG(kClientReusesNumber) || sequence_ == 0) ++sequence_;
  terms.id = MakeId(operation);
  terms.handle = session_.world().history().Start(
      operation.object, name_, sequence_, std::move(operation.commands), session_.world().now());
  if (ClientObserver* observer = session_.context.observer) {
    observer->OnBegin(session_.number, terms.handle);
  }
  ++open_;
  auto on_end = [this, expect = std::move(operation.expect)](ClientCall& call) {
    World& world = session_.world();
    CheckExpectedAnswer(expect, world.history(), call.terms().handle, &world.judge());
    OnCallEnded(call);
  };
  calls_.emplace_back(&session_, std::move(terms), std::move(on_end)).Begin();
  ScheduleNext();
}

std::optional<RequestId> Client::MakeId(const ScriptedOperation& operation) const {
  if (operation.kind == OperationKind::kPipelined || operation.kind == OperationKind::kLongWait) {
    return std::nullopt;
  }
  if (operation.kind == OperationKind::kFutureToken) {
    return RequestId{name_, sequence_, EntryId(), false, kFarFutureToken};
  }
  // A Lua program does not know that it has to read, and a request without an id cannot expire.
  if (IsInLuaStep() && must_read_[operation.object]) return std::nullopt;
  // A client that expects an answer must be able to ask again.
  if (!session_.answers_expected && session_.draws()
                                        .At(purposes::kCommand, operation.number, 1)
                                        .Chance(session_.spec().nameless)) {
    return std::nullopt;
  }
  const uint64_t token = session_.spec().once ? session_.known_token : 0;
  return RequestId{name_, sequence_, token == 0 ? known_[operation.object] : EntryId(), false,
                   token};
}

std::optional<SeenKey> Client::WatchedFor(const ScriptedOperation& exec) const {
  if (calls_.empty() || calls_.back().terms().kind != OperationKind::kWatch) return std::nullopt;
  const Operation& watch = calls_.back().operation();
  const model::Command& read = watch.commands[0];
  if (watch.fate != Fate::kOk || exec.commands.size() < 2 || read.spec != exec.commands[0].spec ||
      read.args != exec.commands[0].args) {
    return std::nullopt;
  }
  return SeenKey{std::string(read.Key(0)), calls_.back().answer().replies.at(0).text,
                 watch.version};
}

void Client::OnCallEnded(const ClientCall& call) {
  --open_;
  const uint32_t object = call.terms().handle.object;
  const std::optional<RequestId>& id = call.terms().id;
  // A client that expects answers stops preferring a node that is permanently down.
  if (session_.answers_expected && last_good_ != NodeId() && !session_.world().running(last_good_))
    last_good_ = NodeId();
  if (call.answer().outcome == Outcome::kOk) {
    ++progress_;
    last_good_ = call.answered_by();
    known_[object] = std::max(known_[object], call.answer().version);
    must_read_[object] = false;
  } else if (call.answer().outcome == Outcome::kExpired) {
    must_read_[object] = !id.has_value() || id->token == 0;
  }
  // The request may still take effect, so it must not be mistaken for an older request of the same
  // client id.
  if (call.operation().fate == Fate::kUnknown) TakeNewName();
  CheckEndedCall(session_.world(), calls_, call);
  if (IsInLuaStep()) return ContinueLuaStep(&call.operation());
  ScheduleNext();
}

}  // namespace paxosstore::sim
