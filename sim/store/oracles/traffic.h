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

#include <paxsim/judge.h>

#include <cstdint>
#include <memory>
#include <string>
#include <tuple>

#include "absl/container/flat_hash_map.h"
#include "core/messages/message.h"
#include "core/replica/shard.h"
#include "sim/store/library.h"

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

  // Creates the oracle for shards with these options. `judge` must outlive it.
  Traffic(Judge* judge, const ShardOptions& options);

  // Reports that `message` is delivered over `hop` in the simulator event with the number `event`.
  // `queued_back` is the number of bytes queued in the opposite direction.
  void OnDeliver(const Hop& hop, std::shared_ptr<const Message> message, uint64_t event,
                 uint64_t queued_back);
  // Reports the delivery of one of the single messages for which a RowMessage stands.
  void NoteAnswer(const Hop& hop, const Message& message);
  // Checks a message that is sent over `hop` in the simulator event `event`. It counts as a reply
  // if the same event has delivered a message in the opposite direction.
  void OnSend(const Hop& hop, const Message& message, uint64_t event);

 private:
  // Counts how often one replica has sent its newest large proposal for an object to another one.
  struct Copies {
    std::tuple<EntryId, Ballot, ConfigurationId> proposal;
    uint32_t unanswered = 0;
    // The number of messages that had arrived from the receiver when the last copy was sent.
    uint64_t heard = 0;
    // True if the receiver's last answer said that it is still writing a large value to its disk.
    bool writing = false;
  };
  struct Delivery {
    uint64_t event = 0;
    Hop hop;
    std::shared_ptr<const Message> message;
    uint64_t queued_back = 0;
  };

  void CountCopy(const Hop& hop, const Message& message);
  void CheckReply(const Hop& hop, const Message& reply);
  void Fail(const Hop& hop, const std::string& what, const Message& message);

  Judge* const judge_;
  const uint64_t small_bytes_max_;
  const uint64_t queued_bytes_max_;
  Delivery last_;
  // The number of delivered messages other than heartbeats, by Hop::Key. Never iterated.
  absl::flat_hash_map<uint64_t, uint64_t> heard_;
  // The repetitions of large proposals, by Hop::Key and object name. Never iterated.
  absl::flat_hash_map<std::pair<uint64_t, std::string>, Copies> copies_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_TRAFFIC_H_
