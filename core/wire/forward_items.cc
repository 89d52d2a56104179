#include "core/wire/forward_items.h"

#include <utility>
#include <variant>

#include "core/base/codec.h"
#include "core/model/command_table.h"

namespace paxosstore {
namespace {

// An item begins with these flags. An answer has none of them.
enum ItemFlag : uint64_t {
  kItemIsQuery = 1,
  kItemIsFirst = 2,
  kItemHasTicket = 4,
  kItemIsDelegated = 8,
  kAllItemFlags = 15,
};

constexpr uint64_t FlagIf(bool is_set, uint64_t flag) { return is_set ? flag : 0; }

bool AppendItem(const ForwardQuery& query, size_t bytes_max, std::string& bundle) {
  const Request& request = query.request;
  if (query.newer_than.has_value() || query.fetch.has_value() || request.commands.empty() ||
      !request.unchanged.empty() || request.waiter != 0 || request.restores)
    return false;
  size_t bytes = request.object.size() + BytesOf(request) + 11 * kVarintBytesMax;
  for (const model::Command& command : request.commands)
    bytes += command.spec->name.size() + (4 + command.args.size()) * kVarintBytesMax;
  if (bytes > bytes_max) return false;
  Encoder out(&bundle, bytes);
  out.Varint(kItemIsQuery | FlagIf(request.id.first, kItemIsFirst) |
             FlagIf(query.ticket.has_value(), kItemHasTicket) |
             FlagIf(request.delegated, kItemIsDelegated));
  out.Varint(query.round);
  out.Varint(request.forward_id);
  out.Bytes(request.object);
  out.Varint(request.id.client.value());
  out.Varint(request.id.sequence);
  out.Varint(request.id.since.value());
  out.Varint(request.id.token);
  if (query.ticket.has_value()) {
    out.Varint(query.ticket->session);
    out.Varint(query.ticket->serial);
  }
  out.Varint(request.commands.size());
  for (const model::Command& command : request.commands) {
    out.Varint(1 + command.args.size());
    out.Bytes(command.spec->name);
    for (const std::string& arg : command.args) out.Bytes(arg);
    out.Varint(command.submission);
    out.Varint(command.has_blocked);
  }
  return true;
}

bool AppendItem(const ForwardReply& reply, size_t bytes_max, std::string& bundle) {
  const Result& result = reply.result;
  if (result.outcome != Outcome::kOk || !result.reason.empty() || result.for_good ||
      reply.at_work || reply.piece.has_value() || reply.ticket.has_value())
    return false;
  // This estimate keeps a long answer from being encoded twice.
  uint64_t estimate = 0;
  for (const model::Reply& each : result.replies) estimate += BytesOf(each);
  if (estimate > bytes_max) return false;
  const std::string replies = model::EncodeReplies(result.replies);
  const size_t bytes = replies.size() + 5 * kVarintBytesMax;
  if (bytes > bytes_max) return false;
  Encoder out(&bundle, bytes);
  out.Varint(0);
  out.Varint(reply.round);
  out.Varint(result.version.value());
  out.Varint(result.token);
  out.Bytes(replies);
  return true;
}

bool DecodeItemCommand(Decoder& in, Request& request) {
  const uint64_t count = in.Varint();
  if (count == 0 || count > in.rest().size()) return false;
  std::vector<std::string> words;
  words.reserve(count);
  while (words.size() < count) words.emplace_back(in.Bytes());
  auto parsed = model::ParseForwarded(std::move(words));
  auto* const command = std::get_if<model::Command>(&parsed);
  if (command == nullptr) return false;
  command->submission = in.Varint();
  command->has_blocked = in.Varint() != 0;
  request.commands.push_back(std::move(*command));
  return true;
}

bool DecodeItem(Decoder& in, uint64_t flags, ForwardQuery& query) {
  if ((flags & kItemIsQuery) == 0 || flags > kAllItemFlags) return false;
  Request& request = query.request;
  query.round = in.Varint();
  request.forward_id = in.Varint();
  request.object = in.Bytes();
  request.id = {ClientId(in.Varint()), in.Varint(), EntryId(in.Varint()),
                (flags & kItemIsFirst) != 0, in.Varint()};
  request.delegated = (flags & kItemIsDelegated) != 0;
  if ((flags & kItemHasTicket) != 0) query.ticket = {in.Varint(), in.Varint()};
  for (uint64_t count = in.Varint(); count > 0; --count) {
    if (!DecodeItemCommand(in, request)) return false;
  }
  return !request.commands.empty();
}

bool DecodeItem(Decoder& in, ForwardReply& reply) {
  reply.round = in.Varint();
  reply.result.outcome = Outcome::kOk;
  reply.result.version = EntryId(in.Varint());
  reply.result.token = in.Varint();
  auto replies = model::DecodeReplies(in.Bytes());
  if (!replies.ok()) return false;
  reply.result.replies = *std::move(replies);
  return true;
}

}  // namespace

bool AppendForwardItem(const Message& message, size_t bytes_max, std::string& bundle) {
  if (message.generation != Generation() || message.configuration != ConfigurationId() ||
      !message.excluded.empty())
    return false;
  if (const auto* query = std::get_if<ForwardQuery>(&message.body))
    return AppendItem(*query, bytes_max, bundle);
  const auto* reply = std::get_if<ForwardReply>(&message.body);
  return reply != nullptr && AppendItem(*reply, bytes_max, bundle);
}

bool DecodeForwardItems(std::string_view bundle,
                        std::vector<std::shared_ptr<const Message>>& messages) {
  for (Decoder in(bundle); !in.Finished();) {
    const uint64_t flags = in.Varint();
    auto message = flags == 0 ? std::make_shared<Message>(std::in_place_type<ForwardReply>)
                              : std::make_shared<Message>(std::in_place_type<ForwardQuery>);
    const bool is_valid = flags == 0 ? DecodeItem(in, std::get<ForwardReply>(message->body))
                                     : DecodeItem(in, flags, std::get<ForwardQuery>(message->body));
    if (!is_valid || !in.ok()) return false;
    messages.push_back(std::move(message));
  }
  return !bundle.empty();
}

}  // namespace paxosstore
