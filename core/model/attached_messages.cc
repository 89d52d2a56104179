#include "core/model/attached_messages.h"

#include <span>
#include <utility>

#include "core/base/check.h"

namespace paxosstore::model {
namespace {

bool IsEnvelope(const Reply& reply) {
  return reply.kind == Reply::Kind::kArray && reply.integer != 0 && !reply.items.empty();
}

}  // namespace

void AttachMessages(AttachedMessages attached, Reply& reply) {
  CHECK(attached.submission != 0);
  if (!IsEnvelope(reply)) {
    Reply real = std::exchange(reply, Reply::Array({}));
    reply.integer = static_cast<int64_t>(attached.submission);
    reply.items.push_back(std::move(real));
  }
  for (ChannelMessage& message : attached.messages) {
    std::vector<Reply>& parts = reply.items.emplace_back(Reply::Array({})).items;
    parts.push_back(Reply::Integer(message.sharded ? 1 : 0));
    parts.push_back(Reply::Bulk(std::move(message.channel)));
    parts.push_back(Reply::Bulk(std::move(message.text)));
  }
}

AttachedMessages DetachMessages(Reply& reply) {
  if (!IsEnvelope(reply)) return {};
  AttachedMessages attached{SubmissionOf(reply), {}};
  std::vector<Reply> items = std::move(reply.items);
  reply = std::move(items[0]);
  for (Reply& item : std::span(items).subspan(1)) {
    std::vector<Reply>& parts = item.items;
    if (parts.size() != 3) continue;  // The envelope may come from the network.
    attached.messages.push_back(
        {parts[0].integer != 0, std::move(parts[1].text), std::move(parts[2].text)});
  }
  return attached;
}

uint64_t SubmissionOf(const Reply& reply) {
  return IsEnvelope(reply) ? static_cast<uint64_t>(reply.integer) : 0;
}

bool HasMessages(const Reply& reply) { return IsEnvelope(reply) && reply.items.size() > 1; }

}  // namespace paxosstore::model
