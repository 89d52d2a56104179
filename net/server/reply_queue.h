// Puts the replies of one connection into the order of its commands, whatever the order in which
// they are ready.
#ifndef PAXOSSTORE_NET_SERVER_REPLY_QUEUE_H_
#define PAXOSSTORE_NET_SERVER_REPLY_QUEUE_H_

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>

#include "core/model/reply.h"
#include "net/resp/reply_writer.h"

namespace paxosstore::net {

class ReplyQueue {
 public:
  using Ticket = uint64_t;

  // Reserves the slot for the next reply. If `silent` is true, the reply is dropped when it is
  // ready.
  Ticket Reserve(RespVersion version, bool silent);
  // Stores the reply in the slot that `ticket` names, and then does what Write does.
  // REQUIRES: the slot is reserved and not filled yet.
  void Fill(Ticket ticket, model::Reply&& reply, std::string& out);
  // Appends to `out` the encoded replies that are ready in command order, until `out` has about the
  // size of one socket write. Call this again when `out` has been sent.
  void Write(std::string& out);
  // Adds a message that is not a reply to a command. It follows all replies that can be sent now.
  void Push(std::string message, std::string& out);
  // Makes all later messages of Push follow the slot that was reserved last, even while that slot
  // is not ready. REQUIRES: the slot is silent.
  void HoldPushes() { pushes_from_ = next_; }
  // The number of reserved slots whose replies have not been appended yet.
  size_t size() const { return next_ - first_; }
  // The approximate size of the replies and messages that are ready but not appended yet.
  size_t ready_bytes() const { return ready_bytes_; }
  // The size of the reply that was last passed to Fill, unless it was dropped.
  size_t last_reply_bytes() const { return last_reply_bytes_; }

 private:
  // A reply that is too long for one socket write, and so is encoded in parts.
  struct LongReply {
    ReplyWriter writer;
    size_t bytes;
  };
  struct Slot {
    RespVersion version;
    bool silent;
    bool ready = false;
    std::unique_ptr<LongReply> long_reply = nullptr;
    // The encoded reply unless it is long, and then the pushed messages that follow it.
    std::string bytes = {};
  };

  std::deque<Slot> slots_;
  Ticket first_ = 0;  // the ticket of slots_.front()
  Ticket next_ = 0;
  Ticket pushes_from_ = 0;  // Pushed messages follow all slots before this ticket.
  size_t ready_bytes_ = 0;
  size_t last_reply_bytes_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_REPLY_QUEUE_H_
