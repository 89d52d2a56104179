#include "storage/main_delta/delta_layer.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace paxosstore::storage::main_delta {
namespace {

constexpr uint64_t kChangeOverhead = 16;

bool Reaches(std::string_view to, std::string_view name) { return to.empty() || to > name; }

uint64_t BytesOf(std::string_view name, const DeltaLayer::Change& change) {
  return kChangeOverhead + name.size() + (change.value.has_value() ? change.value->size() : 0);
}

uint64_t BytesOf(std::string_view from, const DeltaLayer::Range& range) {
  return kChangeOverhead + from.size() + range.to.size();
}

}  // namespace

void DeltaLayer::Apply(EntryId entry, const ElementBatch& batch) {
  if (batch.clear) DeleteRange({}, {}, entry);
  for (const ElementOp& op : batch.ops) ApplyOp(entry, op);
}

void DeltaLayer::ApplyOp(EntryId entry, const ElementOp& op) {
  switch (op.kind) {
    case ElementOp::Kind::kPut:
      Put(op.name, op.value, entry);
      break;
    case ElementOp::Kind::kDelete:
      Put(op.name, std::nullopt, entry);
      break;
    case ElementOp::Kind::kDeleteRange:
      DeleteRange(op.name, op.value, entry);
      break;
  }
}

void DeltaLayer::Absorb(const DeltaLayer& newer) {
  for (const auto& [from, range] : newer.ranges_) DeleteRange(from, range.to, range.entry);
  for (const auto& [name, change] : newer.points_) Put(name, change.value, change.entry);
}

void DeltaLayer::Put(std::string_view name, std::optional<std::string> value, EntryId entry) {
  Change change{std::move(value), entry};
  bytes_ += BytesOf(name, change);
  const auto [at, fresh] = points_.try_emplace(std::string(name));
  if (!fresh) bytes_ -= BytesOf(name, at->second);
  at->second = std::move(change);
}

void DeltaLayer::DeleteRange(std::string_view from, std::string_view to, EntryId entry) {
  if (!Reaches(to, from)) return;
  for (auto at = points_.lower_bound(from); at != points_.end() && Reaches(to, at->first); ++at) {
    bytes_ -= BytesOf(at->first, at->second);
    at->second = {std::nullopt, entry};
    bytes_ += BytesOf(at->first, at->second);
  }
  AddRange(std::string(from), std::string(to), entry);
}

// Ranges that overlap or meet become one, of the newest entry: for ReadChanges that is a change too
// many at worst.
void DeltaLayer::AddRange(std::string from, std::string to, EntryId entry) {
  auto at = ranges_.upper_bound(from);
  if (at != ranges_.begin()) {
    const auto before = std::prev(at);
    if (before->second.to.empty() || before->second.to >= from) at = before;
  }
  while (at != ranges_.end() && (to.empty() || at->first <= to)) {
    from = std::min(from, at->first);
    to = to.empty() || at->second.to.empty() ? std::string() : std::max(to, at->second.to);
    entry = std::max(entry, at->second.entry);
    bytes_ -= BytesOf(at->first, at->second);
    at = ranges_.erase(at);
  }
  const auto added = ranges_.insert_or_assign(std::move(from), Range{std::move(to), entry}).first;
  bytes_ += BytesOf(added->first, added->second);
}

const DeltaLayer::Ranges::value_type* DeltaLayer::RangeOver(std::string_view name) const {
  auto after = ranges_.upper_bound(name);
  if (after == ranges_.begin()) return nullptr;
  --after;
  return Reaches(after->second.to, name) ? &*after : nullptr;
}

bool DeltaLayer::Touches(std::string_view from, std::string_view to) const {
  const auto point = points_.lower_bound(from);
  if (point != points_.end() && Reaches(to, point->first)) return true;
  if (RangeOver(from) != nullptr) return true;
  const auto range = ranges_.lower_bound(from);
  return range != ranges_.end() && Reaches(to, range->first);
}

ElementBatch DeltaLayer::AsBatch() const {
  ElementBatch batch;
  for (const auto& [from, range] : ranges_) {
    batch.ops.push_back({ElementOp::Kind::kDeleteRange, from, range.to});
  }
  for (const auto& [name, change] : points_) {
    batch.ops.push_back(change.value.has_value()
                            ? ElementOp{ElementOp::Kind::kPut, name, *change.value}
                            : ElementOp{ElementOp::Kind::kDelete, name, {}});
  }
  return batch;
}

}  // namespace paxosstore::storage::main_delta
