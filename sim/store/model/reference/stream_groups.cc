// The commands that change the consumer groups of streams.
#include <algorithm>
#include <string>
#include <vector>

#include "sim/store/model/reference/streams.h"

namespace paxosstore::sim::reference {
namespace {

using Group = StreamValue::Group;

// Returns the time of a command that has called NeedTime.
TimeRange NowOf(Call& call) {
  const TimeBounds& time = call.execution().time;
  return {std::max<int64_t>(time.now_min, 0), std::max<int64_t>(time.now_max, 0)};
}

// Returns the time of a command that does not need it, and takes 0 if it is unknown.
TimeRange NowOrZero(Call& call) {
  return {call.execution().time.may_be_unknown ? 0 : NowOf(call).min, NowOf(call).max};
}

std::string NoGroupText(const std::string& key, const std::string& group) {
  return "NOGROUP No such key " + Quoted(key) + " or consumer group " + Quoted(group);
}

Group& EditGroup(Call& call, size_t at) {
  FindGroup(call, at);
  return call.Edit<StreamValue>(call[at]).groups[call[at + 1]];
}

void NeedStream(Call& call) {
  if (call.Find(call[1]) != nullptr) return;
  call.Fail(
      "ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you may want to "
      "use the MKSTREAM option to create an empty stream automatically.");
}

// Implements XGROUP CREATE and XGROUP SETID.
Reply PositionGroup(Call& call, bool creates) {
  const CallOptions options(call, 4, {{"mkstream"}, {"entriesread", 1}});
  call.Require(creates || !options.Has("mkstream"));
  const int64_t read = options.Integer("entriesread", -1, -1);
  const StreamValue& stream = call.Get<StreamValue>(call[1]);
  const std::string& text = call[3];
  const Id start = text == "$"                        ? stream.last
                   : creates || text.starts_with('(') ? ParseId(call, text)
                                                      : ParseBound(call, text, /*is_end=*/false);
  if (!options.Has("mkstream")) NeedStream(call);
  if (creates && !call.Edit<StreamValue>(call[1]).groups.try_emplace(call[2]).second) {
    return call.Fail("BUSYGROUP Consumer Group name already exists");
  }
  Group& group = EditGroup(call, 1);
  group.delivered = start;
  group.entries_read = read < 0 ? std::nullopt : std::optional<uint64_t>(read);
  return Reply::Ok();
}

Reply Xgroup(Call& call) {
  const std::string_view verb =
      call.Keyword(0, {"create", "setid", "destroy", "createconsumer", "delconsumer", "setseen"});
  if (verb == "create" || verb == "setid") return PositionGroup(call, verb == "create");
  call.Require(call.size() == (verb == "destroy" ? 3 : verb == "setseen" ? 5 : 4));
  if (verb == "setseen") {
    const int64_t ms = call.Integer(4, 0);
    if (!call.Get<StreamValue>(call[1]).groups.contains(call[2]))
      return call.Fail(NoGroupText(call[1], call[2]));
    EditGroup(call, 1).consumers[call[3]] = {ms, ms};
    return Reply::Ok();
  }
  NeedStream(call);
  if (verb == "destroy") return Count(call.Edit<StreamValue>(call[1]).groups.erase(call[2]));
  Group& group = EditGroup(call, 1);
  if (verb == "createconsumer")
    return Count(group.consumers.emplace(call[3], NowOrZero(call)).second ? 1 : 0);
  group.consumers.erase(call[3]);
  return Count(std::erase_if(group.pending,
                             [&](const auto& one) { return one.second.consumer == call[3]; }));
}

// The id ">" delivers new entries. Any other id repeats what is pending for the consumer.
std::vector<Id> Deliver(Call& call, const CallOptions& options, StreamValue& stream,
                        const std::string& from) {
  Group& group = stream.groups.at(call[options.At("group")]);
  const std::string& consumer = call[options.At("group") + 1];
  const int64_t count = options.Integer("count", 0);
  const TimeRange now = NowOf(call);
  std::vector<Id> ids;
  if (from == ">") {
    ids = IdsAfter(stream, group.delivered, count);
    for (const Id& id : ids) {
      group.delivered = id;
      group.entries_read = EntriesRead(stream, group, 1);
      if (!options.Has("noack")) group.pending[id] = {consumer, now};
    }
  } else {
    group.consumers.emplace(consumer, now);
    const Id after = ParseId(call, from);
    for (auto& [id, delivery] : group.pending) {
      if (delivery.consumer != consumer || id <= after || (count > 0 && std::ssize(ids) == count))
        continue;
      ids.push_back(id);
      if (stream.entries.contains(id)) delivery = {consumer, now, delivery.count + 1};
    }
  }
  if (!ids.empty()) group.consumers[consumer] = now;
  return ids;
}

Reply Xreadgroup(Call& call) {
  size_t at = 0;
  const CallOptions options(call, &at, {{"group", 2}, {"count", 1}, {"block", 1}, {"noack"}});
  call.Require(options.Has("group"));
  options.Integer("count", 0);
  const bool waits = options.Integer("block", -1, 0) >= 0 && call.execution().may_have_waited;
  const auto streams = ParseStreams(call, at);
  for (const auto& [key, id] : streams) call.Require(id == ">" || ToId(id).has_value());
  call.NeedTime();
  if (call.failed()) return *call.error();
  const std::string& group = call[options.At("group")];
  for (const auto& [key, id] : streams) {
    if (call.Get<StreamValue>(key).groups.contains(group)) continue;
    // A client that was already waiting gets another error when its group disappears.
    constexpr char kGone[] =
        "NOGROUP the stream or the consumer group for which this client waited no longer exists";
    const bool waited = waits && call.seen() != nullptr && call.seen()->text == kGone;
    if (waited) call.ClearError();
    return call.Fail(waited ? kGone : NoGroupText(key, group) + " in XREADGROUP with GROUP option");
  }
  std::vector<Reply> items;
  for (const auto& [key, id] : streams) {
    StreamValue& stream = call.Edit<StreamValue>(key);
    const std::vector<Id> ids = Deliver(call, options, stream, id);
    if (!ids.empty() || id != ">")
      items.insert(items.end(), {Reply::Bulk(key), EntriesReply(stream, ids)});
  }
  return items.empty() ? Reply::NullArray() : Reply::Keyed(std::move(items));
}

Reply Xack(Call& call) {
  const bool exists = call.Get<StreamValue>(call[0]).groups.contains(call[1]);
  if (!exists && call.saw_success()) return Count(0);
  std::set<Id> ids;
  for (const std::string& text : call.From(2)) ids.insert(ParseId(call, text));
  if (!exists) return Count(0);
  return Count(std::erase_if(EditGroup(call, 0).pending,
                             [&](const auto& one) { return ids.contains(one.first); }));
}

// Gives the entry `id` to the consumer of XCLAIM or XAUTOCLAIM if it may, and adds it to `claimed`.
// `seen` is the list of claimed entries that the client got, or null.
void ClaimEntry(Call& call, const CallOptions& options, Id id, TimeRange delivered_at,
                const Reply* seen, std::vector<Reply>* claimed) {
  Group& group = EditGroup(call, 0);
  const StreamValue& stream = call.Get<StreamValue>(call[0]);
  if (!stream.entries.contains(id)) {
    group.pending.erase(id);
    return;
  }
  // An id may be given twice, so only the next item of the reply counts.
  Reply next = Reply::Array({});
  if (seen != nullptr && claimed->size() < seen->items.size())
    next.items = {seen->items[claimed->size()]};
  const bool may = group.pending.contains(id)
                       ? IsIdle(call, id, group.pending[id].at, call.Integer(3),
                                seen == nullptr ? nullptr : &next)
                       : options.Has("force");
  if (!may) return;
  StreamValue::Delivery& delivery = group.pending[id];
  const int64_t count = options.Integer("retrycount", -1);
  delivery = {
      call[2], delivered_at,
      count >= 0 ? static_cast<uint64_t>(count) : delivery.count + (options.Has("justid") ? 0 : 1)};
  group.consumers[call[2]] = NowOf(call);
  claimed->push_back(options.Has("justid") ? IdReply(id) : EntriesReply(stream, {id}).items[0]);
}

// The options IDLE and TIME are ignored if they name a time before 1970 or in the future.
TimeRange DeliveryTimeOfClaim(Call& call, const CallOptions& options) {
  const TimeRange now = NowOf(call);
  const int64_t idle = options.Integer("idle", 0), time = options.Integer("time", 0);
  if (options.At("time") > options.At("idle")) {
    return time < 0 ? now : TimeRange{std::min(time, now.min), std::min(time, now.max)};
  }
  if (idle < 0 || idle > now.max) return now;
  return idle > now.min ? TimeRange{0, now.max} : TimeRange{now.min - idle, now.max - idle};
}

Reply Xclaim(Call& call) {
  call.Integer(3);
  std::vector<Id> ids;
  size_t at = 4;
  while (at < call.size() && ToId(call[at]).has_value()) ids.push_back(*ToId(call[at++]));
  const CallOptions options(
      call, at,
      {{"idle", 1}, {"time", 1}, {"retrycount", 1}, {"lastid", 1}, {"force"}, {"justid"}});
  options.Integer("retrycount", 0);
  const TimeRange delivered_at = DeliveryTimeOfClaim(call, options);
  Id last;
  for (const auto& [name, value] : options.all()) {
    if (name == "lastid") last = ParseId(call, call[value]);
  }
  Group& group = EditGroup(call, 0);
  call.NeedTime();
  if (call.failed()) return *call.error();
  group.delivered = std::max(group.delivered, last);
  std::vector<Reply> claimed;
  for (const Id& id : ids) ClaimEntry(call, options, id, delivered_at, call.seen(), &claimed);
  return Reply::Array(std::move(claimed));
}

// The command examines at most ten times COUNT entries, and deleted ones count like claimed ones.
Reply Xautoclaim(Call& call) {
  call.Integer(3);
  const Id start = ParseBound(call, call[4], /*is_end=*/false);
  const CallOptions options(call, 5, {{"count", 1}, {"justid"}});
  const auto count = static_cast<size_t>(options.Integer("count", 100, 1, INT64_MAX / 16));
  const Group& group = EditGroup(call, 0);
  call.NeedTime();
  if (call.failed()) return *call.error();
  const Reply* seen = call.seen();
  if (seen != nullptr && seen->items.size() == 3) seen = &seen->items[1];
  std::vector<Reply> claimed, deleted;
  auto next = group.pending.lower_bound(start);
  for (size_t left = 10 * count;
       left > 0 && next != group.pending.end() && claimed.size() + deleted.size() < count; --left) {
    const Id id = (next++)->first;
    ClaimEntry(call, options, id, NowOf(call), seen, &claimed);
    if (!group.pending.contains(id)) deleted.push_back(IdReply(id));
  }
  return Reply::Array({IdReply(next == group.pending.end() ? Id() : next->first),
                       Reply::Array(claimed), Reply::Array(deleted)});
}

}  // namespace

const StreamValue::Group* FindGroup(Call& call, size_t at) {
  const std::string &key = call[at], &name = call[at + 1];
  const StreamValue& stream = call.Get<StreamValue>(key);
  if (stream.groups.contains(name)) return &stream.groups.at(name);
  call.Fail(at == 0 ? NoGroupText(key, name)
                    : "NOGROUP No such consumer group " + Quoted(name) + " for key name " +
                          Quoted(key));
  return nullptr;
}

std::optional<uint64_t> EntriesRead(const StreamValue& stream, const StreamValue::Group& group,
                                    uint64_t behind) {
  const auto has_gap_from = [&](Id id) {
    return !stream.entries.empty() && stream.deleted != Id() && stream.deleted >= id;
  };
  if (stream.added == 0) return 0;
  const Id at = group.delivered;
  if (group.entries_read.has_value() && !has_gap_from(at)) return *group.entries_read + behind;
  if (at > stream.last) return std::nullopt;
  if (at == stream.last || stream.entries.empty()) return stream.added;
  const Id first = stream.entries.begin()->first;
  if (at > first || has_gap_from(first)) return std::nullopt;
  return stream.added - stream.entries.size() + (at == first ? 1 : 0);
}

TimeRange IdleSince(Call& call, TimeRange then) {
  const TimeRange now = NowOrZero(call);
  return {std::max<int64_t>(now.min - then.max, 0), std::max<int64_t>(now.max - then.min, 0)};
}

bool IsIdle(Call& call, Id id, TimeRange then, int64_t idle_min, const Reply* seen) {
  const TimeRange idle = IdleSince(call, then);
  const bool may_be = idle.max >= idle_min, may_not_be = idle.min < idle_min;
  if (seen == nullptr || may_be != may_not_be) return call.Either(may_be, may_not_be);
  return std::ranges::any_of(seen->items, [wanted = IdReply(id)](const Reply& item) {
    return (item.items.empty() ? item : item.items[0]) == wanted;
  });
}

std::span<const CommandRow> StreamGroupCommands() {
  static constexpr CommandRow kRows[] = {
      {"xgroup", kWrites, 3, CommandRow::kAny, Xgroup},
      {"xreadgroup", kWrites, 6, CommandRow::kAny, Xreadgroup},
      {"xack", kWrites, 3, CommandRow::kAny, Xack},
      {"xclaim", kWrites, 5, CommandRow::kAny, Xclaim},
      {"xautoclaim", kWrites, 5, CommandRow::kAny, Xautoclaim},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
