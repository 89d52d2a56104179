// XINFO: reports on a stream, its groups and their consumers.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/streams/stream_group.h"
#include "core/model/streams/stream_reply.h"

namespace paxosstore::model {
namespace {

Reply IntegerOrNull(std::optional<uint64_t> number) {
  return number.has_value() ? Reply::Integer(static_cast<int64_t>(*number)) : Reply::Null();
}

// Redis keeps up to a hundred entries in each leaf of a tree. Some clients expect the statistics of
// that tree.
constexpr uint64_t kEntriesOfLeaf = 100;

// Returns the fields with which both forms of XINFO STREAM begin.
std::vector<Reply> InfoOfHead(const Stream& stream) {
  const StreamHead& head = stream.head();
  const uint64_t leaves = (head.length + kEntriesOfLeaf - 1) / kEntriesOfLeaf;
  return {Reply::Bulk("length"),
          Reply::Integer(static_cast<int64_t>(head.length)),
          Reply::Bulk("radix-tree-keys"),
          Reply::Integer(static_cast<int64_t>(leaves)),
          Reply::Bulk("radix-tree-nodes"),
          Reply::Integer(static_cast<int64_t>(leaves + 1)),
          Reply::Bulk("last-generated-id"),
          Reply::Bulk(ToString(head.last)),
          Reply::Bulk("max-deleted-entry-id"),
          Reply::Bulk(ToString(head.greatest_deleted)),
          Reply::Bulk("entries-added"),
          Reply::Integer(static_cast<int64_t>(head.added)),
          Reply::Bulk("recorded-first-entry-id"),
          Reply::Bulk(ToString(stream.First().value_or(StreamId())))};
}

Reply InfoOfStream(const Stream& stream) {
  std::vector<Reply> first = StreamEntries(stream, {}, kStreamIdMax, 1);
  std::vector<Reply> last = StreamEntries(stream, {}, kStreamIdMax, 1, /*reverse=*/true);
  std::vector<Reply> info = InfoOfHead(stream);
  info.push_back(Reply::Bulk("groups"));
  info.push_back(Reply::Integer(static_cast<int64_t>(stream.head().groups)));
  info.push_back(Reply::Bulk("first-entry"));
  info.push_back(first.empty() ? Reply::Null() : std::move(first[0]));
  info.push_back(Reply::Bulk("last-entry"));
  info.push_back(last.empty() ? Reply::Null() : std::move(last[0]));
  return Reply::Map(std::move(info));
}

// Both overloads return up to `count` pending entries, or all if `count` is 0.
Reply PendingOf(const StreamGroup& group, const std::string& consumer, uint64_t count) {
  std::vector<Reply> pending;
  group.ScanPendingOf(consumer, {}, [&](StreamId id) {
    const Delivery delivery = group.FindPending(id).value_or(Delivery());
    pending.push_back(Reply::Array({Reply::Bulk(ToString(id)), Reply::Integer(delivery.at_ms),
                                    Reply::Integer(static_cast<int64_t>(delivery.times))}));
    return pending.size() != count;
  });
  return Reply::Array(std::move(pending));
}

Reply PendingOf(const StreamGroup& group, uint64_t count) {
  std::vector<Reply> pending;
  group.ScanPending({}, kStreamIdMax, [&](StreamId id, const Delivery& delivery) {
    pending.push_back(Reply::Array({Reply::Bulk(ToString(id)), Reply::Bulk(delivery.consumer),
                                    Reply::Integer(delivery.at_ms),
                                    Reply::Integer(static_cast<int64_t>(delivery.times))}));
    return pending.size() != count;
  });
  return Reply::Array(std::move(pending));
}

Reply AllOfGroup(Stream& stream, std::string name, uint64_t count) {
  const StreamGroup group(stream, name);
  const GroupHead& head = group.head();
  std::vector<std::pair<std::string, Consumer>> found;
  group.ScanConsumers([&](std::string_view consumer, const Consumer& about) {
    found.emplace_back(consumer, about);
    return true;
  });
  std::vector<Reply> consumers;
  for (const auto& [consumer, about] : found) {
    consumers.push_back(
        Reply::Map({Reply::Bulk("name"), Reply::Bulk(consumer), Reply::Bulk("seen-time"),
                    Reply::Integer(about.seen_ms), Reply::Bulk("pel-count"),
                    Reply::Integer(static_cast<int64_t>(about.pending)), Reply::Bulk("pending"),
                    PendingOf(group, consumer, count)}));
  }
  return Reply::Map({Reply::Bulk("name"), Reply::Bulk(std::move(name)),
                     Reply::Bulk("last-delivered-id"), Reply::Bulk(ToString(head.last)),
                     Reply::Bulk("entries-read"), IntegerOrNull(head.entries_read),
                     Reply::Bulk("lag"), IntegerOrNull(LagOf(stream, head)),
                     Reply::Bulk("pel-count"), Reply::Integer(static_cast<int64_t>(head.pending)),
                     Reply::Bulk("pending"), PendingOf(group, count), Reply::Bulk("consumers"),
                     Reply::Array(std::move(consumers))});
}

// Returns the reply of XINFO STREAM FULL. Each list of entries is limited to `count`, unless that
// is 0.
Reply AllOfStream(Stream& stream, uint64_t count) {
  std::vector<Reply> info = InfoOfHead(stream);
  info.push_back(Reply::Bulk("entries"));
  info.push_back(Reply::Array(StreamEntries(stream, {}, kStreamIdMax, count)));
  std::vector<Reply> groups;
  for (std::string& name : GroupsOf(stream)) {
    groups.push_back(AllOfGroup(stream, std::move(name), count));
  }
  info.push_back(Reply::Bulk("groups"));
  info.push_back(Reply::Array(std::move(groups)));
  return Reply::Map(std::move(info));
}

Reply InfoOfGroups(Stream& stream) {
  std::vector<Reply> groups;
  for (std::string& name : GroupsOf(stream)) {
    const GroupHead head = StreamGroup(stream, name).head();
    groups.push_back(
        Reply::Map({Reply::Bulk("name"), Reply::Bulk(std::move(name)), Reply::Bulk("consumers"),
                    Reply::Integer(static_cast<int64_t>(head.consumers)), Reply::Bulk("pending"),
                    Reply::Integer(static_cast<int64_t>(head.pending)),
                    Reply::Bulk("last-delivered-id"), Reply::Bulk(ToString(head.last)),
                    Reply::Bulk("entries-read"), IntegerOrNull(head.entries_read),
                    Reply::Bulk("lag"), IntegerOrNull(LagOf(stream, head))}));
  }
  return Reply::Array(std::move(groups));
}

Reply InfoOfConsumers(const StreamGroup& group, int64_t now_ms) {
  std::vector<Reply> consumers;
  group.ScanConsumers([&](std::string_view name, const Consumer& consumer) {
    consumers.push_back(
        Reply::Map({Reply::Bulk("name"), Reply::Bulk(std::string(name)), Reply::Bulk("pending"),
                    Reply::Integer(static_cast<int64_t>(consumer.pending)), Reply::Bulk("idle"),
                    Reply::Integer(std::max<int64_t>(now_ms - consumer.seen_ms, 0))}));
    return true;
  });
  return Reply::Array(std::move(consumers));
}

Reply EvaluateXinfo(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  const bool of_consumers = EqualsIgnoreCase(args[0], "consumers");
  const bool of_groups = EqualsIgnoreCase(args[0], "groups");
  if (!of_consumers && !of_groups && !EqualsIgnoreCase(args[0], "stream")) {
    return Reply::Error("ERR unknown subcommand '" + Quotable(args[0]) + "'. Try XINFO HELP.");
  }
  const bool full = !of_consumers && !of_groups && args.size() > 2;
  if (!full && args.size() != (of_consumers ? 3 : 2)) return SyntaxError();
  const bool has_count = args.size() == 5 && EqualsIgnoreCase(args[3], "count");
  if (full && (!EqualsIgnoreCase(args[2], "full") || (args.size() != 3 && !has_count))) {
    return Reply::Error(
        "ERR unknown subcommand or wrong number of arguments for 'stream'. Try XINFO HELP.");
  }
  constexpr int64_t kUsualCount = 10;
  const std::optional<int64_t> count = has_count ? ParseInt64(args[4]) : kUsualCount;
  if (!count.has_value()) return NotAnIntegerError();
  Stream stream(keys, args[1]);
  if (stream.wrong_type()) return WrongTypeError();
  if (!stream.exists()) return NoSuchKeyError();
  if (of_groups) return InfoOfGroups(stream);
  if (full) return AllOfStream(stream, *count < 0 ? kUsualCount : static_cast<uint64_t>(*count));
  if (!of_consumers) return InfoOfStream(stream);
  const StreamGroup group(stream, args[2]);
  if (!group.exists()) return NoSuchGroupError(args[1], args[2]);
  return InfoOfConsumers(group, keys.now_ms().value_or(0));
}

}  // namespace

std::span<const CommandSpec> StreamInfos() {
  static constexpr CommandSpec kRows[] = {
      {"xinfo", -3, kRead, 2, 2, 1, CommandGroup::kStream, "5.0.0",
       "Describes a stream, its groups, or the consumers of a group", EvaluateXinfo, 0,
       "There is no radix tree: its figures are what it would be with full leaves. If all deleted "
       "entries precede the first one, a group that is behind them lags by the length of the "
       "stream; Redis 7.0 may report more",
       "CONSUMERS <key> <group>\n    The consumers of a group.\n"
       "GROUPS <key>\n    The groups of a stream.\n"
       "STREAM <key> [FULL [COUNT <count>]]\n    The stream itself; with all groups and entries."},
  };
  return kRows;
}

}  // namespace paxosstore::model
