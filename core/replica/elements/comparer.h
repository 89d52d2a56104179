// Compares the elements (hash fields, table rows and so on) in the storage engine with those of the
// other replicas: one range of one object's elements in each step of anti-entropy. This finds
// damage and differences that no access touches, while a majority still has the right elements.
//
// A replica replaces only its own elements, and only if a quorum of other replicas reports the same
// differing digest.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_COMPARER_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_COMPARER_H_

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/replica/elements/copier.h"
#include "core/replica/objects/object_round.h"

namespace paxosstore {

class Comparer {
 public:
  Comparer(ShardCore* core, Members* members, Objects* objects, Applier* applier, Copier* copier)
      : core_(core), members_(members), objects_(objects), applier_(applier), copier_(copier) {}

  // Starts to compare the next range of an object's data in the storage engine, about
  // ShardOptions::compare_bytes long, by asking the other replicas for their checksums of it.
  void CompareSome();
  void Receive(NodeId from, const CompareQuery& query);
  void Receive(NodeId from, const CompareReply& reply);
  // Abandons the current comparison. Call this after a change of members.
  void Regroup() { piece_.round = 0; }

  // Checks that a comparison in progress refers to a log entry, and has recorded only those
  // checksums of other replicas that differ from the local one.
  void CheckInvariants() const;

 private:
  bool NextObject();
  std::optional<std::vector<StorageEngine::Change>> Read(Object& object, const std::string& after,
                                                         const std::string& upto);

  // The range of an object's elements (such as hash fields) that is being compared with the other
  // replicas. No comparison is in progress while `round` is 0.
  struct Piece {
    std::string object;
    // The name of the last element in the range; the next range starts after it. Empty if the range
    // extends to the end of the object.
    std::string upto;
    uint64_t round = 0;
    EntryId entry;
    uint64_t digest = 0;
    // For each replica index, the checksum that the replica has reported for the compared data;
    // nullopt if it has not replied, or agrees with the local checksum.
    std::array<std::optional<uint64_t>, kReplicasMax> told;
  };
  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Applier* applier_;
  Copier* copier_;
  ObjectRound round_;
  Piece piece_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ELEMENTS_COMPARER_H_
