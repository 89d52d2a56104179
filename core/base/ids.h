// Typed ids: the compiler finds out if a call mixes up two of them.
#ifndef PAXOSSTORE_CORE_BASE_IDS_H_
#define PAXOSSTORE_CORE_BASE_IDS_H_

#include <compare>
#include <cstdint>
#include <string>

namespace paxosstore {

// A number with a tag. It is ordered, printable and hashable by Abseil. The only arithmetic is
// Next() and Previous().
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

// A node of the cluster, from 1; 0 means none. It does not change over restarts.
using NodeId = Id<struct NodeTag, uint32_t>;
// A slice of the objects, from 0. The slices are the same on all nodes.
using ShardId = Id<struct ShardTag, uint32_t>;
// An entry of an object's PaxosLog, from 1; 0 is before the first. The largest chosen entry is the
// object's version.
using EntryId = Id<struct EntryTag, uint64_t>;
// Counts the starts of a shard of a node, from 1. Durable before the shard does anything else.
using Incarnation = Id<struct IncarnationTag, uint64_t>;
// Counts how often a shard of a node has forgotten what it had promised. After each time, the
// others treat it as a new acceptor.
using Generation = Id<struct GenerationTag, uint32_t>;
// Counts the changes of a shard's members. 0: those with which the cluster was bootstrapped.
using ConfigurationId = Id<struct ConfigurationTag, uint32_t>;
// The issuer of requests with sequence numbers of its own; 0 means anonymous (its requests are not
// de-duplicated).
using ClientId = Id<struct ClientTag, uint64_t>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_IDS_H_
