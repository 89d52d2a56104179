// The elements of a collection without an order of its own, as an evaluator sees them: the members
// of a set.
//
// Each is stored at a place: 8 bytes that are computed from its name and look random. The name
// follows. So a random place leads to a random element, however many there are. And a place is a
// number that a client can hand back to go on from there: a cursor of SSCAN, which no node has to
// remember.
#ifndef PAXOSSTORE_CORE_MODEL_SCATTERED_H_
#define PAXOSSTORE_CORE_MODEL_SCATTERED_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/collection.h"
#include "core/model/keyspace.h"
#include "core/model/reply_budget.h"

namespace paxosstore::model {

// The name of an element as it is stored, and back.
std::string ScatteredName(std::string_view name);
std::string_view FromScattered(std::string_view stored);

class Scattered {
 public:
  // The collection at `key`; both arguments must outlive this. While it is in use, change `keys`
  // only through it.
  Scattered(Keyspace& keys, std::string_view key, KeyType type) : items_(keys, key, type) {}
  // The same for a collection that has other elements too, after these: the names of these begin
  // with `prefix`.
  Scattered(Keyspace& keys, std::string_view key, KeyType type, char prefix)
      : items_(keys, key, type), prefix_(1, prefix) {}

  // The key holds another type: refuse the command, and call nothing else here.
  bool wrong_type() const { return items_.wrong_type(); }
  uint64_t size() const { return items_.size(); }
  Collection& items() { return items_; }
  const Collection& items() const { return items_; }

  std::optional<std::string> Get(std::string_view name) const;
  bool Has(std::string_view name) const { return Get(name).has_value(); }
  // A new element without a value. False if there is one with that name.
  bool Add(std::string_view name);
  void Put(std::string_view name, std::string value, bool is_new);
  // False if there was none.
  bool Delete(std::string_view name);

  // Until `visit` returns false. In the order of the places, which is the same in all collections.
  using Visit = Collection::Visit;
  void ScanAll(Visit visit) const;
  // Visits `count` elements from a cursor on, and those that share the cursor of the last one.
  // Returns the next cursor; 0: there are no more. A cursor is the first 52 bits of a place, since
  // some clients keep it as a double. REQUIRES: IsCursor(cursor).
  uint64_t ScanFrom(uint64_t cursor, uint64_t count, Visit visit) const;
  static bool IsCursor(uint64_t number);

  // The names of different elements, as many as there are at most. All have the same chance; in
  // large collections about the same.
  std::vector<std::string> Pick(uint64_t count, uint64_t random) const;
  // The same, but each is picked from all elements again. It stops when the budget is exceeded.
  // REQUIRES: size() > 0.
  std::vector<std::string> PickWithRepeats(uint64_t count, uint64_t random,
                                           ReplyBudget& budget) const;

 private:
  std::string NearRandomPlace(uint64_t random) const;

  std::string Stored(std::string_view name) const { return prefix_ + ScatteredName(name); }
  void ScanStored(uint64_t place, Collection::Visit visit) const;

  Collection items_;
  const std::string prefix_;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCATTERED_H_
