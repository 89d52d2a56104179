// A workload that reads an engine in all the ways of its interface. It checks nothing itself: it
// reads through a CheckedEngine. Clients read only a small part of what an engine stores, and they
// rarely hold a snapshot during a merge.
#ifndef PAXOSSTORE_SIM_STORE_SHADOW_ENGINE_READER_H_
#define PAXOSSTORE_SIM_STORE_SHADOW_ENGINE_READER_H_

#include <cstdint>
#include <map>
#include <memory>
#include <string_view>

#include "core/elements/storage_engine.h"
#include "core/runtime/executor.h"
#include "sim/kernel/sim_random.h"

namespace paxosstore::sim {

// Reads the object now: scans in both directions, seeks, gets, an image and the changes since some
// entry. Does nothing if the engine has no elements of the object.
void ReadObject(const StorageEngine& engine, std::string_view object, RandomStream& random);

// Reads an object after some of its batches, and reads a snapshot of it some time later. This
// changes a run, because reads fill caches and snapshots delay the removal of files.
class EngineReader {
 public:
  // Reads after one batch in `one_batch_in`. The pointers must outlive the reader.
  EngineReader(const StorageEngine* engine, Executor* executor, uint64_t seed,
               uint32_t one_batch_in)
      : engine_(engine), executor_(executor), random_(seed, nullptr), one_batch_in_(one_batch_in) {}
  ~EngineReader();
  EngineReader(const EngineReader&) = delete;
  EngineReader& operator=(const EngineReader&) = delete;

  void OnApplied(std::string_view object, const ElementBatch& batch);

 private:
  struct Held {
    std::unique_ptr<ElementView> snapshot;
    TimerId timer;
  };

  const StorageEngine* const engine_;
  Executor* const executor_;
  RandomStream random_;
  const uint32_t one_batch_in_;
  uint64_t snapshots_ = 0;
  std::map<uint64_t, Held> held_;  // by the number of the snapshot
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHADOW_ENGINE_READER_H_
