// A run: a sorted piece of one object's main part, in one main file. A run never changes. The main
// part is a sequence of runs whose names do not overlap.
//
// The checksums are stored in other places than the data. The log record that added the run to the
// object contains the checksum of the run's index. The index contains the checksums of the blocks.
// So a block is rejected if it was never written, belongs to another run, or is an older one.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_RUN_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_RUN_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "core/base/codec.h"
#include "storage/main_delta/block.h"
#include "storage/main_delta/main_file.h"

namespace paxosstore::storage::main_delta {

// The place and the description of a run, as the log contains them.
struct RunPlace {
  uint64_t file = 0;
  uint64_t offset = 0;
  uint64_t blocks_bytes = 0;  // the index follows
  uint64_t index_bytes = 0;
  uint32_t index_crc = 0;
  uint64_t elements = 0;
  std::string first;  // the first name
  uint64_t bytes() const { return blocks_bytes + index_bytes; }
  friend bool operator==(const RunPlace&, const RunPlace&) = default;
};
void PutRunPlace(std::string& out, const RunPlace& place);
RunPlace ReadRunPlace(Decoder& in);

// The sparse index of a run.
struct BlockPlace {
  std::string first;    // the first name
  uint64_t offset = 0;  // from the run's beginning
  uint64_t bytes = 0;
  uint32_t crc = 0;
};
using RunIndex = std::vector<BlockPlace>;
std::string EncodeIndex(const RunIndex& index);
// nullopt unless the blocks follow one another and fill `blocks_bytes`.
std::optional<RunIndex> DecodeIndex(std::string_view bytes, uint64_t blocks_bytes);

class Run {
 public:
  Run(std::shared_ptr<const MainFile> file, RunPlace place)
      : file_(std::move(file)), place_(std::move(place)) {}

  const RunPlace& place() const { return place_; }
  // Reads the index when it is first needed, and keeps it.
  absl::StatusOr<const RunIndex*> Index() const;
  absl::StatusOr<Block> ReadBlock(size_t i) const;
  // An error for a malformed element in a block with a correct checksum.
  absl::Status Malformed(size_t block) const;

 private:
  absl::Status ReadChecked(uint64_t offset, uint64_t length, uint32_t crc, std::string* out) const;

  const std::shared_ptr<const MainFile> file_;
  const RunPlace place_;
  mutable std::unique_ptr<RunIndex> index_;
};

// The block that contains `name` if any block does. REQUIRES: `index` is not empty.
size_t BlockOf(const RunIndex& index, std::string_view name);

struct BuiltRun {
  std::string bytes;
  RunPlace place;  // complete except for file and offset
};

// Builds a run in memory: the blocks, then their index.
class RunBuilder {
 public:
  explicit RunBuilder(uint64_t block_bytes) : block_bytes_(block_bytes) {}

  // REQUIRES: `name` is greater than the previous one.
  void Add(std::string_view name, std::string_view value);
  bool empty() const { return elements_ == 0; }
  uint64_t bytes() const { return blocks_.size() + block_.bytes(); }
  // Returns the run and empties the builder. REQUIRES: not empty().
  BuiltRun Finish();

 private:
  void FinishBlock();

  const uint64_t block_bytes_;
  BlockBuilder block_;
  std::string blocks_;
  RunIndex index_;
  uint64_t elements_ = 0;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_RUN_H_
