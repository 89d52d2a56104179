// An object as of one of its versions. Uses the old states in the index, and reads the values from
// the disk.
#ifndef PAXOSSTORE_STORAGE_BITCASK_SNAPSHOT_H_
#define PAXOSSTORE_STORAGE_BITCASK_SNAPSHOT_H_

#include <memory>
#include <string>
#include <string_view>

#include "core/elements/element_view.h"
#include "storage/bitcask/element_index.h"
#include "storage/bitcask/value_reader.h"

namespace paxosstore::storage::bitcask {

class Snapshot : public ElementView {
 public:
  Snapshot(std::shared_ptr<ElementIndex> index, Version version, const ValueReader* reader,
           bool skips_damage);
  ~Snapshot() override;
  absl::StatusOr<bool> Get(std::string_view name, std::string* value) const override;
  std::unique_ptr<ElementCursor> NewCursor() const override;
  std::unique_ptr<ElementCursor> NewRawCursor() const override;

 private:
  const std::shared_ptr<ElementIndex> index_;
  const Version version_;
  const ValueReader* const reader_;
  const uint64_t pin_;
  const bool skips_damage_;  // whether cursors pass over damaged values
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_SNAPSHOT_H_
