// Gives a command access to the fields of a hash, in any of its layouts.
//
// Since data format 15, fields are stored in the order of their places, like the members of a set
// (scattered.h). So HSCAN and HRANDFIELD can seek. An older hash has its fields in name order, and
// these commands have to read all of it. They then ask for its conversion, which moves a few fields
// with each log entry. In between, each field is stored in exactly one of the two orders.
#ifndef PAXOSSTORE_CORE_MODEL_HASHES_HASH_H_
#define PAXOSSTORE_CORE_MODEL_HASHES_HASH_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/model/collection.h"
#include "core/model/keyspace.h"

namespace paxosstore::model {

class Hash {
 public:
  // Opens the hash at `key`; both arguments must outlive this object. While it is in use, change
  // `keys` only through it.
  Hash(Keyspace& keys, std::string_view key) : keys_(keys), key_(key), entry_(keys.Find(key)) {}

  // Returns true if the key holds another type. The caller must then reject the command and call no
  // other method.
  bool wrong_type() const { return HoldsOther(entry_, KeyType::kHash); }
  uint64_t size() const { return entry_ == nullptr ? 0 : entry_->elements; }
  // Returns whether all fields are stored in the order of their places.
  bool is_scattered() const { return entry_ == nullptr || entry_->layout == KeyLayout::kScattered; }

  std::optional<std::string> Get(std::string_view field) const;
  // Sets a field, and returns true if it is new. A caller that knows this passes it as `is_new`.
  bool Put(std::string_view field, std::string value, std::optional<bool> is_new = {});
  // Deletes a field. Returns false if it did not exist.
  bool Delete(std::string_view field);

  // These visit fields with their values until `visit` returns false. ScanNamed visits those that
  // are stored in name order, from `field` on. ScanScattered visits the others in the order of
  // their places, from `place` on. ScanAll visits both kinds.
  using Visit = Collection::Visit;
  void ScanNamed(std::string_view field, Visit visit) const;
  void ScanScattered(uint64_t place, Visit visit) const;
  void ScanAll(Visit visit) const;

  // Asks the replica to convert the hash in the background, unless it is small or is_scattered().
  void AskForConversion() const;
  // Moves a bounded number of fields from name order to the order of places. Clients see no change.
  // Returns true if another call would move more.
  bool ConvertSome();

 private:
  // Deletes `field` from those that are stored in name order, but leaves the count of fields as it
  // is. Returns false if it is not among them.
  bool EraseNamed(std::string_view field);

  Keyspace& keys_;
  const std::string_view key_;
  const KeyEntry* entry_;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_HASHES_HASH_H_
