// Detects that two replicas have different values for the same chosen entry. Paxos excludes that,
// so it is the trace of a bug or of a cloned data directory. The difference is reported in
// ShardStats and not repaired, because clients may have seen both values.
//
// The store's directory does not identify values, so they have to be read. The comparison therefore
// follows the scrubber and its budget, and the checksums travel with the digests of anti-entropy.
#ifndef PAXOSSTORE_CORE_REPLICA_REPAIR_VALUE_COMPARER_H_
#define PAXOSSTORE_CORE_REPLICA_REPAIR_VALUE_COMPARER_H_

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/messages/message.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class ValueComparer {
 public:
  using Checksum = VersionDigest::Checksum;

  explicit ValueComparer(ShardCore* core) : core_(core) {}

  // Computes the checksum of the object's newest chosen value, for the next digest.
  void Add(const std::string& object);
  std::vector<Checksum> TakeChecksums() { return std::exchange(unsent_, {}); }
  // Compares a peer's checksums with this replica's values, each in its own task of the executor.
  void Receive(NodeId from, const std::vector<Checksum>& checksums);
  // Stops reporting the differences that no longer exist, once monitoring has had time to see them.
  void DropResolved();

 private:
  struct Finding {
    EntryId entry;
    NodeId peer;
    Instant at;
    bool agrees_now = false;  // True if `peer` has since shown the same value as this replica.
  };

  EntryId StoredVersion(const std::string& object) const;
  // Returns nullopt if the value cannot be read. Damage is left to the scrubber.
  std::optional<Checksum> Read(const std::string& object) const;
  void CompareNext();
  void Compare(NodeId peer, const Checksum& theirs);
  void UpdateStats();

  ShardCore* core_;
  std::vector<Checksum> unsent_;
  std::deque<std::pair<NodeId, Checksum>> received_;
  std::map<std::string, Finding> findings_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REPAIR_VALUE_COMPARER_H_
