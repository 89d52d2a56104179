// The commands for sets.
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

Reply Scard(Call& call) { return Count(call.Get<Set>(call[0]).size()); }
Reply Smembers(Call& call) { return Reply::Set(AsBulks(call.Get<Set>(call[0]))); }
Reply Sismember(Call& call) { return Count(call.Get<Set>(call[0]).count(call[1])); }

Reply Smismember(Call& call) {
  const Set& set = call.Get<Set>(call[0]);
  std::vector<Reply> items;
  for (const std::string& member : call.From(1)) items.push_back(Count(set.count(member)));
  return Reply::Array(std::move(items));
}

Reply Sadd(Call& call) {
  Set& set = call.Edit<Set>(call[0]);
  const size_t before = set.size();
  for (const std::string& member : call.From(1)) set.insert(member);
  return Count(set.size() - before);
}

Reply Srem(Call& call) {
  Set& set = call.Edit<Set>(call[0]);
  size_t removed = 0;
  for (const std::string& member : call.From(1)) removed += set.erase(member);
  return Count(removed);
}

Reply Smove(Call& call) {
  if (call.Get<Set>(call[0]).empty()) return Count(0);
  Set& target = call.Edit<Set>(call[1]);
  if (call.Edit<Set>(call[0]).erase(call[2]) == 0) return Count(0);
  target.insert(call[2]);
  return Count(1);
}

enum SetOperation : uint8_t { kUnion, kIntersection, kDifference };

Set CombineSets(Call& call, SetOperation operation, std::span<const std::string> keys) {
  Set result = call.Get<Set>(keys[0]);
  for (const std::string& key : keys.subspan(1)) {
    const Set& next = call.Get<Set>(key);
    if (operation == kUnion) {
      result.insert(next.begin(), next.end());
    } else {
      std::erase_if(result, [&](const std::string& member) {
        return next.contains(member) == (operation == kDifference);
      });
    }
  }
  return result;
}

template <SetOperation kOperation>
Reply TellCombined(Call& call) {
  return Reply::Set(AsBulks(CombineSets(call, kOperation, call.From(0))));
}

template <SetOperation kOperation>
Reply StoreCombined(Call& call) {
  const Set result = CombineSets(call, kOperation, call.From(1));
  call.Put(call[0], result);
  return Count(result.size());
}

Reply Sintercard(Call& call) {
  size_t at = 0;
  const std::span<const std::string> keys = TakeKeys(call, &at);
  const int64_t limit = CallOptions(call, at, {{"limit", 1}}).Integer("limit", 0, 0);
  if (call.failed()) return *call.error();
  const int64_t size = std::ssize(CombineSets(call, kIntersection, keys));
  return Reply::Integer(limit == 0 ? size : std::min(size, limit));
}

}  // namespace

std::span<const CommandRow> SetCommands() {
  static constexpr CommandRow kRows[] = {
      {"scard", kReads, 1, 1, Scard},
      {"smembers", kReads, 1, 1, Smembers},
      {"sismember", kReads, 2, 2, Sismember},
      {"smismember", kReads, 2, CommandRow::kAny, Smismember},
      {"sunion", kReads, 1, CommandRow::kAny, TellCombined<kUnion>},
      {"sinter", kReads, 1, CommandRow::kAny, TellCombined<kIntersection>},
      {"sdiff", kReads, 1, CommandRow::kAny, TellCombined<kDifference>},
      {"sadd", kWrites, 2, CommandRow::kAny, Sadd},
      {"srem", kWrites, 2, CommandRow::kAny, Srem},
      {"smove", kWrites, 3, 3, Smove},
      {"sunionstore", kWrites, 2, CommandRow::kAny, StoreCombined<kUnion>},
      {"sinterstore", kWrites, 2, CommandRow::kAny, StoreCombined<kIntersection>},
      {"sdiffstore", kWrites, 2, CommandRow::kAny, StoreCombined<kDifference>},
      {"sintercard", kReads, 2, CommandRow::kAny, Sintercard},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
