// Selects the short or the nightly form of a search or a repetition; see tests/README.md.
#ifndef PAXOSSTORE_TESTS_NIGHTLY_NIGHTLY_H_
#define PAXOSSTORE_TESTS_NIGHTLY_NIGHTLY_H_

#include <cstdint>
#include <cstdlib>

namespace paxosstore {

inline bool IsNightly() { return std::getenv("PAXOSSTORE_NIGHTLY") != nullptr; }

// Returns how many seeds or cases to try.
inline uint32_t ShortOrNightly(uint32_t few, uint32_t many) { return IsNightly() ? many : few; }

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_NIGHTLY_NIGHTLY_H_
