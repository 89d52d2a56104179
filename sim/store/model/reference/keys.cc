// The commands for keys of any type.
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
  // DB must name the key's own database, and a history does not say which one that is.
  if (options.Integer("db", -1, 0, 15) >= 0 && call.Either(true, true))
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

// The reply is an estimate. It includes the key, and the value of a string with little overhead.
Reply MemoryUsage(Call& call) {
  call.Keyword(0, {"usage"});
  CallOptions(call, 2, {{"samples", 1}}).Integer("samples", 0, 0);
  const Entry* const entry = call.Find(call[1]);
  if (entry == nullptr) return Reply::Null();
  const auto* const text = std::get_if<std::string>(entry->value.get());
  const int64_t least = std::ssize(call[1]) + (text == nullptr ? 1 : std::ssize(*text));
  return Between(least, text == nullptr ? INT64_MAX : 3 * least + 256);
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
