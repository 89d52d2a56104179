#include "storage/main_delta/block.h"

#include <algorithm>
#include <utility>

#include "core/base/codec.h"

namespace paxosstore::storage::main_delta {
namespace {

constexpr size_t kOffsetBytes = 4;

std::string_view CommonPrefix(std::string_view a, std::string_view b) {
  return {a.begin(), std::ranges::mismatch(a, b).in1};
}

}  // namespace

void BlockBuilder::Add(std::string_view name, std::string_view value) {
  elements_.push_back({std::string(name), std::string(value)});
  bytes_ += name.size() + value.size() + kOffsetBytes + 2;
}

// The first and the last name have the least in common.
std::string BlockBuilder::Finish() {
  const std::string_view prefix = CommonPrefix(elements_.front().name, elements_.back().name);
  std::string out, offsets;
  out.reserve(bytes_);
  PutBytes(out, prefix);
  for (const Element& element : elements_) {
    PutFixed32(offsets, static_cast<uint32_t>(out.size()));
    PutBytes(out, std::string_view(element.name).substr(prefix.size()));
    PutBytes(out, element.value);
  }
  out += offsets;
  PutFixed32(out, static_cast<uint32_t>(elements_.size()));
  elements_.clear();
  bytes_ = 0;
  return out;
}

std::optional<Block> Block::Parse(std::string bytes) {
  Block block;
  block.bytes_ = std::move(bytes);
  const std::string_view all = block.bytes_;
  if (all.size() < kOffsetBytes) return std::nullopt;
  const size_t count = Decoder(all.substr(all.size() - kOffsetBytes)).Fixed32();
  const size_t room = all.size() / kOffsetBytes - 1;
  if (count == 0 || count > room) return std::nullopt;
  block.count_ = count;
  block.offsets_at_ = all.size() - kOffsetBytes * (count + 1);
  Decoder in(all.substr(0, block.offsets_at_));
  block.prefix_length_ = in.Bytes().size();
  if (!in.ok()) return std::nullopt;
  block.elements_at_ = block.offsets_at_ - in.rest().size();
  block.prefix_at_ = block.elements_at_ - block.prefix_length_;
  return block;
}

std::optional<Block::Element> Block::At(size_t i) const {
  const std::string_view all = bytes_;
  const size_t at = Decoder(all.substr(offsets_at_ + kOffsetBytes * i)).Fixed32();
  if (at < elements_at_ || at >= offsets_at_) return std::nullopt;
  Decoder in(all.substr(at, offsets_at_ - at));
  Element element;
  element.suffix = in.Bytes();
  element.value = in.Bytes();
  if (!in.ok()) return std::nullopt;
  return element;
}

std::optional<size_t> Block::LowerBound(std::string_view name) const {
  const int order = name.substr(0, prefix_length_).compare(prefix());
  if (order < 0) return 0;  // also if `name` is but a part of the prefix
  if (order > 0) return count_;
  const std::string_view suffix = name.substr(prefix_length_);
  size_t low = 0, high = count_;
  while (low < high) {
    const size_t middle = low + (high - low) / 2;
    const std::optional<Element> element = At(middle);
    if (!element.has_value()) return std::nullopt;
    if (element->suffix < suffix) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

}  // namespace paxosstore::storage::main_delta
