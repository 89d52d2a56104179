#include "sim/store/oracles/complete_listing.h"

#include <algorithm>
#include <variant>

namespace paxosstore::sim {
namespace {

struct KeyCountRange {
  uint64_t least = UINT32_MAX, most = 0;
};

// Returns the least and the greatest number of keys that the object has had from entry `first` on.
// Entry 0 has none.
KeyCountRange KeysSince(const ObjectTrack& object, uint64_t first) {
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

bool Advances(const ListFrom& from, const ObjectPage& page) {
  if (page.finished) return true;
  const auto* after = std::get_if<std::string>(&from);
  return after != nullptr ? page.upto > *after : page.next_place > std::get<FromPlace>(from).place;
}

}  // namespace

CompleteListing::CompleteListing(Judge* judge, const Ledger* ledger,
                                 const std::vector<uint32_t>& objects)
    : judge_(judge), ledger_(ledger) {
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

void CompleteListing::OnPage(const ListFrom& from, const ObjectPage& page) {
  if (!Advances(from, page)) judge_->Fail(kListingsName, "a page ends where it begins");
  for (const std::string& name : page.objects) {
    if (!listed_.insert(name).second) judge_->Fail(kListingsName, name + " is listed twice");
    const auto has_name = [&](const Tracked& one) {
      return ledger_->objects()[one.place].name == name;
    };
    if (std::ranges::none_of(objects_, has_name)) {
      judge_->Fail(kListingsName, name + " is listed, but is no object of a client in this shard");
    }
  }
  if (page.finished) CheckNothingIsMissing();
}

void CompleteListing::CheckNothingIsMissing() const {
  for (const Tracked& tracked : objects_) {
    const ObjectTrack& object = ledger_->objects()[tracked.place];
    if (listed_.contains(object.name) || KeysSince(object, tracked.chosen).least == 0) continue;
    judge_->Fail(kListingsName, object.name +
                                    " is not listed, although it has had keys since entry " +
                                    std::to_string(tracked.chosen) + ", which was chosen before");
  }
}

void CompleteListing::CheckCount(uint64_t live_keys) const {
  uint64_t least = 0, most = 0;
  for (const Tracked& tracked : objects_) {
    const KeyCountRange range = KeysSince(ledger_->objects()[tracked.place], tracked.known_to_all);
    least += range.least;
    most += range.most;
  }
  if (live_keys >= least && live_keys <= most) return;
  judge_->Fail(kListingsName, "the shard counts " + std::to_string(live_keys) +
                                  " keys, but its replicas have had between " +
                                  std::to_string(least) + " and " + std::to_string(most));
}

std::vector<uint32_t> CompleteListing::Listed() const {
  std::vector<uint32_t> places;
  for (const Tracked& tracked : objects_) {
    if (listed_.contains(ledger_->objects()[tracked.place].name)) places.push_back(tracked.place);
  }
  return places;
}

}  // namespace paxosstore::sim
