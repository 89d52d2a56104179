// The messages by which a replica compares ranges of objects with a donor, and gets the entries
// that it lacks (core/replica/ranges/README.md).
#ifndef PAXOSSTORE_CORE_MESSAGES_RANGE_MESSAGES_H_
#define PAXOSSTORE_CORE_MESSAGES_RANGE_MESSAGES_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "core/base/place.h"

namespace paxosstore {

// Replicas compare ranges once the cluster has this data format.
inline constexpr uint32_t kDataFormatOfRangeCopies = 15;

// Says which version of one object the sender has.
struct ObjectVersion {
  std::string object;
  // The newest entry that the sender knows to be chosen.
  EntryId chosen;
  // The fingerprint of the value that the sender has accepted at the next entry; 0 if there is
  // none, or if the sender does not say.
  uint64_t vote = 0;
  friend bool operator==(const ObjectVersion&, const ObjectVersion&) = default;
};

struct RangeQuery {
  struct Range {
    Places places;
    // The sender's fingerprint of the range. If it is nullopt, `versions` lists all of the sender's
    // records in the range instead, and the donor sends what they lack.
    std::optional<uint64_t> fingerprint;
    friend bool operator==(const Range&, const Range&) = default;
  };
  // The id of the query, which the reply echoes.
  uint64_t round = 0;
  // The ranges are not empty, do not overlap, and are in ascending order.
  std::vector<Range> ranges;
  // The sender's version of each object that it stores in the ranges without a fingerprint. If
  // `confirms` is set, the list also has the default object of each slot that a range covers only
  // in part.
  std::vector<ObjectVersion> versions;
  // The approximate maximum number of objects that the reply may name.
  uint32_t limit = 0;
  // True if the sender needs RangeReply::unsettled.
  bool confirms = false;
  friend bool operator==(const RangeQuery&, const RangeQuery&) = default;
};

// One page from the donor. It shows the donor's state at one moment.
struct RangeReply {
  // The newest chosen entry of an object.
  struct Entry {
    std::string object;
    EntryId entry;
    // The encoded value. It is empty if the object cannot be copied in a page.
    std::string value = {};
    // An encoded ElementBatch with all elements as of `entry`. It is empty if the value does not
    // depend on earlier entries, or if the elements have to be copied separately.
    std::string elements = {};
    friend bool operator==(const Entry&, const Entry&) = default;
  };
  uint64_t round = 0;
  // The reply covers only those queried places that are less than `end`.
  uint32_t end = 0;
  // The indexes of the ranges whose fingerprints the donor does not confirm, in ascending order.
  // The reply says nothing else about these ranges.
  std::vector<uint32_t> differing;
  std::vector<Entry> entries;
  // The objects for which the donor has an undecided vote or a promise, or may have forgotten one.
  std::vector<std::string> unsettled;
  // False if the donor may have voted on objects of which it has no record.
  bool knows_all = false;
  // True if the operator has told the donor to accept a loss of data.
  bool forced = false;
  friend bool operator==(const RangeReply&, const RangeReply&) = default;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_RANGE_MESSAGES_H_
