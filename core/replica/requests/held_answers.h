// Answers the requests that other nodes forward (core/forward/forwarder.h).
//
// A large answer takes long to send, so the requester would fail over to the other replicas and
// receive it from each of them. It would also fill the send queue of the connection. So a large
// answer is held here, and the reply only offers it by stating its size. The requester fetches it
// from one replica, one byte range (piece) at a time (core/forward/fetches.h).
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_HELD_ANSWERS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_HELD_ANSWERS_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/base/threshold.h"
#include "core/messages/message.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class HeldAnswers {
 public:
  // While the answers that wait to be fetched total this many bytes, further large answers are
  // dropped, and their requests are answered with Outcome::kUnknown.
  static constexpr auto kBytesMax = THRESHOLD(kHeldAnswerBytes, uint64_t{256} << 20);

  explicit HeldAnswers(ShardCore* core) : core_(core) {}

  // Answers a request that node `to` has forwarded. A small result is sent at once. A large one is
  // kept for `to` to fetch, and is dropped if no fetch arrives for one request timeout. `round` is
  // the query's id, which the reply echoes. `number` is the request's id across all its attempts
  // (Request::forward_id); if it is 0, the result is always sent at once.
  void Answer(NodeId to, uint64_t round, uint64_t number, Result result);
  // Returns true if the forwarded query was fully handled here: it asks for part of a large answer,
  // or it retries a request whose large answer is still kept. Otherwise the caller must execute it.
  bool Receive(NodeId from, const ForwardQuery& query);
  void DropAll();
  bool empty() const { return held_.empty(); }

  // Checks that `bytes_` is the total size of the held answers, and that each has an expiry timer.
  void CheckInvariants() const;

 private:
  using Name = std::pair<NodeId, uint64_t>;
  struct Held {
    uint64_t answer;
    EntryId version;
    std::string replies;
    // The byte offset in `replies` that the requester asked for last; nullopt before its first
    // fetch.
    std::optional<uint64_t> sent_from = {};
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
