// The commands for lists.
#include <algorithm>
#include <cstdlib>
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

template <Side kSide>
Reply Pop(Call& call) {
  List& list = call.Edit<List>(call[0]);
  if (call.size() == 1) return list.empty() ? Reply::Null() : Reply::Bulk(PopOne(list, kSide));
  const int64_t count = call.Integer(1);
  call.Require(count >= 0);
  if (list.empty()) return Reply::NullArray();
  List popped;
  while (std::ssize(popped) < count && !list.empty()) popped.push_back(PopOne(list, kSide));
  return Reply::Array(AsBulks(popped));
}

// The last argument is the time-out.
template <Side kSide>
Reply BlockingPop(Call& call) {
  for (size_t i = 0; i + 1 < call.size(); ++i) {
    List& list = call.Edit<List>(call[i]);
    if (!list.empty()) return Reply::Array(AsBulks(List{call[i], PopOne(list, kSide)}));
  }
  return EndOfWait(call);
}

Reply MoveElement(Call& call, Side from, Side to) {
  if (call.Get<List>(call[0]).empty()) return Reply::Null();
  List& target = call.Edit<List>(call[1]);
  if (call.error().has_value()) return *call.error();
  const std::string element = PopOne(call.Edit<List>(call[0]), from);
  PushOne(target, to, element);
  return Reply::Bulk(element);
}

Side ParseSide(Call& call, size_t at) {
  if (call.Take(&at, "left")) return kLeft;
  call.Require(call.Take(&at, "right"));
  return kRight;
}

Reply Rpoplpush(Call& call) { return MoveElement(call, kRight, kLeft); }
Reply Lmove(Call& call) { return MoveElement(call, ParseSide(call, 2), ParseSide(call, 3)); }

Reply Blmove(Call& call) {
  Reply moved = Lmove(call);
  return moved.kind == Reply::Kind::kBulk ? moved : EndOfWait(call);
}

Reply Lset(Call& call) {
  List& list = call.Edit<List>(call[0]);
  const std::optional<size_t> place = PlaceOf(list, call.Integer(1));
  if (list.empty()) return call.Fail("ERR no such key");
  if (!place.has_value()) return call.Fail("ERR index out of range");
  list[*place] = call[2];
  return Reply::Ok();
}

Reply Linsert(Call& call) {
  size_t at = 1;
  const bool after = call.Take(&at, "after");
  call.Require(after || call.Take(&at, "before"));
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
    const bool goes = *element == call[2] && (count == 0 || removed < std::abs(count));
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
  size_t at = 2;
  const int64_t rank = call.Take(&at, "rank") ? call.Integer(at++) : 1;
  call.Require(rank != 0 && at == call.size());
  const List& list = call.Get<List>(call[0]);
  std::vector<int64_t> matches;
  for (size_t i = 0; i < list.size(); ++i) {
    if (list[i] == call[1]) matches.push_back(static_cast<int64_t>(i));
  }
  if (rank < 0) std::ranges::reverse(matches);
  const auto skipped = static_cast<size_t>(std::abs(rank) - 1);
  return skipped < matches.size() ? Reply::Integer(matches[skipped]) : Reply::Null();
}

// The model knows this form: LMPOP 2 key key LEFT|RIGHT COUNT n.
Reply Lmpop(Call& call) {
  size_t at = 4;
  const Side side = ParseSide(call, 3);
  const int64_t count = call.Integer(5);
  call.Require(call[0] == "2" && call.Take(&at, "count") && count > 0);
  for (const std::string& key : {call[1], call[2]}) {
    List& list = call.Edit<List>(key);
    List popped;
    while (std::ssize(popped) < count && !list.empty()) popped.push_back(PopOne(list, side));
    if (!popped.empty()) return Reply::Array({Reply::Bulk(key), Reply::Array(AsBulks(popped))});
  }
  return Reply::NullArray();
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
      {"blmove", kWrites, 5, 5, Blmove},
      {"lset", kWrites, 3, 3, Lset},
      {"linsert", kWrites, 4, 4, Linsert},
      {"lrem", kWrites, 3, 3, Lrem},
      {"ltrim", kWrites, 3, 3, Ltrim},
      {"lpushx", kWrites, 2, CommandRow::kAny, PushIfExists<kLeft>},
      {"rpushx", kWrites, 2, CommandRow::kAny, PushIfExists<kRight>},
      {"lpos", kReads, 2, 4, Lpos},
      {"lmpop", kWrites, 6, 6, Lmpop},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
