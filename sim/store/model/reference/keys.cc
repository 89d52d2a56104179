// The commands for keys of any type.
#include <algorithm>
#include <string>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

Reply Del(Call& call) {
  size_t removed = 0;
  for (const std::string& key : call.From(0)) removed += call.Erase(key) ? 1 : 0;
  return Count(removed);
}

Reply Exists(Call& call) {
  size_t found = 0;
  for (const std::string& key : call.From(0)) found += call.Find(key) != nullptr ? 1 : 0;
  return Count(found);
}

Reply Type(Call& call) {
  const Entry* const entry = call.Find(call[0]);
  return Reply::Simple(entry == nullptr ? "none" : TypeOf(*entry->value));
}

template <bool kReplaces>
Reply Rename(Call& call) {
  const Entry* const source = call.Find(call[0]);
  if (source == nullptr) return call.Fail("ERR no such key");
  if (!kReplaces && call.Find(call[1]) != nullptr) return Count(0);
  const Entry moved = *source;
  call.Erase(call[0]);
  call.execution().state[call[1]] = moved;
  return kReplaces ? Reply::Ok() : Count(1);
}

Reply Copy(Call& call) {
  const CallOptions options(call, 2, {{"replace"}, {"db", 1}});
  const bool replaces = options.Has("replace");
  // DB must name the key's own database, which is 0 unless the object is declared.
  const bool may_be_any = call.execution().may_be_declared;
  options.Integer("db", 0, 0, may_be_any ? 15 : 0);
  if (call.Either(options.Has("db") && may_be_any, true))
    return call.Fail("ERR DB index is out of range");
  if (call[0] == call[1]) return call.Fail("ERR source and destination objects are the same");
  const Entry* const source = call.Find(call[0]);
  if (source == nullptr || (!replaces && call.Find(call[1]) != nullptr)) return Count(0);
  call.execution().state[call[1]] = *source;
  return Count(1);
}

Reply InspectObject(Call& call) {
  const std::string_view what = call.Keyword(0, {"encoding", "refcount", "idletime", "freq"});
  const Entry* const entry = call.Find(call[1]);
  if (entry == nullptr) return Reply::Null();
  call.Require(what != "freq");
  if (what != "encoding") return Count(what == "refcount" ? 1 : 0);
  const auto* const text = std::get_if<std::string>(entry->value.get());
  if (text != nullptr && text->size() <= 44)
    return Reply::Bulk(ToInteger(*text) ? "int" : "embstr");
  constexpr const char* kEncodings[] = {"raw",      "hashtable", "quicklist", "hashtable",
                                        "skiplist", "stream",    "table"};
  return Reply::Bulk(kEncodings[entry->value->index()]);
}

// Returns the sizes of the elements of a hash or set in ascending order, or the size of a string.
// The result is empty for the other types, whose overhead has no simple bound.
std::vector<int64_t> SizesOfParts(const Value& value) {
  std::vector<int64_t> sizes;
  if (const auto* const text = std::get_if<std::string>(&value)) sizes = {std::ssize(*text)};
  if (const Hash* const hash = std::get_if<Hash>(&value)) {
    for (const auto& [field, text] : *hash) sizes.push_back(std::ssize(field) + std::ssize(text));
  }
  if (const Set* const set = std::get_if<Set>(&value)) {
    for (const std::string& member : *set) sizes.push_back(std::ssize(member));
  }
  std::ranges::sort(sizes);
  return sizes;
}

// The reply is an estimate from some elements. It includes the key, and has little overhead.
Reply MemoryUsage(Call& call) {
  call.Keyword(0, {"usage"});
  CallOptions(call, 2, {{"samples", 1}}).Integer("samples", 0, 0);
  const Entry* const entry = call.Find(call[1]);
  if (entry == nullptr) return Reply::Null();
  const std::vector<int64_t> sizes = SizesOfParts(*entry->value);
  const int64_t key = std::ssize(call[1]), count = std::ssize(sizes);
  if (count == 0) return Between(key + 1, INT64_MAX);
  return Between(key + count * sizes.front(), 3 * key + count * (2 * sizes.back() + 32) + 224);
}

}  // namespace

std::span<const CommandRow> KeyCommands() {
  static constexpr CommandRow kRows[] = {
      {"del", kWrites, 1, CommandRow::kAny, Del},
      {"unlink", kWrites, 1, CommandRow::kAny, Del},
      {"exists", kReads, 1, CommandRow::kAny, Exists},
      {"type", kReads, 1, 1, Type},
      {"rename", kWrites, 2, 2, Rename<true>},
      {"renamenx", kWrites, 2, 2, Rename<false>},
      {"copy", kWrites, 2, CommandRow::kAny, Copy},
      {"touch", kReads, 1, CommandRow::kAny, Exists},
      {"object", kReads, 2, 2, InspectObject},
      {"memory", kReads, 2, 4, MemoryUsage},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
