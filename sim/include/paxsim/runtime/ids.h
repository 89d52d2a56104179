// Strongly typed ids, so that the compiler rejects a call that mixes up two kinds of id.
#ifndef PAXSIM_RUNTIME_IDS_H_
#define PAXSIM_RUNTIME_IDS_H_

#include <compare>
#include <cstdint>
#include <string>

namespace paxsim {

// An integer id of type Rep, made a distinct type by Tag. It is ordered, printable and hashable by
// Abseil. The only arithmetic is Next() and Previous().
template <typename Tag, typename Rep>
class TypedId {
 public:
  constexpr TypedId() = default;
  constexpr explicit TypedId(Rep value) : value_(value) {}
  constexpr Rep value() const { return value_; }
  constexpr TypedId Next() const { return TypedId(value_ + 1); }
  constexpr TypedId Previous() const { return TypedId(value_ - 1); }
  friend constexpr auto operator<=>(TypedId, TypedId) = default;
  template <typename H>
  friend H AbslHashValue(H h, TypedId id) {
    return H::combine(std::move(h), id.value_);
  }
  friend std::string ToString(TypedId id) { return std::to_string(id.value_); }

 private:
  Rep value_ = 0;
};

// Identifies a node of the cluster. Ids start at 1, and 0 means no node. A node keeps its id across
// restarts.
using NodeId = TypedId<struct NodeTag, uint32_t>;
// Numbers the shards of a node, from 0. Each shard has its own executor, and exchanges frames with
// the shards of the same number on other nodes.
using ShardNumber = TypedId<struct ShardTag, uint32_t>;
// The position of an entry in a replicated log, from 1; 0 means none.
using EntryNumber = TypedId<struct EntryTag, uint64_t>;

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_IDS_H_
