#include "storage/bitcask/directory.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/crc32c.h"
#include "core/base/threshold.h"

namespace paxosstore::storage::bitcask {
namespace {

constexpr auto kBuriedAtOnce = THRESHOLD(kBitcaskBuried, 2000);

uint64_t Mix(uint64_t value) {
  value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9ull;
  value = (value ^ (value >> 27)) * 0x94D049BB133111EBull;
  return value ^ (value >> 31);
}

}  // namespace

uint64_t ElementDigest(std::string_view name, Version version) {
  return Mix((uint64_t{Crc32c(name)} << 32 | name.size()) + Mix(version + 0x9E3779B97F4A7C15ull));
}

Directory::~Directory() {
  std::vector<Object*> all(objects_.begin(), objects_.end());
  for (Object* object : all) delete object;
}

Object& Directory::FindOrAdd(std::string_view name) {
  Object* object = objects_.Find(name);
  if (object == nullptr) {
    object = new Object(name);
    object->version = version_floor_;
    objects_.Insert(object);
  }
  return *object;
}

void Directory::Erase(Object* object) {
  version_floor_ = std::max(version_floor_, object->version);
  Clear(*object);
  TakeFoot(*object);
  objects_.Erase(object);
  delete object;
}

// --- Weights ---

void Directory::Add(SegmentNumber segment, int64_t live, int64_t marks) {
  Weight& weight = weights_[segment];
  weight.live += live;
  weight.marks += marks;
  CHECK(weight.live >= 0 && weight.marks >= 0);
  if (weight.none()) weights_.erase(segment);
}

void Directory::Weigh(const Element::State& state, int sign) {
  const int64_t bytes = sign * int64_t{state.length};
  if (!state.live) return Add(state.segment, 0, bytes);
  Add(state.segment, bytes, 0);
  total_live_ += static_cast<uint64_t>(bytes);
  elements_ += static_cast<uint64_t>(int64_t{sign});
}

void Directory::WeighFoot(const Object& object, int sign) {
  const int64_t bytes = sign * int64_t{object.foot_bytes};
  if (!object.present()) return Add(object.segment, 0, bytes);
  Add(object.segment, bytes, 0);
  total_live_ += static_cast<uint64_t>(bytes);
}

void Directory::Count(Object& object, std::string_view name, const Element::State& state,
                      int sign) {
  Weigh(state, sign);
  const uint64_t times = static_cast<uint64_t>(int64_t{sign});
  const uint64_t digest = times * ElementDigest(name, state.version);
  if (state.live) {
    object.elements += times;
    object.digest += digest;
  } else if (state.version > object.VersionOf(object.known_since)) {
    object.deletions += digest;
  }
}

Directory::Weight Directory::WeightOf(SegmentNumber segment) const {
  const auto at = weights_.find(segment);
  return at == weights_.end() ? Weight() : at->second;
}

// --- Changing ---

void Directory::Set(Object& object, std::string_view name, const Element::State& state) {
  const Element* old = object.index->Find(name);
  if (old != nullptr) Count(object, name, old->state(), -1);
  Count(object, name, state, 1);
  object.index->Set(name, state);
}

void Directory::Move(Object& object, Element* element, SegmentNumber segment, uint32_t offset,
                     uint32_t length) {
  Weigh(element->state(), -1);
  object.index->Move(element, segment, offset, length);
  Weigh(element->state(), 1);
}

void Directory::Forget(Object& object, Element* tombstone) {
  if (tombstone->state().version > object.VersionOf(object.known_since)) object.ForgetDeletions();
  Weigh(tombstone->state(), -1);
  object.index->Erase(tombstone);
}

void Directory::TakeFoot(Object& object) {
  if (object.segment == SegmentNumber()) return;
  WeighFoot(object, -1);
  if (object.present()) --present_;
  object.segment = SegmentNumber();
}

void Directory::SetFoot(Object& object, SegmentNumber segment, uint32_t offset, uint32_t bytes) {
  object.segment = segment;
  object.offset = offset;
  object.foot_bytes = bytes;
  WeighFoot(object, 1);
  if (object.present()) ++present_;
  object.CheckInvariants();
}

void Directory::Clear(Object& object) {
  object.elements = 0;
  object.digest = 0;
  object.deletions = 0;
  if (object.index->names().size() == 0) return;
  cleared_.push_back(std::exchange(object.index, std::make_shared<ElementIndex>()));
}

// What a snapshot still reads is passed over; the next call comes with the next change.
bool Directory::BuryStep() {
  int left = kBuriedAtOnce;
  for (size_t i = 0; i < cleared_.size() && left > 0;) {
    if (cleared_[i].use_count() > 1) {
      ++i;
      continue;
    }
    ElementIndex& index = *cleared_[i];
    for (; index.names().size() > 0 && !CROSSES(kBitcaskBuried, left <= 0); --left) {
      Element* element = *index.names().begin();
      Weigh(element->state(), -1);
      index.Erase(element);
    }
    if (index.names().size() == 0) cleared_.erase(cleared_.begin() + static_cast<ptrdiff_t>(i));
  }
  return left == 0;
}

// The following functions fill the directory while an engine opens.

void Directory::Load(SegmentNumber segment, const HintEntry& record) {
  Object& object = FindOrAdd(record.foot.object);
  LoadFoot(object, segment, record);
  for (const PlacedOp& placed : record.ops) {
    const Op& op = placed.op;
    const SegmentNumber origin = op.origin == SegmentNumber() ? segment : op.origin;
    LoadElement(object, op.name,
                {op.version, segment, placed.offset, placed.length, op.put, origin});
  }
}

// Of two records of one version the later is a copy, and stays when a merge goes on.
void Directory::LoadFoot(Object& object, SegmentNumber segment, const HintEntry& record) {
  const RecordFoot& foot = record.foot;
  if (std::tuple(object.version, object.segment, object.offset) >
      std::tuple(foot.version, segment, record.offset)) {
    return;
  }
  object.applied = foot.applied;
  object.version = foot.version;
  object.cleared = foot.cleared;
  object.known_since = foot.known_since;
  object.digest = foot.digest;
  object.deletions = foot.deletions;
  object.progress = std::string(foot.progress);
  object.segment = segment;
  object.offset = record.offset;
  object.foot_bytes = record.foot_bytes;
  object.origin = foot.origin == SegmentNumber() ? segment : foot.origin;
}

void Directory::LoadElement(Object& object, std::string_view name, const Element::State& state) {
  const Element* old = object.index->Find(name);
  const auto age = [](const Element::State& one) {
    return std::tuple(one.version, one.segment, one.offset);
  };
  if (old == nullptr || age(old->state()) < age(state)) object.index->Set(name, state);
}

bool Directory::FinishObject(Object& object) {
  const uint64_t digest = std::exchange(object.digest, 0);
  const uint64_t deletions = std::exchange(object.deletions, 0);
  std::vector<Element*> dead;
  for (Element* element : object.index->names()) {
    const Version version = element->state().version;
    const bool counts = object.present() && version >= object.cleared && version <= object.version;
    if (counts) Count(object, element->name(), element->state(), 1);
    if (!counts) dead.push_back(element);
  }
  for (Element* element : dead) object.index->Erase(element);
  WeighFoot(object, 1);
  if (object.present()) ++present_;
  if (object.deletions != deletions) object.ForgetDeletions();
  return !object.present() || object.digest == digest;
}

}  // namespace paxosstore::storage::bitcask
