#include "storage/bitcask/salvager.h"

#include "core/base/buggify.h"
#include "core/base/decision.h"

namespace paxosstore::storage::bitcask {
namespace {

// Of a step, in bytes moved; to look at an element costs as much as to move a few.
constexpr int64_t kBudget = 256 << 10;
constexpr int64_t kLookCost = 100;

}  // namespace

void Salvager::Begin(SegmentNumber segment) {
  segment_ = segment;
  object_.clear();
  element_.clear();
}

bool Salvager::Step() {
  int64_t budget = BUGGIFY(kEngineTinyStep) ? 2 * kLookCost : kBudget;
  const auto& objects = directory_->objects();
  for (auto at = objects.From(object_); at != objects.end(); ++at) {
    Object& object = **at;
    if (object.name() != object_) element_.clear();
    object_ = std::string(object.name());
    if (budget <= 0 || !MoveElements(object, &budget)) return true;
    if (object.segment == segment_) recorder_.CopyFoot(object);
  }
  return false;
}

// False if the budget did not suffice.
bool Salvager::MoveElements(Object& object, int64_t* budget) {
  const auto& names = object.index->names();
  *budget -= kLookCost;
  for (auto at = names.From(element_); at != names.end(); ++at) {
    Element* element = *at;
    if (*budget <= 0) {
      element_ = std::string(element->name());
      return false;
    }
    *budget -= kLookCost;
    if (element->state().segment != segment_) continue;
    *budget -= element->state().length;
    if (MoveElement(object, element)) continue;
    DECISION(object.name(), "gives up its elements: one in segment {} is unreadable", segment_);
    give_up_(object);
    return true;
  }
  return true;
}

bool Salvager::MoveElement(Object& object, Element* element) {
  const Element::State state = element->state();
  std::string value;
  if (state.live && !reader_->ReadFromDisk(element->name(), state, &value).ok()) return false;
  directory_->TakeFoot(object);
  recorder_.Begin(RecordWriter::FootBytesMax(object) + RecordWriter::kOpBytesMax + state.length);
  if (state.live) {
    recorder_.CopyPut(object, element, value);
  } else {
    recorder_.Delete(object, state.version, element->name(), state.origin);
  }
  recorder_.Finish(object, RecordFoot::Type::kCopy);
  return true;
}

}  // namespace paxosstore::storage::bitcask
