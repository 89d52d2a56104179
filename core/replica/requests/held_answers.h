// Answers the requests that other nodes pass on (core/forward/forwarder.h).
//
// A large answer takes long, so its asker would turn to the other replicas and get it from each. It
// would also fill the queue of the connection. So it is held here and only offered. The asker
// fetches it from one replica, piece by piece (core/forward/fetches.h).
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_HELD_ANSWERS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_HELD_ANSWERS_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/replica/message.h"
#include "core/replica/shard_core.h"

namespace paxosstore {

class HeldAnswers {
 public:
  // With so much held, a further large answer is lost: its outcome is unknown.
  static constexpr uint64_t kBytesMax = 256 << 20;

  explicit HeldAnswers(ShardCore* core) : core_(core) {}

  // Sends the result, or offers it. `number` is Request::passed_on. What is not fetched for as long
  // as a request may take is dropped.
  void Answer(NodeId to, uint64_t round, uint64_t number, Result result);
  // True if that was all: a fetch, or another attempt of a request whose answer is here.
  bool Receive(NodeId from, const ForwardQuery& query);
  void DropAll();
  bool empty() const { return held_.empty(); }

 private:
  using Name = std::pair<NodeId, uint64_t>;
  struct Held {
    uint64_t answer;
    EntryId version;
    std::string replies;
    std::optional<uint64_t> sent_from = {};  // the last piece
    TimerId timer = {};
  };
  void Send(const Name& name, uint64_t round, uint64_t offset, uint64_t length);
  void Send(NodeId to, ForwardReply reply);
  void Drop(Name name);

  ShardCore* core_;
  std::map<Name, Held> held_;
  uint64_t bytes_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_HELD_ANSWERS_H_
