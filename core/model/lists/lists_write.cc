// LPUSH, RPUSH, LPUSHX, RPUSHX, LPOP, RPOP, LMPOP, LSET, LTRIM, LINSERT, LREM, LMOVE, RPOPLPUSH,
// and the blocking BLPOP, BRPOP, BLMPOP, BLMOVE, BRPOPLPUSH. All keep the key's expiry.
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/command_table.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/lists/list.h"
#include "core/model/number.h"
#include "core/model/options.h"

namespace paxosstore::model {
namespace {

Reply PushAt(const Command& command, Keyspace& keys, End end, bool only_if_there) {
  List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  if (only_if_there && list.size() == 0) return Reply::Integer(0);
  for (size_t i = 1; i < command.args.size(); ++i) list.Push(end, command.args[i]);
  return Reply::Integer(static_cast<int64_t>(list.size()));
}

Reply PopAt(const Command& command, Keyspace& keys, End end) {
  if (command.args.size() > 2) return WrongArityError(command.spec->name);
  const bool several = command.args.size() == 2;
  std::optional<int64_t> count = 1;
  if (several) count = ParseInt64(command.args[1]);
  if (!count.has_value() || *count < 0) return NotPositiveError();
  List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  if (list.size() == 0) return several ? Reply::NullArray() : Reply::Null();
  if (!several) return Reply::Bulk(list.Pop(end));
  std::vector<Reply> items;
  for (; *count > 0 && list.size() > 0; --*count) items.push_back(Reply::Bulk(list.Pop(end)));
  return Reply::Array(std::move(items));
}

// Pops from the first non-empty list. `args` is: numkeys key [key ...] END [COUNT count]
Reply PopFirst(std::span<const std::string> args, Keyspace& keys, bool has_blocked = false) {
  PopFromFirst pop;
  if (std::optional<Reply> error = ParsePopFromFirst(args, "left", "right", pop))
    return *std::move(error);
  const End end = pop.second_end ? End::kRight : End::kLeft;
  for (const std::string& key : pop.keys) {
    List list(keys, key);
    if (list.wrong_type() && has_blocked) continue;
    if (list.wrong_type()) return WrongTypeError();
    if (list.size() == 0) continue;
    std::vector<Reply> items;
    while (items.size() < pop.count && list.size() > 0) {
      items.push_back(Reply::Bulk(list.Pop(end)));
    }
    return Reply::Array({Reply::Bulk(key), Reply::Array(std::move(items))});
  }
  return Reply::NullArray();
}

std::optional<End> ParseEnd(std::string_view word) {
  if (EqualsIgnoreCase(word, "left")) return End::kLeft;
  if (EqualsIgnoreCase(word, "right")) return End::kRight;
  return std::nullopt;
}

// Moves one element from `source` to `target`, which may be the same list. Each is looked up again
// before use, because key entries move in memory when one is added.
Reply Move(Keyspace& keys, const std::string& source, End from, const std::string& target, End to) {
  const uint64_t elements = List(keys, source).size();
  if (HoldsOther(keys.Find(source), KeyType::kList)) return WrongTypeError();
  if (elements == 0) return Reply::Null();
  if (HoldsOther(keys.Find(target), KeyType::kList)) return WrongTypeError();
  // Rotating a list of one element changes nothing. Popping the element would delete the key and
  // lose its expiry.
  if (source == target && elements == 1 && !PLANTED_BUG(kRotationLosesLast)) {
    const List list(keys, source);
    return Reply::Bulk(list.Get(list.PlaceOf(0)));
  }
  std::string value = List(keys, source).Pop(from);
  DECISION(CurrentObject(), "pops {} from list {} of {} elements, to push it to {}", value, source,
           elements, target);
  if (PLANTED_BUG(kRotationLosesLast) && source == target) return Reply::Bulk(std::move(value));
  List(keys, target).Push(to, value);
  return Reply::Bulk(std::move(value));
}

Reply EvaluateLmpop(const Command& command, Keyspace& keys) { return PopFirst(command.args, keys); }

// The evaluators of blocking commands never block; they only take what is available now.

// Pops one element from the first non-empty list. The arguments are: key [key ...] timeout
Reply PopOne(const Command& command, Keyspace& keys, End end) {
  const std::span<const std::string> args = command.args;
  if (std::optional<Reply> error = CheckTimeout(args.back())) return *std::move(error);
  for (const std::string& key : args.first(args.size() - 1)) {
    List list(keys, key);
    if (list.wrong_type() && command.has_blocked) continue;
    if (list.wrong_type()) return WrongTypeError();
    if (list.size() > 0) return Reply::Array({Reply::Bulk(key), Reply::Bulk(list.Pop(end))});
  }
  return Reply::NullArray();
}

Reply EvaluateBlmpop(const Command& command, Keyspace& keys) {
  if (std::optional<Reply> error = CheckTimeout(command.args[0])) return *std::move(error);
  return PopFirst(std::span(command.args).subspan(1), keys, command.has_blocked);
}

// Returns true if the source of a blocked move has changed its type.
bool IgnoresSource(const Command& command, Keyspace& keys) {
  return command.has_blocked && HoldsOther(keys.Find(command.args[0]), KeyType::kList);
}

Reply EvaluateBlmove(const Command& command, Keyspace& keys) {
  const std::optional<End> from = ParseEnd(command.args[2]), to = ParseEnd(command.args[3]);
  if (!from.has_value() || !to.has_value()) return SyntaxError();
  if (std::optional<Reply> error = CheckTimeout(command.args[4])) return *std::move(error);
  if (IgnoresSource(command, keys)) return Reply::NullArray();
  Reply moved = Move(keys, command.args[0], *from, command.args[1], *to);
  return moved.kind == Reply::Kind::kNull ? Reply::NullArray() : moved;
}

Reply EvaluateBrpoplpush(const Command& command, Keyspace& keys) {
  if (std::optional<Reply> error = CheckTimeout(command.args[2])) return *std::move(error);
  if (IgnoresSource(command, keys)) return Reply::NullArray();
  Reply moved = Move(keys, command.args[0], End::kRight, command.args[1], End::kLeft);
  return moved.kind == Reply::Kind::kNull ? Reply::NullArray() : moved;
}

Reply EvaluateLset(const Command& command, Keyspace& keys) {
  List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  if (list.size() == 0) return NoSuchKeyError();
  const std::optional<int64_t> index = ParseInt64(command.args[1]);
  if (!index.has_value()) return NotAnIntegerError();
  const std::optional<uint64_t> rank = list.RankOf(*index);
  if (!rank.has_value()) return Reply::Error("ERR index out of range");
  list.Set(list.PlaceOf(*rank), command.args[2]);
  return Reply::Ok();
}

Reply EvaluateLtrim(const Command& command, Keyspace& keys) {
  const auto from = ParseInt64(command.args[1]), to = ParseInt64(command.args[2]);
  if (!from.has_value() || !to.has_value()) return NotAnIntegerError();
  List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  if (list.size() > 0) list.Keep(list.PartOf(*from, *to));
  return Reply::Ok();
}

Reply EvaluateLinsert(const Command& command, Keyspace& keys) {
  const bool before = EqualsIgnoreCase(command.args[1], "before");
  if (!before && !EqualsIgnoreCase(command.args[1], "after")) return SyntaxError();
  List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  if (list.size() == 0) return Reply::Integer(0);
  std::optional<std::string> pivot;
  list.Scan(End::kRight, [&](std::string_view place, std::string_view value) {
    if (value == command.args[2]) pivot = place;
    return !pivot.has_value();
  });
  if (!pivot.has_value()) return Reply::Integer(-1);
  list.Insert(before ? End::kLeft : End::kRight, *pivot, command.args[3]);
  return Reply::Integer(static_cast<int64_t>(list.size()));
}

Reply EvaluateLrem(const Command& command, Keyspace& keys) {
  const std::optional<int64_t> count = ParseInt64(command.args[1]);
  if (!count.has_value()) return NotAnIntegerError();
  List list(keys, command.args[0]);
  if (list.wrong_type()) return WrongTypeError();
  const uint64_t most =
      *count < 0 ? 0 - static_cast<uint64_t>(*count) : static_cast<uint64_t>(*count);
  std::vector<std::string> places;
  list.Scan(*count < 0 ? End::kLeft : End::kRight,
            [&](std::string_view place, std::string_view value) {
              if (value == command.args[2]) places.emplace_back(place);
              return most == 0 || places.size() < most;
            });
  for (const std::string& place : places) list.Erase(place);
  return Reply::Integer(std::ssize(places));
}

Reply EvaluateLmove(const Command& command, Keyspace& keys) {
  const std::optional<End> from = ParseEnd(command.args[2]), to = ParseEnd(command.args[3]);
  if (!from.has_value() || !to.has_value()) return SyntaxError();
  return Move(keys, command.args[0], *from, command.args[1], *to);
}

Reply EvaluateRpoplpush(const Command& command, Keyspace& keys) {
  return Move(keys, command.args[0], End::kRight, command.args[1], End::kLeft);
}

}  // namespace

std::span<const CommandSpec> ListWrites() {
  constexpr uint8_t kWaits = kFlagWaits;
  static constexpr CommandSpec kRows[] = {
      {"blmove", 6, kGrow | kWaits, 1, 2, 1, CommandGroup::kList, "6.2.0",
       "LMOVE that waits for an element", EvaluateBlmove, 0, kTypeChangeIgnored},
      {"blmpop", -5, kWrite | kWaits, 0, 0, 0, CommandGroup::kList, "7.0.0",
       "LMPOP that waits for elements", EvaluateBlmpop, 2, kTypeChangeIgnored},
      {"blpop", -3, kWrite | kWaits, 1, -2, 1, CommandGroup::kList, "2.0.0",
       "Removes the first element of the first list that has any; waits for one",
       EvaluateWith<PopOne, End::kLeft>, 0, kTypeChangeIgnored},
      {"brpop", -3, kWrite | kWaits, 1, -2, 1, CommandGroup::kList, "2.0.0",
       "Removes the last element of the first list that has any; waits for one",
       EvaluateWith<PopOne, End::kRight>, 0, kTypeChangeIgnored},
      {"brpoplpush", 4, kGrow | kWaits, 1, 2, 1, CommandGroup::kList, "2.2.0",
       "RPOPLPUSH that waits for an element", EvaluateBrpoplpush, 0, kTypeChangeIgnored},
      {"linsert", 5, kGrow, 1, 1, 1, CommandGroup::kList, "2.2.0",
       "Inserts an element before or after another", EvaluateLinsert},
      {"lmove", 5, kGrow, 1, 2, 1, CommandGroup::kList, "6.2.0",
       "Moves an element from one end of a list to one end of another", EvaluateLmove},
      {"lmpop", -4, kWrite, 0, 0, 0, CommandGroup::kList, "7.0.0",
       "Removes elements from the first list that has any", EvaluateLmpop, 1},
      {"lpop", -2, kWriteFast, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Removes and returns the first elements", EvaluateWith<PopAt, End::kLeft>},
      {"lpush", -3, kGrowFast, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Adds elements on the left; creates the key",
       EvaluateWith<PushAt, End::kLeft, /*only_if_there=*/false>},
      {"lpushx", -3, kGrowFast, 1, 1, 1, CommandGroup::kList, "2.2.0",
       "Adds elements on the left if the key exists",
       EvaluateWith<PushAt, End::kLeft, /*only_if_there=*/true>},
      {"lrem", 4, kWrite, 1, 1, 1, CommandGroup::kList, "1.0.0", "Removes equal elements",
       EvaluateLrem},
      {"lset", 4, kGrow, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Replaces the element with this index", EvaluateLset},
      {"ltrim", 4, kWrite, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Removes all but the elements from one index to another", EvaluateLtrim},
      {"rpop", -2, kWriteFast, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Removes and returns the last elements", EvaluateWith<PopAt, End::kRight>},
      {"rpoplpush", 3, kGrow, 1, 2, 1, CommandGroup::kList, "1.2.0",
       "Moves the last element of a list to the left end of one", EvaluateRpoplpush},
      {"rpush", -3, kGrowFast, 1, 1, 1, CommandGroup::kList, "1.0.0",
       "Adds elements on the right; creates the key",
       EvaluateWith<PushAt, End::kRight, /*only_if_there=*/false>},
      {"rpushx", -3, kGrowFast, 1, 1, 1, CommandGroup::kList, "2.2.0",
       "Adds elements on the right if the key exists",
       EvaluateWith<PushAt, End::kRight, /*only_if_there=*/true>},
  };
  return kRows;
}

}  // namespace paxosstore::model
