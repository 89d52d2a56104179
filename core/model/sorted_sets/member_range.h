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
  // Sets `error` if `min` or `max` is invalid. The range must not be used then.
  MemberRange(By by, std::string_view min, std::string_view max, std::optional<Reply>& error);

  // Returns the part of `set` that lies in this range. With `reverse`, the client's ranks count
  // from the highest score.
  SortedSet::Part In(const SortedSet& set, bool reverse = false) const;

 private:
  // A bound between two members: the first member after it has at least this score and name.
  struct Bound {
    std::optional<Score> score;  // nullopt means the score of the first member
    std::string name;
  };
  std::optional<Reply> ParseScores(std::string_view min, std::string_view max);
  std::optional<Reply> ParseNames(std::string_view min, std::string_view max);

  const By by_;
  // A range by rank has these first and last ranks.
  int64_t first_ = 0, last_ = 0;
  // A range by score or by name has these bounds. nullopt stands for the end of the set.
  std::optional<Bound> from_, to_;
};

// Applies LIMIT offset count to `part`, counting in the order of the reply. A negative count means
// no limit.
SortedSet::Part Limited(SortedSet::Part part, bool reverse, int64_t offset, int64_t count);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SORTED_SETS_MEMBER_RANGE_H_
