// Gives a command access to the elements of an unordered collection, such as the members of a set.
//
// Each element is stored at a place: an 8-byte hash of its name, followed by the name itself. So
// seeking to a random place finds a random element, however many there are. A place also serves as
// the cursor of SSCAN: the client sends it back to resume, and no node has to remember it.
#ifndef PAXOSSTORE_CORE_MODEL_SCATTERED_H_
#define PAXOSSTORE_CORE_MODEL_SCATTERED_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/collection.h"
#include "core/model/keyspace.h"
#include "core/model/reply_budget.h"

namespace paxosstore::model {

// ScatteredName returns the stored form of an element's name: an 8-byte hash of the name, followed
// by the name. FromScattered returns the original name.
std::string ScatteredName(std::string_view name);
std::string_view FromScattered(std::string_view stored);

class Scattered {
 public:
  // Opens the collection at `key`; both arguments must outlive this object. While it is in use,
  // change `keys` only through it.
  Scattered(Keyspace& keys, std::string_view key, KeyType type) : items_(keys, key, type) {}
  // Opens a collection that also has other kinds of elements, such as a sorted set. This object
  // handles only the elements whose stored names begin with `prefix`; the others must sort after
  // them.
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
  // Deletes the elements `names`. If that is much data, the log entry has only the hashes of long
  // names. REQUIRES: the elements exist and are distinct.
  void RemoveAll(std::span<const std::string> names);

  // A callback that receives an element's name and value, and returns false to stop.
  using Visit = Collection::Visit;
  // Visits all elements until `visit` returns false. They come in the order of the hashes of their
  // names, which is the same in all collections.
  void ScanAll(Visit visit) const;
  // Performs one step of SSCAN or ZSCAN: visits `count` elements starting at `cursor`, and any more
  // that share the cursor of the last one. Returns the next cursor, or 0 at the end. A cursor is
  // the first 52 bits of a name's hash, since some clients keep it as a double. REQUIRES:
  // IsCursor(cursor).
  uint64_t ScanFrom(uint64_t cursor, uint64_t count, Visit visit) const;
  static bool IsCursor(uint64_t number);

  // Returns the names of `count` distinct random elements, or of all if there are fewer. `random`
  // is the seed. The choice is uniform; in large collections it is only approximately so.
  std::vector<std::string> Pick(uint64_t count, uint64_t random) const;
  // Returns the names of `count` random elements, which may repeat. `random` is the seed. It stops
  // early when the reply size limit `budget` is exceeded. REQUIRES: size() > 0.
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
