#include "sim/store/oracles/shadow/log_shadow.h"

#include <tuple>
#include <utility>

namespace paxosstore::sim {

bool HaveSameContent(const ValuePtr& a, const ValuePtr& b) {
  if (a == nullptr || b == nullptr) return a == b;
  const auto fields = [](const Value& v) {
    return std::tie(v.id, v.live_keys, v.expiry, v.window, v.payload, v.elements, v.effects,
                    v.skip_to);
  };
  return fields(*a) == fields(*b);
}

bool HaveSameContent(const LogState& a, const LogState& b) {
  // `recovering` is ignored for an object without a record, where it follows from the generations.
  return a.chosen == b.chosen && HaveSameContent(a.chosen_value, b.chosen_value) &&
         a.pending == b.pending && HaveSameContent(a.pending.value, b.pending.value) &&
         (a.recovering && !a.unrecorded) == (b.recovering && !b.unrecorded);
}

std::string DescribeLogState(const LogState& state) {
  if (state.unrecorded) return "no record";
  return "version " + ToString(state.chosen) + ", pending " + ToString(state.pending) +
         (state.recovering ? ", recovering" : "");
}

const LogShadow::Object& LogShadow::Of(std::string_view object) const {
  static const Object& unwritten = *new Object();
  const auto at = objects_.find(object);
  return at == objects_.end() ? unwritten : at->second;
}

LogShadow::Object& LogShadow::FindOrAdd(std::string_view object) {
  const auto at = objects_.find(object);
  return at != objects_.end() ? at->second : objects_[std::string(object)];
}

// Forgets the states that a durable state has replaced, and the entries that only those states
// needed.
void LogShadow::ForgetOverwritten(Object& object) const {
  std::vector<State>& possible = object.possible;
  size_t oldest = 0;
  while (oldest + 1 < possible.size() && possible[oldest + 1].write <= durable_) ++oldest;
  possible.erase(possible.begin(), possible.begin() + static_cast<ptrdiff_t>(oldest));
  object.chosen.erase(object.chosen.begin(), object.chosen.lower_bound(possible.front().base));
}

void LogShadow::Push(Object& object, LogState log) {
  ForgetOverwritten(object);
  const State& before = object.possible.back();
  const bool depends = log.chosen_value != nullptr && before.log.chosen != EntryId() &&
                       log.chosen_value->elements == Value::Elements::kChanged;
  const EntryId base = depends ? before.base : log.chosen;
  // A replica may remove an object, and later receive it again at a newer entry. The shadow still
  // lists the entries from before the removal, but the log is not required to have kept them.
  for (auto skipped = object.chosen.upper_bound(before.log.chosen);
       skipped != object.chosen.end() && skipped->first < log.chosen; ++skipped) {
    object.released = std::max(object.released, skipped->first);
  }
  if (log.chosen_value != nullptr) object.chosen[log.chosen] = log.chosen_value;
  object.highest = std::max(object.highest, log.chosen);
  object.possible.push_back({std::move(log), base, ++writes_});
}

void LogShadow::Write(const EntryRecord& record) {
  Object& object = FindOrAdd(record.object);
  const bool removes = record.kind == EntryRecord::Kind::kRemoved;
  if (!object.known && !removes && record.kind != EntryRecord::Kind::kChosen) {
    object.highest = std::max(object.highest, record.entry.Previous());
    return;
  }
  object.known = true;
  LogState log = object.log();
  ApplyRecord(record, &log);
  log.unrecorded = removes;
  Push(object, std::move(log));
}

void LogShadow::Set(std::string_view name, const LogState& state) {
  Object& object = FindOrAdd(name);
  object.known = true;
  Push(object, {state.chosen, state.chosen_value, state.pending, state.recovering});
}

void LogShadow::Release(std::string_view name, EntryId upto) {
  Object& object = FindOrAdd(name);
  object.released = std::max(object.released, upto);
}

bool LogShadow::OnRecovered(std::string_view name, const LogState& found) {
  Object& object = FindOrAdd(name);
  ForgetOverwritten(object);
  const auto at = std::ranges::find_if(
      object.possible, [&found](const State& state) { return HaveSameContent(state.log, found); });
  if (at == object.possible.end()) return false;
  State state = *at;
  state.log.unrecorded = found.unrecorded;
  object.possible = {std::move(state)};
  object.chosen.erase(object.chosen.upper_bound(found.chosen), object.chosen.end());
  return true;
}

uint64_t LogShadow::WriteGenerations(const Generations& generations) {
  return generations_.emplace(generations_.rbegin()->first + 1, generations).first->first;
}

void LogShadow::OnGenerationsDurable(uint64_t number) {
  generations_.erase(generations_.begin(), generations_.lower_bound(number));
}

bool LogShadow::MayRecover(const Generations& found) const {
  return std::ranges::any_of(generations_, [&found](const auto& write) {
    Generations expected = write.second;
    // The log may conclude by itself that it has lost votes, or that its disk is no longer empty.
    expected.announced &= found.announced;
    expected.knows_all &= found.knows_all;
    if (found.blank == 0) expected.blank = 0;
    if (!expected.configuration.changed()) expected.configuration = {};
    if (!expected.configuration.changed() || !found.knows_all) expected.taken_over = {};
    return found == expected;
  });
}

void LogShadow::Adopt(std::string_view name, const std::optional<LogState>& found) {
  has_lost_ = true;
  Object& object = FindOrAdd(name);
  object.known = found.has_value();
  object.possible = {State()};
  if (found.has_value() && !found->unrecorded) object.possible.front().log = *found;
}

}  // namespace paxosstore::sim
