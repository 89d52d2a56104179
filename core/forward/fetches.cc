#include "core/forward/fetches.h"

#include <algorithm>
#include <memory>
#include <vector>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/model/reply.h"

namespace paxosstore {

Fetches::~Fetches() {
  for (auto& [number, fetch] : fetches_) executor_->Cancel(fetch.timer);
}

void Fetches::Receive(NodeId from, uint64_t number, const ForwardReply& reply, bool is_wanted) {
  CHECK(reply.piece.has_value());
  const ForwardReply::Piece& piece = *reply.piece;
  const auto found = fetches_.find(number);
  if (found != fetches_.end() && found->second.from == from &&
      (found->second.answer == piece.answer || PLANTED_BUG(kPiecesOfTwoAnswers))) {
    return Take(number, found->second, piece);
  }
  const bool is_offer = piece.total > 0 && piece.bytes.empty();
  if (!is_offer) return;
  const Fetch offered{from, reply.round, piece.answer, piece.total, reply.result.version};
  if (!is_wanted || found != fetches_.end())
    return Send(number, offered, ForwardQuery::Fetch::kNoMore);
  fetches_.emplace(number, offered);
  AskSome();
}

void Fetches::Take(uint64_t number, Fetch& fetch, const ForwardReply::Piece& piece) {
  if (piece.total == 0) {
    DECISION(kWholeNode, "gives up fetching answer {}: node {} no longer has it", fetch.answer,
             fetch.from);
    return End(number, std::nullopt);
  }
  const bool is_next = piece.offset == fetch.got.size() || PLANTED_BUG(kPieceTakenTwice);
  if (piece.bytes.empty() || !is_next) return;
  DECISION(kWholeNode,
           "appends {} bytes from offset {} of answer {} to the {} bytes that it has of answer {}",
           piece.bytes.size(), piece.offset, piece.answer, fetch.got.size(), fetch.answer);
  StopAsking(fetch);
  fetch.got += piece.bytes;
  if (fetch.got.size() < fetch.total) return AskSome();
  absl::StatusOr<std::vector<model::Reply>> replies = model::DecodeReplies(fetch.got);
  if (!replies.ok()) return End(number, std::nullopt);
  End(number, Result{Outcome::kOk, *std::move(replies), fetch.version, {}});
}

void Fetches::AskSome() {
  for (auto& [number, fetch] : fetches_) {
    if (fetch.asked > 0) continue;
    const uint64_t bytes = std::min<uint64_t>(fetch.total - fetch.got.size(), kAnswerPieceBytesMax);
    const uint64_t asked = asked_[fetch.from];
    if (asked > 0 && asked + bytes > THRESHOLD(kFetchedBytes, kAskedBytesMax)) continue;
    asked_[fetch.from] += fetch.asked = bytes;
    Ask(number);
  }
}

void Fetches::Ask(uint64_t number) {
  Fetch& fetch = fetches_.at(number);
  if (fetch.tries++ == kTriesMax) {
    DECISION(kWholeNode, "gives up fetching answer {}: node {} is silent", fetch.answer,
             fetch.from);
    return End(number, std::nullopt);
  }
  Send(number, fetch, fetch.got.size());
  fetch.timer = executor_->After(piece_timeout_ + TimeToCarry(asked_[fetch.from]),
                                 [this, number] { Ask(number); });
}

void Fetches::StopAsking(Fetch& fetch) {
  CHECK_LE(fetch.asked, asked_[fetch.from]);
  executor_->Cancel(std::exchange(fetch.timer, {}));
  asked_[fetch.from] -= std::exchange(fetch.asked, 0);
  fetch.tries = 0;
}

void Fetches::Send(uint64_t number, const Fetch& fetch, uint64_t offset) {
  ForwardQuery query;
  query.round = fetch.round;
  query.request.forward_id = number;
  query.fetch = {fetch.answer, offset};
  network_->Send(fetch.from, std::make_shared<const Message>(std::move(query)));
}

void Fetches::OnBreak(NodeId node) {
  std::vector<uint64_t> cut_off;  // collected first, because callbacks may start new requests
  for (const auto& [number, fetch] : fetches_) {
    if (fetch.from == node) cut_off.push_back(number);
  }
  for (const uint64_t number : cut_off) {
    if (Has(number)) End(number, std::nullopt);
  }
}

void Fetches::Cancel(uint64_t number) {
  auto fetch = fetches_.extract(number);
  if (fetch.empty()) return;
  StopAsking(fetch.mapped());
  Send(number, fetch.mapped(), ForwardQuery::Fetch::kNoMore);
  AskSome();
}

void Fetches::End(uint64_t number, std::optional<Result> result) {
  SOMETIMES_IF(!result.has_value(), kFetchFailed);
  Cancel(number);
  ended_(number, std::move(result));
}

}  // namespace paxosstore
