// The commands for streams and their consumer groups. A stream stays when it is empty.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

using Id = StreamValue::Id;

std::string TextOf(Id id) { return std::to_string(id.first) + "-" + std::to_string(id.second); }

// Parses "5-1", or "5" as 5-0.
std::optional<Id> ToId(const std::string& text) {
  const size_t dash = text.find('-');
  const std::optional<int64_t> ms = ToInteger(text.substr(0, dash));
  const std::optional<int64_t> sequence = dash == text.npos ? 0 : ToInteger(text.substr(dash + 1));
  if (!ms.has_value() || !sequence.has_value()) return std::nullopt;
  return Id{*ms, *sequence};
}

Id ParseId(Call& call, const std::string& text) {
  call.Require(ToId(text).has_value());
  return ToId(text).value_or(Id());
}

// Parses the option COUNT at `*index`. Without it there is no limit.
size_t TakeCount(Call& call, size_t* index) {
  if (!call.Take(index, "count")) return SIZE_MAX;
  const int64_t count = call.Integer((*index)++);
  call.Require(count > 0);
  return static_cast<size_t>(count);
}

// An entry that is pending but was deleted has no fields.
Reply EntryReply(const StreamValue& stream, Id id) {
  const auto found = stream.entries.find(id);
  const bool exists = found != stream.entries.end();
  return Reply::Array({Reply::Bulk(TextOf(id)),
                       exists ? Reply::Array(AsBulks(found->second)) : Reply::NullArray()});
}

Reply EntriesReply(const StreamValue& stream, const std::vector<Id>& ids) {
  std::vector<Reply> items;
  for (const Id& id : ids) items.push_back(EntryReply(stream, id));
  return Reply::Array(std::move(items));
}

std::vector<Id> IdsAfter(const StreamValue& stream, Id after, size_t count) {
  std::vector<Id> ids;
  for (const auto& [id, fields] : stream.entries) {
    if (id > after && ids.size() < count) ids.push_back(id);
  }
  return ids;
}

size_t TrimTo(StreamValue& stream, int64_t length) {
  size_t removed = 0;
  for (; std::ssize(stream.entries) > std::max<int64_t>(length, 0); ++removed) {
    stream.entries.erase(stream.entries.begin());
  }
  return removed;
}

// The id "*" is taken from the clock, unless the stream has got beyond that time.
Id IdFromClock(Call& call, Id last) {
  call.NeedTime();
  if (call.error().has_value()) return last;
  Execution& execution = call.execution();
  execution.undecidable |= call.seen() == nullptr;
  const Id seen = call.seen() == nullptr ? Id() : ToId(call.seen()->text).value_or(Id());
  const int64_t now = std::clamp(seen.first, execution.time.now_min, execution.time.now_max);
  return std::max(Id{now, 0}, Id{last.first, last.second + 1});
}

Id NewId(Call& call, const std::string& text, Id last) {
  if (text == "*") return IdFromClock(call, last);
  if (!text.ends_with("-*")) return ParseId(call, text);
  const int64_t ms = ParseId(call, text.substr(0, text.size() - 2)).first;
  return {ms, ms == last.first ? last.second + 1 : 0};
}

Reply Xadd(Call& call) {
  size_t at = 1;
  const int64_t length = call.Take(&at, "maxlen") ? call.Integer(at++) : INT64_MAX;
  const std::span<const std::string> fields = call.From(at + 1);
  call.Require(length >= 0 && !fields.empty() && fields.size() % 2 == 0);
  const Id last = call.Get<StreamValue>(call[0]).last;
  const Id id = NewId(call, call[at], last);
  if (id <= last) {
    call.Fail("ERR The ID specified in XADD is equal or smaller than the target stream top item");
  }
  StreamValue& stream = call.Edit<StreamValue>(call[0]);
  stream.entries[id].assign(fields.begin(), fields.end());
  stream.last = id;
  TrimTo(stream, length);
  return Reply::Bulk(TextOf(id));
}

Reply Xtrim(Call& call) {
  size_t at = 1;
  call.Require(call.Take(&at, "maxlen") && call.Integer(2) >= 0);
  if (call.FindAs<StreamValue>(call[0]) == nullptr) return Count(0);
  return Count(TrimTo(call.Edit<StreamValue>(call[0]), call.Integer(2)));
}

Reply Xdel(Call& call) {
  size_t removed = 0;
  for (const std::string& text : call.From(1)) {
    const Id id = ParseId(call, text);
    if (call.FindAs<StreamValue>(call[0]) == nullptr) continue;
    removed += call.Edit<StreamValue>(call[0]).entries.erase(id);
  }
  return Count(removed);
}

Reply Xlen(Call& call) { return Count(call.Get<StreamValue>(call[0]).entries.size()); }

template <bool kDescending>
Reply Xrange(Call& call) {
  const std::string &low = call[kDescending ? 2 : 1], &high = call[kDescending ? 1 : 2];
  const Id first = low == "-" ? Id() : ParseId(call, low);
  Id last = high == "+" ? Id{INT64_MAX, 0} : ParseId(call, high);
  if (high.find('-') == high.npos) last.second = INT64_MAX;
  size_t at = 3;
  const size_t count = TakeCount(call, &at);
  call.Require(at == call.size());
  const StreamValue& stream = call.Get<StreamValue>(call[0]);
  std::vector<Id> ids = IdsAfter(stream, Id(), SIZE_MAX);
  std::erase_if(ids, [&](Id id) { return id < first || id > last; });
  if (kDescending) std::ranges::reverse(ids);
  ids.resize(std::min(count, ids.size()));
  return EntriesReply(stream, ids);
}

// The options of XREAD and XREADGROUP: [COUNT n] [BLOCK ms] STREAMS key id.
struct StreamRead {
  size_t count;
  bool waits;
  std::string key;
  std::string id;
};

StreamRead ParseStreamRead(Call& call, size_t at) {
  const size_t count = TakeCount(call, &at);
  const bool waits = call.Take(&at, "block") && call.Integer(at++) >= 0;
  call.Require(call.Take(&at, "streams") && at + 2 == call.size());
  return {count, waits, call[at], call[at + 1]};
}

Reply Xread(Call& call) {
  const StreamRead read = ParseStreamRead(call, 0);
  const StreamValue& stream = call.Get<StreamValue>(read.key);
  const Id after = read.id == "$" ? stream.last : ParseId(call, read.id);
  const std::vector<Id> ids = IdsAfter(stream, after, read.count);
  // A wait for "$" does not take effect at a single moment, so it cannot be linearized.
  call.Require(!read.waits || read.id != "$");
  if (ids.empty()) return read.waits ? EndOfWait(call) : Reply::NullArray();
  return Reply::Keyed({Reply::Bulk(read.key), EntriesReply(stream, ids)});
}

Reply XgroupCreate(Call& call) {
  size_t subcommand = 0, option = 4;
  call.Require(call.Take(&subcommand, "create") && call.Take(&option, "mkstream"));
  StreamValue& stream = call.Edit<StreamValue>(call[1]);
  const Id start = call[3] == "$" ? stream.last : ParseId(call, call[3]);
  if (stream.groups.emplace(call[2], StreamValue::Group{start, {}}).second) return Reply::Ok();
  return call.Fail("BUSYGROUP Consumer Group name already exists");
}

std::string NoGroupText(const std::string& key, const std::string& group) {
  constexpr size_t kQuotedMax = 128;  // The store quotes no more of a name than this.
  return "NOGROUP No such key '" + key.substr(0, kQuotedMax) + "' or consumer group '" + group +
         "'";
}

// A client that was already waiting gets another error when its group disappears.
Reply GroupIsMissing(Call& call, const StreamRead& read) {
  constexpr char kGone[] =
      "NOGROUP the stream or the consumer group for which this client waited no longer exists";
  if (read.waits && call.seen() != nullptr && call.seen()->text == kGone) {
    call.ClearError();
    return call.Fail(kGone);
  }
  return call.Fail(NoGroupText(read.key, call[1]) + " in XREADGROUP with GROUP option");
}

// The id ">" delivers new entries. Any other id repeats what is pending for the consumer.
Reply Xreadgroup(Call& call) {
  size_t at = 0;
  call.Require(call.Take(&at, "group"));
  const StreamRead read = ParseStreamRead(call, 3);
  const Id after = read.id == ">" ? Id() : ParseId(call, read.id);
  call.NeedTime();
  if (call.error().has_value()) return *call.error();
  if (!call.Get<StreamValue>(read.key).groups.contains(call[1])) return GroupIsMissing(call, read);
  StreamValue& stream = call.Edit<StreamValue>(read.key);
  StreamValue::Group& group = stream.groups.at(call[1]);
  std::vector<Id> ids;
  if (read.id == ">") {
    ids = IdsAfter(stream, group.delivered, read.count);
    if (ids.empty()) return Reply::NullArray();
    for (const Id& id : ids) group.pending[id] = call[2];
    group.delivered = ids.back();
  } else {
    for (const auto& [id, consumer] : group.pending) {
      if (consumer == call[2] && id > after && ids.size() < read.count) ids.push_back(id);
    }
  }
  return Reply::Keyed({Reply::Bulk(read.key), EntriesReply(stream, ids)});
}

Reply Xack(Call& call) {
  size_t acknowledged = 0;
  for (const std::string& text : call.From(2)) {
    const Id id = ParseId(call, text);
    if (!call.Get<StreamValue>(call[0]).groups.contains(call[1])) continue;
    acknowledged += call.Edit<StreamValue>(call[0]).groups.at(call[1]).pending.erase(id);
  }
  return Count(acknowledged);
}

Reply Xpending(Call& call) {
  const StreamValue& stream = call.Get<StreamValue>(call[0]);
  if (!stream.groups.contains(call[1])) return call.Fail(NoGroupText(call[0], call[1]));
  const std::map<Id, std::string>& pending = stream.groups.at(call[1]).pending;
  if (pending.empty()) {
    return Reply::Array({Count(0), Reply::Null(), Reply::Null(), Reply::NullArray()});
  }
  std::map<std::string, size_t> counts;
  for (const auto& [id, consumer] : pending) ++counts[consumer];
  std::vector<Reply> consumers;
  for (const auto& [consumer, count] : counts) {
    consumers.push_back(Reply::Array(AsBulks(List{consumer, std::to_string(count)})));
  }
  return Reply::Array({Count(pending.size()), Reply::Bulk(TextOf(pending.begin()->first)),
                       Reply::Bulk(TextOf(pending.rbegin()->first)),
                       Reply::Array(std::move(consumers))});
}

}  // namespace

std::span<const CommandRow> StreamCommands() {
  static constexpr CommandRow kRows[] = {
      {"xlen", kReads, 1, 1, Xlen},
      {"xrange", kReads, 3, 5, Xrange<false>},
      {"xrevrange", kReads, 3, 5, Xrange<true>},
      {"xread", kReads, 3, 7, Xread},
      {"xpending", kReads, 2, 2, Xpending},
      {"xadd", kWrites, 4, CommandRow::kAny, Xadd},
      {"xtrim", kWrites, 3, 3, Xtrim},
      {"xdel", kWrites, 2, CommandRow::kAny, Xdel},
      {"xgroup", kWrites, 5, 5, XgroupCreate},
      {"xreadgroup", kWrites, 6, 10, Xreadgroup},
      {"xack", kWrites, 3, CommandRow::kAny, Xack},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
