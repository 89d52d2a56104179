// What a node knows about whether its cluster declares objects. A cluster that never does so must
// not depend on the record of declarations (core/cluster/declaration_record.h), so nodes tell each
// other in their handshakes whether it has to be read. A replica needs a quorum to answer a
// request, and has then received such a handshake, even if it has lost its disk. Any thread may use
// this.
#ifndef PAXOSSTORE_NET_TRANSPORT_DECLARATION_USE_H_
#define PAXOSSTORE_NET_TRANSPORT_DECLARATION_USE_H_

#include <atomic>
#include <cstdint>

#include "core/cluster/object_gate.h"

namespace paxosstore {

// The first data format with declared objects.
inline constexpr uint32_t kDataFormatOfDeclarations = 14;

struct DeclarationUse final : ObjectGate::NodeState {
  // The values of Hello::declarations: the sender's file declares nothing; it declares something;
  // a change of the cluster's declarations has begun at some time.
  static constexpr uint32_t kNone = 0, kRequested = 1, kBegun = 2;

  // Records that the cluster's use of declarations has reached `level`, one of the three values
  // above, according to a peer, the replicated record or this node's data directory.
  void Learn(uint32_t level) {
    if (level >= kRequested) reads_record = true;
    if (level < kBegun) return;
    needs_record = true;
    announced = kBegun;
  }

  bool NeedsRecord() const override { return needs_record; }
  uint32_t DataFormat() const override { return data_format; }
  uint64_t CountJoin() override {
    const uint64_t count = ++joins;
    if (reads_record) needs_record = true;
    return count;
  }

  // The value for this node's handshakes.
  std::atomic<uint32_t> announced = kNone;
  // Whether this node reads the record periodically.
  std::atomic<bool> reads_record = false;
  // Whether a replica must know the record in order to serve any key.
  std::atomic<bool> needs_record = false;
  // How often this process has become a member of a shard.
  std::atomic<uint64_t> joins = 0;
  // The format of the data directory. This copy may lag behind for a second.
  std::atomic<uint32_t> data_format = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_TRANSPORT_DECLARATION_USE_H_
