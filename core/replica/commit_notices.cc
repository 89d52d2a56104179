#include "core/replica/commit_notices.h"

#include <memory>
#include <utility>

namespace paxosstore {
namespace {

// How long the others may wait to hear of it.
constexpr Duration kNoticeDelay = Milliseconds(2);

}  // namespace

void CommitNotices::Owe(Object& object) {
  if (IsLinked<NoticeTag>(object)) return;
  owed_.push_back(object);
  if (armed_) return;
  armed_ = true;
  core_->seam.executor->After(kNoticeDelay, core_->Guarded([this] { SendAll(); }));
}

void CommitNotices::SendAll() {
  armed_ = false;
  while (!owed_.empty()) Send(owed_.front());
}

void CommitNotices::Send(Object& object) {
  if (!IsLinked<NoticeTag>(object)) return;
  Forget(object);
  PaxosMessage notice = object.log().MakeNotice(/*with_value=*/false);
  notice.object = object.name;
  members_->SendToOthers(std::make_shared<const Message>(std::move(notice)));
}

}  // namespace paxosstore
