// The commands for lists.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

enum Side : uint8_t { kLeft, kRight };

void PushOne(List& list, Side side, const std::string& element) {
  list.insert(side == kLeft ? list.begin() : list.end(), element);
}

std::string PopOne(List& list, Side side) {
  const auto place = side == kLeft ? list.begin() : list.end() - 1;
  std::string element = *place;
  list.erase(place);
  return element;
}

std::optional<size_t> PlaceOf(const List& list, int64_t index) {
  if (index < -std::ssize(list) || index >= std::ssize(list)) return std::nullopt;
  return static_cast<size_t>(index < 0 ? index + std::ssize(list) : index);
}

List PartOfList(Call& call) {
  const List& list = call.Get<List>(call[0]);
  const auto [begin, end] = ClampRange(call.Integer(1), call.Integer(2), list.size());
  return List(list.begin() + begin, list.begin() + end);
}

Reply Llen(Call& call) { return Count(call.Get<List>(call[0]).size()); }
Reply Lrange(Call& call) { return Reply::Array(AsBulks(PartOfList(call))); }

Reply Lindex(Call& call) {
  if (call.SkipsChecks(call[0])) return Reply::Null();
  const List& list = call.Get<List>(call[0]);
  const std::optional<size_t> place = PlaceOf(list, call.Integer(1));
  return place.has_value() ? Reply::Bulk(list[*place]) : Reply::Null();
}

template <Side kSide>
Reply Push(Call& call) {
  List& list = call.Edit<List>(call[0]);
  for (const std::string& element : call.From(1)) PushOne(list, kSide, element);
  return Count(list.size());
}

std::vector<Reply> PopElements(Call& call, const std::string& key, bool right, int64_t count) {
  List& list = call.Edit<List>(key);
  List popped;
  while (std::ssize(popped) < count && !list.empty())
    popped.push_back(PopOne(list, right ? kRight : kLeft));
  return AsBulks(popped);
}

template <Side kSide>
Reply Pop(Call& call) {
  const bool several = call.size() == 2;
  const int64_t count = several ? call.Integer(1, 0) : 1;
  if (call.Get<List>(call[0]).empty()) return several ? Reply::NullArray() : Reply::Null();
  const std::vector<Reply> popped = PopElements(call, call[0], kSide == kRight, count);
  return several ? Reply::Array(popped) : popped[0];
}

template <Side kSide>
Reply BlockingPop(Call& call) {
  CheckTimeout(call, call.size() - 1);
  for (size_t i = 0; i + 1 < call.size(); ++i) {
    List& list = call.Edit<List>(call[i]);
    if (!list.empty()) return Reply::Array(AsBulks(List{call[i], PopOne(list, kSide)}));
    MayIgnoreWrongType(call);
  }
  return EndOfWait(call);
}

Reply MoveElement(Call& call, Side from, Side to) {
  if (call.Get<List>(call[0]).empty()) return Reply::Null();
  List& target = call.Edit<List>(call[1]);
  if (call.failed()) return *call.error();
  const std::string element = PopOne(call.Edit<List>(call[0]), from);
  PushOne(target, to, element);
  return Reply::Bulk(element);
}

Side ParseSide(Call& call, size_t at) {
  return call.Keyword(at, {"left", "right"}) == "left" ? kLeft : kRight;
}

Reply Rpoplpush(Call& call) { return MoveElement(call, kRight, kLeft); }
Reply Lmove(Call& call) { return MoveElement(call, ParseSide(call, 2), ParseSide(call, 3)); }

template <Reply (*kMove)(Call&)>
Reply BlockingMove(Call& call) {
  CheckTimeout(call, call.size() - 1);
  Reply moved = kMove(call);
  return moved.kind == Reply::Kind::kBulk ? moved : EndOfWait(call);
}

Reply Lset(Call& call) {
  const int64_t index = call.Integer(1);
  List& list = call.Edit<List>(call[0]);
  const std::optional<size_t> place = PlaceOf(list, index);
  if (list.empty()) return call.Fail("ERR no such key");
  if (!place.has_value()) return call.Fail("ERR index out of range");
  list[*place] = call[2];
  return Reply::Ok();
}

Reply Linsert(Call& call) {
  const bool after = call.Keyword(1, {"before", "after"}) == "after";
  List& list = call.Edit<List>(call[0]);
  const auto pivot = std::ranges::find(list, call[2]);
  if (pivot == list.end()) return Reply::Integer(list.empty() ? 0 : -1);
  list.insert(after ? pivot + 1 : pivot, call[3]);
  return Count(list.size());
}

// A negative count removes from the end, and 0 removes all matches.
Reply Lrem(Call& call) {
  const int64_t count = call.Integer(1);
  List& list = call.Edit<List>(call[0]);
  if (count < 0) std::ranges::reverse(list);
  int64_t removed = 0;
  for (auto element = list.begin(); element != list.end();) {
    const bool goes = *element == call[2] && (count == 0 || removed < count || -removed > count);
    removed += goes ? 1 : 0;
    element = goes ? list.erase(element) : element + 1;
  }
  if (count < 0) std::ranges::reverse(list);
  return Reply::Integer(removed);
}

Reply Ltrim(Call& call) {
  List kept = PartOfList(call);
  call.Edit<List>(call[0]) = std::move(kept);
  return Reply::Ok();
}

template <Side kSide>
Reply PushIfExists(Call& call) {
  return call.Get<List>(call[0]).empty() ? Count(0) : Push<kSide>(call);
}

// RANK n skips the first n - 1 matches. A negative rank searches from the end.
Reply Lpos(Call& call) {
  const CallOptions options(call, 2, {{"rank", 1}, {"count", 1}, {"maxlen", 1}});
  for (const auto& [name, at] : options.all()) call.Require(name != "rank" || call[at] != "0");
  const int64_t rank = options.Integer("rank", 1), count = options.Integer("count", 1, 0);
  const int64_t examined = options.Integer("maxlen", 0, 0);
  const List& list = call.Get<List>(call[0]);
  std::vector<Reply> matches;
  for (int64_t i = 0; i < std::ssize(list) && (examined == 0 || i < examined); ++i) {
    const size_t place = *PlaceOf(list, rank < 0 ? -1 - i : i);
    if (list[place] == call[1]) matches.push_back(Count(place));
  }
  KeepPage(matches, rank < 0 ? -(rank + 1) : rank - 1, count == 0 ? -1 : count);
  if (options.Has("count")) return Reply::Array(std::move(matches));
  return matches.empty() ? Reply::Null() : matches[0];
}

template <bool kBlocks>
Reply Lmpop(Call& call) {
  return PopFromFirstKey(call, kBlocks, {"left", "right"}, PopElements);
}

}  // namespace

std::span<const CommandRow> ListCommands() {
  static constexpr CommandRow kRows[] = {
      {"llen", kReads, 1, 1, Llen},
      {"lrange", kReads, 3, 3, Lrange},
      {"lindex", kReads, 2, 2, Lindex},
      {"lpush", kWrites, 2, CommandRow::kAny, Push<kLeft>},
      {"rpush", kWrites, 2, CommandRow::kAny, Push<kRight>},
      {"lpop", kWrites, 1, 2, Pop<kLeft>},
      {"rpop", kWrites, 1, 2, Pop<kRight>},
      {"blpop", kWrites, 2, CommandRow::kAny, BlockingPop<kLeft>},
      {"brpop", kWrites, 2, CommandRow::kAny, BlockingPop<kRight>},
      {"rpoplpush", kWrites, 2, 2, Rpoplpush},
      {"lmove", kWrites, 4, 4, Lmove},
      {"lset", kWrites, 3, 3, Lset},
      {"linsert", kWrites, 4, 4, Linsert},
      {"lrem", kWrites, 3, 3, Lrem},
      {"ltrim", kWrites, 3, 3, Ltrim},
      {"lpushx", kWrites, 2, CommandRow::kAny, PushIfExists<kLeft>},
      {"rpushx", kWrites, 2, CommandRow::kAny, PushIfExists<kRight>},
      {"lpos", kReads, 2, CommandRow::kAny, Lpos},
      {"lmpop", kWrites, 3, CommandRow::kAny, Lmpop<false>},
      {"blmpop", kWrites, 4, CommandRow::kAny, Lmpop<true>},
      {"blmove", kWrites, 5, 5, BlockingMove<Lmove>},
      {"brpoplpush", kWrites, 3, 3, BlockingMove<Rpoplpush>},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
