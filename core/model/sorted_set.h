// The members of one sorted set as an evaluator sees them.
//
// Each member is stored twice: by its name with its score, and by its position in the order, which
// is its score and then its name. A rank_index.h beside them leads from ranks to positions and
// back.
#ifndef PAXOSSTORE_CORE_MODEL_SORTED_SET_H_
#define PAXOSSTORE_CORE_MODEL_SORTED_SET_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/model/keyspace.h"
#include "core/model/rank_index.h"
#include "core/model/scattered.h"
#include "core/model/score.h"

namespace paxosstore::model {

class SortedSet {
 public:
  // The sorted set at `key`; both arguments must outlive this. While it is in use, change `keys`
  // only through it.
  SortedSet(Keyspace& keys, std::string_view key);
  SortedSet(const SortedSet&) = delete;
  SortedSet& operator=(const SortedSet&) = delete;

  // The key holds another type: refuse the command, and call nothing else here.
  bool wrong_type() const { return members_.wrong_type(); }
  uint64_t size() const { return members_.size(); }
  // By name, with encoded scores. For reading.
  const Scattered& members() const { return members_; }

  std::optional<Score> ScoreOf(std::string_view member) const;
  // Makes the member, or changes its score.
  void Put(std::string_view member, Score score);
  // False if there was none.
  bool Remove(std::string_view member);
  // Returns how many there were. For many this is much faster than one by one.
  uint64_t RemoveAll(std::span<const std::string> members);

  // The rank that a member with this score and name has, or would have.
  uint64_t RankOf(Score score, std::string_view member) const;
  // Members that follow each other in the order.
  struct Part {
    uint64_t rank = 0;
    uint64_t count = 0;
  };
  using Visit = absl::FunctionRef<bool(std::string_view member, Score score)>;
  // From the first to the last, or the other way, until `visit` returns false. REQUIRES: there are
  // so many.
  void Scan(Part part, bool reverse, Visit visit) const;

 private:
  Keyspace& keys_;
  const std::string_view key_;
  Scattered members_;
  RankIndex ranks_;
};

// The part of an encoded element that only finds others: what people need not see.
bool IsMember(std::string_view stored);
// REQUIRES: IsMember(stored).
std::string_view MemberIn(std::string_view stored);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SORTED_SET_H_
