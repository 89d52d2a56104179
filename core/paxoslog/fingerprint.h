// Fingerprints let two replicas compare many objects without listing them. See Meyer, "Range-Based
// Set Reconciliation" (2023).
//
// The fingerprint of an object is a hash of its name, and of the entry and the id of its newest
// value: the accepted value if there is one, and otherwise the chosen one. So it does not change
// when a replica records that its accepted value is chosen, which replicas do at different times.
// The fingerprint of a range is the sum of those of its objects, modulo 2^64.
//
// Two different ranges have the same fingerprint with a probability of 2^-64. The hash is not
// cryptographic: like the checksums on the disk, it protects against faults but not against
// attacks.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_FINGERPRINT_H_
#define PAXOSSTORE_CORE_PAXOSLOG_FINGERPRINT_H_

#include <cstdint>
#include <string_view>

#include "core/base/ids.h"
#include "core/paxos/value.h"

namespace paxosstore {

// Returns the fingerprint of an object whose newest value is `id`, at `entry`. It is never 0. Files
// and messages depend on this function, so it must not change. storage/FORMAT.md specifies it.
uint64_t FingerprintOf(std::string_view object, EntryId entry, const ProposalId& id);

// Describes the objects that have a record in a range of places (core/base/place.h). Tombstones and
// default objects count like all others.
struct RangeSummary {
  // Returns true if the objects of both ranges have the same newest values at the same entries.
  // That says nothing about ballots, or about whether those values are chosen.
  bool Matches(const RangeSummary& other) const {
    return fingerprint == other.fingerprint && unknown == 0 && other.unknown == 0;
  }
  // Returns true if no object has a promise or a vote after its chosen entry, or is recovering.
  bool settled() const { return votes == 0 && promises == 0 && recovering == 0; }

  RangeSummary& operator+=(const RangeSummary& other);
  friend bool operator==(const RangeSummary&, const RangeSummary&) = default;

  uint64_t fingerprint = 0;
  uint32_t objects = 0;
  // The number of objects with an accepted value that the store does not know to be chosen.
  uint32_t votes = 0;
  // The number of objects with a promise but no accepted value.
  uint32_t promises = 0;
  // The number of objects on which the replica may have forgotten votes.
  uint32_t recovering = 0;
  // The number of objects that `fingerprint` omits, because their values have yet to be read.
  uint32_t unknown = 0;
  // The number of objects whose newest value has elements, which a storage engine holds.
  uint32_t with_elements = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_FINGERPRINT_H_
