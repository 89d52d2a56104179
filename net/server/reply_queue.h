// Puts the replies of one connection into the order of its commands, whatever the order in which
// they are ready.
#ifndef PAXOSSTORE_NET_SERVER_REPLY_QUEUE_H_
#define PAXOSSTORE_NET_SERVER_REPLY_QUEUE_H_

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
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
  // Stores the reply in the slot that `ticket` names.
  // REQUIRES: the slot is reserved and not filled yet.
  void Fill(Ticket ticket, model::Reply reply);
  // Appends to `out` the encoded replies that are ready in command order, until `out` has about the
  // size of one socket write. Call this again when `out` has been sent.
  void Write(std::string& out);
  // Adds a message that is not a reply to a command. It follows all replies that can be sent now.
  void Push(std::string message, std::string& out);
  // The number of reserved slots whose replies have not been appended yet.
  size_t size() const { return slots_.size(); }
  // The approximate size of the replies and messages that are ready but not appended yet.
  size_t ready_bytes() const { return ready_bytes_; }

 private:
  struct Slot {
    model::Reply reply;
    RespVersion version;
    bool silent;
    bool ready;
    size_t bytes = 0;
    std::string behind;  // pushed messages that follow this reply
  };

  // Appends the slot's reply, or its next part. Returns true if the reply is now complete.
  bool Write(Slot& slot, std::string& out);

  std::deque<Slot> slots_;
  Ticket first_ = 0;  // the ticket of slots_.front()
  // The encoder of the first slot's reply; set only while that reply is partly written.
  std::optional<ReplyWriter> writer_;
  size_t ready_bytes_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_REPLY_QUEUE_H_
