// The commands that describe streams and their consumer groups: XPENDING and XINFO.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/store/model/reference/streams.h"

namespace paxosstore::sim::reference {
namespace {

using Group = StreamValue::Group;

Reply TimeReply(TimeRange time) { return Between(time.min, time.max); }

int64_t PendingCount(const Group& group, const std::string& consumer) {
  return std::ranges::count_if(group.pending,
                               [&](const auto& one) { return one.second.consumer == consumer; });
}

Reply PendingSummary(Call& call) {
  const Group* const group = FindGroup(call, 0);
  if (group == nullptr || group->pending.empty()) {
    return Reply::Array({Count(0), Reply::Null(), Reply::Null(), Reply::NullArray()});
  }
  std::vector<Reply> consumers;
  for (const auto& [consumer, seen] : group->consumers) {
    const int64_t count = PendingCount(*group, consumer);
    if (count > 0)
      consumers.push_back(Reply::Array(AsBulks(List{consumer, std::to_string(count)})));
  }
  return Reply::Array({Count(group->pending.size()), IdReply(group->pending.begin()->first),
                       IdReply(group->pending.rbegin()->first),
                       Reply::Array(std::move(consumers))});
}

Reply Xpending(Call& call) {
  if (call.size() == 2) return PendingSummary(call);
  size_t at = 2;
  const int64_t idle_min = call.Take(&at, "idle") ? call.Integer(at++) : 0;
  const Id first = ParseBound(call, call[at++], /*is_end=*/false);
  const Id last = ParseBound(call, call[at++], /*is_end=*/true);
  const int64_t count = call.Integer(at++);
  call.Require(call.size() <= at + 1);
  const Group* const group = FindGroup(call, 0);
  if (group == nullptr) return *call.error();
  const Reply seen = call.seen() == nullptr ? Reply::Null() : *call.seen();
  std::vector<Reply> items;
  for (const auto& [id, delivery] : group->pending) {
    if (id < first || id > last || (at < call.size() && delivery.consumer != call[at])) continue;
    if (std::ssize(items) >= count || !IsIdle(call, id, delivery.at, idle_min, &seen)) continue;
    const TimeRange idle = IdleSince(call, delivery.at);
    items.push_back(
        Reply::Array({IdReply(id), Reply::Bulk(delivery.consumer),
                      Between(std::max(idle.min, idle_min), idle.max), Count(delivery.count)}));
  }
  return Reply::Array(std::move(items));
}

// Lists up to `count` pending entries (all for 0) of `consumer`, or of all consumers if it is null.
Reply PendingList(const Group& group, const std::string* consumer, int64_t count) {
  std::vector<Reply> items;
  for (const auto& [id, delivery] : group.pending) {
    if (consumer != nullptr && delivery.consumer != *consumer) continue;
    std::vector<Reply> item = {IdReply(id), TimeReply(delivery.at), Count(delivery.count)};
    if (consumer == nullptr) item.insert(item.begin() + 1, Reply::Bulk(delivery.consumer));
    items.push_back(Reply::Array(std::move(item)));
    if (std::ssize(items) == count) break;
  }
  return Reply::Array(std::move(items));
}

Reply WithPosition(const StreamValue& stream, const Group& group, Reply map) {
  const std::optional<uint64_t> read = EntriesRead(stream, group, 0);
  return MapOf({{"last-delivered-id", IdReply(group.delivered)},
                {"entries-read", group.entries_read ? Count(*group.entries_read) : Reply::Null()},
                {"lag", read ? Count(stream.added - *read) : Reply::Null()}},
               std::move(map));
}

Reply GroupsInFull(const StreamValue& stream, int64_t count) {
  std::vector<Reply> groups;
  for (const auto& [name, group] : stream.groups) {
    std::vector<Reply> consumers;
    for (const auto& [consumer, seen] : group.consumers) {
      consumers.push_back(MapOf({{"name", Reply::Bulk(consumer)},
                                 {"seen-time", TimeReply(seen)},
                                 {"pel-count", Reply::Integer(PendingCount(group, consumer))},
                                 {"pending", PendingList(group, &consumer, count)}}));
    }
    groups.push_back(MapOf({{"pel-count", Count(group.pending.size())},
                            {"pending", PendingList(group, nullptr, count)},
                            {"consumers", Reply::Array(consumers)}},
                           WithPosition(stream, group, MapOf({{"name", Reply::Bulk(name)}}))));
  }
  return Reply::Array(std::move(groups));
}

Reply DescribeStream(Call& call, const StreamValue& stream) {
  size_t at = 2;
  const bool full = call.Take(&at, "full");
  int64_t count = full && call.Take(&at, "count") ? call.Integer(at++) : -1;
  if (count < 0) count = 10;
  call.Require(at == call.size());
  const std::vector<Id> ids = IdsAfter(stream, Id(), 0);
  const int64_t length = std::ssize(ids);
  const Reply head = MapOf({{"length", Count(ids.size())},
                            {"radix-tree-keys", Between((length + 99) / 100, length)},
                            {"radix-tree-nodes", Between(1, INT64_MAX)},
                            {"last-generated-id", IdReply(stream.last)},
                            {"max-deleted-entry-id", IdReply(stream.deleted)},
                            {"entries-added", Count(stream.added)},
                            {"recorded-first-entry-id", IdReply(ids.empty() ? Id() : ids[0])}});
  if (full) {
    return MapOf({{"entries", EntriesReply(stream, IdsAfter(stream, Id(), count))},
                  {"groups", GroupsInFull(stream, count)}},
                 head);
  }
  const std::vector<Reply> ends =
      ids.empty() ? std::vector<Reply>(2) : EntriesReply(stream, {ids.front(), ids.back()}).items;
  return MapOf(
      {{"groups", Count(stream.groups.size())}, {"first-entry", ends[0]}, {"last-entry", ends[1]}},
      head);
}

Reply Xinfo(Call& call) {
  const std::string_view what = call.Keyword(0, {"stream", "groups", "consumers"});
  if (call.Find(call[1]) == nullptr) call.Fail("ERR no such key");
  const StreamValue& stream = call.Get<StreamValue>(call[1]);
  if (what == "stream") return DescribeStream(call, stream);
  call.Require(call.size() == (what == "groups" ? 2 : 3));
  std::vector<Reply> items;
  if (what == "groups") {
    for (const auto& [name, group] : stream.groups) {
      items.push_back(WithPosition(stream, group,
                                   MapOf({{"name", Reply::Bulk(name)},
                                          {"consumers", Count(group.consumers.size())},
                                          {"pending", Count(group.pending.size())}})));
    }
  } else if (const Group* const group = FindGroup(call, 1)) {
    for (const auto& [name, seen] : group->consumers) {
      items.push_back(MapOf({{"name", Reply::Bulk(name)},
                             {"pending", Reply::Integer(PendingCount(*group, name))},
                             {"idle", TimeReply(IdleSince(call, seen))}}));
    }
  }
  return Reply::Array(std::move(items));
}

}  // namespace

std::span<const CommandRow> StreamInfoCommands() {
  static constexpr CommandRow kRows[] = {
      {"xpending", kReads, 2, CommandRow::kAny, Xpending},
      {"xinfo", kReads, 2, CommandRow::kAny, Xinfo},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
