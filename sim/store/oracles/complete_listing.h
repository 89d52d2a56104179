// Oracle "listings are complete", for the objects of a shard and for KEYS, SCAN and HSCAN.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_LISTING_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_LISTING_H_

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/messages/object_page.h"
#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kListingsName, "listings are complete",
               "A listing of a shard, KEYS, SCAN and HSCAN end, whichever nodes serve them, and "
               "return each name once that has existed throughout.");

struct ExpectedName {
  bool is_due = false;  // True if the name has existed throughout.
  bool may_repeat = false;
};
// All names that a listing may return.
using ExpectedNames = std::map<std::string, ExpectedName>;

// Describes what is wrong with `found`, the names that a listing has returned, or returns nullopt.
// `is_whole` is false if the listing was given up before its last page.
inline std::optional<std::string> FindWrongListing(const std::vector<std::string>& found,
                                                   const ExpectedNames& expected, bool is_whole) {
  std::set<std::string> seen;
  for (const std::string& name : found) {
    if (!expected.contains(name)) return "returned " + name + ", which did not exist at any time";
    if (!seen.insert(name).second && !expected.at(name).may_repeat)
      return "returned " + name + " twice";
  }
  for (const auto& [name, rule] : expected) {
    if (is_whole && rule.is_due && !seen.contains(name))
      return "left out " + name + ", which existed throughout";
  }
  return std::nullopt;
}

// What the ledger knows about the objects of a shard during one listing.
class ListedShard {
 public:
  // Call this when the listing begins. `objects` are the indexes in `ledger`, which must outlive
  // this object, of all objects that clients use in the shard.
  ListedShard(const Ledger* ledger, const std::vector<uint32_t>& objects) : ledger_(ledger) {
    for (const uint32_t place : objects) {
      const ObjectTrack& object = ledger_->objects()[place];
      const uint64_t chosen = object.NewestChosen();
      uint64_t known_to_all = chosen;
      for (const NodeId node : object.members.newest()) {
        known_to_all = std::min(known_to_all, object.nodes[IndexOf(node)].held_chosen);
      }
      objects_.push_back({place, chosen, known_to_all});
    }
  }

  ExpectedNames Expected() const {
    ExpectedNames expected;
    for (const Tracked& tracked : objects_) {
      const ObjectTrack& object = ledger_->objects()[tracked.place];
      expected[object.name].is_due = KeysSince(object, tracked.chosen).least > 0;
    }
    return expected;
  }

  // Checks that `page`, which was not refused, ends after its beginning `from`. If `is_stable`,
  // that is, no replica has lost data or changed its slots, also checks the page's count of keys.
  std::optional<std::string> FindWrongPage(const ListFrom& from, const ObjectPage& page,
                                           bool is_stable) const {
    const auto* after = std::get_if<std::string>(&from);
    const bool advances =
        after != nullptr ? page.upto > *after : page.next_place > std::get<FromPlace>(from).place;
    if (!advances && !page.finished) return "a page ends where it begins";
    if (!is_stable) return std::nullopt;
    uint64_t least = 0, most = 0;
    for (const Tracked& tracked : objects_) {
      const KeyCountRange range =
          KeysSince(ledger_->objects()[tracked.place], tracked.known_to_all);
      least += range.least;
      most += range.most;
    }
    if (page.live_keys >= least && page.live_keys <= most) return std::nullopt;
    return "the shard counts " + std::to_string(page.live_keys) +
           " keys, but its replicas have had between " + std::to_string(least) + " and " +
           std::to_string(most);
  }

 private:
  struct Tracked {
    uint32_t place;
    // The object's newest chosen entry when the listing began.
    uint64_t chosen;
    // The object's newest entry that all replicas had stored as chosen when the listing began.
    uint64_t known_to_all;
  };
  struct KeyCountRange {
    uint64_t least = UINT32_MAX, most = 0;
  };

  // Returns the least and the greatest number of keys that the object has had from entry `first`
  // on. Entry 0 has none.
  static KeyCountRange KeysSince(const ObjectTrack& object, uint64_t first) {
    KeyCountRange range;
    if (first == 0) range.least = 0;
    for (uint64_t entry = std::max<uint64_t>(first, 1); entry <= object.NewestChosen(); ++entry) {
      const EntryTrack& track = object.entries[entry - 1];
      // An entry that a skip value has passed over is not chosen, and has no keys.
      const bool may_have_any = track.chosen && track.skipped_from == 0;
      range.least = std::min<uint64_t>(range.least, track.live_keys.value_or(0));
      range.most =
          std::max<uint64_t>(range.most, track.live_keys.value_or(may_have_any ? UINT32_MAX : 0));
    }
    range.least = std::min(range.least, range.most);
    return range;
  }

  const Ledger* const ledger_;
  std::vector<Tracked> objects_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_LISTING_H_
