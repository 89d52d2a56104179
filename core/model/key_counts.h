// The statistics about keys that INFO reports as keyspace_hits, keyspace_misses and expired_keys.
#ifndef PAXOSSTORE_CORE_MODEL_KEY_COUNTS_H_
#define PAXOSSTORE_CORE_MODEL_KEY_COUNTS_H_

#include <cstdint>

namespace paxosstore::model {

struct KeyCounts {
  // The numbers of keys that read-only commands named, and that did or did not exist.
  uint64_t hits = 0, misses = 0;
  // The number of keys that were removed because their time to live had ended.
  uint64_t expired = 0;

  void Add(const KeyCounts& other) {
    hits += other.hits;
    misses += other.misses;
    expired += other.expired;
  }
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEY_COUNTS_H_
