// The commands for the entries of streams. A stream stays when it is empty.
#include "sim/store/model/reference/streams.h"

#include <algorithm>

namespace paxosstore::sim::reference {
namespace {

Id Successor(Id id) { return {id.first + (id.second == UINT64_MAX ? 1 : 0), id.second + 1}; }
Id Predecessor(Id id) { return {id.first - (id.second == 0 ? 1 : 0), id.second - 1}; }

// The options of XADD and XTRIM.
struct Trimming {
  bool given = false, approximate = false, creates = true;
  int64_t length_max = INT64_MAX;
  Id id_min;
  std::optional<int64_t> limit;
};

Trimming TakeTrimming(Call& call, size_t* at) {
  Trimming trimming;
  while (true) {
    if (call.Take(at, "nomkstream")) {
      trimming.creates = false;
    } else if (call.Take(at, "limit")) {
      trimming.limit = call.Integer((*at)++, 0);
    } else if (const bool by_id = call.Take(at, "minid"); by_id || call.Take(at, "maxlen")) {
      call.Require(!std::exchange(trimming.given, true));
      trimming.approximate = !call.Take(at, "=") && call.Take(at, "~");
      if (by_id) trimming.id_min = ParseId(call, call[(*at)++]);
      if (!by_id) trimming.length_max = call.Integer((*at)++, 0);
    } else {
      call.Require(trimming.approximate || !trimming.limit.has_value());
      return trimming;
    }
  }
}

// Approximate trimming ends after an entry whose number, among all ever added, is a multiple of
// 100.
int64_t TrimStream(StreamValue& stream, const Trimming& trimming) {
  auto& entries = stream.entries;
  int64_t count = std::max(std::ssize(entries) - trimming.length_max,
                           std::distance(entries.begin(), entries.lower_bound(trimming.id_min)));
  if (trimming.approximate) {
    if (trimming.limit != 0) count = std::min(count, trimming.limit.value_or(10'000));
    while (count > 0 && (stream.added - entries.size() + static_cast<uint64_t>(count)) % 100 != 0)
      --count;
  }
  entries.erase(entries.begin(), std::next(entries.begin(), count));
  return count;
}

// The id "*" is taken from the clock, unless the stream has got beyond that time.
Id IdFromClock(Call& call, Id last) {
  call.NeedTime();
  if (call.failed()) return last;
  Execution& execution = call.execution();
  const auto at = [&](int64_t ms) {
    return std::max(Id(std::max<int64_t>(ms, 0), 0), Successor(last));
  };
  const Id earliest = at(execution.time.now_min), latest = at(execution.time.now_max);
  execution.undecidable |= call.seen() == nullptr && earliest != latest;
  const Id seen = call.seen() == nullptr ? Id() : ToId(call.seen()->text).value_or(Id());
  return std::clamp(Id(seen.first, 0), earliest, latest);
}

Reply Xadd(Call& call) {
  size_t at = 1;
  const Trimming trimming = TakeTrimming(call, &at);
  const std::string& text = call[at];
  const bool counts_on = text.ends_with("-*");
  Id id =
      text == "*" ? Id() : ParseId(call, counts_on ? text.substr(0, text.size() - 1) + "0" : text);
  const std::span<const std::string> fields = call.From(at + 1);
  call.Require(!fields.empty() && fields.size() % 2 == 0 && (id != Id() || text.ends_with('*')));
  if (!trimming.creates && call.Find(call[0]) == nullptr) return Reply::Null();
  const Id last = call.Get<StreamValue>(call[0]).last;
  if (last == kLastId)
    call.Fail("ERR The stream has exhausted the last possible ID, unable to add more items");
  if (text == "*") id = IdFromClock(call, last);
  if (counts_on && id.first == last.first) id.second = last.second + 1;
  if (id <= last) {
    call.Fail("ERR The ID specified in XADD is equal or smaller than the target stream top item");
  }
  StreamValue& stream = call.Edit<StreamValue>(call[0]);
  stream.entries[id].assign(fields.begin(), fields.end());
  stream.last = id;
  ++stream.added;
  TrimStream(stream, trimming);
  return IdReply(id);
}

Reply Xtrim(Call& call) {
  size_t at = 1;
  const Trimming trimming = TakeTrimming(call, &at);
  call.Require(trimming.given && trimming.creates && at == call.size());
  if (call.FindAs<StreamValue>(call[0]) == nullptr) return Count(0);
  return Reply::Integer(TrimStream(call.Edit<StreamValue>(call[0]), trimming));
}

Reply Xdel(Call& call) {
  if (call.SkipsChecks(call[0])) return Count(0);
  std::set<Id> ids;
  for (const std::string& text : call.From(1)) ids.insert(ParseId(call, text));
  if (call.FindAs<StreamValue>(call[0]) == nullptr) return Count(0);
  StreamValue& stream = call.Edit<StreamValue>(call[0]);
  std::erase_if(ids, [&](Id id) { return stream.entries.erase(id) == 0; });
  if (!ids.empty()) stream.deleted = std::max(stream.deleted, *ids.rbegin());
  return Count(ids.size());
}

Reply Xsetid(Call& call) {
  const Id last = ParseId(call, call[1]);
  const CallOptions options(call, 2, {{"entriesadded", 1}, {"maxdeletedid", 1}});
  const int64_t added = options.Integer("entriesadded", -1, 0);
  std::optional<Id> deleted;
  for (const auto& [name, at] : options.all()) {
    if (name == "maxdeletedid") call.Require((deleted = ParseId(call, call[at])) <= last);
  }
  if (call.Find(call[0]) == nullptr) return call.Fail("ERR no such key");
  StreamValue& stream = call.Edit<StreamValue>(call[0]);
  if (!IdsAfter(stream, last, 1).empty()) {
    return call.Fail("ERR The ID specified in XSETID is smaller than the target stream top item");
  }
  if (added >= 0 && added < std::ssize(stream.entries)) {
    return call.Fail(
        "ERR The entries_added specified in XSETID is smaller than the target stream length");
  }
  stream.last = last;
  if (added >= 0) stream.added = static_cast<uint64_t>(added);
  stream.deleted = deleted.value_or(stream.deleted);
  return Reply::Ok();
}

Reply Xlen(Call& call) { return Count(call.Get<StreamValue>(call[0]).entries.size()); }

template <bool kDescending>
Reply Xrange(Call& call) {
  const Id first = ParseBound(call, call[kDescending ? 2 : 1], /*is_end=*/false);
  const Id last = ParseBound(call, call[kDescending ? 1 : 2], /*is_end=*/true);
  const int64_t count = CallOptions(call, 3, {{"count", 1}}).Integer("count", INT64_MAX);
  const StreamValue& stream = call.Get<StreamValue>(call[0]);
  if (count <= 0 && call.Find(call[0]) != nullptr) return Reply::NullArray();
  std::vector<Id> ids = IdsAfter(stream, Id(), 0);
  std::erase_if(ids, [&](Id id) { return id < first || id > last; });
  if (kDescending) std::ranges::reverse(ids);
  KeepPage(ids, 0, count);
  return EntriesReply(stream, ids);
}

// A wait for "$" begins at an earlier moment than the one at which it is answered. So it may return
// any consecutive entries. This function returns the id before those that the client got for `key`
// at `index` of its reply.
Id StartOfWait(const Reply* seen, size_t index, const std::string& key) {
  if (seen == nullptr || index + 1 >= seen->items.size() || seen->items[index].text != key)
    return kLastId;
  const Reply* first = &seen->items[index + 1];
  while (!first->items.empty()) first = &first->items[0];
  return Predecessor(ToId(first->text).value_or(Id()));
}

Reply Xread(Call& call) {
  size_t at = 0;
  const CallOptions options(call, &at, {{"count", 1}, {"block", 1}});
  const int64_t count = options.Integer("count", 0);
  const bool waits = options.Integer("block", -1, 0) >= 0 && call.execution().may_have_waited;
  std::vector<Reply> items;
  for (const auto& [key, id] : ParseStreams(call, at)) {
    const Id after = id != "$" ? ParseId(call, id)
                     : waits   ? StartOfWait(call.seen(), items.size(), key)
                               : kLastId;
    const StreamValue& stream = call.Get<StreamValue>(key);
    const std::vector<Id> ids = IdsAfter(stream, after, count);
    if (!ids.empty()) items.insert(items.end(), {Reply::Bulk(key), EntriesReply(stream, ids)});
    if (waits) MayIgnoreWrongType(call);
  }
  if (items.empty()) return waits ? EndOfWait(call) : Reply::NullArray();
  return Reply::Keyed(std::move(items));
}

}  // namespace

std::optional<Id> ToId(const std::string& text, uint64_t sequence) {
  const size_t dash = text.find('-');
  const std::optional<uint64_t> first = ToUnsigned(text.substr(0, dash));
  const std::optional<uint64_t> second =
      dash == text.npos ? sequence : ToUnsigned(text.substr(dash + 1));
  if (!first.has_value() || !second.has_value()) return std::nullopt;
  return Id{*first, *second};
}

Id ParseId(Call& call, const std::string& text, uint64_t sequence) {
  const std::optional<Id> id = ToId(text, sequence);
  return call.Require(id.has_value()) ? *id : Id();
}

Id ParseBound(Call& call, const std::string& text, bool is_end) {
  if (text == "-" || text == "+") return text == "-" ? Id() : kLastId;
  const bool exclusive = text.starts_with('(');
  const Id id = ParseId(call, text.substr(exclusive ? 1 : 0), is_end ? UINT64_MAX : 0);
  if (!exclusive) return id;
  call.Require(id != (is_end ? Id() : kLastId));
  return is_end ? Predecessor(id) : Successor(id);
}

std::vector<Id> IdsAfter(const StreamValue& stream, Id after, int64_t count) {
  std::vector<Id> ids;
  for (const auto& [id, fields] : stream.entries) {
    if (id > after && (count <= 0 || std::ssize(ids) < count)) ids.push_back(id);
  }
  return ids;
}

Reply IdReply(Id id) {
  return Reply::Bulk(std::to_string(id.first) + "-" + std::to_string(id.second));
}

Reply EntriesReply(const StreamValue& stream, const std::vector<Id>& ids) {
  std::vector<Reply> items;
  for (const Id& id : ids) {
    const auto found = stream.entries.find(id);
    const bool exists = found != stream.entries.end();
    items.push_back(Reply::Array(
        {IdReply(id), exists ? Reply::Array(AsBulks(found->second)) : Reply::NullArray()}));
  }
  return Reply::Array(std::move(items));
}

std::vector<std::pair<std::string, std::string>> ParseStreams(Call& call, size_t at) {
  call.Keyword(at, {"streams"});
  const std::span<const std::string> words = call.From(at + 1);
  call.Require(!words.empty() && words.size() % 2 == 0);
  std::vector<std::pair<std::string, std::string>> streams;
  for (size_t i = 0; i < words.size() / 2; ++i)
    streams.emplace_back(words[i], words[words.size() / 2 + i]);
  return streams;
}

std::span<const CommandRow> StreamCommands() {
  static constexpr CommandRow kRows[] = {
      {"xlen", kReads, 1, 1, Xlen},
      {"xrange", kReads, 3, CommandRow::kAny, Xrange<false>},
      {"xrevrange", kReads, 3, CommandRow::kAny, Xrange<true>},
      {"xread", kReads, 3, CommandRow::kAny, Xread},
      {"xadd", kWrites, 4, CommandRow::kAny, Xadd},
      {"xtrim", kWrites, 3, CommandRow::kAny, Xtrim},
      {"xdel", kWrites, 2, CommandRow::kAny, Xdel},
      {"xsetid", kWrites, 2, CommandRow::kAny, Xsetid},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
