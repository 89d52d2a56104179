// Oracle "no needless transfers": a replica sends values only where they can be of use.
//
// 1. A proposer sends a large value to a replica at most twice, until that replica answers. An
//    answer that the value is still being written does not count.
// 2. The reply to a replica that says that it holds the chosen value does not contain that value.
// 3. A message that only notifies its receiver of a chosen value is not answered with a newer one.
//    Two replicas would otherwise keep answering each other for as long as the object changes.
// 4. Background repair adds no data to a connection in which too much is waiting already.
//
// These rules hold under all faults. Breaking one never gives a wrong answer, but under load it
// makes a slow replica or a slow link slower still.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_TRAFFIC_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_TRAFFIC_H_

#include <cstdint>
#include <memory>
#include <string>
#include <tuple>

#include "absl/container/flat_hash_map.h"
#include "core/messages/message.h"
#include "core/replica/shard.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

// The route of a message from one replica of a shard to another.
struct Hop {
  NodeId from;
  ShardId shard;
  NodeId to;

  Hop Back() const { return {to, shard, from}; }
  uint64_t Key() const { return uint64_t{shard.value()} << 32 | from.value() << 16 | to.value(); }
};

class Traffic {
 public:
  static constexpr char kName[] = "no needless transfers";

  // `judge` must outlive the oracle.
  Traffic(Judge* judge, const ShardOptions& options);

  // The receiver handles `message` in the event with the number `event`. `queued_back` is the
  // number of bytes that wait in its connection to the sender.
  void OnDeliver(const Hop& hop, std::shared_ptr<const Message> message, uint64_t event,
                 uint64_t queued_back);
  // A message that is sent back in the event of a delivery counts as a reply.
  void OnSend(const Hop& hop, const Message& message, uint64_t event);

 private:
  // The copies of its newest large proposal that one replica has sent to another.
  struct Copies {
    std::tuple<EntryId, Ballot, ConfigurationId> proposal;
    uint32_t unanswered = 0;
    uint64_t heard = 0;    // The value of heard_ when the last copy was sent.
    bool writing = false;  // The receiver's last answer said that it is writing a large value.
  };
  struct Delivery {
    uint64_t event = 0;
    Hop hop;
    std::shared_ptr<const Message> message;
    uint64_t queued_back = 0;
  };

  void NoteAnswer(const Hop& hop, const Message& message);
  void CountCopy(const Hop& hop, const Message& message);
  void CheckReply(const Hop& hop, const Message& reply);
  void Fail(const Hop& hop, const std::string& what, const Message& message);

  Judge* const judge_;
  const uint64_t small_bytes_max_;
  const uint64_t queued_bytes_max_;
  Delivery last_;
  // These two maps are never iterated. The first counts the delivered messages of each hop, other
  // than heartbeats. The second has the hop and the object as its key.
  absl::flat_hash_map<uint64_t, uint64_t> heard_;
  absl::flat_hash_map<std::pair<uint64_t, std::string>, Copies> copies_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_TRAFFIC_H_
