#include "core/replica/objects/commit_notices.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

void CommitNotices::Owe(Object& object) {
  CHECK(object.log().chosen_value() != nullptr);
  if (IsLinked<NoticeTag>(object)) return;
  owed_.push_back(object);
  if (armed_) return;
  armed_ = true;
  core_->seam.executor->After(kDelay, core_->Guarded([this] { SendAll(); }));
}

void CommitNotices::SendAll() {
  armed_ = false;
  std::vector<Object*> later;
  while (!owed_.empty()) {
    Object& object = owed_.front();
    if (WouldOvertakeValue(object)) {
      DECISION(object.name, "delays the notice of entry {}, which would overtake its value",
               object.log().chosen());
      Forget(*later.emplace_back(&object));
    } else {
      Send(object);
    }
  }
  for (Object* object : later) Owe(*object);
}

// Small messages overtake large ones. A replica that receives the notice before the value asks for
// the value, and so receives it twice.
bool CommitNotices::WouldOvertakeValue(const Object& object) const {
  if (core_->Now() >= object.host.written_by || PLANTED_BUG(kNoticeOvertakesValue)) return false;
  return std::ranges::any_of(object.log().group().Nodes(), [this](NodeId node) {
    return node != core_->seam.self && core_->seam.network->Underway(node) > 0;
  });
}

void CommitNotices::Hurry(Object& object) {
  if (!WouldOvertakeValue(object)) Send(object);
}

void CommitNotices::Send(Object& object) {
  if (!IsLinked<NoticeTag>(object)) return;
  Forget(object);
  DECISION(object.name, "notifies the other replicas that entry {} is chosen",
           object.log().chosen());
  PaxosMessage notice = object.log().MakeNotice(/*with_value=*/false);
  notice.object = object.name;
  members_->SendToOthers(object.log().group(), std::make_shared<const Message>(std::move(notice)));
}

}  // namespace paxosstore
