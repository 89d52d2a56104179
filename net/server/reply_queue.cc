#include "net/server/reply_queue.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"

namespace paxosstore::net {
namespace {

// The approximate size of one socket write. After each write, other connections get to run.
constexpr auto kWriteBytes = THRESHOLD(kReplyWriteBytes, size_t{256} << 10);

}  // namespace

ReplyQueue::Ticket ReplyQueue::Reserve(RespVersion version, bool silent) {
  Slot& slot = slots_.emplace_back();
  slot.version = version;
  slot.silent = silent;
  return next_++;
}

void ReplyQueue::Fill(Ticket ticket, model::Reply&& reply, std::string& out) {
  if (PLANTED_BUG(kRepliesInOrderOfCompletion))
    ticket = first_ + (std::ranges::find(slots_, false, &Slot::ready) - slots_.begin());
  DECISION_IF(slots_.size() > 1, kWholeNode,
              "puts {} into place {} of a connection's replies; places {} to {} are open", reply,
              ticket, first_, first_ + slots_.size() - 1);
  CHECK_GE(ticket, first_);
  CHECK_LT(ticket, next_);
  Slot& slot = slots_[ticket - first_];
  CHECK(!slot.ready);
  slot.ready = true;
  if (slot.silent) return Write(out);
  const size_t bytes = last_reply_bytes_ = EncodedBytes(reply);
  if (bytes >= kWriteBytes) {
    slot.long_reply =
        std::make_unique<LongReply>(LongReply{ReplyWriter(std::move(reply), slot.version), bytes});
    ready_bytes_ += bytes;
  } else if (ticket == first_ && out.size() < kWriteBytes) {
    AppendReply(reply, slot.version, out);
    slots_.pop_front();
    ++first_;
  } else {
    slot.bytes.reserve(bytes);
    AppendReply(reply, slot.version, slot.bytes);
    ready_bytes_ += slot.bytes.size();
  }
  Write(out);
}

void ReplyQueue::Write(std::string& out) {
  while (!slots_.empty() && slots_.front().ready && out.size() < kWriteBytes) {
    Slot& front = slots_.front();
    if (front.long_reply != nullptr) {
      front.long_reply->writer.Write(kWriteBytes, out);
      if (!front.long_reply->writer.done()) return;
      ready_bytes_ -= front.long_reply->bytes;
    }
    out += front.bytes;
    ready_bytes_ -= front.bytes.size();
    slots_.pop_front();
    ++first_;
  }
}

void ReplyQueue::Push(std::string message, std::string& out) {
  size_t before = 0;
  while (before < slots_.size() && slots_[before].ready) ++before;
  if (pushes_from_ > first_ + before) before = pushes_from_ - first_;
  Slot* const last = before == 0 ? nullptr : &slots_[before - 1];
  if (last != nullptr) ready_bytes_ += message.size();
  (last == nullptr ? out : last->bytes) += message;
}

}  // namespace paxosstore::net
