// A workload that reads an engine in all the ways of its interface. It checks nothing itself: it
// reads through a CheckedEngine. Clients read only a small part of what an engine stores, and they
// rarely hold a snapshot during a merge.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_ENGINE_READER_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_ENGINE_READER_H_

#include <paxsim/sim_random.h>

#include <cstdint>
#include <map>
#include <memory>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "core/runtime/runtime.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// Reads `object` from `engine` in every way: scans in both directions, seeks, gets, a full copy and
// the changes since a random entry. Does nothing if the engine has no data of the object.
void ReadObject(const StorageEngine& engine, std::string_view object, RandomStream& random);

// Adds reads to a storage engine's workload: after some write batches it reads the object at once,
// and a snapshot of it some time later. This affects the run, because reads fill caches and
// snapshots delay the removal of files.
class EngineReader {
 public:
  // Creates a reader that reads from `engine` after one in `one_batch_in` write batches, at random.
  // The pointers must outlive the reader.
  EngineReader(const StorageEngine* engine, Executor* executor, uint64_t seed,
               uint32_t one_batch_in)
      : engine_(engine), executor_(executor), random_(seed, nullptr), one_batch_in_(one_batch_in) {}
  ~EngineReader();
  EngineReader(const EngineReader&) = delete;
  EngineReader& operator=(const EngineReader&) = delete;

  // Reports that the engine has applied `batch` to `object`, which may trigger the reads.
  void OnApplied(std::string_view object, const ElementBatch& batch);

 private:
  struct Held {
    std::unique_ptr<ElementView> snapshot;
    // The cursor keeps its position in the snapshot while the object changes.
    std::unique_ptr<ElementCursor> cursor;
    TimerId timer;
  };

  const StorageEngine* const engine_;
  Executor* const executor_;
  RandomStream random_;
  const uint32_t one_batch_in_;
  uint64_t snapshots_ = 0;
  // The snapshots that wait to be read, by serial number.
  std::map<uint64_t, Held> held_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_ENGINE_READER_H_
