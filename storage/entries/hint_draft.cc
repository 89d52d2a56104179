#include "storage/entries/hint_draft.h"

#include <utility>

#include "storage/entries/hint_entry.h"
#include "storage/entries/hint_format.h"

namespace paxosstore::storage {

void HintDraft::Add(Directory::Object& object, const ObjectLogState& next) {
  const bool stands_alone =
      next.chosen_value.elements != Value::Elements::kChanged && !next.removed();
  if (object.hint_deferred()) {
    if (stands_alone) return;
    Replay(object);
  } else if (stands_alone && (replayed_.size() == 0 || replayed_.Find(object.name()) == nullptr)) {
    object.set_hint_deferred(true);
    return deferred_.push_back(object.index());
  }
  replayed_.Update(replayed_.FindOrAdd(object.name()), next);
}

void HintDraft::Replay(Directory::Object& object) {
  object.set_hint_deferred(false);
  replayed_.Update(replayed_.FindOrAdd(object.name()), object.state());
}

void HintDraft::Encode(Directory::Object& object) {
  object.set_hint_deferred(false);
  EncodeHintEntry(*live_, object, OpenBlock());
  ++entries_;
}

std::string& HintDraft::OpenBlock() {
  if (blocks_.empty() || blocks_.back().size() >= block_bytes_)
    blocks_.emplace_back(kHintBlockHeaderBytes, '\0');
  return blocks_.back();
}

std::string HintDraft::TakeBlock() {
  std::string& block = blocks_.empty() ? OpenBlock() : blocks_.front();
  for (; !deferred_.empty() && block.size() < block_bytes_; deferred_.pop_front()) {
    if (deferred_.front() >= live_->size()) continue;
    Directory::Object& object = live_->object(deferred_.front());
    if (object.hint_deferred() && object.newest().segment == segment_) Encode(object);
  }
  for (; next_replayed_ < replayed_.size() && block.size() < block_bytes_; ++entries_)
    EncodeHintEntry(replayed_, replayed_.object(next_replayed_++), block);
  std::string taken = std::move(block);
  blocks_.pop_front();
  return taken;
}

}  // namespace paxosstore::storage
