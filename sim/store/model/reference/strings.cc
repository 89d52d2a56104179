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

Reply Getrange(Call& call) {
  const int64_t first = call.Integer(1), last = call.Integer(2);
  const std::string& text = call.Get<std::string>(call[0]);
  if (last < first && first < 0) return Reply::Bulk("");
  const auto [begin, end] = ClampStringRange(first, last, text.size());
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

Reply SetString(Call& call) {
  const CallOptions options(call, 2,
                            {{"nx"},
                             {"xx"},
                             {"ifeq", 1},
                             {"ifne", 1},
                             {"get"},
                             {"keepttl"},
                             {"ex", 1},
                             {"px", 1},
                             {"exat", 1},
                             {"pxat", 1}});
  const std::string_view condition = options.OneOf({"nx", "xx", "ifeq", "ifne"});
  const std::string_view expiry = options.OneOf({"keepttl", "ex", "px", "exat", "pxat"});
  const bool keeps = expiry == "keepttl", expires = !expiry.empty() && !keeps;
  const NewDeadline deadline =
      expires ? ParseDeadline(call, options.At(expiry), expiry) : NewDeadline();
  const bool compares = condition.starts_with("if");
  const Reply old = compares || options.Has("get") ? Get(call) : Reply::Null();
  const Entry* const entry = keeps || !condition.empty() ? call.Find(call[0]) : nullptr;
  const bool equal = compares && old == Reply::Bulk(call[options.At(condition)]);
  if (condition == (entry == nullptr ? "xx" : "nx") || condition == (equal ? "ifne" : "ifeq")) {
    return options.Has("get") ? old : Reply::Null();
  }
  call.Put(call[0], call[1], keeps && entry != nullptr ? entry->deadline : std::nullopt);
  if (expires) SetDeadline(call, call[0], deadline);
  return options.Has("get") ? old : Reply::Ok();
}

template <bool kSeconds>
Reply Setex(Call& call) {
  const NewDeadline deadline = ParseDeadline(call, 1, kSeconds ? "ex" : "px");
  call.Put(call[0], call[2]);
  SetDeadline(call, call[0], deadline);
  return Reply::Ok();
}

Reply Mset(Call& call) {
  call.Require(call.size() % 2 == 0);
  for (size_t i = 0; i < call.size(); i += 2) call.Put(call[i], call[i + 1]);
  return Reply::Ok();
}

Reply Msetnx(Call& call) {
  call.Require(call.size() % 2 == 0);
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
  const CallOptions options(call, 1, {{"persist"}, {"ex", 1}, {"px", 1}, {"exat", 1}, {"pxat", 1}});
  const std::string_view expiry = options.OneOf({"persist", "ex", "px", "exat", "pxat"});
  Reply value = Get(call);
  if (value == Reply::Null() || expiry.empty()) return value;
  if (expiry == "persist") {
    call.Find(call[0])->deadline.reset();
  } else {
    SetDeadline(call, call[0], ParseDeadline(call, options.At(expiry), expiry));
  }
  return value;
}

Reply Delex(Call& call) {
  if (call.size() > 1) {
    const bool if_equal = call.Keyword(1, {"ifeq", "ifne"}) == "ifeq";
    if ((Get(call) == Reply::Bulk(call[2])) != if_equal) return Count(0);
  }
  return Count(call.Erase(call[0]) ? 1 : 0);
}

Reply Delifeq(Call& call) {
  return Count(Get(call) == Reply::Bulk(call[1]) && call.Erase(call[0]) ? 1 : 0);
}

Reply Overwrite(Call& call, size_t offset, const std::string& bytes) {
  std::string* const text = GrowString(call, call[0], offset + bytes.size());
  return Count(text == nullptr ? 0 : text->replace(offset, bytes.size(), bytes).size());
}

Reply Append(Call& call) { return Overwrite(call, call.Get<std::string>(call[0]).size(), call[1]); }

Reply Setrange(Call& call) {
  const auto offset = static_cast<size_t>(call.Integer(1, 0));
  return call[2].empty() ? Strlen(call) : Overwrite(call, offset, call[2]);
}

template <int64_t kSign>
Reply Increment(Call& call) {
  const int64_t amount =
      kSign * (call.size() == 2 ? call.Integer(1, kSign < 0 ? -INT64_MAX : INT64_MIN) : 1);
  if (call.Find(call[0]) == nullptr) call.Put(call[0], "0");
  return AddToInteger(call, &call.Edit<std::string>(call[0]), amount,
                      "ERR value is not an integer or out of range");
}

Reply Incrbyfloat(Call& call) {
  const std::string* const old = call.FindAs<std::string>(call[0]);
  const std::string sum =
      SumOfFractions(call, old == nullptr ? "0" : *old, 1, "ERR value is not a valid float");
  return Reply::Bulk(call.Edit<std::string>(call[0]) = sum);
}

// Returns the positions in `a` and `b` of a longest common subsequence, the last ones first. Like
// Redis, it skips bytes of `b` if there is a choice.
std::vector<std::pair<size_t, size_t>> CommonPositions(const std::string& a, const std::string& b) {
  std::vector<std::vector<int>> longest(a.size() + 1, std::vector<int>(b.size() + 1));
  for (size_t i = 0; i < a.size(); ++i) {
    for (size_t j = 0; j < b.size(); ++j) {
      longest[i + 1][j + 1] =
          std::max({longest[i][j + 1], longest[i + 1][j], longest[i][j] + (a[i] == b[j] ? 1 : 0)});
    }
  }
  std::vector<std::pair<size_t, size_t>> positions;
  for (size_t i = a.size(), j = b.size(); longest[i][j] > 0;) {
    if (a[i - 1] == b[j - 1]) {
      positions.emplace_back(--i, --j);
    } else {
      --(longest[i][j - 1] == longest[i][j] ? j : i);
    }
  }
  return positions;
}

Reply Lcs(Call& call) {
  const CallOptions options(call, 2, {{"len"}, {"idx"}, {"withmatchlen"}, {"minmatchlen", 1}});
  const std::string_view form = options.OneOf({"len", "idx"});
  const int64_t shortest = options.Integer("minmatchlen", 0);
  const std::string &a = call.Get<std::string>(call[0]), &b = call.Get<std::string>(call[1]);
  if (call.failed()) {
    call.ClearError();
    return call.Fail("ERR The specified keys must contain string values");
  }
  if ((a.size() + 1) * (b.size() + 1) > 1 << 25) return call.Fail("ERR String too long for LCS");
  const auto positions = CommonPositions(a, b);
  std::string common;
  std::vector<Reply> matches;
  for (size_t i = 0, length = 1; i < positions.size(); ++i, ++length) {
    const auto [in_a, in_b] = positions[i];
    common.insert(0, 1, a[in_a]);
    if (i + 1 < positions.size() && positions[i + 1] == std::pair(in_a - 1, in_b - 1)) continue;
    Reply match = Reply::Array({});
    for (const size_t at : {in_a, in_b})
      match.items.push_back(Reply::Array({Count(at), Count(at + length - 1)}));
    if (options.Has("withmatchlen")) match.items.push_back(Count(length));
    if (std::cmp_greater_equal(std::exchange(length, 0), shortest)) matches.push_back(match);
  }
  if (form == "idx")
    return MapOf({{"matches", Reply::Array(matches)}, {"len", Count(common.size())}});
  return form == "len" ? Count(common.size()) : Reply::Bulk(common);
}

}  // namespace

std::string* GrowString(Call& call, const std::string& key, uint64_t size) {
  call.FindAs<std::string>(key);
  if (size > 10 << 20) call.Fail("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
  if (call.failed()) return nullptr;
  std::string& text = call.Edit<std::string>(key);
  text.resize(std::max(text.size(), size));
  return &text;
}

std::span<const CommandRow> StringCommands() {
  static constexpr CommandRow kRows[] = {
      {"get", kReads, 1, 1, Get},
      {"strlen", kReads, 1, 1, Strlen},
      {"getrange", kReads, 3, 3, Getrange},
      {"mget", kReads, 1, CommandRow::kAny, Mget},
      {"set", kWrites, 2, CommandRow::kAny, SetString},
      {"setnx", kWrites, 2, 2, Msetnx},
      {"setex", kWrites, 3, 3, Setex<true>},
      {"psetex", kWrites, 3, 3, Setex<false>},
      {"mset", kWrites, 2, CommandRow::kAny, Mset},
      {"msetnx", kWrites, 2, CommandRow::kAny, Msetnx},
      {"getset", kWrites, 2, 2, Getset},
      {"getdel", kWrites, 1, 1, Getdel},
      {"delifeq", kWrites, 2, 2, Delifeq},
      {"append", kWrites, 2, 2, Append},
      {"setrange", kWrites, 3, 3, Setrange},
      {"incr", kWrites, 1, 1, Increment<1>},
      {"incrby", kWrites, 2, 2, Increment<1>},
      {"decr", kWrites, 1, 1, Increment<-1>},
      {"decrby", kWrites, 2, 2, Increment<-1>},
      {"getex", kWrites, 1, CommandRow::kAny, Getex},
      {"delex", kWrites, 1, 3, Delex},
      {"incrbyfloat", kWrites, 2, 2, Incrbyfloat},
      {"substr", kReads, 3, 3, Getrange},
      {"lcs", kReads, 2, CommandRow::kAny, Lcs},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
