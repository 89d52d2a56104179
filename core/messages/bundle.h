// Bundles carry the prepares, accept requests or read queries for many objects in one message, and
// bitmaps answer them. Each item and each bit stands for one message of the general protocol, which
// MessageOfItem or MessageOfBit (message.h) returns.
#ifndef PAXOSSTORE_CORE_MESSAGES_BUNDLE_H_
#define PAXOSSTORE_CORE_MESSAGES_BUNDLE_H_

#include <bit>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/codec.h"
#include "core/paxos/ballot.h"
#include "core/paxos/value.h"

namespace paxosstore {

inline constexpr size_t kBundleItemsMax = 64;
// A set of the items of a bundle. Bit i, counted from the lowest, stands for item i.
using ItemSet = uint64_t;

// From this data format on, all nodes understand bundles at ordinary ballots and with skip values,
// and answer a bundle that is sent again.
inline constexpr uint32_t kDataFormatOfBundledPrepares = 15;

struct Bundle {
  bool reads() const { return ballot.IsNone(); }
  // Returns the ballot at which a replica has accepted an item's value when it sets the item's bit.
  // The items have values unless the result is none.
  Ballot accepted() const { return prepares ? earlier_vote : ballot; }

  // The sender never uses this number again within its generation. For reads it is also the
  // ReadQuery::round of every item.
  uint64_t number = 0;
  // The ballot of all prepares or accept requests; none if the items are read queries.
  Ballot ballot;
  // From 1 to kBundleItemsMax encoded items. They are encoded once for all receivers.
  std::shared_ptr<const std::string> items;
  // True if the items are prepares. The ballot is then an ordinary one.
  bool prepares = false;
  // The unanimous ballot at which the sender has proposed the same values before, or none. Only a
  // bundle at an ordinary ballot has one.
  Ballot earlier_vote = {};
};

// One item, as views into Bundle::items.
struct BundleItem {
  std::string_view object;
  // The newest entry that the sender knows to be chosen. A proposal is for the next one.
  EntryId chosen;
  // A read query does not have the following fields. `chosen_at` is a ballot at which `chosen` was
  // chosen, or none if the sender does not know one.
  Ballot chosen_at;
  ValueView value;
};

// These append one item to the bytes of Bundle::items. A prepare with an earlier vote is encoded
// like an accept request.
void AppendReadItem(std::string_view object, EntryId chosen, std::string& items);
void AppendPrepareItem(std::string_view object, EntryId chosen, Ballot chosen_at,
                       std::string& items);
void AppendAcceptItem(std::string_view object, EntryId chosen, Ballot chosen_at,
                      std::string_view encoded_value, std::string& items);

// Replaces `*items` by the items of `bundle`. Returns false if no correct node sends such a bundle.
[[nodiscard]] bool ParseItems(const Bundle& bundle, std::vector<BundleItem>* items);

// A statement about some items of the bundle `number`. It says nothing about the other items.
struct Bitmap {
  enum class Kind : uint8_t {
    kVoted = 1,    // To the bundle's sender: these values are accepted, and that is durable.
    kChosen = 2,   // From the bundle's sender: these values are chosen at the bundle's ballot.
    kCurrent = 3,  // To the bundle's sender: these objects are unchanged (Unchanged in message.h).
    // To the bundle's sender: its ballot is promised for these items, and that is durable. The last
    // vote for each was at Bundle::earlier_vote.
    kPromised = 4,
  };
  Kind kind = Kind::kVoted;
  uint64_t number = 0;
  ItemSet items = 0;
};

// Returns the kind of bitmap that answers `bundle`.
inline Bitmap::Kind AnswerKindOf(const Bundle& bundle) {
  if (bundle.reads()) return Bitmap::Kind::kCurrent;
  return bundle.prepares ? Bitmap::Kind::kPromised : Bitmap::Kind::kVoted;
}

// The receiver handles the bitmaps first, and then the bundle.
struct RowMessage {
  std::vector<Bitmap> bitmaps;
  std::optional<Bundle> bundle;
};

// Calls `visit` with the index of each item in `items`, in ascending order.
template <typename Visit>
void ForEachItem(ItemSet items, Visit visit) {
  for (; items != 0; items &= items - 1) visit(static_cast<size_t>(std::countr_zero(items)));
}
constexpr ItemSet OnlyItem(size_t index) { return ItemSet{1} << index; }
// Returns the items from 0 up to `count`, which is from 1 to kBundleItemsMax.
constexpr ItemSet FirstItems(size_t count) { return ~ItemSet{0} >> (kBundleItemsMax - count); }

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_BUNDLE_H_
