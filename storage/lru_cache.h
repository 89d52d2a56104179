// Keeps the most recently used values, up to a capacity in units of their charges. Evictions depend
// only on the calls. An evicted value lives on while somebody holds it.
#ifndef PAXOSSTORE_STORAGE_LRU_CACHE_H_
#define PAXOSSTORE_STORAGE_LRU_CACHE_H_

#include <cstdint>
#include <list>
#include <memory>
#include <utility>

#include "absl/container/flat_hash_map.h"

namespace paxosstore::storage {

template <typename Key, typename Value>
class LruCache {
 public:
  explicit LruCache(uint64_t capacity) : capacity_(capacity) {}

  std::shared_ptr<Value> Find(const Key& key) {
    const auto it = index_.find(key);
    if (it == index_.end()) return nullptr;
    entries_.splice(entries_.begin(), entries_, it->second);
    return it->second->value;
  }

  // Unlike Find, this does not count as a use of the value.
  bool Contains(const Key& key) const { return index_.contains(key); }

  void Insert(const Key& key, std::shared_ptr<Value> value, uint64_t charge) {
    Erase(key);
    entries_.push_front({key, std::move(value), charge});
    index_[key] = entries_.begin();
    used_ += charge;
    while (used_ > capacity_) Erase(Key(entries_.back().key));
  }

  void Erase(const Key& key) {
    const auto it = index_.find(key);
    if (it == index_.end()) return;
    used_ -= it->second->charge;
    entries_.erase(it->second);
    index_.erase(it);
  }

 private:
  struct Entry {
    Key key;
    std::shared_ptr<Value> value;
    uint64_t charge;
  };
  const uint64_t capacity_;
  uint64_t used_ = 0;
  std::list<Entry> entries_;                                             // most recently used first
  absl::flat_hash_map<Key, typename std::list<Entry>::iterator> index_;  // never iterated
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LRU_CACHE_H_
