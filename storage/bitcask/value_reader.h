// Reads the values of elements, from the disk or from groups that are not written yet.
#ifndef PAXOSSTORE_STORAGE_BITCASK_VALUE_READER_H_
#define PAXOSSTORE_STORAGE_BITCASK_VALUE_READER_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "storage/bitcask/element_index.h"
#include "storage/bitcask/log.h"
#include "storage/lru_cache.h"

namespace paxosstore::storage::bitcask {

// Caches blocks of segments. It holds only durable data, which never changes while its segment
// exists.
class BlockCache {
 public:
  BlockCache(Segments* segments, uint64_t bytes_max) : segments_(segments), blocks_(bytes_max) {}
  // As Segments::Read.
  absl::Status Read(SegmentNumber number, uint64_t offset, uint64_t length, std::string* out);
  // Discards these blocks, because their data was wrong.
  void Forget(SegmentNumber number, uint64_t offset, uint64_t length);

 private:
  using BlockPtr = std::shared_ptr<const std::string>;
  bool Keeps(SegmentNumber number, uint64_t offset, uint64_t length) const;
  absl::StatusOr<BlockPtr> ReadBlock(SegmentNumber number, uint64_t block);

  Segments* const segments_;
  LruCache<std::pair<SegmentNumber, uint64_t>, const std::string> blocks_;
};

class ValueReader {
 public:
  ValueReader(Segments* segments, const GroupWriter* writer, uint64_t cache_bytes)
      : segments_(segments), writer_(writer), cache_(segments, cache_bytes) {}
  Segments* segments() const { return segments_; }
  // DataLoss if the disk does not have this element there. REQUIRES: state.live.
  absl::Status Read(std::string_view name, const Element::State& state, std::string* value) const;
  // The same without the cache, so that damage on the disk is found.
  absl::Status ReadFromDisk(std::string_view name, const Element::State& state,
                            std::string* value) const;

 private:
  Segments* const segments_;
  const GroupWriter* const writer_;
  mutable BlockCache cache_;
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_VALUE_READER_H_
