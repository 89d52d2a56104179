// The main part of one object: its runs, in the order of their names. It never changes: a merge
// makes a new one.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_PART_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_PART_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "storage/main_delta/delta_layer.h"
#include "storage/main_delta/run.h"

namespace paxosstore::storage::main_delta {

struct MainPart {
  MainPart() = default;
  explicit MainPart(std::vector<std::shared_ptr<const Run>> sorted);

  std::vector<std::shared_ptr<const Run>> runs;
  uint64_t bytes = 0;
  uint64_t elements = 0;
  uint64_t place_bytes = 0;  // maximum size of the run places in a record

  // The run that contains `name` if any run does. REQUIRES: there are runs.
  size_t RunOf(std::string_view name) const;
  // Whether a deleted range of one of the layers covers all of this run.
  bool IsHidden(size_t run, const DeltaLayers& layers) const;
  absl::StatusOr<bool> Get(std::string_view name, std::string* value) const;
};
// Null if there is no main part, or an empty one.
using MainPartPtr = std::shared_ptr<const MainPart>;

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_MAIN_PART_H_
