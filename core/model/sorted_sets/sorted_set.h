// Gives a command access to the members of one sorted set.
//
// Each member is stored twice: by its name with its score, and by its position in the order, which
// is its score and then its name. An index (rank_index.h) maps ranks to positions and back.
#ifndef PAXOSSTORE_CORE_MODEL_SORTED_SETS_SORTED_SET_H_
#define PAXOSSTORE_CORE_MODEL_SORTED_SETS_SORTED_SET_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/model/keyspace.h"
#include "core/model/scattered.h"
#include "core/model/sorted_sets/rank_index.h"
#include "core/model/sorted_sets/score.h"

namespace paxosstore::model {

class SortedSet {
 public:
  // Opens the sorted set at `key`; both arguments must outlive this object. While it is in use,
  // change `keys` only through it.
  SortedSet(Keyspace& keys, std::string_view key);
  SortedSet(const SortedSet&) = delete;
  SortedSet& operator=(const SortedSet&) = delete;

  // Returns true if the key holds another type. The caller must then reject the command and call no
  // other method.
  bool wrong_type() const { return members_.wrong_type(); }
  uint64_t size() const { return members_.size(); }
  // Returns a read-only view of the members by name. Their values are the encoded scores.
  const Scattered& members() const { return members_; }

  std::optional<Score> ScoreOf(std::string_view member) const;
  // Adds the member, or changes its score.
  void Put(std::string_view member, Score score);
  // Removes the given members and returns how many of them existed.
  uint64_t RemoveAll(std::span<const std::string> members);

  // Returns the rank that a member with this score and name has, or would have.
  uint64_t RankOf(Score score, std::string_view member) const;
  // A range of consecutive ranks.
  struct Part {
    uint64_t rank = 0;
    uint64_t count = 0;
  };
  using Visit = absl::FunctionRef<bool(std::string_view member, Score score)>;
  // Visits the members of `part` in ascending or descending order, until `visit` returns false.
  // REQUIRES: `part` lies within the set.
  void Scan(Part part, bool reverse, Visit visit) const;
  // Visits the members of `part` as Scan does, and then removes those that it has visited.
  void RemovePart(Part part, bool reverse, Visit visit);

 private:
  // Removes the members whose elements in the score order are `run`. REQUIRES: as for
  // Collection::RemoveRun, and `run` is not empty.
  void RemoveRun(std::span<const std::string> run);

  Keyspace& keys_;
  const std::string_view key_;
  Scattered members_;
  RankIndex ranks_;
};

// Returns whether the stored element name `stored` is a sorted set's member-to-score entry, as
// opposed to an entry of its score order or of its rank index.
bool IsMember(std::string_view stored);
// Extracts the member's name from the stored element name `stored`. REQUIRES: IsMember(stored).
std::string_view MemberIn(std::string_view stored);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SORTED_SETS_SORTED_SET_H_
