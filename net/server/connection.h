// The connection of one client. It turns bytes into commands, passes the commands to the store or
// to this server, and writes the replies in order.
//
// Many commands may be in progress at once. The connection passes commands to the store in their
// order, and the store keeps this order for each object. So commands on one object take effect in
// their order, and commands on different objects run concurrently. The connection starts no command
// while too many are in progress, or while too many bytes of replies are unsent or expected.
#ifndef PAXOSSTORE_NET_SERVER_CONNECTION_H_
#define PAXOSSTORE_NET_SERVER_CONNECTION_H_

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <memory>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "core/runtime/system.h"
#include "net/resp/request_parser.h"
#include "net/server/byte_queue.h"
#include "net/server/core.h"
#include "net/server/read_window.h"
#include "net/server/reply_queue.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

// The server's side of one client connection: parses commands, runs them, and writes the replies in
// order. It has an intrusive reference count, so that a callback that refers to it is small enough
// to need no allocation.
class Connection final
    : public ServerClient,
      public boost::intrusive_ref_counter<Connection, boost::thread_safe_counter> {
 public:
  using Ptr = boost::intrusive_ptr<Connection>;

  // Takes over the accepted `stream` and registers the connection under `id` with `core`, which
  // must outlive it.
  Connection(std::unique_ptr<Stream> stream, ServerCore* core, uint64_t id);
  ~Connection() override;

  // Starts reading. From now on the connection keeps itself alive until it is closed.
  void Start();
  // Called about once a second. Closes the connection if it has been idle for too long, or is
  // broken.
  void CheckIdle();
  // Sends the finished replies, as far as the socket accepts them, and closes the connection.
  void CloseFlushed();
  // Closes the connection if no reply can be lost by doing so. Called repeatedly while the server
  // shuts down.
  void CheckDrained();

  Answer Defer() override { return Defer(/*bytes=*/0); }
  Work Hold() override;
  Work HoldOutput() override;
  void Push(const model::Reply& message) override;
  void Kill() override { Close(); }
  size_t output_bytes() const override {
    return out_.size() + writing_.size() - written_ + replies_.ready_bytes();
  }
  size_t in_flight() const override { return replies_.size(); }

 private:
  void Read();
  void ReadAhead();
  // Reports the size of this connection's buffers to the budget of all clients (ClientMemory).
  void CountMemory();
  void ReportMemory(size_t bytes);
  bool ExpectsTooMuch() const;
  void OnRead(size_t bytes);
  // Executes the received commands until more input is needed or the connection has to wait.
  void Pump();
  bool MustWait() const;
  // Applies admission control to the command in `argv_`: runs it now, queues it, or refuses it.
  void Admit();
  void TakeTurn();
  void Run(std::vector<std::string>& argv);
  void TurnAway();
  void RunServer(const ServerCommand& command, const std::vector<std::string>& argv);
  // Parses the data command in `argv` into `request`, and starts it.
  void RunData(std::vector<std::string>& argv, Request& request);
  void RunKeylessScript(std::vector<std::string> argv, const RequestId& id);
  void RunOnManyObjects(const model::Command& command, const RequestId& id);
  void Submit(Request& request);
  void SubmitWaiting(Request request);
  Answer Defer(uint64_t bytes);

  ReplyQueue::Ticket Reserve();
  void Fill(ReplyQueue::Ticket ticket, model::Reply&& reply);
  void Finish(ReplyQueue::Ticket ticket, Result&& result);
  void OnAnswered(const PendingCommand& pending, bool failed);
  void NoteIfSlow(const PendingCommand& pending, Duration took);
  // Answers the command `name` with `error` before it has started.
  void Reject(std::string_view name, model::Reply&& error);
  // Answers the current command, which has started, without waiting for anything.
  void AnswerNow(model::Reply&& reply);
  void SchedulePump();

  void ScheduleFlush();
  void Flush();
  void WaitWritable();
  // Cancels the current blocking command, so that it removes no element for a client that is gone.
  void StopWaiting();
  void CloseIfSlow();
  void CloseIfDone();
  void Close();

  // Charges a command or a read of `bytes` bytes to the budget that clients share until they log in
  // (LoginBudget).
  void ChargeUnauthenticated(size_t bytes);
  bool IsOverBudget() const;
  void WatchLogin();
  void AbandonLogin();
  bool MayLogFault();

  // The stream is null once the connection is closed. Its outstanding completions hold references
  // to this object, so Close has to destroy it.
  std::unique_ptr<Stream> stream_;
  ServerCore* core_;
  RequestParser parser_;
  ByteQueue in_;
  // The number of bytes that were last reported to SharedState::memory.
  size_t counted_bytes_ = 0;
  ReadWindow read_window_;
  std::vector<std::string> argv_;
  // The barrier command that waits until all earlier commands are answered; null if there is none.
  Work barrier_;
  // Whether a barrier command (one that must run alone on its connection) has started. Later
  // commands wait until it is answered.
  bool after_barrier_ = false;

  Admission::Share share_;
  // The number of commands that may still start before the connection has to ask the overload
  // control (admission.h) for another turn.
  uint32_t turn_left_ = 0;
  // Whether the command in `argv_` waits in the admission queue, or for its next slice.
  bool in_line_ = false;
  // Whether the current command is being refused because of overload.
  bool turned_away_ = false;
  // The statistics of the command that has started last.
  CommandCounts* counts_ = nullptr;
  // Whether the current command puts load on the store.
  bool loads_ = false;
  // Whether execution has paused before all received commands had run.
  bool held_back_ = false;
  // The number of unfinished pauses that throttle this client before it has logged in.
  uint32_t pauses_ = 0;
  ReplyQueue replies_;
  std::string out_;  // replies encoded since the last write started
  std::string writing_;
  size_t written_ = 0;  // bytes of writing_ that have been sent
  Instant written_at_;  // when the stream last accepted output

  bool reading_ = false;
  bool input_ended_ = false;
  bool pump_scheduled_ = false;
  bool flush_scheduled_ = false;
  bool waiting_writable_ = false;
  // Whether the reply to the current command is suppressed (CLIENT REPLY).
  bool silent_ = false;
  bool closed_ = false;
  // Whether the socket's sending side was closed for the server's shutdown. Further input is
  // discarded.
  bool output_ended_ = false;
  // The last time during the server's shutdown at which a command or a reply was in progress.
  Instant busy_at_;
};

// Disconnects the clients that the memory budget evicts. Each is closed later, by its own loop.
void EnforceClientMemory(ServerCore& here);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CONNECTION_H_
