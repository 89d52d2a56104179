// The connection of one client. It turns bytes into commands, passes the commands to the store or
// to this server, and writes the replies in order.
//
// Many commands may be in progress at once. The connection passes commands to the store in their
// order, and the store keeps this order for each object. So commands on one object take effect in
// their order, and commands on different objects run concurrently. The connection stops reading
// while too many commands are in progress, or while the client does not read its replies.
#ifndef PAXOSSTORE_NET_SERVER_CONNECTION_H_
#define PAXOSSTORE_NET_SERVER_CONNECTION_H_

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <string>
#include <vector>

#include "core/model/command.h"
#include "net/resp/request_parser.h"
#include "net/server/byte_queue.h"
#include "net/server/core.h"
#include "net/server/reply_queue.h"
#include "net/server/server_command.h"
#include "net/transport/socket.h"

namespace paxosstore::net {

// Has its own reference count instead of a shared_ptr. So a callback with a connection and a ticket
// fits the inline buffer of its closure, and a command needs no allocation.
class Connection final
    : public ServerClient,
      public boost::intrusive_ref_counter<Connection, boost::thread_safe_counter> {
 public:
  // Registers itself with `core`, which must outlive it.
  Connection(Socket socket, ServerCore* core, uint64_t id);
  ~Connection() override;

  // Starts reading. From now on the connection keeps itself alive until it is closed.
  void Start();
  // Called about once a second. Closes the connection if it has been idle for too long, or is
  // broken.
  void CheckIdle();
  // Sends the finished replies, as far as the socket accepts them, and closes the connection.
  void CloseFlushed();
  // Called often while the server drains. Closes the connection as soon as no reply can be lost.
  void CheckDrained();

  Answer Defer() override { return Defer(/*bytes=*/0); }
  Work Hold() override;
  void Push(const model::Reply& message) override;
  void Kill() override { Close(); }
  size_t output_bytes() const override {
    return out_.size() + writing_.size() - written_ + replies_.ready_bytes();
  }
  size_t in_flight() const override { return replies_.size(); }

 private:
  using Ptr = boost::intrusive_ptr<Connection>;
  // A command that is not answered yet.
  struct Begun {
    Instant at;
    std::string name;
    std::string key;
    bool loads = true;  // whether the command counts in `share_`
    uint64_t bytes = 0;
  };

  void Read();
  void ReadAhead();
  void CountReadAhead(size_t bytes);
  void OnRead(boost::system::error_code error, size_t bytes);
  // Executes the received commands until it needs more bytes or has to wait.
  void Pump();
  bool MustWait() const;
  // Runs the command in argv_, either now or on this connection's next turn, or refuses it.
  void Admit();
  void TakeTurn();
  void Run(std::vector<std::string>& argv);
  void TurnAway();
  void RunServer(const ServerCommand& command, const std::vector<std::string>& argv);
  void RunData(model::Command command, const RequestId& id);
  void Submit(model::Command command, std::string_view object, const RequestId& id);
  void SubmitWaiting(Request request);
  Answer Defer(uint64_t bytes);

  ReplyQueue::Ticket Reserve();
  void Fill(ReplyQueue::Ticket ticket, model::Reply reply);
  void Finish(ReplyQueue::Ticket ticket, Result result);
  void OnAnswered(const Begun& begun);
  void NoteIfSlow(const Begun& begun);
  void SchedulePump();

  void ScheduleFlush();
  void Flush();
  void WaitWritable();
  // Cancels the current blocking command, so that it removes no element for a client that is gone.
  void StopWaiting();
  void CloseIfSlow();
  void CloseIfDone();
  void Close();

  // These limit a client that has not logged in yet (connection_login.cc).
  void ChargeUnauthenticated(size_t bytes);
  bool IsOverBudget() const;
  void WatchLogin();
  void AbandonLogin();
  bool MayLogFault();

  Socket socket_;
  ServerCore* core_;
  RequestParser parser_;
  ByteQueue in_;
  size_t read_ahead_ = 0;  // this connection's part of SharedState::read_ahead
  std::vector<std::string> argv_;
  // The command that is waiting for all earlier ones to be answered (ServerCommand::barrier).
  const ServerCommand* barrier_ = nullptr;
  std::vector<std::string> barrier_argv_;
  // Whether a barrier command has started. Later commands wait until it is answered.
  bool after_barrier_ = false;

  Admission::Share share_;
  uint32_t turn_left_ = 0;    // commands left in the current turn
  bool in_line_ = false;      // the command in argv_ waits in the admission queue
  bool turned_away_ = false;  // the current command is refused because of overload
  bool loads_ = false;        // the current command goes to the store
  bool held_back_ = false;    // execution paused before all received commands had run
  uint32_t pauses_ = 0;       // unfinished pauses that the LoginBudget has imposed
  ReplyQueue replies_;
  std::string out_;  // replies encoded since the last write started
  std::string writing_;
  size_t written_ = 0;  // bytes of writing_ that have been sent

  bool reading_ = false;
  bool input_ended_ = false;
  bool pump_scheduled_ = false;
  bool flush_scheduled_ = false;
  bool waiting_writable_ = false;
  bool silent_ = false;  // the reply to the current command is suppressed
  bool closed_ = false;
  bool output_ended_ = false;  // set by CheckDrained; further input is discarded
  Instant busy_at_;            // when CheckDrained last found a command or a reply in progress
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_CONNECTION_H_
