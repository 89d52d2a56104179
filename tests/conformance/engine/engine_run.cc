#include "tests/conformance/engine/engine_run.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "tests/conformance/engine/engine_check.h"

namespace paxosstore {

using CommandKind = EngineCommand::Kind;

std::string ToString(const EngineCommand& command) {
  static const char* const kNames[] = {
      "apply",  "import", "drop", "check",  "changes",       "snapshot",  "flush",    "run",
      "settle", "crash",  "kill", "reopen", "crash in open", "fail sync", "full disk"};
  return std::string(kNames[static_cast<size_t>(command.kind)]) + "(" + std::to_string(command.a) +
         "," + std::to_string(command.b) + "," + std::to_string(command.c) + ")";
}

EngineCommand EngineCommandOf(uint8_t kind, uint32_t a, uint32_t b, uint32_t c) {
  static constexpr CommandKind kRare[] = {CommandKind::kCrash,    CommandKind::kKill,
                                          CommandKind::kReopen,   CommandKind::kCrashInOpen,
                                          CommandKind::kFailSync, CommandKind::kFullDisk,
                                          CommandKind::kCrash,    CommandKind::kKill};
  static constexpr CommandKind kOften[] = {
      CommandKind::kApply, CommandKind::kApply,   CommandKind::kApply,    CommandKind::kApply,
      CommandKind::kApply, CommandKind::kImport,  CommandKind::kRunSome,  CommandKind::kCheck,
      CommandKind::kApply, CommandKind::kChanges, CommandKind::kSnapshot, CommandKind::kRunSome};
  if (kind % 32 == 31) return {kRare[(kind / 32) % 8], a, b, c};
  if (kind % 32 == 30) return {CommandKind::kSettle, a, b, c};
  if (kind % 32 == 29) return {CommandKind::kFlush, a, b, c};
  if (kind % 32 == 28) return {c % 2 == 0 ? CommandKind::kDrop : CommandKind::kImport, a, b, c};
  return {kOften[kind % 12], a, b, c};
}

EngineRun::EngineRun(const EngineFixture& fixture, uint64_t seed)
    : seed_(seed),
      stream_(sim::SubSeed(seed, "engine run"), nullptr),
      has_barrier_(seed % 3 != 0),
      machine_(fixture, seed, seed) {
  machine_.on_durable = [this](std::string_view object, EntryId entry) {
    OnDurable(std::string(object), entry);
  };
  machine_.on_failure = [this](const absl::Status& status) { OnFailure(status); };
  if (has_barrier_) machine_.barrier = [this](Done ready) { AskBarrier(std::move(ready)); };
  const absl::Status opened = machine_.Open();
  if (!opened.ok()) Fail("an empty disk is refused: " + opened.ToString());
}

EngineRun::~EngineRun() { snapshots_.clear(); }

void EngineRun::Fail(std::string what) {
  if (failure_.empty()) failure_ = "step " + std::to_string(steps_) + ": " + std::move(what);
}

void EngineRun::Do(const EngineCommand& command) {
  if (!failure_.empty()) return;
  stream_ = sim::RandomStream(MixSeed(seed_ ^ MixSeed(command.b * 65536ull + command.c)), nullptr);
  switch (command.kind) {
    case CommandKind::kApply:
      return Apply(command);
    case CommandKind::kImport:
      return Import(command);
    case CommandKind::kDrop:
      return Drop(command);
    case CommandKind::kCheck:
      return Check(command);
    case CommandKind::kChanges:
      return Changes(command);
    case CommandKind::kSnapshot:
      return TakeSnapshot(command);
    case CommandKind::kFlush:
      return Flush();
    case CommandKind::kRunSome:
      return machine_.RunSome(command.a % 12);
    case CommandKind::kSettle:
      return Settle();
    case CommandKind::kCrash:
      return Restart(Ending::kCrash);
    case CommandKind::kKill:
      return Restart(Ending::kKill);
    case CommandKind::kReopen:
      return Restart(Ending::kClose);
    case CommandKind::kCrashInOpen:
      Restart(Ending::kCrash);
      if (failure_.empty()) machine_.RunSome(command.a % 12);
      return Restart(command.b % 2 == 0 ? Ending::kCrash : Ending::kKill);
    case CommandKind::kFailSync:
      return FailSync(command);
    case CommandKind::kFullDisk:
      return FullDisk(command);
  }
}

// --- Changing objects ---

bool EngineRun::Accepted(const absl::Status& status) {
  if (status.ok()) {
    if (failures_told_ > 0) Fail("a call succeeds after on_failure");
    return true;
  }
  if (!faulty_) Fail("a call fails without a reason: " + status.ToString());
  if (latched_.has_value() && *latched_ != status) {
    Fail("the error has changed from " + latched_->ToString() + " to " + status.ToString());
  }
  latched_ = status;
  return false;
}

void EngineRun::Advance(Object& object, Step step) {
  step.number = ++steps_;
  object.steps.push_back(std::move(step));
}

void EngineRun::Apply(const EngineCommand& command) {
  sim::RandomStream names(command.a, nullptr);
  const std::string name = DrawObject(names);
  Object& object = objects_[name];
  const Step now = object.now();
  ObjectTruth& truth = object.truth;
  if (truth.newest() <= now.applied || command.a % 5 == 0) {
    const EntryId next(truth.newest().value() + 1 + (command.c % 16 == 0 ? command.b % 3 : 0));
    truth.Decide(next, DrawBatch(stream_, truth.At(truth.newest())));
  }
  Step step;
  ElementBatch batch;
  if (now.applied > EntryId()) {
    step.applied = command.b % 4 == 0 ? truth.newest() : truth.After(now.applied);
    batch = truth.Between(now.applied, step.applied);
  } else {
    step.applied = truth.newest();
    const bool whole = now.progress.empty() || command.b % 8 == 0;
    batch =
        whole ? Whole(truth.At(step.applied)) : Difference(now.imported, truth.At(step.applied));
  }
  step.epoch = now.applied > EntryId() ? now.epoch : step.applied;
  if (command.c % 7 == 3) machine_.engine().Stage(name, step.applied, batch);
  const absl::Status applied = machine_.engine().Apply(name, step.applied, batch);
  if (Accepted(applied)) Advance(object, std::move(step));
  if (failure_.empty() && machine_.engine().Applied(name) != object.now().applied) {
    Fail("after Apply, Applied is " + ToString(machine_.engine().Applied(name)));
  }
}

void EngineRun::Import(const EngineCommand& command) {
  sim::RandomStream names(command.a, nullptr);
  const std::string name = DrawObject(names);
  Object& object = objects_[name];
  Step step = object.now();
  if (step.applied > EntryId() || object.truth.newest() == EntryId()) return Apply(command);
  ElementBatch piece = Difference(step.imported, object.truth.At(object.truth.newest()));
  if (command.c % 16 == 0) piece = {true, {}};
  piece.ops.resize(std::min<size_t>(piece.ops.size(), 1 + command.b % 7));
  ApplyTo(piece, step.imported);
  step.progress = "piece " + std::to_string(steps_ + 1) + std::string(1, '\0');
  if (Accepted(machine_.engine().Import(name, piece, step.progress))) {
    Advance(object, std::move(step));
  }
  if (machine_.engine().ImportProgress(name) != object.now().progress) {
    Fail("after Import, ImportProgress is " + Shown(machine_.engine().ImportProgress(name)));
  }
}

void EngineRun::Drop(const EngineCommand& command) {
  sim::RandomStream names(command.a, nullptr);
  const std::string name = DrawObject(names);
  if (Accepted(machine_.engine().Drop(name))) Advance(objects_[name], Step());
  CheckListing();
}

// --- Looking at them ---

void EngineRun::Check(const EngineCommand& command) {
  sim::RandomStream names(command.a, nullptr);
  const std::string name = DrawObject(names);
  const Object& object = objects_[name];
  const Step& now = object.now();
  const StorageEngine& engine = machine_.engine();
  if (engine.Applied(name) != now.applied || engine.ImportProgress(name) != now.progress) {
    return Fail("object " + Shown(name) + " is as of entry " + ToString(engine.Applied(name)) +
                ", import " + Shown(engine.ImportProgress(name)) + " instead of entry " +
                ToString(now.applied) + ", import " + Shown(now.progress));
  }
  if (now.applied == EntryId()) return;
  std::string wrong = CheckObject(engine, name, object.truth.At(now.applied), stream_);
  if (!wrong.empty()) Fail(std::move(wrong));
}

void EngineRun::Changes(const EngineCommand& command) {
  sim::RandomStream names(command.a, nullptr);
  const std::string name = DrawObject(names);
  const Object& object = objects_[name];
  const Step& now = object.now();
  if (now.applied == EntryId()) return;
  const StorageEngine& engine = machine_.engine();
  const EntryId known = engine.ChangesKnownSince(name);
  if (known > now.applied) return Fail("ChangesKnownSince is beyond Applied");
  if (known < now.epoch) return Fail("knows what was deleted before the object came");
  const uint64_t back = command.b % 6;
  const EntryId since(
      command.c % 4 == 0 || back >= now.applied.value() ? 0 : now.applied.value() - back);
  std::string wrong = CheckChanges(engine, name, since, 1 + command.c % 600,
                                   since == EntryId() ? Elements() : object.truth.At(since),
                                   object.truth.At(now.applied));
  if (!wrong.empty()) Fail(std::move(wrong));
}

void EngineRun::TakeSnapshot(const EngineCommand& command) {
  sim::RandomStream names(command.a, nullptr);
  const std::string name = DrawObject(names);
  const Object& object = objects_[name];
  CheckSnapshots();
  if (snapshots_.size() >= 3) {
    snapshots_.erase(std::next(snapshots_.begin(), static_cast<ptrdiff_t>(command.b % 3)));
  }
  if (object.now().applied == EntryId()) return;
  snapshots_.emplace_back(machine_.engine().Snapshot(name), object.truth.At(object.now().applied));
}

void EngineRun::CheckSnapshots() {
  for (HeldSnapshot& held : snapshots_) {
    held.walk.valid() ? held.walk.Next() : held.walk.ToFirst();
    std::string wrong = held.walk.wrong();
    if (wrong.empty()) wrong = CheckView(*held.view, held.expected, stream_);
    if (!wrong.empty()) Fail("a snapshot: " + wrong);
  }
}

void EngineRun::CheckListing() {
  std::string after;
  auto at = objects_.begin();
  const auto skip_absent = [&] {
    while (at != objects_.end() && at->second.now().Same(Step())) ++at;
  };
  for (size_t listed = 1; listed > 0;) {
    listed = 0;
    machine_.engine().Visit(after, 3, [&](std::string_view name, EntryId applied) {
      ++listed;
      after = std::string(name);
      skip_absent();
      const bool right =
          at != objects_.end() && at->first == name && at->second.now().applied == applied;
      if (!right) Fail("Visit lists " + Shown(name) + " as of entry " + ToString(applied));
      if (at != objects_.end()) ++at;
    });
    if (listed > 3) Fail("Visit goes beyond its limit");
  }
  skip_absent();
  if (at != objects_.end()) Fail("Visit leaves out " + Shown(at->first));
}

void EngineRun::CheckAll() {
  CheckListing();
  for (const auto& [name, object] : objects_) {
    if (!failure_.empty() || object.now().applied == EntryId()) continue;
    std::string wrong =
        CheckObject(machine_.engine(), name, object.truth.At(object.now().applied), stream_);
    if (!wrong.empty()) Fail(std::move(wrong));
  }
}

// --- Durable ---

void EngineRun::OnDurable(const std::string& name, EntryId entry) {
  Object& object = objects_[name];
  if (failures_told_ > 0) Fail("on_durable after on_failure");
  object.told = entry;
  for (size_t i = 0; i < object.steps.size(); ++i) {
    if (object.steps[i].applied != entry) continue;
    if (HeldBack(object.steps[i])) continue;
    object.floor = std::max(object.floor, i);
    return;
  }
  Fail("on_durable says that " + Shown(name) + " is durable as of entry " + ToString(entry));
}

void EngineRun::OnFailure(const absl::Status& status) {
  ++failures_told_;
  if (failures_told_ > 1) Fail("on_failure comes twice");
  if (status.ok()) Fail("on_failure without an error");
  if (!faulty_) Fail("on_failure without a reason: " + status.ToString());
  if (latched_.has_value() && *latched_ != status) Fail("on_failure tells another error");
  latched_ = status;
}

void EngineRun::AskBarrier(Done ready) {
  const uint64_t upto = steps_;
  static constexpr int64_t kDelays[] = {0, 50, 5'000, 200'000};
  sim::RandomStream delays(MixSeed(seed_ + steps_), nullptr);
  auto work = [this, upto, ready = std::move(ready)]() mutable {
    let_through_ = std::max(let_through_, upto);
    std::move(ready)(absl::OkStatus());
  };
  machine_.executor()->After(Microseconds(kDelays[delays.Below(4)]), std::move(work));
}

// Imports and drops rest on no entry of this replica's log.
bool EngineRun::HeldBack(const Step& step) const {
  return has_barrier_ && step.applied > EntryId() && step.number > let_through_;
}

void EngineRun::Flush() {
  ++flushes_waiting_;
  const uint64_t before = flushes_waiting_;
  machine_.engine().Flush(
      [this, upto = steps_](const absl::Status& status) { OnFlushed(upto, status); });
  if (flushes_waiting_ != before) Fail("Flush completes inside the call");
}

void EngineRun::OnFlushed(uint64_t upto, const absl::Status& status) {
  --flushes_waiting_;
  if (!Accepted(status)) return;
  for (auto& [name, object] : objects_) {
    while (object.floor + 1 < object.steps.size() &&
           object.steps[object.floor + 1].number <= upto) {
      ++object.floor;
    }
    if (HeldBack(object.steps[object.floor])) {
      Fail("a flush is done although the barrier has not let all of it through");
    }
  }
}

void EngineRun::Settle() {
  if (!machine_.Settle()) Fail("the engine never comes to rest");
  if (flushes_waiting_ > 0) Fail("a flush was never answered");
  if (latched_.has_value() && failures_told_ == 0) Fail("on_failure never came");
  if (machine_.reentered()) Fail("a hook ran inside a call");
  CheckSnapshots();
}

// --- Faults ---

void EngineRun::SomeWork(const EngineCommand& command) {
  for (uint32_t i = 0; i <= command.a % 6 && failure_.empty(); ++i) {
    Do({CommandKind::kApply, command.b + i, command.c + i, command.a + i});
    machine_.RunSome(command.b % 16);
    if (i == command.c % 8) Flush();
  }
}

void EngineRun::FailSync(const EngineCommand& command) {
  faulty_ = true;
  machine_.disk().FailNextSyncs(1 + command.a % 2);
  SomeWork(command);
  Settle();
  machine_.disk().ClearFaults();
  Restart(static_cast<Ending>(command.c % 3));
  if (command.b % 2 == 0 || !failure_.empty()) return;
  // What it found may be in the page cache only. To flush is to write it again.
  Flush();
  Settle();
  Restart(Ending::kCrash);
}

// It may stop or wait for better times.
void EngineRun::FullDisk(const EngineCommand& command) {
  faulty_ = true;
  machine_.disk().SetFull(true);
  SomeWork(command);
  machine_.RunSome(200);
  machine_.disk().SetFull(false);
  Settle();
  if (latched_.has_value() || command.c % 2 == 0) Restart(static_cast<Ending>(command.b % 3));
}

// --- Restarts ---

void EngineRun::End(Ending ending) {
  CheckSnapshots();
  snapshots_.clear();
  if (ending == Ending::kCrash) machine_.Crash();
  if (ending == Ending::kKill) machine_.KillProcess();
  if (ending == Ending::kClose) machine_.Close();
  flushes_waiting_ = 0;
  failures_told_ = 0;
  latched_.reset();
  faulty_ = false;
  life_began_at_ = steps_;
  ++restarts_;
}

void EngineRun::Restart(Ending ending) {
  if (!failure_.empty()) return;
  if (machine_.reentered()) Fail("a hook ran inside a call");
  End(ending);
  const absl::Status opened = machine_.Open();
  if (!opened.ok()) return Fail("does not open: " + opened.ToString());
  for (auto& [name, object] : objects_) Reconcile(name, object, ending);
  if (failure_.empty()) CheckAll();
}

void EngineRun::Reconcile(const std::string& name, Object& object, Ending ending) {
  Step found;
  found.applied = machine_.engine().Applied(name);
  found.progress = machine_.engine().ImportProgress(name);
  std::string may_be;
  for (size_t i = object.steps.size(); i-- > object.floor;) {
    const Step& step = object.steps[i];
    const bool held_back = HeldBack(step);
    may_be += " entry " + ToString(step.applied) + (held_back ? " (held back)" : "") +
              (step.progress.empty() ? "" : " import " + Shown(step.progress)) + ",";
    if (held_back || !step.Same(found)) continue;
    // Dropped and brought to the same entry again: it may be either.
    for (size_t j = object.floor; j < i; ++j) {
      if (object.steps[j].Same(found)) {
        object.steps[i].epoch = std::min(object.steps[i].epoch, object.steps[j].epoch);
      }
    }
    // What a power loss has left is on the platter; after another end it may be in the cache only.
    object.steps.resize(i + 1);
    const size_t gone = ending == Ending::kCrash ? i : object.floor;
    object.steps.erase(object.steps.begin(), object.steps.begin() + static_cast<ptrdiff_t>(gone));
    object.floor = 0;
    object.told = EntryId();
    return;
  }
  Fail("after a restart, object " + Shown(name) + " is as of entry " + ToString(found.applied) +
       (found.progress.empty() ? "" : " import " + Shown(found.progress)) +
       "; it may be:" + may_be);
}

void EngineRun::Finish() {
  if (!failure_.empty()) return;
  const uint64_t restarted_at = restarts_;
  for (uint32_t i = 0; i < 12; ++i) Do({CommandKind::kApply, i, i * 4 + 1, 1});
  if (!failure_.empty() || restarts_ != restarted_at) return;
  Flush();
  Settle();
  if (!failure_.empty()) return;
  CheckAll();
  const EngineStats stats = machine_.engine().stats();
  if (stats.unflushed_bytes != 0) Fail("after a flush, something is not durable");
  for (const auto& [name, object] : objects_) {
    const bool risen = object.now().number > life_began_at_ && object.now().applied > EntryId();
    if (risen && object.told != object.now().applied) {
      Fail("on_durable never told that " + Shown(name) + " is durable as of entry " +
           ToString(object.now().applied));
    }
  }
  Restart(Ending::kCrash);
}

std::string RunEngine(const EngineFixture& fixture, uint64_t seed, int commands) {
  EngineRun run(fixture, seed);
  sim::RandomStream stream(seed, nullptr);
  for (int i = 0; i < commands && run.failure().empty(); ++i) {
    const uint64_t bits = stream.Next();
    run.Do(EngineCommandOf(static_cast<uint8_t>(bits), static_cast<uint16_t>(bits >> 8),
                           static_cast<uint16_t>(bits >> 24), static_cast<uint16_t>(bits >> 40)));
  }
  run.Finish();
  return run.failure();
}

}  // namespace paxosstore
