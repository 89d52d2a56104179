// Fetches the large answers that replicas offer (core/replica/requests/held_answers.h): each from
// one replica, piece by piece, the oldest first.
#ifndef PAXOSSTORE_CORE_FORWARD_FETCHES_H_
#define PAXOSSTORE_CORE_FORWARD_FETCHES_H_

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/replica/message.h"
#include "core/runtime/executor.h"
#include "core/runtime/network.h"

namespace paxosstore {

// What a connection is expected to carry.
inline Duration TimeToCarry(uint64_t bytes) {
  constexpr uint64_t kBytesPerMillisecond = 25 << 10;
  return Milliseconds(static_cast<int64_t>(bytes / kBytesPerMillisecond));
}

class Fetches {
 public:
  // Asked of one replica at a time. The queue of its connection has to take this, and all other
  // messages.
  static constexpr uint64_t kAskedBytesMax = 8 * kAnswerPieceBytesMax;
  static constexpr int kTriesMax = 3;  // for one piece

  // `number` is Request::passed_on. No result: the replica has failed, or has dropped the answer.
  using Ended = std::function<void(uint64_t number, std::optional<Result>)>;
  // A piece may take `patience`, and the time to carry it.
  Fetches(Executor* executor, Network* network, Duration patience, Ended ended)
      : executor_(executor), network_(network), patience_(patience), ended_(std::move(ended)) {}
  ~Fetches();
  Fetches(const Fetches&) = delete;
  Fetches& operator=(const Fetches&) = delete;

  // An offer or a piece. An offer is taken if the answer `is_wanted` and is not being fetched.
  // REQUIRES: reply.piece is set.
  void Receive(NodeId from, uint64_t number, const ForwardReply& reply, bool is_wanted);
  void OnBreak(NodeId node);
  // The request has ended in another way.
  void Cancel(uint64_t number);
  bool Has(uint64_t number) const { return fetches_.contains(number); }

 private:
  struct Fetch {
    NodeId from;
    uint64_t round, answer, total;
    EntryId version;
    std::string got = {};
    uint64_t asked = 0;  // bytes, at most; 0: it waits for its turn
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
  const Duration patience_;
  Ended ended_;
  std::map<uint64_t, Fetch> fetches_;
  std::map<NodeId, uint64_t> asked_;  // by all
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_FETCHES_H_
