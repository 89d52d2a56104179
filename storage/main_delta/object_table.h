// One object in the engine's memory: its main part, its delta, and the first part of the log that
// it needs.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_OBJECT_TABLE_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_OBJECT_TABLE_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "storage/main_delta/delta_layer.h"
#include "storage/main_delta/history.h"
#include "storage/main_delta/main_part.h"
#include "storage/main_delta/merge_job.h"

namespace paxosstore::storage::main_delta {

struct ObjectTable {
  // A part of the delta, and the first log file that contains something of it.
  struct Layer {
    std::shared_ptr<DeltaLayer> delta;
    uint64_t log_file = 0;
  };

  std::string name;
  uint64_t number =
      0;  // of this life of the object; a dropped object gets a new number if it comes back
  EntryId applied;       // 0: an import is in progress
  std::string progress;  // of the import
  Lsn head;              // its newest record, except switches

  MainPartPtr main;
  std::vector<Layer> layers;  // oldest first
  size_t frozen = 0;          // number of layers, from the oldest on, that are being merged
  std::unique_ptr<MergeJob> job;
  bool queued = false;   // waits to be merged
  bool damaged = false;  // a merge has found damage; the object will be dropped

  EntryId known_since;     // the delta contains the deletions after this entry
  History history;         // knows older changes
  uint64_t base_file = 0;  // the log file with the record that names the main part; 0: none

  // What the engine's indexes and sums contain for this object. Weigh() computes the current
  // values.
  struct Weight {
    uint64_t log_file = 0;     // the first log file that it needs; 0: none
    uint64_t delta_file = 0;   // the log file in which the delta begins; 0: there is no delta
    uint64_t delta_bytes = 0;  // in memory
    uint64_t log_bytes = 0;    // maximum size of a record with the object's whole state
  };
  Weight weighed;
  Weight Weigh() const;

  // The object is being merged, waits for it, or must not be merged.
  bool Busy() const { return job != nullptr || queued || damaged; }
  DeltaLayers Layers() const;       // shares the layers, so the next change begins a new one
  uint64_t delta_bytes() const;     // of all layers
  uint64_t unmerged_bytes() const;  // of the layers that are not being merged
  uint64_t unmerged_elements() const;
  uint64_t main_bytes() const { return main == nullptr ? 0 : main->bytes; }
  // The layer that may be changed. Adds one if there is none.
  Layer& Writable();
  // Puts `delta` on top of all layers.
  Layer& AddLayer(DeltaLayer delta);
  // Whether a part of the delta that is not being merged hides everything below it.
  bool Cleared() const;
  void CheckInvariants() const;

 private:
  void Tier();
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_OBJECT_TABLE_H_
