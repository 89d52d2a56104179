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

  // Reserves the next place. `silent`: the reply is dropped when it is ready.
  Ticket Reserve(RespVersion version, bool silent);
  // REQUIRES: the place is reserved and not filled yet.
  void Fill(Ticket ticket, model::Reply reply);
  // Appends what can be sent now, until `out` is about as long as one write. Call it again when
  // that has been sent.
  void Write(std::string& out);
  // A message that answers no command. It comes behind all replies that are ready.
  void Push(std::string message, std::string& out);
  // Reserved places whose replies were not appended yet.
  size_t size() const { return slots_.size(); }
  // About the length of the replies and messages that are ready and not appended.
  size_t ready_bytes() const { return ready_bytes_; }

 private:
  struct Slot {
    model::Reply reply;
    RespVersion version;
    bool silent;
    bool ready;
    size_t bytes = 0;
    std::string behind;  // messages that follow it
  };

  // True if that was all of it.
  bool Write(Slot& slot, std::string& out);

  std::deque<Slot> slots_;
  Ticket first_ = 0;                   // of slots_.front()
  std::optional<ReplyWriter> writer_;  // has begun with slots_.front()
  size_t ready_bytes_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_REPLY_QUEUE_H_
