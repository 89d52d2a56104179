// A request that is being passed on, and how long the replica that was asked last is waited for.
#ifndef PAXOSSTORE_CORE_FORWARD_PASSED_H_
#define PAXOSSTORE_CORE_FORWARD_PASSED_H_

#include <bitset>
#include <cstddef>
#include <cstdint>

#include "core/forward/left_out.h"
#include "core/forward/probes.h"
#include "core/replica/group/placement.h"
#include "core/replica/message.h"
#include "core/runtime/executor.h"
#include "core/runtime/network.h"

namespace paxosstore {

// Of the waits, with each time that all replicas were asked.
inline constexpr size_t kDoublingsMax = 5;

struct Passed {
  bool CanAskNext(const Network& network) const {
    return network.Connected(order[position % order.size()]);
  }
  bool MayHaveActed() const { return writes && (maybe_done || in_doubt.any()); }
  // Makes the write begin again as a first attempt, for which its replica fills in a newer version.
  // REQUIRES: no attempt can have taken effect.
  void Restart();
  // `usual`: for an answer of the one that was asked. `timeout`: of a request.
  Duration Patience(Duration usual, Duration timeout) const;
  // Whether it moves on as soon as the replica is silent (probes.h). Reads do so soon anyway.
  bool IsProbed() const;
  // Probes the replica if need be. Returns when to look again, from `now`.
  Duration Await(Probes& probes, Instant now, Duration usual, Duration timeout);
  // The patience is over. True: it is better to wait on.
  bool MayBeAtWork(const Network& network, Instant now, Duration timeout) const;

  ForwardQuery query;
  ResultFn done;
  Instant begun;          // or a replica was last at work on it
  ConfigurationId among;  // whose members are in the order
  Placement::Nodes order;
  size_t position = 0;  // in the order, of the one to be asked next; counted on in every round
  uint64_t attempts = 0;
  NodeId asked;  // 0: nobody owes an answer
  Instant asked_at, patient_until;
  bool writes = false;
  LeftOut* left_out = nullptr;  // for writes, or for reads
  bool named_here = false;
  bool maybe_done = false;   // an earlier attempt was not answered, or not certainly refused
  bool had_setback = false;  // then it gets no more time: it might be evaluated again for ever
  std::bitset<kAttemptsMax> in_doubt;  // attempts that have not been refused
  TimerId timer;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_PASSED_H_
