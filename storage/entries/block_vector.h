// A sequence whose elements keep their addresses, in blocks of 8 KiB. It is made for access by
// index: the blocks of std::deque are so small that finding one misses the cache, and
// boost::container::deque takes ten times as many instructions.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_BLOCK_VECTOR_H_
#define PAXOSSTORE_STORAGE_ENTRIES_BLOCK_VECTOR_H_

#include <cstddef>
#include <utility>
#include <vector>

#include "core/base/check.h"

namespace paxosstore::storage {

template <typename T>
class BlockVector {
 public:
  size_t size() const { return size_; }
  const T& operator[](size_t index) const {
    CHECK(index < size_);
    return blocks_[index / kPerBlock][index % kPerBlock];
  }
  T& operator[](size_t index) { return const_cast<T&>(std::as_const(*this)[index]); }
  T& back() { return blocks_.back().back(); }

  template <typename... Arguments>
  T& emplace_back(Arguments&&... arguments) {
    if (size_++ % kPerBlock == 0) blocks_.emplace_back().reserve(kPerBlock);
    return blocks_.back().emplace_back(std::forward<Arguments>(arguments)...);
  }
  void pop_back() {
    blocks_.back().pop_back();
    if (--size_ % kPerBlock == 0) blocks_.pop_back();
  }

 private:
  static constexpr size_t kPerBlock = 8192 / sizeof(T);

  std::vector<std::vector<T>> blocks_;
  size_t size_ = 0;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_BLOCK_VECTOR_H_
