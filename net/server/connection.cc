#include "net/server/connection.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/base/decision.h"
#include "core/base/overwrite.h"
#include "core/base/planted_bug.h"
#include "core/base/slices.h"
#include "core/base/threshold.h"
#include "core/cluster/placement.h"
#include "core/model/command_table.h"
#include "core/model/errors.h"
#include "core/replica/requests/waiting.h"
#include "net/server/command_guards.h"
#include "net/server/core.h"
#include "net/server/fan_out.h"
#include "net/server/keyless_scripts.h"
#include "net/server/outcome.h"
#include "net/server/permissions.h"
#include "net/server/publish.h"
#include "net/server/submit_all.h"
#include "net/server/subscribers.h"
#include "net/server/user_limits.h"

namespace paxosstore::net {
namespace {

using model::Reply;

// Pump yields to other connections after this time. Keyless scripts run inline and may be slow.
constexpr auto kPumpMax = THRESHOLD(kPumpTime, Milliseconds(20));
constexpr size_t kSlowLogKeyBytesMax = 128;
constexpr size_t kSparePendingMax = 4096;
// An idle connection keeps room for at most this many arguments.
constexpr auto kIdleArgsMax = THRESHOLD(kIdleArguments, size_t{64});
// A connection may always buffer this much, and only a larger one counts towards the memory budget.
constexpr auto kOwnBufferBytes = THRESHOLD(kOwnBufferBytes, size_t{128} << 10);
// A command on many objects becomes one request per object. Each takes about this much memory.
constexpr uint64_t kBytesOfRequest = 2 << 10;

// Returns the object that contains all keys of the command, or nullopt if they span several.
std::optional<std::string_view> CommonObject(const NodeFacts& node, uint32_t database,
                                             const model::Command& command) {
  const std::string_view object = node.ObjectOf(database, command.Key(0));
  for (size_t i = 1; i < command.KeyCount(); ++i) {
    if (node.ObjectOf(database, command.Key(i)) != object) return std::nullopt;
  }
  return object;
}

// Whether this server command puts load on the store, as data commands do.
bool LoadsStore(const ServerCommand& command) {
  constexpr std::string_view kNames[] = {"exec",  "watch",     "keys",     "scan",
                                         "hscan", "randomkey", "flushall", "flushdb"};
  return std::ranges::find(kNames, command.name) != std::end(kNames);
}

std::unique_ptr<PendingCommand> NewPending(ServerCore& core) {
  if (core.spare_pending.empty()) return std::make_unique<PendingCommand>();
  std::unique_ptr<PendingCommand> pending = std::move(core.spare_pending.back());
  core.spare_pending.pop_back();
  return pending;
}

// What a stopping node does with the further commands of its open connections.
//
// Client libraries reconnect when a connection ends, but pass an error reply on to the application.
// Also, a worker that has just popped a job needs a few more commands to record that it has the
// job. So the node serves for a short time, and then ends each connection between two replies.

// An active client sends its next command within this time.
constexpr Duration kQuietBeforeClose = Milliseconds(250);
// After this time, the server shuts down its sending side for a client that keeps sending.
constexpr Duration kAnswerFor = Milliseconds(500);
// After this time, the rest of a long pipeline is refused, so that it cannot delay the shutdown.
constexpr Duration kStartCommandsFor = Milliseconds(750);

// Returns whether bytes that arrive now are discarded. REQUIRES: core.draining_since is set.
bool DrainDiscardsInput(const ServerCore& core) {
  return core.serves_while_draining && core.clock->Now() - *core.draining_since >= kAnswerFor;
}

// Returns whether a command that was received is refused. REQUIRES: core.draining_since is set.
bool DrainRefusesCommands(const ServerCore& core) {
  return !core.serves_while_draining ||
         core.clock->Now() - *core.draining_since >= kStartCommandsFor;
}

}  // namespace

Connection::Connection(std::unique_ptr<Stream> stream, ServerCore* core, uint64_t id)
    : stream_(std::move(stream)), core_(core) {
  session_.id = id;
  session_.address = ToString(stream_->remote());
  session_.local_address = ToString(stream_->local());
  session_.since = session_.last_command = core_->clock->Now();
  if (IsTrusted(core_->options, stream_->remote().address)) SetUser(*core_, session_, "default");
  core_->clients.emplace(session_.id, this);
}

Connection::~Connection() = default;

// The connection holds a reference to itself, because `core_->clients` points to it until Close.
void Connection::Start() {
  intrusive_ptr_add_ref(this);
  Read();
}

void Connection::CheckIdle() {
  // A blocked client may have no outstanding read that would detect a disconnect.
  if (session_.waits.has_value() && !reading_ && stream_->broken()) return Close();
  if (counted_bytes_ > 0) ReadAhead();  // Other clients may have freed memory.
  const Duration timeout = core_->shared->idle_timeout;
  if (timeout <= Seconds(0) || replies_.size() > 0 || in_line_ || session_.subscriptions > 0)
    return;
  if (flush_scheduled_ || pump_scheduled_) return;
  // As in Redis, output counts as activity, so a client that has stopped reading still times out.
  const Instant active_at = std::max(session_.last_command, written_at_);
  if (CROSSES(kIdleTime, core_->clock->Now() - active_at > timeout)) Close();
}

void Connection::Read() {
  if (reading_) return;
  if (input_ended_) {
    session_.closing = true;
    StopWaiting();  // the client may be gone and could not receive an element
    return CloseIfDone();
  }
  reading_ = true;
  std::span<char> space = in_.Space();
  if (session_.user.empty()) space = space.first(std::min(space.size(), LoginBudget::kBufferBytes));
  stream_->Read(space, [self = Ptr(this)](absl::StatusOr<size_t> bytes) {
    self->reading_ = false;
    if (!bytes.ok()) return self->Close();
    self->OnRead(*bytes);
  });
}

void Connection::OnRead(size_t bytes) {
  // Commands received before EOF are still answered: "printf 'PING\r\n' | nc" expects that.
  input_ended_ = bytes == 0;
  core_->counters.bytes_in += bytes;
  session_.last_command = core_->clock->Now();
  if (core_->draining_since.has_value() && (output_ended_ || DrainDiscardsInput(*core_)))
    return Read();
  in_.Fill(bytes);
  if (replies_.size() == 0) read_window_.OnNewPipeline();
  Pump();
  ChargeUnauthenticated(bytes);
}

bool Connection::MustWait() const {
  return session_.closing || in_line_ || session_.waits.has_value() || barrier_ != nullptr ||
         (after_barrier_ && replies_.size() > 0 && !PLANTED_BUG(kBarrierOvertaken)) ||
         CROSSES(kPipelinedCommands, replies_.size() >= core_->options.pipeline_max) ||
         core_->admission->IsUsedUp(share_) ||
         CROSSES(kPausingOutputBytes, output_bytes() >= core_->options.output_pause_bytes) ||
         IsOverBudget() || ExpectsTooMuch();
}

inline bool Connection::ExpectsTooMuch() const {
  // The window shrinks to this size while the memory budget is used up.
  constexpr size_t kSmallWindow = ReadWindow::kBytesMax / 4;
  const size_t bytes = read_window_.expected_bytes();
  if (bytes <= kSmallWindow) return false;
  return CROSSES(kFirstReads, bytes > ReadWindow::kBytesMax) || core_->shared->memory.IsUsedUp();
}

// Commands that put no load on the store bypass the queue, so that operators can inspect an
// overloaded node. Neither a pipeline that has begun nor a transaction is refused.
void Connection::Admit() {
  Admission& admission = *core_->admission;
  if (turn_left_ == 0 && admission.IsOpen()) turn_left_ = Admission::kTurn;
  turned_away_ = false;
  if (turn_left_ > 0) {
    --turn_left_;
    return Run(argv_);
  }
  const ServerCommand* const command = FindServerCommand(argv_[0]);
  const bool loads = session_.transaction.open ? SameWord(argv_[0], "exec")
                                               : MayRun(*core_, session_, argv_) &&
                                                     (command == nullptr || LoadsStore(*command));
  const bool is_newcomer = command == nullptr && share_.in_flight == 0 && !held_back_;
  turned_away_ = loads && is_newcomer && admission.IsOverdue(session_.last_command);
  if (!loads || turned_away_) return Run(argv_);
  DECISION(kWholeNode, "lets {} of connection {} wait for admission", argv_[0], session_.id);
  in_line_ = true;
  admission.Join(core_->clock->Now(), [self = Ptr(this)] { self->TakeTurn(); });
}

void Connection::TakeTurn() {
  in_line_ = false;
  if (closed_) return;
  turn_left_ = Admission::kTurn;
  Admit();
  if (!closed_) Pump();
}

void Connection::Pump() {
  if (replies_.size() == 0) after_barrier_ = false;
  if (barrier_ != nullptr && replies_.size() == 0) {
    after_barrier_ = true;
    std::exchange(barrier_, nullptr)();
  }
  const Instant began = core_->clock->Now();
  while (!closed_ && !MustWait()) {
    std::string_view bytes = in_.bytes();
    parser_.set_limits(LimitsFor(session_, core_->options));
    const ParseStatus status = parser_.Next(bytes, argv_);
    in_.Take(in_.bytes().size() - bytes.size());
    if (status == ParseStatus::kNeedMore) {
      held_back_ = false;
      turn_left_ = 0;
      if (argv_.capacity() > kIdleArgsMax) argv_ = std::vector<std::string>();
      CountMemory();
      return Read();
    }
    if (status == ParseStatus::kError) {
      ++core_->counters.protocol_errors;
      if (MayLogFault())
        core_->log->info("client {}: {}; closing", session_.address, parser_.error().text);
      silent_ = false;
      Fill(Reserve(), Reply(parser_.error()));
      session_.closing = true;
      break;
    }
    Admit();
    ChargeUnauthenticated(0);
    if (turned_away_ || core_->clock->Now() - began < kPumpMax) continue;
    SchedulePump();
    break;
  }
  held_back_ = true;
  turn_left_ = 0;
  ReadAhead();
  CloseIfDone();
}

// Keeps reading while commands cannot run. A blocked client's disconnect shows only after its
// pending commands are read, and many clients send a whole pipeline before they read any reply.
void Connection::ReadAhead() {
  CountMemory();
  if (closed_ || session_.closing) return;
  if (session_.user.empty()) return WatchLogin();
  if (in_.bytes().size() > kOwnBufferBytes && core_->shared->memory.IsUsedUp()) return;
  if (session_.waits.has_value() || (waiting_writable_ && !input_ended_)) Read();
}

void Connection::CountMemory() {
  const size_t bytes = in_.bytes().size() + parser_.held_bytes() + output_bytes() +
                       (session_.transaction.broken ? 0 : session_.transaction.bytes) +
                       session_.transaction.watched_bytes;
  if (bytes > kOwnBufferBytes && !closed_) return ReportMemory(bytes);
  if (counted_bytes_ > 0) ReportMemory(0);
}

void Connection::ReportMemory(size_t bytes) {
  counted_bytes_ = bytes;
  // A client that waits for the store does not count as stalled.
  const bool awaits_store = !waiting_writable_ && (in_line_ || share_.in_flight > 0);
  const Instant progress_at =
      awaits_store ? core_->clock->Now() : std::max(session_.last_command, written_at_);
  core_->shared->memory.Update({session_.id, core_->thread, bytes, progress_at});
  if (bytes > 0 && core_->shared->memory.IsAboveHardLimit()) EnforceClientMemory(*core_);
}

void EnforceClientMemory(ServerCore& here) {
  while (const auto evicted = here.shared->memory.Evict(here.clock->Now())) {
    DECISION(kWholeNode, "evicts connection {}, which holds {} bytes", evicted->client,
             evicted->bytes);
    ServerCore& core = here.shared->cores[evicted->loop];
    core.executor->Post([&core, usage = *evicted] {
      const auto found = core.clients.find(usage.client);
      if (found == core.clients.end()) return;
      ++core.counters.connections_closed_slow;
      core.log->warn("client {}: closed, it holds {} bytes and resp.memory_max is used up",
                     found->second->session().address, usage.bytes);
      found->second->Kill();
    });
  }
}

void Connection::Run(std::vector<std::string>& argv) {
  ++core_->counters.commands;
  ++session_.commands;
  silent_ = session_.replies != Session::Replies::kOn;
  if (session_.replies == Session::Replies::kSkipNext) session_.replies = Session::Replies::kOn;
  // A web page in a browser on this machine can send an HTTP request with commands in its body.
  if (SameWord(argv[0], "post") || SameWord(argv[0], "host:")) {
    if (MayLogFault())
      core_->log->warn("client {}: sent an HTTP request; closed, nothing was executed",
                       session_.address);
    return Close();
  }
  PresumeFailure(session_, argv);
  if (core_->draining_since.has_value() && (output_ended_ || DrainRefusesCommands(*core_)))
    return Reject(argv[0], ShuttingDownError());
  DECISION(kWholeNode,
           "takes {} from connection {} (user: '{}', open replies: {}, behind a barrier: {})",
           argv[0], session_.id, session_.user, replies_.size(), after_barrier_);
  if (!MayRun(*core_, session_, argv)) return Reject(argv[0], RefuseCommand(*core_, session_));
  if (session_.select_failed || session_.request_id.has_value()) {
    if (auto error = GuardCommand(session_, argv)) return Reject(argv[0], *std::move(error));
  }
  if (core_->shared->monitors > 0) NotifyMonitors(*core_, *this, argv);
  core_->shared->scripts.Resolve(argv);
  if (IsLimited(session_)) {
    if (auto error = ApplyUserLimits(session_, argv)) return Reject(argv[0], *std::move(error));
  }
  if (session_.database != 0 || !core_->node.declarations.routing.empty())
    BindScriptToDatabase(*core_, session_.database, argv);
  if (session_.transaction.open && !IsAboutTransactions(argv[0])) {
    if (IsKeylessScript(argv)) return RunKeylessScript(std::move(argv), {});
    return Fill(Reserve(), session_.transaction.Queue(*core_, std::move(argv)));
  }
  if (session_.subscriptions > 0 && session_.protocol == 2 && !IsForListeners(argv[0])) {
    if (FindServerCommand(argv[0]) == nullptr) session_.request_id.reset();
    return Reject(argv[0], OnlyForListenersError(argv[0]));
  }
  if (const ServerCommand* command = turned_away_ ? nullptr : FindServerCommand(argv[0])) {
    after_barrier_ = IsBarrier(*command, argv, session_) ||
                     (command->last_key < 0 && argv.size() - 1 > RequestsAtOnce(*core_->backend));
    if (after_barrier_ && replies_.size() > 0) {
      DECISION(kWholeNode, "holds {} of connection {} until the earlier commands are answered",
               argv[0], session_.id);
      barrier_ = [this, command, held = std::move(argv)] { RunServer(*command, held); };
      return;
    }
    return RunServer(*command, argv);
  }
  // Always consume the request id, or the next command could get this command's reply.
  const RequestId id = std::exchange(session_.request_id, std::nullopt).value_or(RequestId());
  if (PLANTED_BUG(kRequestNameKept) && id.client != ClientId(0)) session_.request_id = id;
  if (turned_away_) return TurnAway();
  if (IsKeylessScript(argv)) return RunKeylessScript(std::move(argv), id);
  Request& request = core_->next_request;
  request.id = id;
  request.restores = session_.restores;
  RunData(argv, request);
  ReleaseLargeBuffers(request);
}

// Refuses the current command. This must be cheap, because it takes time from admitted clients.
void Connection::TurnAway() {
  DECISION(kWholeNode, "refuses a command of connection {}: the node is overloaded", session_.id);
  ++core_->counters.commands_refused;
  core_->command_stats.CountRejected(argv_[0]);
  if (silent_ || replies_.size() > 0) return Fill(Reserve(), OverloadedError());
  static const std::string& line = *new std::string("-" + OverloadedError().text + "\r\n");
  ++core_->counters.errors;
  core_->command_stats.CountError("OVERLOADED");
  out_ += line;
  ScheduleFlush();
}

void Connection::RunServer(const ServerCommand& command, const std::vector<std::string>& argv) {
  session_.last_command_name = command.name;
  // CLIENT LIST shows this name, so it must not contain bytes that the client has chosen.
  for (const ServerCommand& sub : command.subcommands) {
    if (argv.size() > 1 && SameWord(sub.name, argv[1]))
      session_.last_command_name.append("|").append(sub.name);
  }
  if (!ArityFits(command.arity, argv.size())) {
    session_.transaction.broken |= session_.transaction.open;
    return Reject(command.name, model::WrongArityError(command.name));
  }
  counts_ = &core_->command_stats.Of(command);
  ++counts_->calls;
  loads_ = LoadsStore(command);
  ServerCall call{*core_, *this, argv};
  OptionalReply reply = RunServerCommand(command, call);
  if (!reply.has_value()) return;
  // CLIENT REPLY ON and RESET are answered even if replies were off. The reply to HELLO uses the
  // protocol that it has just chosen.
  const bool sets_replies =
      command.name == "reset" ||
      (command.name == "client" && argv.size() > 1 && SameWord(argv[1], "reply"));
  if (sets_replies && session_.replies == Session::Replies::kOn) silent_ = false;
  AnswerNow(*std::move(reply));
}

void Connection::RunData(std::vector<std::string>& argv, Request& request) {
  request.commands.resize(1);
  model::Command& command = request.commands[0];
  if (auto reply = ParseClientCommand(*core_, argv, command))
    return Fill(Reserve(), *std::move(reply));
  counts_ = &core_->command_stats.Of(*command.spec);
  ++counts_->calls;
  Overwrite(session_.last_command_name, command.spec->name);
  loads_ = true;
  const auto object = CommonObject(core_->node, session_.database, command);
  if (!object.has_value()) return RunOnManyObjects(command, request.id);
  if (auto moved = MovedError(core_->options, core_->node, *object)) {
    return AnswerNow(*std::move(moved));
  }
  if (!core_->backend->QuorumReachable(*object)) return AnswerNow(ClusterDownError());
  Overwrite(request.object, *object);
  Submit(request);
}

// Runs the script in slices. Later commands wait for the last slice.
void Connection::RunKeylessScript(std::vector<std::string> argv, const RequestId& id) {
  const auto task =
      std::make_shared<SlicedTask>([this, self = Ptr(this), argv = std::move(argv), id]() mutable {
        model::Command unused;
        Reply reply = session_.transaction.open
                          ? session_.transaction.Queue(*core_, std::move(argv))
                          : *ParseClientCommand(*core_, argv, unused);
        if (closed_) return;
        if (!model::HasMessages(reply)) return Fill(Reserve(), std::move(reply));
        if (id.IsNamedByClient())
          return Fill(Reserve(), CannotBeNamedError("a script that publishes and has no keys"));
        // The script has run already, but its messages must follow the earlier commands.
        barrier_ = [this, held = std::move(reply)]() mutable {
          PublishAttached(*core_, *this, /*is_repeat=*/false, held);
          Fill(Reserve(), std::move(held));
        };
        SchedulePump();
      });
  // A paused script keeps its memory, so only this many may begin before it is their turn.
  constexpr size_t kPausedScriptsMax = 8;
  if (core_->long_scripts.size() < kPausedScriptsMax && !task->RunSlice()) return;
  in_line_ = true;
  core_->long_scripts.Add([self = Ptr(this), task] {
    if (!self->closed_ && task->RunSlice()) return true;
    self->in_line_ = false;
    self->SchedulePump();
    return false;
  });
}

void Connection::RunOnManyObjects(const model::Command& command, const RequestId& id) {
  if (!core_->options.fan_out || !CanFanOut(command) || id.client != ClientId(0)) {
    return AnswerNow(CrossSlotError());
  }
  for (size_t i = 0; i < command.KeyCount(); ++i) {
    const std::string_view its = core_->node.ObjectOf(session_.database, command.Key(i));
    if (auto moved = MovedError(core_->options, core_->node, its)) {
      return AnswerNow(*std::move(moved));
    }
    if (!core_->backend->QuorumReachable(its)) return AnswerNow(ClusterDownError());
  }
  uint64_t bytes = command.KeyCount() * kBytesOfRequest;
  for (const std::string& arg : command.args) bytes += arg.size();
  // Later commands would overtake the parts that are not submitted at once, so they have to wait.
  after_barrier_ = command.KeyCount() > RequestsAtOnce(*core_->backend);
  FanOut(*core_, session_, command, Defer(bytes));
}

void Connection::Submit(Request& request) {
  const model::Command& command = request.commands[0];
  const RequestId& id = request.id;
  request.connection = MUTATE(kPipelineUnordered, session_.id, 0);
  // A retry does not block: only the log knows whether the first attempt took the last element.
  const bool takes_again = id.client != ClientId(0) && !id.first && command.MayWrite();
  const bool may_wait = command.WaitMs().has_value() && !takes_again;
  DECISION(request.object, "submits {} of connection {}, in the order of connection {}", request,
           session_.id, request.connection);
  if (may_wait) return SubmitWaiting(std::move(request));
  std::unique_ptr<PendingCommand> pending = NewPending(*core_);
  pending->arrived = session_.last_command;
  pending->counts = counts_;
  pending->name = command.spec->name;
  Overwrite(pending->key, command.Key(0).substr(0, kSlowLogKeyBytesMax));
  pending->bytes = BytesOf(request);
  pending->reply_ticket = Reserve();
  pending->submission = command.submission;
  pending->is_read = (command.spec->flags & model::kFlagReadOnly) != 0;
  if (pending->is_read) read_window_.OnStarted();
  core_->admission->Begin(share_, pending->bytes);
  auto done = [self = Ptr(this), pending = std::move(pending)](Result&& result) mutable {
    ServerCore& core = *self->core_;
    core.admission->End(self->share_, pending->bytes);
    if (pending->submission != 0) PublishAttached(core, *self, pending->submission, result);
    self->OnAnswered(*pending, IsFailure(result));
    self->Finish(pending->reply_ticket, std::move(result));
    if (pending->is_read) self->read_window_.OnAnswered(self->replies_.last_reply_bytes());
    if (core.spare_pending.size() < kSparePendingMax)
      core.spare_pending.push_back(std::move(pending));
  };
  static_assert(sizeof(done) <= 2 * sizeof(void*), "ResultFn would allocate");
  core_->backend->Submit(std::move(request), std::move(done));
}

void Connection::Finish(ReplyQueue::Ticket ticket, Result&& result) {
  if (closed_) return;
  if (result.outcome == Outcome::kOk) return Fill(ticket, std::move(result.replies.at(0)));
  Fill(ticket, OutcomeError(result, core_->backend->QuorumReachable()));
}

Answer Connection::Defer(uint64_t bytes) {
  if (loads_) core_->admission->Begin(share_, bytes);
  return [self = Ptr(this), ticket = Reserve(), arrived = session_.last_command,
          name = session_.last_command_name, counts = counts_, loads = loads_, bytes](Reply reply) {
    if (loads) self->core_->admission->End(self->share_, bytes);
    self->OnAnswered({arrived, counts, name}, reply.kind == Reply::Kind::kError);
    if (!self->closed_) self->Fill(ticket, std::move(reply));
  };
}

Work Connection::Hold() {
  return [self = Ptr(this), ticket = replies_.Reserve(RespVersion::kResp2, /*silent=*/true)] {
    if (!self->closed_) self->Fill(ticket, Reply::Ok());
  };
}

void Connection::Push(const Reply& message) {
  const bool resp3 = session_.protocol == 3;
  std::string bytes;
  AppendReply(message, resp3 ? RespVersion::kResp3 : RespVersion::kResp2, bytes);
  if (resp3 && bytes[0] == '*') bytes[0] = '>';  // the push type distinguishes it from a reply
  replies_.Push(std::move(bytes), out_);
  ScheduleFlush();
  CloseIfSlow();  // one message may match any number of the client's patterns
}

ReplyQueue::Ticket Connection::Reserve() {
  return replies_.Reserve(session_.protocol == 3 ? RespVersion::kResp3 : RespVersion::kResp2,
                          silent_);
}

void Connection::Fill(ReplyQueue::Ticket ticket, Reply&& reply) {
  const bool waited = !pump_scheduled_ && MustWait();
  if (reply.kind == Reply::Kind::kError) {
    ++core_->counters.errors;
    core_->command_stats.CountError(reply.text);
  }
  replies_.Fill(ticket, std::move(reply), out_);
  ScheduleFlush();
  if (waited) SchedulePump();
}

// Posting keeps Pump out of the store's callbacks, which preserves order and avoids recursion.
void Connection::SchedulePump() {
  if (pump_scheduled_) return;
  pump_scheduled_ = true;
  core_->executor->Post([self = Ptr(this)] {
    self->pump_scheduled_ = false;
    if (!self->closed_) self->Pump();
  });
}

void Connection::CloseIfDone() {
  if (session_.closing && !in_line_ && barrier_ == nullptr && replies_.size() == 0 &&
      output_bytes() == 0) {
    Close();
  }
}

void Connection::Close() {
  if (closed_) return;
  closed_ = true;
  DECISION(kWholeNode, "closes connection {}, with {} replies open and {} bytes unsent",
           session_.id, replies_.size(), output_bytes());
  CountMemory();
  StopWaiting();
  AbandonLogin();
  EndSubscriptions(*core_, session_.id);
  StopMonitoring(*core_, session_.id);
  core_->clients.erase(session_.id);
  --core_->sockets;
  // The client sees the end of the stream even if unread commands then cause a reset.
  if (!output_ended_) stream_->ShutdownWrite();
  stream_.reset();
  // Release the reference from Start later, because the callers still use this object.
  core_->executor->Post([since_start = Ptr(this, /*add_ref=*/false)] {});
}

// The part of a Connection that writes replies to the socket.

Work Connection::HoldOutput() {
  Work release = Hold();
  replies_.HoldPushes();
  return release;
}

// All replies from one iteration of the event loop are sent in one write.
void Connection::ScheduleFlush() {
  if (waiting_writable_) return CountMemory();
  if (flush_scheduled_) return;
  flush_scheduled_ = true;
  core_->executor->Post([self = Ptr(this)] {
    self->flush_scheduled_ = false;
    if (!self->closed_) self->Flush();
  });
}

void Connection::Flush() {
  bool wrote = false;
  while (!waiting_writable_) {
    if (written_ == writing_.size()) {
      if (writing_.capacity() > core_->options.output_pause_bytes) std::string().swap(writing_);
      writing_.clear();
      written_ = 0;
      replies_.Write(out_);
      if (out_.empty()) break;
      if (std::exchange(wrote, true)) {
        CountMemory();
        return ScheduleFlush();  // yield to other connections
      }
      writing_.swap(out_);
    }
    const absl::StatusOr<size_t> n = stream_->TryWrite(std::string_view(writing_).substr(written_));
    if (!n.ok()) return Close();
    if (*n == 0) return WaitWritable();
    core_->counters.bytes_out += *n;
    written_at_ = core_->clock->Now();
    written_ = MUTATE(kPartialWriteLosesRest, written_ + *n, writing_.size());
    DECISION_IF(*n < writing_.size(), kWholeNode,
                "writes only {} bytes to connection {}, and continues at {} of {}", *n, session_.id,
                written_, writing_.size());
  }
  if (counted_bytes_ > 0 || replies_.ready_bytes() > 0) CountMemory();
  const bool barrier_is_due = barrier_ != nullptr && replies_.size() == 0;
  if (barrier_is_due || ((held_back_ || !reading_) && !MustWait())) SchedulePump();
  CloseIfDone();
}

void Connection::WaitWritable() {
  DECISION(kWholeNode, "waits for connection {} to read {} bytes", session_.id, output_bytes());
  waiting_writable_ = true;
  stream_->WaitWritable([self = Ptr(this)](absl::Status status) {
    self->waiting_writable_ = false;
    if (!status.ok()) return self->Close();
    self->Flush();
  });
  ReadAhead();
}

void Connection::CloseIfSlow() {
  if (closed_ || PLANTED_BUG(kOutputUnbounded) ||
      !CROSSES(kOutputBytes, output_bytes() > core_->options.output_bytes_max))
    return;
  ++core_->counters.connections_closed_slow;
  core_->log->warn("client {}: closed, it does not read its replies ({} bytes are pending)",
                   session_.address, output_bytes());
  Close();
}

// The part of a Connection that keeps a client within the LoginBudget until it has logged in.

void Connection::ChargeUnauthenticated(size_t bytes) {
  if (closed_ || !session_.user.empty()) return;
  // Free the arguments, because an inline command can have thousands of words.
  std::vector<std::string>().swap(argv_);
  const Instant now = core_->clock->Now();
  Duration pause = core_->shared->login_budget.Lock()->Charge(bytes, now);
  // A client that sends other commands before AUTH must be able to reach AUTH within the grace
  // period, so its pauses are short.
  if (now - session_.since < LoginBudget::kGrace) pause = std::min(pause, LoginBudget::kGrace / 5);
  if (pause == Duration()) return;
  DECISION(kWholeNode, "pauses connection {}, which has not logged in, for {}", session_.id, pause);
  ++pauses_;
  core_->executor->After(pause, [self = Ptr(this)] {
    if (--self->pauses_ == 0 && !self->closed_) self->Pump();
  });
}

bool Connection::IsOverBudget() const {
  return session_.user.empty() && (pauses_ > 0 || output_bytes() >= LoginBudget::kBufferBytes);
}

// Reads once more during a login, to detect a client that has left without waiting for the reply.
void Connection::WatchLogin() {
  if (!session_.logging_in) return;
  if (input_ended_) return core_->shared->users->Demote(session_.id);
  if (in_.bytes().empty()) Read();
}

void Connection::AbandonLogin() {
  if (session_.logging_in) core_->shared->users->Cancel(session_.id);
  if (session_.user.empty()) core_->shared->login_budget.Lock()->OnClosed(session_.id);
}

// An unauthenticated client must not be able to flood the log.
bool Connection::MayLogFault() {
  return !session_.user.empty() ||
         core_->shared->unauthenticated_log.Count(core_->clock->Now()) > 0;
}

// How a connection starts and cancels a blocking command, such as BLPOP.

// Submits a blocking command. Later commands of the connection start after its reply.
void Connection::SubmitWaiting(Request request) {
  request.waiter = core_->shared->next_waiter++;
  session_.waits = {request.object, request.waiter,
                    request.id.IsNamedByClient() && MayWrite(request)};
  core_->backend->Submit(
      std::move(request), [self = Ptr(this), ticket = Reserve(), counts = counts_](Result result) {
        if (self->session_.waits->is_named_write && result.outcome == Outcome::kOk &&
            result.replies == Waiting::Stopped(EntryId(), /*with_error=*/true).replies) {
          result.replies[0] = Reply::Error("UNBLOCKED not done: this attempt was cancelled");
        }
        self->session_.waits.reset();
        // The command may have been cancelled before its first read, so a null reply might be
        // wrong.
        if (self->input_ended_ && result.outcome == Outcome::kOk &&
            result.replies.at(0).kind == Reply::Kind::kNullArray) {
          result.replies[0] = Reply::Error("UNBLOCKED not done: the client has closed its side");
        }
        if (IsFailure(result)) ++counts->failed;
        self->Finish(ticket, std::move(result));
        if (!self->closed_) self->SchedulePump();
      });
}

void Connection::StopWaiting() {
  if (!session_.waits.has_value()) return;
  core_->backend->StopWaiting(session_.waits->object, session_.waits->number, /*with_error=*/false);
}

// How a connection ends when its node stops.
//
// A reply may carry the only copy of an element. If a socket is closed and the client then sends
// anything, the kernel resets the connection and drops the replies that it has not delivered. So
// the socket stays open until the client has acknowledged all bytes and has stopped sending.

void Connection::CheckDrained() {
  if (PLANTED_BUG(kDrainCutsCommands)) return CloseFlushed();
  const Instant now = core_->clock->Now();
  // An unauthenticated client has no reply to lose, and must not be able to delay the shutdown.
  if (session_.user.empty() && now - *core_->draining_since >= kAnswerFor) return Close();
  if (replies_.size() > 0 || output_bytes() > 0 || in_line_ || barrier_ != nullptr) {
    busy_at_ = now;
    return;
  }
  if (pump_scheduled_) return;
  // An idle connection is not closed at once. A worker may need it to record a job that it has just
  // popped on another connection, or may drop that job when any of its connections ends.
  busy_at_ = std::max(busy_at_, *core_->draining_since);
  const bool is_quiet = now - std::max(busy_at_, session_.last_command) >= kQuietBeforeClose &&
                        stream_->unread_bytes() == 0;
  if (is_quiet && stream_->unacknowledged_bytes() <= (output_ended_ ? 1u : 0u)) return Close();
  if (is_quiet || output_ended_ || now - *core_->draining_since < kAnswerFor) return;
  DECISION(kWholeNode, "ends its output to connection {}, which keeps sending during the drain",
           session_.id);
  output_ended_ = true;
  stream_->ShutdownWrite();
}

void Connection::CloseFlushed() {
  DECISION(kWholeNode, "cuts connection {} off, with {} replies open", session_.id,
           replies_.size());
  if (!waiting_writable_) Flush();
  Close();
}

// How a connection records its commands in the command statistics and in the slow log.

void Connection::Reject(std::string_view name, model::Reply&& error) {
  core_->command_stats.CountRejected(name);
  Fill(Reserve(), std::move(error));
}

void Connection::AnswerNow(model::Reply&& reply) {
  counts_->latency.Record(core_->clock->Now() - session_.last_command);
  if (reply.kind == model::Reply::Kind::kError) ++counts_->failed;
  Fill(Reserve(), std::move(reply));
}

void Connection::OnAnswered(const PendingCommand& pending, bool failed) {
  if (held_back_ && !closed_) SchedulePump();
  const Duration took = core_->clock->Now() - pending.arrived;
  pending.counts->latency.Record(took);
  if (failed) ++pending.counts->failed;
  NoteIfSlow(pending, took);
}

void Connection::NoteIfSlow(const PendingCommand& pending, Duration took) {
  const Duration threshold = core_->shared->slow_above;
  if (threshold < Duration() || took <= threshold) return;
  const auto slow_log = core_->shared->slow_log.Lock();
  SlowCommand* const command = slow_log->Add();
  if (command == nullptr) return;
  command->unix_s = core_->clock->WallNow().ms / 1000;
  command->took = took;
  command->words.resize(pending.key.empty() ? 1 : 2);
  command->words[0] = pending.name;
  if (!pending.key.empty()) command->words[1] = pending.key;
  command->client = session_.address;
  command->client_name = session_.name;
}

}  // namespace paxosstore::net
