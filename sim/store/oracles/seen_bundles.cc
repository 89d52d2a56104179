#include "sim/store/oracles/seen_bundles.h"

#include <memory>
#include <utility>
#include <variant>

namespace paxosstore::sim {

void SeenBundles::OnSend(const Hop& hop, const Message& message, std::vector<Message>* singles) {
  if (!Expand(hop, message, singles)) {
    judge_->Fail(kWireName,
                 "n" + ToString(hop.from) + " sends n" + ToString(hop.to) +
                     " a malformed bundle, or a bitmap that fits no bundle: " + ToString(message));
  }
  const auto* rows = std::get_if<RowMessage>(&message.body);
  if (rows != nullptr && rows->bundle.has_value())
    bundles_[std::tuple(hop.shard, hop.from, rows->bundle->number)] = *rows->bundle;
}

bool SeenBundles::Expand(const Hop& hop, const Message& message, std::vector<Message>* singles) {
  singles->clear();
  const auto* rows = std::get_if<RowMessage>(&message.body);
  if (rows == nullptr) return true;
  bool is_valid = true;
  for (const Bitmap& bitmap : rows->bitmaps) is_valid &= AppendBits(hop, bitmap, singles);
  if (rows->bundle.has_value() && ParseItems(*rows->bundle, &items_)) {
    for (const BundleItem& item : items_) singles->push_back(MessageOfItem(*rows->bundle, item));
  } else if (rows->bundle.has_value()) {
    is_valid = false;
  }
  for (Message& single : *singles) {
    single.generation = message.generation;
    single.configuration = message.configuration;
  }
  return is_valid;
}

bool SeenBundles::AppendBits(const Hop& hop, const Bitmap& bitmap, std::vector<Message>* singles) {
  const bool is_notice = bitmap.kind == Bitmap::Kind::kChosen;
  const auto found =
      bundles_.find(std::tuple(hop.shard, is_notice ? hop.from : hop.to, bitmap.number));
  // A receiver ignores the commit notice for a bundle that it does not know.
  if (found == bundles_.end()) return is_notice;
  const Bundle& bundle = found->second;
  if (bundle.reads() != (bitmap.kind == Bitmap::Kind::kCurrent) ||
      bundle.prepares != (bitmap.kind == Bitmap::Kind::kPromised) || !ParseItems(bundle, &items_) ||
      (bitmap.items & ~FirstItems(items_.size())) != 0) {
    return false;
  }
  ForEachItem(bitmap.items,
              [&](size_t i) { singles->push_back(MessageOfBit(bitmap.kind, bundle, items_[i])); });
  return true;
}

std::vector<Frame> FramesOf(std::vector<Message> messages) {
  std::vector<Frame> frames;
  for (Message& message : messages)
    frames.push_back(std::make_shared<const Message>(std::move(message)));
  return frames;
}

}  // namespace paxosstore::sim
