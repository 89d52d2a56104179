// What was decided about one object: the entries that change its elements, and the elements after
// each. An engine may be behind it, never beside it. A replica applies the same entries again after
// a crash, so the truth is never taken back.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_TRUTH_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_TRUTH_H_

#include <paxsim/sim_random.h>

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/elements/element_batch.h"
#include "sim/store/library.h"

namespace paxosstore {

using Elements = std::map<std::string, std::string>;

void ApplyTo(const ElementBatch& batch, Elements& elements);
// Puts and deletes that make `to` of `from`.
ElementBatch Difference(const Elements& from, const Elements& to);
// Clears, then puts everything.
ElementBatch Whole(const Elements& elements);

class ObjectTruth {
 public:
  // 0 if nothing was decided yet.
  EntryId newest() const { return entries_.empty() ? EntryId() : entries_.back().id; }
  // The elements as of `entry`: after the last one decided that is not behind it.
  const Elements& At(EntryId entry) const;
  void Decide(EntryId entry, ElementBatch batch);
  // The first entry after `entry`. REQUIRES: there is one.
  EntryId After(EntryId entry) const;
  // What leads from one entry to a later one, in one batch.
  ElementBatch Between(EntryId from, EntryId to) const;

 private:
  struct Entry {
    EntryId id;
    ElementBatch batch;
    Elements after;
  };
  std::vector<Entry> entries_;
};

// Names that an engine might confuse: binary, prefixes of each other, long.
std::string DrawObject(sim::RandomStream& stream);
std::string DrawName(sim::RandomStream& stream);
ElementBatch DrawBatch(sim::RandomStream& stream, const Elements& now);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_TRUTH_H_
