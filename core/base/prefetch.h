// Prefetches a value that is about to be used into the CPU cache, so that all its cache lines are
// loaded in parallel. Prefetch has no other effect, and `value` may be null.
#ifndef PAXOSSTORE_CORE_BASE_PREFETCH_H_
#define PAXOSSTORE_CORE_BASE_PREFETCH_H_

#include <cstddef>

namespace paxosstore {

template <typename T>
[[gnu::always_inline]] inline void Prefetch(const T* value) {
  constexpr size_t kLineBytes = 64;
  if (value == nullptr) return;
  const auto* const bytes = reinterpret_cast<const char*>(value);
  for (size_t at = 0; at < sizeof(T); at += kLineBytes) __builtin_prefetch(bytes + at);
  __builtin_prefetch(bytes + sizeof(T) - 1);
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_PREFETCH_H_
