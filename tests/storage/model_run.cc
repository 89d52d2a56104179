#include "tests/storage/model_run.h"

#include <algorithm>
#include <utility>

namespace paxosstore::storage {
namespace {

constexpr uint32_t kObjects = 16;

// A few objects are written so rarely that the log goes round beneath them.
uint32_t ObjectOf(uint32_t draw) { return draw % 128 < 124 ? draw % 12 : 12 + draw % 4; }

std::string Payload(uint64_t number, uint32_t size) {
  std::string payload;
  while (payload.size() < size) payload += std::to_string(number) + ",";
  return payload;
}

// Mostly a hundred bytes or so, sometimes several pages.
uint32_t SizeOf(uint32_t draw) { return draw % 16 == 0 ? draw % 9000 : draw % 300; }

bool SameContents(const Value& a, const Value& b) {
  return a.id == b.id && a.payload == b.payload && a.elements == b.elements &&
         a.effects == b.effects;
}

Value::Elements ElementsOf(const ValuePtr& value) {
  return value == nullptr ? Value::Elements::kNone : value->elements;
}

}  // namespace

std::string ToString(const Command& command) {
  static const char* const kNames[] = {"write",         "run",       "run all", "crash",  "kill",
                                       "crash in open", "fail sync", "release", "barrier"};
  return std::string(kNames[static_cast<size_t>(command.kind)]) + "(" + std::to_string(command.a) +
         "," + std::to_string(command.b) + "," + std::to_string(command.c) + ")";
}

ModelRun::ModelRun(uint64_t seed, const StoreOptions& options) : machine_(seed, options) {
  Restart();
}

void ModelRun::Fail(std::string what) {
  if (failure_.empty()) failure_ = std::move(what);
}

void ModelRun::Do(const Command& command) {
  if (!failure_.empty()) return;
  switch (command.kind) {
    case Command::Kind::kWrite:
      return Write(command);
    case Command::Kind::kRunSome:
      return machine_.RunSome(command.a % 8);
    case Command::Kind::kRunAll:
      machine_.RunAll();
      return CompareNow();
    case Command::Kind::kCrash:
      machine_.Crash();
      return Restart();
    case Command::Kind::kKill:
      machine_.KillProcess();
      return Restart();
    case Command::Kind::kCrashInOpen:
      machine_.Crash();
      if (!machine_.BeginOpen().ok()) return Restart();  // which reports it
      machine_.RunSome(command.a % 12);
      if (command.b % 2 == 0) {
        machine_.Crash();
      } else {
        machine_.KillProcess();
      }
      return Restart();
    case Command::Kind::kFailSync:
      machine_.disk().FailNextSyncs(1);
      for (uint32_t i = 0; i <= command.a % 4; ++i) {
        Write({Command::Kind::kWrite, command.b + i, command.c + i, command.a + i});
        machine_.RunSome(command.b % 16);
      }
      machine_.RunAll();
      if (command.c % 2 == 0) {
        machine_.Crash();
      } else {
        machine_.KillProcess();
      }
      return Restart();
    case Command::Kind::kRelease:
      return Release(command);
    case Command::Kind::kBarrier:
      machine_.store().Barrier(
          [this, index = writes()](const absl::Status& status) { OnBarrier(index, status); });
      return;
  }
}

void ModelRun::Release(const Command& command) {
  const std::string object = "object-" + std::to_string(ObjectOf(command.a));
  const uint64_t chosen = now_[object].chosen.value();
  const EntryId upto(chosen + 2 - std::min<uint64_t>(chosen + 2, command.b % 8));
  machine_.store().Release(object, upto);
  released_[object] = std::max(released_[object], std::min(upto, EntryId(chosen)));
  ever_released_[object] = std::max(ever_released_[object], released_[object]);
  const std::optional<State> found = Find(object);
  if (found.has_value() && found->chosen_value == nullptr && chosen > 0) {
    Fail("the newest entry was released");
  }
}

EntryRecord ModelRun::MakeRecord(const std::string& object, const State& state,
                                 const Command& command) {
  const uint64_t entry = state.chosen.value() + 1;
  const Ballot ballot{state.pending.promised.round + command.c % 3 + 1, NodeId(command.b % 3 + 1)};
  ValuePtr value;
  auto fresh = [&] {
    const uint64_t number = next_value_++;
    // Runs of changes, now and then all anew; a third of the objects have no elements.
    const uint32_t draw = command.c / 4 % 8;
    const Value::Elements elements =
        state.kept.size() > 40 || ObjectOf(command.a) % 3 == 0 || draw == 0 ? Value::Elements::kNone
        : draw == 1                                                         ? Value::Elements::kAll
                    : Value::Elements::kChanged;
    return MakeElementsValue(number, Payload(number, SizeOf(command.c)), elements, command.c % 4);
  };
  const bool can_promote = state.pending.value != nullptr;
  if (command.b % 61 == 60) return RemovalOf(object);
  switch (command.b % 8) {
    case 0:
      return Promise(object, entry, ballot);
    case 1:
      return Chosen(object, entry + command.c % 3, fresh());
    case 2:
      if (can_promote) return Promise(object, entry + 1, {1, NodeId(1)}, true);
      return Promise(object, entry, ballot);
    case 3:
    case 4:
      return Accept(object, entry, ballot, fresh());
    default:
      if (can_promote) return Accept(object, entry + 1, {1, NodeId(2)}, fresh(), true);
      return Accept(object, entry, ballot, fresh());
  }
}

void ModelRun::Write(const Command& command) {
  const std::string object = "object-" + std::to_string(ObjectOf(command.a));
  State& state = now_[object];
  const EntryRecord record = MakeRecord(object, state, command);
  if (record.kind == EntryRecord::Kind::kRemoved) {
    state = {};
    released_.erase(object);
  } else if (record.kind == EntryRecord::Kind::kChosen) {
    Choose(state, record.entry, record.value);
  } else {
    if (record.previous_is_chosen) Choose(state, record.entry.Previous(), state.pending.value);
    state.pending.promised = record.promised;
    if (record.kind == EntryRecord::Kind::kAccept) {
      state.pending.accepted = record.accepted;
      state.pending.value = record.value;
    }
  }
  writes_.push_back({object, state});
  const uint64_t index = writes();
  machine_.store().Write(record,
                         [this, index](const absl::Status& status) { OnDurable(index, status); });
  std::optional<State> found = Find(object);
  if (found.has_value() && !Same(*found, state)) {
    Fail("after a write: " + object + " is " + Show(*found) + ", not " + Show(state));
  }
  if (found.has_value()) CompareHeld(object, *found);
}

void ModelRun::Choose(State& state, EntryId entry, const ValuePtr& value) {
  if (value->elements != Value::Elements::kChanged) {
    state.kept.clear();
  } else if (state.chosen_value != nullptr) {
    state.kept[state.chosen] = state.chosen_value;
  }
  state.chosen = entry;
  state.chosen_value = value;
  state.pending = {};
}

void ModelRun::OnBarrier(uint64_t index, const absl::Status& status) {
  if (status.ok() && (latched_.has_value() || acknowledged_ < index)) {
    Fail("a barrier was passed too early");
  }
}

void ModelRun::OnDurable(uint64_t index, const absl::Status& status) {
  if (!status.ok()) {
    if (latched_.has_value() && *latched_ != status) Fail("the latched error has changed");
    latched_ = status;
    return;
  }
  if (latched_.has_value()) return Fail("a write was durable after an error");
  if (index != acknowledged_ + 1) {
    return Fail("write " + std::to_string(index) + " was durable after write " +
                std::to_string(acknowledged_));
  }
  acknowledged_ = index;
}

void ModelRun::Restart() {
  ++restarts_;
  const Incarnation before(generation_);
  for (int attempt = 0; attempt < 3; ++attempt) {
    latched_.reset();
    const absl::Status opened = machine_.Open();
    if (opened.ok()) {
      generation_ = machine_.store().incarnation().value();
      if (machine_.store().incarnation() <= before) Fail("the incarnation did not grow");
      return Compare();
    }
    // A sync that was to fail may have been left over for the opening.
    if (!machine_.running()) return Fail("open: " + opened.ToString());
    machine_.KillProcess();
  }
  Fail("cannot be opened");
}

std::optional<ModelRun::State> ModelRun::Find(const std::string& object) {
  absl::StatusOr<LogState> log = machine_.store().Load(object);
  if (!log.ok()) {
    Fail("load: " + log.status().ToString());
    return std::nullopt;
  }
  State state{log->chosen, log->chosen_value, log->pending, {}};
  for (const EntryId entry : machine_.store().HeldEntries(object)) {
    const absl::StatusOr<ValuePtr> value = machine_.store().LoadEntry(object, entry);
    if (!value.ok() || *value == nullptr) {
      Fail("entry " + ToString(entry) + " of " + object + ": " + value.status().ToString());
      return std::nullopt;
    }
    if (entry == log->chosen && SameValue(*value, log->chosen_value)) continue;
    if (entry >= log->chosen) Fail("held entries are no earlier ones");
    state.kept[entry] = *value;
  }
  return state;
}

ModelRun::State ModelRun::StateAt(const std::string& object, uint64_t prefix) const {
  for (uint64_t i = prefix - forgotten_; i > 0; --i) {
    if (writes_[i - 1].object == object) return writes_[i - 1].state;
  }
  const auto at = floor_.find(object);
  return at == floor_.end() ? State() : at->second;
}

bool ModelRun::Holds(uint64_t prefix, const std::map<std::string, State>& found) {
  return std::all_of(found.begin(), found.end(), [&](const auto& item) {
    const State state = StateAt(item.first, prefix);
    return Same(item.second, state) && SameKept(item.first, item.second, state);
  });
}

// The longest prefix that fits is what has survived.
void ModelRun::Compare() {
  std::map<std::string, State> found;
  for (uint32_t i = 0; i < kObjects; ++i) {
    const std::string object = "object-" + std::to_string(i);
    std::optional<State> state = Find(object);
    if (!state.has_value()) return;
    found[object] = *std::move(state);
  }
  uint64_t prefix = writes();
  while (prefix > acknowledged_ && !Holds(prefix, found)) --prefix;
  if (!Holds(prefix, found)) {
    std::string what = "after a restart no prefix of at least " + std::to_string(acknowledged_) +
                       " of " + std::to_string(writes()) + " writes fits:";
    for (const auto& [object, state] : found) {
      const State least = StateAt(object, acknowledged_);
      if (!Same(state, least) || !SameKept(object, state, least))
        what += " " + object + " is " + Show(state) + ", at least " + Show(least);
    }
    return Fail(what);
  }
  now_ = found;
  released_.clear();  // what is back is to stay
  floor_ = std::move(found);
  forgotten_ = acknowledged_ = prefix;
  writes_.clear();
  CompareSummaries();
}

void ModelRun::CompareNow() {
  for (const auto& [object, state] : now_) {
    std::optional<State> found = Find(object);
    if (!found.has_value()) return;
    if (!Same(*found, state)) Fail(object + " is " + Show(*found) + ", not " + Show(state));
    CompareHeld(object, *found);
  }
  CompareSummaries();
}

void ModelRun::CompareSummaries() {
  uint64_t live_keys = 0, in_lower_half = 0, objects = 0;
  machine_.store().Visit("", 1000, [&](const EntryStore::Summary& summary) {
    const State& state = now_[std::string(summary.object)];
    live_keys += summary.live_keys;
    in_lower_half += SlotOfObject(summary.object) < kSlots / 2 ? summary.live_keys : 0;
    objects += summary.chosen != EntryId() || summary.pending ? 1 : 0;
    const uint32_t expected = state.chosen_value == nullptr ? 0 : state.chosen_value->live_keys;
    if (summary.chosen != state.chosen || summary.live_keys != expected ||
        summary.pending != !state.pending.promised.IsNone() ||
        summary.elements != ElementsOf(state.chosen_value)) {
      Fail("summary of " + std::string(summary.object) + " does not fit " + Show(state));
    }
  });
  if (live_keys != machine_.store().counts().live_keys) Fail("live keys are miscounted");
  if (in_lower_half != machine_.store().CountKeys({0, kSlots / 2 - 1}))
    Fail("slots are miscounted");
  if (objects != machine_.store().counts().objects) Fail("objects are miscounted");
}

bool ModelRun::Same(const State& a, const State& b) {
  auto same_bytes = [](const ValuePtr& x, const ValuePtr& y) {
    return SameValue(x, y) && (x == nullptr || SameContents(*x, *y));
  };
  return a.chosen == b.chosen && same_bytes(a.chosen_value, b.chosen_value) &&
         a.pending == b.pending && same_bytes(a.pending.value, b.pending.value);
}

// Without a restart in between: exactly what was not released.
void ModelRun::CompareHeld(const std::string& object, const State& found) {
  State state = now_[object];
  const EntryId released = released_[object];
  std::erase_if(state.kept, [&](const auto& item) { return item.first <= released; });
  if (state.kept.size() != found.kept.size() || !SameKept(object, found, state)) {
    Fail(object + " holds " + Show(found) + ", not " + Show(state));
  }
}

// All found are right, and those that lack had been released.
bool ModelRun::SameKept(const std::string& object, const State& found, const State& least) const {
  for (const auto& [entry, value] : found.kept) {
    const auto at = least.kept.find(entry);
    if (at == least.kept.end() || !SameContents(*at->second, *value)) return false;
  }
  const auto ever = ever_released_.find(object);
  const EntryId released = ever == ever_released_.end() ? EntryId() : ever->second;
  return std::all_of(least.kept.begin(), least.kept.end(), [&](const auto& item) {
    return item.first <= released || found.kept.contains(item.first);
  });
}

std::string ModelRun::Show(const State& state) {
  auto value = [](const ValuePtr& v) { return v == nullptr ? "-" : ToString(v->id); };
  std::string kept;
  for (const auto& [entry, its_value] : state.kept) kept += " " + ToString(entry);
  return "[chosen " + ToString(state.chosen) + " " + value(state.chosen_value) + " kept" + kept +
         " m=" + ToString(state.pending.promised) + " n=" + ToString(state.pending.accepted) +
         " v=" + value(state.pending.value) + "]";
}

}  // namespace paxosstore::storage
