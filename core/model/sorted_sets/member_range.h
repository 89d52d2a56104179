// A range of members of a sorted set, as a client specifies it: by rank, score or name.
#ifndef PAXOSSTORE_CORE_MODEL_SORTED_SETS_MEMBER_RANGE_H_
#define PAXOSSTORE_CORE_MODEL_SORTED_SETS_MEMBER_RANGE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/reply.h"
#include "core/model/sorted_sets/sorted_set.h"

namespace paxosstore::model {

class MemberRange {
 public:
  enum class By : uint8_t {
    kRank,   // "0 -1" selects all members
    kScore,  // "1 (5" selects 1 <= score < 5
    kName,   // "[a (c" or "- +": by the bytes of the names, if all scores are equal
  };
  // Parses the range from `min` to `max`, in the syntax that `by` selects. Sets `error` if a bound
  // is invalid; the range must not be used then.
  MemberRange(By by, std::string_view min, std::string_view max, std::optional<Reply>& error);

  // Returns the part of `set` that lies in this range. With `reverse`, the client's ranks count
  // from the highest score.
  SortedSet::Part In(const SortedSet& set, bool reverse = false) const;

 private:
  // A bound between two members: the first member after it has at least this score and name.
  struct Bound {
    std::optional<Score> score;  // nullopt stands for the lowest score in the set
    std::string name;
  };
  std::optional<Reply> ParseScores(std::string_view min, std::string_view max);
  std::optional<Reply> ParseNames(std::string_view min, std::string_view max);

  const By by_;
  // The first and the last rank, both inclusive. They are used only for a range by rank.
  int64_t first_ = 0, last_ = 0;
  // The lower and the upper bound of a range by score or by name. nullopt stands for the end of the
  // set.
  std::optional<Bound> from_, to_;
};

// Returns what remains of the rank range `part` after the option LIMIT `offset` `count`. With
// `reverse`, the offset counts from the highest rank. A negative count means no limit.
SortedSet::Part Limited(SortedSet::Part part, bool reverse, int64_t offset, int64_t count);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SORTED_SETS_MEMBER_RANGE_H_
