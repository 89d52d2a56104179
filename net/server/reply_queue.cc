#include "net/server/reply_queue.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::net {
namespace {

// The approximate size of one socket write. After each write, other connections get to run.
constexpr size_t kWriteBytes = size_t{256} << 10;

}  // namespace

ReplyQueue::Ticket ReplyQueue::Reserve(RespVersion version, bool silent) {
  slots_.push_back({{}, version, silent, false, 0, {}});
  return first_ + slots_.size() - 1;
}

void ReplyQueue::Fill(Ticket ticket, model::Reply reply) {
  if (PLANTED_BUG(kRepliesInOrderOfCompletion))
    ticket = first_ + (std::ranges::find(slots_, false, &Slot::ready) - slots_.begin());
  DECISION_IF(slots_.size() > 1, kWholeNode,
              "puts {} into place {} of a connection's replies; places {} to {} are open", reply,
              ticket, first_, first_ + slots_.size() - 1);
  CHECK_GE(ticket, first_);
  CHECK_LT(ticket - first_, slots_.size());
  Slot& slot = slots_[ticket - first_];
  CHECK(!slot.ready);
  slot.ready = true;
  if (slot.silent) return;
  slot.bytes = EncodedBytes(reply);
  ready_bytes_ += slot.bytes;
  slot.reply = std::move(reply);
}

void ReplyQueue::Write(std::string& out) {
  while (!slots_.empty() && slots_.front().ready && out.size() < kWriteBytes) {
    Slot& front = slots_.front();
    if (!front.silent && !Write(front, out)) return;
    out += front.behind;
    ready_bytes_ -= front.bytes + front.behind.size();
    slots_.pop_front();
    ++first_;
  }
}

bool ReplyQueue::Write(Slot& slot, std::string& out) {
  if (!writer_.has_value()) {
    if (slot.bytes < kWriteBytes) {
      AppendReply(slot.reply, slot.version, out);
      return true;
    }
    writer_.emplace(std::move(slot.reply), slot.version);
  }
  writer_->Write(kWriteBytes, out);
  if (!writer_->done()) return false;
  writer_.reset();
  return true;
}

void ReplyQueue::Push(std::string message, std::string& out) {
  Slot* last = nullptr;
  for (Slot& slot : slots_) {
    if (!slot.ready) break;
    last = &slot;
  }
  if (last != nullptr) ready_bytes_ += message.size();
  (last == nullptr ? out : last->behind) += message;
}

}  // namespace paxosstore::net
