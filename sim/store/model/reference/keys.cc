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
  size_t at = 2;
  const bool replaces = call.Take(&at, "replace");
  call.Require(at == call.size());
  if (call[0] == call[1]) return call.Fail("ERR source and destination objects are the same");
  const Entry* const source = call.Find(call[0]);
  if (source == nullptr || (!replaces && call.Find(call[1]) != nullptr)) return Count(0);
  call.execution().state[call[1]] = *source;
  return Count(1);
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
      {"copy", kWrites, 2, 3, Copy},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
