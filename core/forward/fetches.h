// Fetches the large answers to forwarded requests. A replica does not send a large answer at once:
// it keeps the answer and sends an offer, which gives its size. The answer is then fetched from
// that one replica in pieces (byte ranges of up to 4 MiB). The oldest request is served first.
#ifndef PAXOSSTORE_CORE_FORWARD_FETCHES_H_
#define PAXOSSTORE_CORE_FORWARD_FETCHES_H_

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/messages/message.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// Returns the time that a connection is expected to need to transfer `bytes`.
inline Duration TimeToCarry(uint64_t bytes) {
  constexpr uint64_t kBytesPerMillisecond = 25 << 10;
  return Milliseconds(static_cast<int64_t>(bytes / kBytesPerMillisecond));
}

class Fetches {
 public:
  // The limit on the bytes of large answers that are requested from one replica and not yet
  // received. The send queue of its connection must have room for them in addition to all other
  // messages.
  static constexpr uint64_t kAskedBytesMax = 8 * kAnswerPieceBytesMax;
  // A fetch fails after the same byte range of the answer was requested this many times without a
  // reply.
  static constexpr int kTriesMax = 3;

  // Called when the fetch of a large answer ends. `number` identifies the forwarded request
  // (Request::forward_id). The result is nullopt if the replica has stopped responding, has dropped
  // the answer, or has sent one that cannot be decoded.
  using Ended = std::function<void(uint64_t number, std::optional<Result>)>;
  // A piece (byte range) of an answer is requested again if it has not arrived after
  // `piece_timeout` plus the expected transfer time. `ended` receives the outcome of each fetch.
  Fetches(Executor* executor, Network* network, Duration piece_timeout, Ended ended)
      : executor_(executor),
        network_(network),
        piece_timeout_(piece_timeout),
        ended_(std::move(ended)) {}
  ~Fetches();
  Fetches(const Fetches&) = delete;
  Fetches& operator=(const Fetches&) = delete;

  // Handles a reply to the forwarded request `number` that offers a large answer or carries a piece
  // (byte range) of it. An offer starts a fetch if `is_wanted` is true and the request has no fetch
  // yet. Otherwise the replica `from` is told to drop the offered answer.
  // REQUIRES: reply.piece is set.
  void Receive(NodeId from, uint64_t number, const ForwardReply& reply, bool is_wanted);
  // Fails all fetches from `node`. Call this when the connection to it breaks.
  void OnBreak(NodeId node);
  // Stops fetching the answer to the forwarded request `number`, and tells the replica to drop that
  // answer. Does not call the Ended callback. Does nothing if the request has no fetch.
  void Cancel(uint64_t number);
  bool Has(uint64_t number) const { return fetches_.contains(number); }

  // Checks that each fetch is incomplete and has a timer exactly while a byte range of its answer
  // is requested, and that the requested bytes are counted and bounded. A fetch waits only while
  // another one from its replica is running.
  void CheckInvariants() const;

 private:
  struct Fetch {
    NodeId from;
    uint64_t round, answer, total;
    EntryId version;
    std::string got = {};
    // The maximum size in bytes of the piece of the answer that is being requested. It is 0 while
    // the fetch waits because too many bytes are already requested from its replica.
    uint64_t asked = 0;
    int tries = 0;
    TimerId timer = {};
  };
  void Take(uint64_t number, Fetch& fetch, const ForwardReply::Piece& piece);
  void AskSome();
  void Ask(uint64_t number);
  void StopAsking(Fetch& fetch);
  void Send(uint64_t number, const Fetch& fetch, uint64_t offset);
  void End(uint64_t number, std::optional<Result> result);

  Executor* executor_;
  Network* network_;
  const Duration piece_timeout_;
  Ended ended_;
  std::map<uint64_t, Fetch> fetches_;
  // For each replica, the bytes that all fetches have requested from it and not yet received.
  std::map<NodeId, uint64_t> asked_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_FETCHES_H_
