// The record in which a cluster agrees on its declared objects. It is the only string of the
// internal object kDeclarationsObject, and is changed only by compare-and-set. The protocol is in
// net/node/declaration_agreement.h.
//
// The encoding consists of varints, and of strings with a varint length:
//   the revision
//   the number of agreed objects, and their names
//   0, or 1 and the next objects in the same form
//   the number of requests, and for each its node and its checksum
//   the number of paused nodes, and their ids
//   for each token floor, the name of its object and its value
//   if a key move is in progress or was ever committed: an empty string, and `committed_moves`
//   if a key move is in progress: the fields of KeyMove, with `targets` encoded like `agreed`
#ifndef PAXOSSTORE_CORE_CLUSTER_DECLARATION_RECORD_H_
#define PAXOSSTORE_CORE_CLUSTER_DECLARATION_RECORD_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "core/base/ids.h"
#include "core/cluster/declared_objects.h"

namespace paxosstore {

// The first data format in which the record may have token floors.
inline constexpr uint32_t kDataFormatOfTokenFloors = 15;

// The first data format in which existing keys can be moved into a declared object.
inline constexpr uint32_t kDataFormatOfKeyMoves = 15;

// A change of the declarations that moves existing keys. It has two phases. While the record has
// `next`, the keys are copied. Afterwards the copies that `agreed` does not use are deleted.
struct KeyMove {
  // A random number that identifies the current phase. Replicas refuse the requests of other
  // phases.
  uint64_t id = 0;
  NodeId mover;             // the node that copies the keys
  DeclaredObjects targets;  // the objects of the new prefixes
  friend bool operator==(const KeyMove&, const KeyMove&) = default;
};

struct DeclarationRecord {
  // Every write increments the revision, so that a delayed write cannot succeed.
  uint64_t revision = 0;
  DeclaredObjects agreed;
  // The declarations to which a change is in progress.
  std::optional<DeclaredObjects> next;
  // For each member whose file differs from `agreed`, a checksum of the declarations in that file.
  std::map<NodeId, uint32_t> requests;
  // The members that have stopped serving the keys that the change to `next` would move. In the
  // second phase of a key move, these are the members that know that the first one has ended.
  std::set<NodeId> paused;
  // For the object of each prefix that was added or removed, the largest token (RequestId::token)
  // of a request on its keys that may have taken effect before. Their new objects do not remember
  // it.
  std::map<std::string, uint64_t> token_floors = {};
  uint64_t committed_moves = 0;
  std::optional<KeyMove> move = {};
  friend bool operator==(const DeclarationRecord&, const DeclarationRecord&) = default;
};

std::string Encode(const DeclarationRecord& record);
// Returns nullopt unless `bytes` is exactly one result of Encode.
std::optional<DeclarationRecord> DecodeDeclarationRecord(std::string_view bytes);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_CLUSTER_DECLARATION_RECORD_H_
