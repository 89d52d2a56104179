// The commands that set, remove and report the deadline of a key of any type.
#include <algorithm>
#include <optional>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

constexpr int64_t kSecond = 1000;

int64_t SaturatedSum(int64_t a, int64_t b) {
  return b > 0 ? std::min(a, INT64_MAX - b) + b : std::max(a, INT64_MIN - b) + b;
}

TimeRange BoundsOf(NewDeadline deadline, const TimeBounds& bounds) {
  if (!deadline.relative) return {deadline.ms, deadline.ms};
  return {SaturatedSum(bounds.now_min, deadline.ms), SaturatedSum(bounds.now_max, deadline.ms)};
}

NewDeadline DeadlineOf(Call& call, int64_t ms, bool relative) {
  if (relative) call.NeedTime();
  const TimeBounds& now = call.execution().time;
  if (relative && ms > 0)
    call.Require(call.Either(now.now_min <= INT64_MAX - ms, now.now_max > INT64_MAX - ms));
  return {ms, relative};
}

// Checks the option NX, XX, GT or LT. A key without a deadline lives longer than any other.
template <int64_t kUnitMs, bool kRelative>
Reply Expire(Call& call) {
  const int64_t amount = call.Integer(1, INT64_MIN / kUnitMs, INT64_MAX / kUnitMs);
  const NewDeadline wanted = DeadlineOf(call, amount * kUnitMs, kRelative);
  const CallOptions options(call, 2, {{"nx"}, {"xx"}, {"gt"}, {"lt"}});
  const bool nx = options.OneOf({"nx", "xx"}) == "nx", xx = options.Has("xx");
  const bool gt = options.OneOf({"nx", "gt", "lt"}) == "gt", lt = options.Has("lt");
  const Entry* const entry = call.Find(call[0]);
  if (entry == nullptr) return Count(0);
  const TimeRange next = BoundsOf(wanted, call.execution().time);
  const std::optional<TimeRange>& old = entry->deadline;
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
  TimeRange range = *entry->deadline;
  if (kRelative) {
    call.NeedTime();
    const TimeBounds& bounds = call.execution().time;
    range = {SaturatedSum(range.min, -bounds.now_max), SaturatedSum(range.max, -bounds.now_min)};
  }
  const auto rounded = [](int64_t ms) {
    return ms < 0 ? 0 : ms / kUnitMs + ms % kUnitMs * 2 / kUnitMs;
  };
  // The exact deadline is remembered, unless it is so large that a script may have rounded it.
  if (!kRelative && kUnitMs == 1 && call.seen() != nullptr && call.seen()->integer >> 53 == 0) {
    range.min = range.max = std::clamp(call.seen()->integer, range.min, range.max);
    entry->deadline = range;
  }
  return Between(rounded(range.min), rounded(range.max));
}

Reply Persist(Call& call) {
  Entry* const entry = call.Find(call[0]);
  if (entry == nullptr || !entry->deadline.has_value()) return Count(0);
  entry->deadline.reset();
  return Count(1);
}

}  // namespace

NewDeadline ParseDeadline(Call& call, size_t index, std::string_view unit) {
  const int64_t unit_ms = unit.starts_with("ex") ? kSecond : 1;
  return DeadlineOf(call, call.Integer(index, 1, INT64_MAX / unit_ms) * unit_ms,
                    !unit.ends_with("at"));
}

void SetDeadline(Call& call, const std::string& key, NewDeadline deadline) {
  if (call.failed()) return;
  const TimeBounds& bounds = call.execution().time;
  // A replica that does not know the time cannot tell that a deadline has come.
  const bool has_come = deadline.relative || deadline.ms <= 0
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
      {"expire", kWrites, 2, CommandRow::kAny, Expire<kSecond, true>},
      {"pexpire", kWrites, 2, CommandRow::kAny, Expire<1, true>},
      {"expireat", kWrites, 2, CommandRow::kAny, Expire<kSecond, false>},
      {"pexpireat", kWrites, 2, CommandRow::kAny, Expire<1, false>},
      {"ttl", kReads, 1, 1, TimeToLive<kSecond, true>},
      {"pttl", kReads, 1, 1, TimeToLive<1, true>},
      {"expiretime", kReads, 1, 1, TimeToLive<kSecond, false>},
      {"pexpiretime", kReads, 1, 1, TimeToLive<1, false>},
      {"persist", kWrites, 1, 1, Persist},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
