#include "core/replica/requests/held_answers.h"

#include <memory>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/model/reply.h"

namespace paxosstore {
namespace {

// An answer of up to 1/kSmallPart of a piece is sent directly, because sending it twice costs less
// than the round trip of a fetch.
constexpr uint64_t kSmallPart = 32;

}  // namespace

void HeldAnswers::Answer(NodeId to, uint64_t round, uint64_t number, Result result) {
  uint64_t bytes = 0;
  for (const model::Reply& reply : result.replies) bytes += BytesOf(reply);
  const bool is_large =
      CROSSES(kAnswerPieceBytes, bytes > core_->options.answer_piece_bytes / kSmallPart);
  if (!is_large || number == 0 || core_->failed) return Send(to, {round, std::move(result)});
  const Name name{to, number};
  if (!held_.contains(name)) {
    if (bytes_ >= kBytesMax)
      return Send(
          to,
          {round,
           {Outcome::kUnknown, {}, EntryId(), "too many large replies are waiting to be fetched"}});
    SOMETIMES(kAnswerOffered);
    Held held{core_->NextRound(), result.version, model::EncodeReplies(result.replies)};
    DECISION(kWholeNode, "holds answer {} of {} bytes for node {} to fetch", held.answer,
             held.replies.size(), to);
    bytes_ += held.replies.size();
    held_.emplace(name, std::move(held));
  }
  Send(name, round, 0, 0);
}

bool HeldAnswers::Receive(NodeId from, const ForwardQuery& query) {
  const Name name{from, query.request.forward_id};
  const auto found = held_.find(name);
  if (!query.fetch.has_value()) {
    if (found == held_.end()) return false;
    DECISION(query.request.object,
             "takes {} for a repeat of number {} of node {}, and offers the held answer {}",
             query.request, query.request.forward_id, from, found->second.answer);
    Send(name, query.round, 0, 0);
    return true;
  }
  const auto [answer, offset] = *query.fetch;
  // The answer may have been dropped, and the request evaluated again on a later state.
  if (found == held_.end() ||
      (found->second.answer != answer && !PLANTED_BUG(kPiecesOfTwoAnswers))) {
    if (offset != ForwardQuery::Fetch::kNoMore)
      Send(from, {query.round, {}, /*at_work=*/false, ForwardReply::Piece{answer}});
    return true;
  }
  const bool is_on_its_way = std::exchange(found->second.sent_from, offset) == offset &&
                             core_->seam.network->Underway(from) > 0;
  if (offset >= found->second.replies.size()) {
    Drop(name);
  } else if (!is_on_its_way) {
    DECISION(kWholeNode, "sends node {}, which fetches answer {}, answer {} from offset {}", from,
             answer, found->second.answer, offset);
    Send(name, query.round, offset, core_->options.answer_piece_bytes);
  }
  return true;
}

void HeldAnswers::Send(const Name& name, uint64_t round, uint64_t offset, uint64_t length) {
  Held& held = held_.at(name);
  Send(name.first, {round,
                    {Outcome::kOk, {}, held.version, {}},
                    /*at_work=*/false,
                    ForwardReply::Piece{held.answer, held.replies.size(), offset,
                                        held.replies.substr(offset, length)}});
  Executor& executor = *core_->seam.executor;
  executor.Cancel(held.timer);
  held.timer =
      executor.After(core_->options.request_timeout, core_->Guarded([this, name] { Drop(name); }));
}

void HeldAnswers::Send(NodeId to, ForwardReply reply) {
  core_->seam.network->Send(to, std::make_shared<const Message>(std::move(reply)));
}

void HeldAnswers::Drop(Name name) {
  CHECK(held_.contains(name));
  const auto dropped = held_.extract(name);
  core_->seam.executor->Cancel(dropped.mapped().timer);
  bytes_ -= dropped.mapped().replies.size();
}

void HeldAnswers::DropAll() {
  while (!held_.empty()) Drop(held_.begin()->first);
}

}  // namespace paxosstore
