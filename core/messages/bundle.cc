#include "core/messages/bundle.h"

namespace paxosstore {
namespace {

// For a short item, this is cheaper than an Encoder, which resizes the string twice.
inline void PushVarint(uint64_t number, std::string& out) {
  for (; number >= 0x80; number >>= 7) out.push_back(static_cast<char>(number | 0x80));
  out.push_back(static_cast<char>(number));
}

bool HasValidBallots(const Bundle& bundle) {
  const Ballot earlier = bundle.earlier_vote;
  if (!bundle.ballot.IsOrdinary()) return !bundle.prepares && earlier.IsNone();
  return earlier.IsNone() || (earlier.IsUnanimous() && earlier.replica == bundle.ballot.replica);
}

}  // namespace

[[gnu::flatten]] void AppendReadItem(std::string_view object, EntryId chosen, std::string& items) {
  PushVarint(object.size(), items);
  items += object;
  PushVarint(chosen.value(), items);
}

void AppendPrepareItem(std::string_view object, EntryId chosen, Ballot chosen_at,
                       std::string& items) {
  Encoder out(&items, object.size() + 4 * kVarintBytesMax);
  out.Bytes(object);
  out.Varint(chosen.value());
  out.Varint(chosen_at.round);
  out.Varint(chosen_at.replica.value());
}

void AppendAcceptItem(std::string_view object, EntryId chosen, Ballot chosen_at,
                      std::string_view encoded_value, std::string& items) {
  Encoder out(&items, object.size() + encoded_value.size() + 5 * kVarintBytesMax);
  out.Bytes(object);
  out.Varint(chosen.value());
  out.Varint(chosen_at.round);
  out.Varint(chosen_at.replica.value());
  out.Bytes(encoded_value);
}

bool ParseItems(const Bundle& bundle, std::vector<BundleItem>* items) {
  if (bundle.items == nullptr || !HasValidBallots(bundle)) return false;
  Decoder in(*bundle.items);
  const bool reads = bundle.reads(), has_values = !bundle.accepted().IsNone();
  size_t count = 0;
  for (; in.ok() && !in.rest().empty() && count < kBundleItemsMax; ++count) {
    // Old items are overwritten, which saves their initialization.
    BundleItem& item = count < items->size() ? (*items)[count] : items->emplace_back();
    item.object = in.Bytes();
    item.chosen = EntryId(in.Varint());
    if (reads) continue;
    item.chosen_at = {in.Varint(), NodeId(in.Varint32())};
    if (has_values && (!ParseValue(in.Bytes(), &item.value) ||
                       !(item.value.IsPlain() || item.value.skip_to > item.chosen)))
      return false;
    if (item.chosen == EntryId() && !item.chosen_at.IsNone()) return false;
  }
  items->resize(count);
  return in.Finished() && count > 0;
}

}  // namespace paxosstore
