// Records every acceptor state that each node has had for each log entry, so that a probe can check
// that recovery returns no other state. Entries that the node has durably stored as chosen are
// dropped from the record.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_STATE_BOOK_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_STATE_BOOK_H_

#include <array>
#include <cstddef>
#include <vector>

#include "core/base/ids.h"
#include "core/paxos/acceptor_state.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

class StateBook {
 public:
  // Records a state of `node`. `index` is the index of `object` in the ledger.
  void Add(size_t index, const ObjectTrack& object, NodeId node, EntryId entry,
           const AcceptorState& state);
  // Whether the node has had exactly this state. An empty state is always allowed.
  bool Has(size_t index, NodeId node, EntryId entry, const AcceptorState& state) const;

 private:
  struct Noted {
    EntryId entry;
    AcceptorState state;
  };
  using ByNode = std::array<std::vector<Noted>, kNodesMax>;

  std::vector<ByNode> objects_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_STATE_BOOK_H_
