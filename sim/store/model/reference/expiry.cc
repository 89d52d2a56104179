// The commands that set, remove and report the deadline of a key of any type.
#include <algorithm>
#include <optional>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

constexpr int64_t kSecond = 1000;

Deadline BoundsOf(NewDeadline deadline, const TimeBounds& bounds) {
  if (!deadline.relative) return {deadline.ms, deadline.ms};
  return {bounds.now_min + deadline.ms, bounds.now_max + deadline.ms};
}

// Checks the option NX, XX, GT or LT. A key without a deadline lives longer than any other.
template <int64_t kUnitMs, bool kRelative>
Reply Expire(Call& call) {
  const NewDeadline wanted{call.Integer(1) * kUnitMs, kRelative};
  size_t at = 2;
  const bool nx = call.Take(&at, "nx"), xx = call.Take(&at, "xx");
  const bool gt = call.Take(&at, "gt"), lt = call.Take(&at, "lt");
  call.Require(at == call.size());
  if (kRelative) call.NeedTime();
  const Entry* const entry = call.Find(call[0]);
  if (entry == nullptr) return Count(0);
  const Deadline next = BoundsOf(wanted, call.execution().time);
  const std::optional<Deadline>& old = entry->deadline;
  if (old.has_value() ? nx : xx || gt) return Count(0);
  if (old.has_value() && gt && !call.Either(next.max > old->min, next.min <= old->max)) {
    return Count(0);
  }
  if (old.has_value() && lt && !call.Either(next.min < old->max, next.max >= old->min)) {
    return Count(0);
  }
  SetDeadline(call, call[0], wanted);
  return Count(1);
}

// Reports the deadline or the remaining time, rounded to the nearest unit.
template <int64_t kUnitMs, bool kRelative>
Reply TimeToLive(Call& call) {
  Entry* const entry = call.Find(call[0]);
  if (entry == nullptr) return Reply::Integer(-2);
  if (!entry->deadline.has_value()) return Reply::Integer(-1);
  Deadline range = *entry->deadline;
  if (kRelative) {
    call.NeedTime();
    const TimeBounds& bounds = call.execution().time;
    range = {range.min - bounds.now_max, range.max - bounds.now_min};
  }
  const auto rounded = [](int64_t ms) {
    return (std::max<int64_t>(ms, 0) + kUnitMs / 2) / kUnitMs;
  };
  if (call.seen() == nullptr) return Reply::Integer(rounded(range.min));
  const int64_t told = std::clamp(call.seen()->integer, rounded(range.min), rounded(range.max));
  if (!kRelative && kUnitMs == 1) entry->deadline = {told, told};
  return Reply::Integer(told);
}

Reply Persist(Call& call) {
  Entry* const entry = call.Find(call[0]);
  if (entry == nullptr || !entry->deadline.has_value()) return Count(0);
  entry->deadline.reset();
  return Count(1);
}

}  // namespace

std::optional<NewDeadline> TakeDeadline(Call& call, size_t* index) {
  NewDeadline unit;
  if (call.Take(index, "ex")) {
    unit = {kSecond, true};
  } else if (call.Take(index, "px")) {
    unit = {1, true};
  } else if (call.Take(index, "exat")) {
    unit = {kSecond, false};
  } else if (call.Take(index, "pxat")) {
    unit = {1, false};
  } else {
    return std::nullopt;
  }
  const int64_t amount = call.Integer((*index)++);
  call.Require(amount > 0);
  return NewDeadline{amount * unit.ms, unit.relative};
}

void SetDeadline(Call& call, const std::string& key, NewDeadline deadline) {
  if (call.error().has_value()) return;
  const TimeBounds& bounds = call.execution().time;
  // A replica that does not know the time cannot tell that a deadline has come.
  const bool has_come = deadline.relative
                            ? deadline.ms <= 0
                            : call.Either(deadline.ms <= bounds.now_max,
                                          deadline.ms > bounds.now_min || bounds.may_be_unknown);
  State& state = call.execution().state;
  if (has_come) {
    state.erase(key);
  } else {
    state.at(key).deadline = BoundsOf(deadline, bounds);
  }
}

std::span<const CommandRow> ExpiryCommands() {
  static constexpr CommandRow kRows[] = {
      {"expire", kWrites, 2, 3, Expire<kSecond, true>},
      {"pexpire", kWrites, 2, 3, Expire<1, true>},
      {"expireat", kWrites, 2, 3, Expire<kSecond, false>},
      {"pexpireat", kWrites, 2, 3, Expire<1, false>},
      {"ttl", kReads, 1, 1, TimeToLive<kSecond, true>},
      {"pttl", kReads, 1, 1, TimeToLive<1, true>},
      {"expiretime", kReads, 1, 1, TimeToLive<kSecond, false>},
      {"pexpiretime", kReads, 1, 1, TimeToLive<1, false>},
      {"persist", kWrites, 1, 1, Persist},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
