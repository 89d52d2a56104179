#include "net/client/resp_client.h"

#include <hiredis/hiredis.h>

#include <utility>

#include "net/resp/request_writer.h"

namespace paxosstore::net {
namespace {

using model::Reply;

Reply FromHiredis(const redisReply& from) {
  if (from.type == REDIS_REPLY_NIL) return Reply::Null();
  if (from.type == REDIS_REPLY_INTEGER) return Reply::Integer(from.integer);
  if (from.type == REDIS_REPLY_STATUS) return Reply::Simple({from.str, from.len});
  if (from.type == REDIS_REPLY_ERROR) return Reply::Error({from.str, from.len});
  if (from.type == REDIS_REPLY_STRING) return Reply::Bulk({from.str, from.len});
  std::vector<Reply> items;
  for (size_t i = 0; i < from.elements; ++i) items.push_back(FromHiredis(*from.element[i]));
  return Reply::Array(std::move(items));
}

}  // namespace

RespClient::RespClient(System& system, const std::string& host, uint16_t port, Duration timeout,
                       Version version)
    : timeout_(timeout),
      stream_(system, host, port, timeout),
      hiredis_(version == Version::kResp2 ? redisReaderCreate() : nullptr, redisReaderFree) {}

std::optional<std::vector<Reply>> RespClient::Exchange(const std::vector<Words>& requests) {
  std::string bytes;
  for (const Words& request : requests) AppendRequest(request, bytes);
  if (!SendRaw(bytes)) return std::nullopt;
  std::vector<Reply> replies;
  while (replies.size() < requests.size()) {
    std::optional<Reply> reply = ReadBeforeDeadline();
    if (!reply.has_value()) return std::nullopt;
    replies.push_back(*std::move(reply));
  }
  return replies;
}

Reply RespClient::Call(const Words& request) {
  std::optional<std::vector<Reply>> replies = Exchange({request});
  return replies.has_value() ? std::move(replies->front()) : Reply::Error(error());
}

bool RespClient::Send(const Words& request) {
  std::string bytes;
  AppendRequest(request, bytes);
  return SendRaw(bytes);
}

bool RespClient::SendRaw(std::string_view bytes) {
  stream_.ExpireAfter(timeout_);
  return stream_.Send(bytes);
}

std::optional<Reply> RespClient::Read() {
  stream_.ExpireAfter(timeout_);
  return ReadBeforeDeadline();
}

std::optional<Reply> RespClient::ReadBeforeDeadline() {
  for (;;) {
    std::optional<Reply> reply = hiredis_ != nullptr ? ParseResp2() : ParseResp3();
    if (reply.has_value() || !ok() || !stream_.Receive(&input_)) return reply;
  }
}

std::optional<Reply> RespClient::ParseResp2() {
  redisReaderFeed(hiredis_.get(), input_.data(), input_.size());
  input_.clear();
  void* parsed = nullptr;
  if (redisReaderGetReply(hiredis_.get(), &parsed) != REDIS_OK) malformed_ = hiredis_->errstr;
  if (parsed == nullptr) return std::nullopt;
  Reply reply = FromHiredis(*static_cast<redisReply*>(parsed));
  freeReplyObject(parsed);
  return reply;
}

std::optional<Reply> RespClient::ParseResp3() {
  std::string_view rest = input_;
  Reply reply;
  const ParseStatus status = resp3_.Next(rest, reply);
  input_.erase(0, input_.size() - rest.size());
  if (status == ParseStatus::kError) malformed_ = resp3_.error();
  if (status != ParseStatus::kDone) return std::nullopt;
  return reply;
}

}  // namespace paxosstore::net
