#include "core/messages/bundle.h"

namespace paxosstore {

void AppendReadItem(std::string_view object, EntryId chosen, std::string& items) {
  Encoder out(&items, object.size() + 2 * kVarintBytesMax);
  out.Bytes(object);
  out.Varint(chosen.value());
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
  if (bundle.items == nullptr || bundle.ballot.IsOrdinary()) return false;
  Decoder in(*bundle.items);
  const bool reads = bundle.reads();
  size_t count = 0;
  for (; in.ok() && !in.rest().empty() && count < kBundleItemsMax; ++count) {
    // Old items are overwritten, which saves their initialization.
    BundleItem& item = count < items->size() ? (*items)[count] : items->emplace_back();
    item.object = in.Bytes();
    item.chosen = EntryId(in.Varint());
    if (reads) continue;
    item.chosen_at = {in.Varint(), NodeId(in.Varint32())};
    if (!ParseValue(in.Bytes(), &item.value) || !item.value.IsPlain()) return false;
    if (item.chosen == EntryId() && !item.chosen_at.IsNone()) return false;
  }
  items->resize(count);
  return in.Finished() && count > 0;
}

}  // namespace paxosstore
