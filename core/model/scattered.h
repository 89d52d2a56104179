// The elements of a collection without an order of its own, as an evaluator sees them: the members
// of a set.
//
// Each element is stored at a place: an 8-byte hash of its name, followed by the name itself. So
// seeking to a random place finds a random element, however many there are. A place also serves as
// the cursor of SSCAN: the client sends it back to resume, and no node has to remember it.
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

// These convert an element's name to its stored form, and back.
std::string ScatteredName(std::string_view name);
std::string_view FromScattered(std::string_view stored);

class Scattered {
 public:
  // Opens the collection at `key`; both arguments must outlive this object. While it is in use,
  // change `keys` only through it.
  Scattered(Keyspace& keys, std::string_view key, KeyType type) : items_(keys, key, type) {}
  // Like the constructor above, for a collection that also has other elements, which sort after the
  // scattered ones. The names of the scattered elements begin with `prefix`.
  Scattered(Keyspace& keys, std::string_view key, KeyType type, char prefix)
      : items_(keys, key, type), prefix_(1, prefix) {}

  // Returns true if the key holds another type. The caller must then reject the command and call no
  // other method.
  bool wrong_type() const { return items_.wrong_type(); }
  uint64_t size() const { return items_.size(); }
  Collection& items() { return items_; }
  const Collection& items() const { return items_; }

  std::optional<std::string> Get(std::string_view name) const;
  bool Has(std::string_view name) const { return Get(name).has_value(); }
  // Adds an element without a value. Returns false if the name already exists.
  bool Add(std::string_view name);
  void Put(std::string_view name, std::string value, bool is_new);
  // Deletes an element. Returns false if it did not exist.
  bool Delete(std::string_view name);

  // Visits the elements until `visit` returns false. They come in the order of their places, which
  // is the same in all collections.
  using Visit = Collection::Visit;
  void ScanAll(Visit visit) const;
  // Visits `count` elements from a cursor on, and those that share the cursor of the last one.
  // Returns the next cursor, or 0 at the end. A cursor is the first 52 bits of a place, since some
  // clients keep it as a double. REQUIRES: IsCursor(cursor).
  uint64_t ScanFrom(uint64_t cursor, uint64_t count, Visit visit) const;
  static bool IsCursor(uint64_t number);

  // Returns the names of `count` distinct random elements, or of all if there are fewer. The choice
  // is uniform; in large collections it is only approximately so.
  std::vector<std::string> Pick(uint64_t count, uint64_t random) const;
  // Like Pick, but an element may be picked repeatedly. It stops when the budget is exceeded.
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
