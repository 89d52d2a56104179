// The commands for sets.
#include <iterator>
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

// Removes `count` members from `set`, or all if it has fewer, and returns them. It takes the
// members in `seen` as far as they are right. If `seen` is null, each member is a choice.
List TakeMembers(Call& call, Set& set, size_t count, const std::vector<Reply>* seen) {
  List taken;
  while (taken.size() < count && !set.empty()) {
    auto member = set.begin();
    if (seen == nullptr) {
      std::advance(member, call.execution().choices.Choose(set.size()));
    } else if (taken.size() < seen->size() && set.contains((*seen)[taken.size()].text)) {
      member = set.find((*seen)[taken.size()].text);
    }
    taken.push_back(set.extract(member).value());
  }
  return taken;
}

// SPOP and SRANDMEMBER may pick any members. The model ignores the store's option SEED.
template <bool kRemoves>
Reply PickMembers(Call& call) {
  const bool several = call.size() % 2 == 0;
  const int64_t count = several ? call.Integer(1) : 1;
  size_t at = several ? 2 : 1;
  call.Require(count >= 0 && (at == call.size() || call.Take(&at, "seed")));
  std::vector<Reply> seen;
  if (call.seen() != nullptr) seen = several ? call.seen()->items : std::vector{*call.seen()};
  Set rest = call.Get<Set>(call[0]);
  const bool is_open = kRemoves && call.seen() == nullptr;
  const List picked =
      TakeMembers(call, rest, static_cast<size_t>(count), is_open ? nullptr : &seen);
  if (kRemoves) call.Edit<Set>(call[0]) = std::move(rest);
  if (!several) return picked.empty() ? Reply::Null() : Reply::Bulk(picked[0]);
  return kRemoves ? Reply::Set(AsBulks(picked)) : Reply::Array(AsBulks(picked));
}

// The model knows the first call of an iteration. It returns all members if its cursor is 0, and
// otherwise any of them.
Reply Sscan(Call& call) {
  call.Require(call[1] == "0");
  Set set = call.Get<Set>(call[0]);
  const bool seen = call.seen() != nullptr && call.seen()->items.size() == 2;
  const std::string cursor = seen ? call.seen()->items[0].text : "0";
  const std::vector<Reply> members = seen ? call.seen()->items[1].items : std::vector<Reply>();
  const List told = TakeMembers(call, set, cursor == "0" ? set.size() : members.size(), &members);
  return Reply::Array({Reply::Bulk(cursor), Reply::Array(AsBulks(told))});
}

enum SetOperation : uint8_t { kUnion, kIntersection, kDifference };

Set CombineSets(Call& call, SetOperation operation, size_t first) {
  Set result = call.Get<Set>(call[first]);
  for (const std::string& key : call.From(first + 1)) {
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
  return Reply::Set(AsBulks(CombineSets(call, kOperation, 0)));
}

template <SetOperation kOperation>
Reply StoreCombined(Call& call) {
  const Set result = CombineSets(call, kOperation, 1);
  call.Put(call[0], result);
  return Count(result.size());
}

}  // namespace

std::span<const CommandRow> SetCommands() {
  static constexpr CommandRow kRows[] = {
      {"scard", kReads, 1, 1, Scard},
      {"smembers", kReads, 1, 1, Smembers},
      {"sismember", kReads, 2, 2, Sismember},
      {"smismember", kReads, 2, CommandRow::kAny, Smismember},
      {"srandmember", kReads, 1, 4, PickMembers<false>},
      {"sscan", kReads, 2, 2, Sscan},
      {"sunion", kReads, 1, CommandRow::kAny, TellCombined<kUnion>},
      {"sinter", kReads, 1, CommandRow::kAny, TellCombined<kIntersection>},
      {"sdiff", kReads, 1, CommandRow::kAny, TellCombined<kDifference>},
      {"sadd", kWrites, 2, CommandRow::kAny, Sadd},
      {"srem", kWrites, 2, CommandRow::kAny, Srem},
      {"smove", kWrites, 3, 3, Smove},
      {"spop", kWrites, 1, 4, PickMembers<true>},
      {"sunionstore", kWrites, 2, CommandRow::kAny, StoreCombined<kUnion>},
      {"sinterstore", kWrites, 2, CommandRow::kAny, StoreCombined<kIntersection>},
      {"sdiffstore", kWrites, 2, CommandRow::kAny, StoreCombined<kDifference>},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
