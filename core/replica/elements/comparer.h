// Compares the elements in the engine with those of the other replicas: a piece of one object with
// each step of anti-entropy. This finds damage and differences that no access touches, while a
// majority still has the right elements.
//
// Each replica judges only itself, and only if a majority of the others agrees.
#ifndef PAXOSSTORE_CORE_REPLICA_ELEMENTS_COMPARER_H_
#define PAXOSSTORE_CORE_REPLICA_ELEMENTS_COMPARER_H_

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/replica/elements/copier.h"
#include "core/replica/object_round.h"

namespace paxosstore {

class Comparer {
 public:
  Comparer(ShardCore* core, Members* members, Objects* objects, Applier* applier, Copier* copier)
      : core_(core), members_(members), objects_(objects), applier_(applier), copier_(copier) {}

  // Compares the next piece.
  void CompareSome();
  void Receive(NodeId from, const CompareQuery& query);
  void Receive(NodeId from, const CompareReply& reply);
  // The members have changed: the current comparison is given up.
  void Regroup() { piece_.round = 0; }

 private:
  bool NextObject();
  std::optional<std::vector<StorageEngine::Change>> Read(Object& object, const std::string& after,
                                                         const std::string& upto);

  // The current piece of an object's elements; none while `round` is 0.
  struct Piece {
    std::string object;
    std::string upto;  // the end of this piece; the next one continues after it. Empty: the end of
                       // the object
    uint64_t round = 0;
    EntryId entry;
    uint64_t digest = 0;
    std::array<std::optional<uint64_t>, kReplicasMax> told;  // digests of other replicas that
                                                             // differ from the own one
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
