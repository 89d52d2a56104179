#include "sim/store/oracles/requests_end.h"

#include <string>
#include <utility>
#include <variant>

namespace paxosstore::sim {

bool AsksForNextPiece(const Message& message) {
  const auto* const query = std::get_if<ForwardQuery>(&message.body);
  return query != nullptr && query->fetch.has_value() && query->fetch->offset != 0 &&
         query->fetch->offset != ForwardQuery::Fetch::kNoMore;
}

std::string RequestInWords(const RequestId& id, const std::string& object) {
  const std::string name = id.client == ClientId()
                               ? "a request"
                               : "c" + ToString(id.client) + "#" + std::to_string(id.sequence);
  return object.empty() ? name : name + " for " + object;
}

uint64_t RequestsEnd::Begin(Instant now, std::string object, RequestId id) {
  entries_.push_back({now, allowance_, std::move(object), id});
  ++open_;
  return first_ + entries_.size() - 1;
}

void RequestsEnd::End(uint64_t ticket) {
  if (ticket < first_ || entries_[ticket - first_].ended) {
    judge_->Fail(
        kName, "node " + ToString(node_) + " answered a request twice" +
                   ExpectedAndSeen("one answer", "a second one to request number " +
                                                     std::to_string(ticket) + " of this process"));
    return;
  }
  entries_[ticket - first_].ended = true;
  --open_;
  while (!entries_.empty() && entries_.front().ended) {
    entries_.pop_front();
    ++first_;
  }
}

void RequestsEnd::OnSend(const Message& message, Instant now) {
  const auto* const query = std::get_if<ForwardQuery>(&message.body);
  if (query != nullptr && !query->request.object.empty()) forwarded_.insert(query->request.object);
  if (AsksForNextPiece(message)) last_piece_ = {now, allowance_};
}

void RequestsEnd::Check(Instant now) {
  const auto is_overdue = [&](const Entry& since) {
    return now - since.begun - (allowance_ - since.allowance) > bound_;
  };
  for (const Entry& entry : entries_) {
    if (!is_overdue(entry)) return;
    if (entry.ended || (forwarded_.contains(entry.object) && !is_overdue(last_piece_))) continue;
    return judge_->Fail(
        kName, "node " + ToString(node_) + " has not answered a request of " +
                   ToString(entry.begun) + " yet" +
                   ExpectedAndSeen("an answer within " + ToString(bound_),
                                   "none to " + RequestInWords(entry.id, entry.object) + " after " +
                                       ToString(now - entry.begun)));
  }
}

}  // namespace paxosstore::sim
