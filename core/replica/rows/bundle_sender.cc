#include "core/replica/rows/bundle_sender.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/replica/objects/commit_notices.h"

namespace paxosstore {

void BundleSender::Send(NodeId to, const Bundle& bundle) {
  DropOutdatedAnswers();
  Flush(to, bundle);
}

void BundleSender::Answer(NodeId to, Bitmap::Kind kind, const Bundle& bundle, ItemSet items) {
  if (items == 0 || core_->failed) return;
  DropOutdatedAnswers();
  unsent_[to].push_back({kind, bundle.number, items});
  Flush(to, std::nullopt);
}

void BundleSender::AnswerSoon(NodeId to, Bitmap::Kind kind, const Bundle& bundle, ItemSet items) {
  if (items == 0) return;
  DropOutdatedAnswers();
  unsent_[to].push_back({kind, bundle.number, items});
  SendSoon();
}

// A vote from before a loss of data must not be reported in the generation after it.
void BundleSender::DropOutdatedAnswers() {
  const Generation current = members_->generations->own;
  if (std::exchange(generation_, current) == current) return;
  for (auto& [node, bitmaps] : unsent_)
    std::erase_if(bitmaps, [](const Bitmap& one) { return one.kind != Bitmap::Kind::kChosen; });
}

void BundleSender::OweNotice(const Group& group, const Bundle& bundle, ItemSet items) {
  for (const NodeId node : group.Nodes()) {
    if (node == group.SelfId()) continue;
    unsent_[node].push_back({Bitmap::Kind::kChosen, bundle.number, items});
    if (timer_ == TimerId())
      timer_ = core_->seam.executor->After(CommitNotices::kDelay, core_->Guarded([this] {
        timer_ = TimerId();
        SendQueued();
      }));
  }
}

void BundleSender::SendSoon() {
  if (std::exchange(posted_, true)) return;
  core_->seam.executor->Post(core_->Guarded([this] {
    posted_ = false;
    SendQueued();
  }));
}

void BundleSender::SendQueued() {
  DropOutdatedAnswers();
  for (const auto& [node, bitmaps] : unsent_) {
    if (!bitmaps.empty() && !core_->failed) Flush(node, std::nullopt);
  }
}

void BundleSender::Flush(NodeId to, std::optional<Bundle> bundle) {
  members_->Send(to, std::make_shared<const Message>(
                         RowMessage{std::exchange(unsent_[to], {}), std::move(bundle)}));
  if (timer_ != TimerId() &&
      std::ranges::all_of(unsent_, [](const auto& one) { return one.second.empty(); }))
    core_->seam.executor->Cancel(std::exchange(timer_, TimerId()));
}

}  // namespace paxosstore
