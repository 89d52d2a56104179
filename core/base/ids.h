// Strongly typed ids, so that the compiler rejects a call that mixes up two kinds of id.
#ifndef PAXOSSTORE_CORE_BASE_IDS_H_
#define PAXOSSTORE_CORE_BASE_IDS_H_

#include <compare>
#include <cstdint>
#include <string>

namespace paxosstore {

// An integer id of type Rep, made a distinct type by Tag. It is ordered, printable and hashable by
// Abseil. The only arithmetic is Next() and Previous().
template <typename Tag, typename Rep>
class Id {
 public:
  constexpr Id() = default;
  constexpr explicit Id(Rep value) : value_(value) {}
  constexpr Rep value() const { return value_; }
  constexpr Id Next() const { return Id(value_ + 1); }
  constexpr Id Previous() const { return Id(value_ - 1); }
  friend constexpr auto operator<=>(Id, Id) = default;
  template <typename H>
  friend H AbslHashValue(H h, Id id) {
    return H::combine(std::move(h), id.value_);
  }
  friend std::string ToString(Id id) { return std::to_string(id.value_); }

 private:
  Rep value_ = 0;
};

// Identifies a node of the cluster. Ids start at 1, and 0 means no node. A node keeps its id across
// restarts.
using NodeId = Id<struct NodeTag, uint32_t>;
// Identifies a shard, which is a partition of the objects. Ids start at 0, and mean the same
// partition on all nodes.
using ShardId = Id<struct ShardTag, uint32_t>;
// The position of an entry in an object's replicated log (PaxosLog). Positions start at 1, and 0
// means before the first entry. The position of the newest chosen entry is the object's version.
using EntryId = Id<struct EntryTag, uint64_t>;
// Counts how often a node has started a shard, from 1. The new number is made durable before the
// shard does anything else.
using Incarnation = Id<struct IncarnationTag, uint64_t>;
// Counts how often a node's replica of a shard has lost its Paxos promises and votes, for example
// with a disk. The other replicas treat each generation as a new acceptor.
using Generation = Id<struct GenerationTag, uint32_t>;
// Numbers the successive memberships of a shard. 0 is the membership with which the cluster was
// bootstrapped, and each change increases the number.
using ConfigurationId = Id<struct ConfigurationTag, uint32_t>;
// Identifies a client that numbers its requests, so that retries can be de-duplicated. 0 means an
// anonymous client, whose requests are not de-duplicated.
using ClientId = Id<struct ClientTag, uint64_t>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_IDS_H_
