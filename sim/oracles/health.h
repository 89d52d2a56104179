// Which node ails from what, and since when it has been well.
#ifndef PAXOSSTORE_SIM_ORACLES_HEALTH_H_
#define PAXOSSTORE_SIM_ORACLES_HEALTH_H_

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/ids.h"
#include "sim/oracles/ailment.h"

namespace paxosstore::sim {

class Health {
 public:
  static constexpr Instant kForEver{INT64_MAX / 2};

  // Of the nodes 1 to `nodes`.
  explicit Health(size_t nodes) : spells_(nodes + 1), full_since_(nodes + 1, kForEver) {}

  // `cause` tells apart faults of one family that begin and end by themselves.
  void Ail(NodeId node, Ailment ailment, Instant until = kForEver, uint64_t cause = 0);
  // What was to last for ever ends `at`. Without `cause`: whatever has caused it.
  void Mend(NodeId node, Ailment ailment, Instant at, std::optional<uint64_t> cause = {});

  // Nothing if the node has never ailed. May lie in the future.
  std::optional<Instant> WellFrom(NodeId node) const;
  // The disk of the node is completely full from `at` on, until its ailment kFullDisk is mended.
  void NoteFull(NodeId node, Instant at);
  // Since when the disk has been completely full while nothing else ailed the node. Returns
  // kForEver if that is not so now.
  Instant FullSince(NodeId node) const;
  // What has ailed any of `nodes` at `since` or later.
  Ailment Among(const std::vector<NodeId>& nodes, Instant since) const;

 private:
  struct Spell {
    Ailment ailment;
    uint64_t cause;
    Instant until;
  };
  std::vector<std::vector<Spell>> spells_;  // by node; the last one of each cause
  std::vector<Instant> full_since_;         // by node
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_ORACLES_HEALTH_H_
