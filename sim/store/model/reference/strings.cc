// The commands for strings and counters.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

Reply Get(Call& call) { return BulkOrNull(call.FindAs<std::string>(call[0])); }

Reply Strlen(Call& call) { return Count(call.Get<std::string>(call[0]).size()); }

// The model knows only offsets that count from the start.
Reply Getrange(Call& call) {
  const int64_t first = call.Integer(1), last = call.Integer(2);
  call.Require(first >= 0 && last >= -1);
  const std::string& text = call.Get<std::string>(call[0]);
  const auto [begin, end] = ClampRange(first, last, text.size());
  return Reply::Bulk(std::string(text.begin() + begin, text.begin() + end));
}

// A key of another type is no error here.
Reply Mget(Call& call) {
  std::vector<Reply> items;
  for (const std::string& key : call.From(0)) {
    const Entry* const entry = call.Find(key);
    items.push_back(
        BulkOrNull(entry == nullptr ? nullptr : std::get_if<std::string>(entry->value.get())));
  }
  return Reply::Array(std::move(items));
}

struct SetOptions {
  bool nx = false, xx = false, get = false, keep_deadline = false;
  const std::string* if_equal = nullptr;
  std::optional<NewDeadline> deadline;
};

SetOptions ParseSetOptions(Call& call) {
  SetOptions options;
  size_t at = 2;
  options.nx = call.Take(&at, "nx");
  options.xx = !options.nx && call.Take(&at, "xx");
  if (at == 2 && call.Take(&at, "ifeq")) options.if_equal = &call[at++];
  options.get = call.Take(&at, "get");
  options.keep_deadline = call.Take(&at, "keepttl");
  if (!options.keep_deadline) options.deadline = TakeDeadline(call, &at);
  // Clients also write the condition after the deadline.
  if (!options.nx && !options.xx && options.if_equal == nullptr) options.nx = call.Take(&at, "nx");
  call.Require(at == call.size());
  return options;
}

Reply SetString(Call& call) {
  const SetOptions options = ParseSetOptions(call);
  if (options.deadline.has_value() && options.deadline->relative) call.NeedTime();
  const bool reads_value = options.get || options.if_equal != nullptr;
  const std::string* const old = reads_value ? call.FindAs<std::string>(call[0]) : nullptr;
  const bool reads_key = options.nx || options.xx || options.keep_deadline;
  const Entry* const entry = reads_key ? call.Find(call[0]) : nullptr;
  const bool differs = options.if_equal != nullptr && (old == nullptr || *old != *options.if_equal);
  const bool refused = differs || (entry == nullptr ? options.xx : options.nx);
  Reply reply = options.get ? BulkOrNull(old) : refused ? Reply::Null() : Reply::Ok();
  if (refused) return reply;
  const bool keeps = options.keep_deadline && entry != nullptr;
  call.Put(call[0], call[1], keeps ? entry->deadline : std::nullopt);
  if (options.deadline.has_value()) SetDeadline(call, call[0], *options.deadline);
  return reply;
}

template <int64_t kUnitMs>
Reply Setex(Call& call) {
  const int64_t amount = call.Integer(1);
  call.Require(amount > 0);
  call.NeedTime();
  call.Put(call[0], call[2]);
  SetDeadline(call, call[0], {amount * kUnitMs, /*relative=*/true});
  return Reply::Ok();
}

Reply Mset(Call& call) {
  for (size_t i = 0; i < call.size(); i += 2) call.Put(call[i], call[i + 1]);
  return Reply::Ok();
}

Reply Msetnx(Call& call) {
  for (size_t i = 0; i < call.size(); i += 2) {
    if (call.Find(call[i]) != nullptr) return Count(0);
  }
  Mset(call);
  return Count(1);
}

Reply Getset(Call& call) {
  Reply old = Get(call);
  call.Put(call[0], call[1]);
  return old;
}

Reply Getdel(Call& call) {
  Reply old = Get(call);
  call.Erase(call[0]);
  return old;
}

Reply Getex(Call& call) {
  size_t at = 1;
  const bool persist = call.Take(&at, "persist");
  const std::optional<NewDeadline> deadline = persist ? std::nullopt : TakeDeadline(call, &at);
  call.Require(at == call.size());
  Reply value = Get(call);
  if (value == Reply::Null()) return value;
  if (persist) call.Find(call[0])->deadline.reset();
  if (!deadline.has_value()) return value;
  if (deadline->relative) call.NeedTime();
  SetDeadline(call, call[0], *deadline);
  return value;
}

Reply Delifeq(Call& call) {
  return Count(Get(call) == Reply::Bulk(call[1]) && call.Erase(call[0]) ? 1 : 0);
}

Reply Append(Call& call) { return Count((call.Edit<std::string>(call[0]) += call[1]).size()); }

Reply Setrange(Call& call) {
  constexpr size_t kOffsetMax = 1 << 20;
  const auto offset = static_cast<size_t>(call.Integer(1));
  call.Require(offset <= kOffsetMax);
  if (offset > kOffsetMax || call[2].empty()) return Strlen(call);
  std::string& text = call.Edit<std::string>(call[0]);
  text.resize(std::max(text.size(), offset + call[2].size()));
  return Count(text.replace(offset, call[2].size(), call[2]).size());
}

template <int64_t kSign>
Reply Increment(Call& call) {
  const int64_t amount = kSign * (call.size() == 2 ? call.Integer(1) : 1);
  if (call.Find(call[0]) == nullptr) call.Put(call[0], "0");
  return AddToInteger(call, &call.Edit<std::string>(call[0]), amount,
                      "ERR value is not an integer or out of range");
}

// Bits count from the most significant one of the first byte.
bool BitAt(const std::string& text, size_t offset) {
  return offset / 8 < text.size() && (text[offset / 8] & (0x80 >> offset % 8)) != 0;
}

size_t ParseBitOffset(Call& call) {
  const int64_t offset = call.Integer(1);
  call.Require(offset >= 0 && offset < 1 << 20);
  return static_cast<size_t>(std::clamp<int64_t>(offset, 0, 1 << 20));
}

Reply Getbit(Call& call) {
  return Count(BitAt(call.Get<std::string>(call[0]), ParseBitOffset(call)) ? 1 : 0);
}

Reply Setbit(Call& call) {
  const size_t offset = ParseBitOffset(call);
  call.Require(call[2] == "0" || call[2] == "1");
  std::string& text = call.Edit<std::string>(call[0]);
  text.resize(std::max(text.size(), offset / 8 + 1));
  const bool old = BitAt(text, offset);
  if (old != (call[2] == "1")) text[offset / 8] ^= static_cast<char>(0x80 >> offset % 8);
  return Count(old ? 1 : 0);
}

Reply Bitcount(Call& call) {
  const std::string& text = call.Get<std::string>(call[0]);
  size_t ones = 0;
  for (size_t offset = 0; offset < 8 * text.size(); ++offset) ones += BitAt(text, offset) ? 1 : 0;
  return Count(ones);
}

}  // namespace

std::span<const CommandRow> StringCommands() {
  static constexpr CommandRow kRows[] = {
      {"get", kReads, 1, 1, Get},
      {"strlen", kReads, 1, 1, Strlen},
      {"getrange", kReads, 3, 3, Getrange},
      {"mget", kReads, 1, CommandRow::kAny, Mget},
      {"set", kWrites, 2, CommandRow::kAny, SetString},
      {"setnx", kWrites, 2, 2, Msetnx},
      {"setex", kWrites, 3, 3, Setex<1000>},
      {"psetex", kWrites, 3, 3, Setex<1>},
      {"mset", kWrites, 2, CommandRow::kAny, Mset},
      {"msetnx", kWrites, 2, CommandRow::kAny, Msetnx},
      {"getset", kWrites, 2, 2, Getset},
      {"getdel", kWrites, 1, 1, Getdel},
      {"getex", kWrites, 1, 3, Getex},
      {"delifeq", kWrites, 2, 2, Delifeq},
      {"append", kWrites, 2, 2, Append},
      {"setrange", kWrites, 3, 3, Setrange},
      {"incr", kWrites, 1, 1, Increment<1>},
      {"incrby", kWrites, 2, 2, Increment<1>},
      {"decr", kWrites, 1, 1, Increment<-1>},
      {"decrby", kWrites, 2, 2, Increment<-1>},
      {"getbit", kReads, 2, 2, Getbit},
      {"setbit", kWrites, 3, 3, Setbit},
      {"bitcount", kReads, 1, 1, Bitcount},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
