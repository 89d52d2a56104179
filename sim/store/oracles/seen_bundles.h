// Translates bundles and bitmaps (core/messages/bundle.h) into the single messages for which they
// stand, so that the other oracles need to know only those.
//
// A bitmap is interpreted as its receiver does it: by the newest bundle that was sent with its
// number. So a bitmap with a wrong number is judged by what it would cause, and not by what its
// sender meant.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SEEN_BUNDLES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SEEN_BUNDLES_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <tuple>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "core/messages/message.h"
#include "sim/store/library.h"
#include "sim/store/oracles/oracle.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kWireName, "the wire carries messages",
               "A message arrives as it was sent, and one with a flipped bit is refused.");

class SeenBundles {
 public:
  // `judge` must outlive this object.
  explicit SeenBundles(Judge* judge) : judge_(judge) {}

  // These replace `*singles` by the messages for which `message` stands. There are none unless it
  // is a RowMessage. OnSend also remembers the bundle, and fails the run if the bundle is malformed
  // or a bitmap does not fit its bundle.
  void OnSend(const Hop& hop, const Message& message, std::vector<Message>* singles);
  void OnDeliver(const Hop& hop, const Message& message, std::vector<Message>* singles) {
    Expand(hop, message, singles);
  }

 private:
  // These return false if a part of the message has no meaning. They leave that part out.
  bool Expand(const Hop& hop, const Message& message, std::vector<Message>* singles);
  bool AppendBits(const Hop& hop, const Bitmap& bitmap, std::vector<Message>* singles);

  Judge* const judge_;
  // The bundles of the run, by shard, sender and number. This map is never iterated.
  absl::flat_hash_map<std::tuple<ShardId, NodeId, uint64_t>, Bundle> bundles_;
  std::vector<BundleItem> items_;  // scratch space for parsing
};

// Returns one frame for each message.
std::vector<Frame> FramesOf(std::vector<Message> messages);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SEEN_BUNDLES_H_
