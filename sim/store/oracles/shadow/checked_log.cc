#include "sim/store/oracles/shadow/checked_log.h"

#include <paxsim/judge.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/store/library.h"
#include "sim/store/oracles/shadow/log_listing.h"

namespace paxosstore::sim {
namespace {

const LogState kForgottenState = {{}, nullptr, {}, /*recovering=*/true};

class CheckedLog final : public EntryStore {
 public:
  CheckedLog(EntryStore* store, LogShadow* shadow, const ShadowContext* context,
             std::function<void(std::string_view, EntryId)> on_release)
      : store_(store), shadow_(shadow), context_(context), on_release_(std::move(on_release)) {
    CheckRecovered();
    CheckListing();
  }

  void SetHooks(EntryStoreHooks hooks) override;
  absl::StatusOr<LogState> Load(std::string_view object) const override;
  absl::StatusOr<ValuePtr> LoadEntry(std::string_view object, EntryId entry) const override;
  std::vector<EntryId> HeldEntries(std::string_view object) const override;
  StoredRow FindRow(std::string_view object, StoreHandle* handle) override;
  std::optional<std::string_view> TryReadChosen(std::string_view object,
                                                StoreHandle* handle) override {
    const std::optional<std::string_view> read = store_->TryReadChosen(object, handle);
    CheckRead(object, shadow_->Of(object).log().chosen_value, read);
    return read;
  }
  void ReadChosen(std::string_view object, ValueFn done) override {
    auto check = [this, name = std::string(object),
                  written = shadow_->Of(object).log().chosen_value,
                  done = std::move(done)](std::optional<std::string_view> read) mutable {
      CheckRead(name, written, read);
      std::move(done)(read);
    };
    store_->ReadChosen(object, std::move(check));
  }

  void Write(const EntryRecord& record, Done durable) override {
    shadow_->Write(record);
    store_->Write(record, NoteWhenDurable(std::move(durable)));
    CountWrite();
  }
  RowMemory& WriteVote(std::string_view object, StoreHandle* handle, const RowVote& vote,
                       const ValueView& value) override {
    shadow_->Write({EntryRecord::Kind::kAccept, std::string(object), vote.entry,
                    vote.previous_is_chosen, vote.ballot, vote.ballot, CopyValue(value)});
    RowMemory& memory = store_->WriteVote(object, handle, vote, value);
    CountWrite();
    return memory;
  }
  void WriteState(std::string_view object, const LogState& state, Done durable) override {
    shadow_->Set(object, state);
    store_->WriteState(object, state, NoteWhenDurable(std::move(durable)));
  }
  void Barrier(Done durable) override { store_->Barrier(NoteWhenDurable(std::move(durable))); }
  void WriteGenerations(const Generations& generations, Done durable) override {
    auto note = [shadow = shadow_, number = shadow_->WriteGenerations(generations),
                 durable = std::move(durable)](absl::Status status) mutable {
      if (status.ok()) shadow->OnGenerationsDurable(number);
      std::move(durable)(std::move(status));
    };
    store_->WriteGenerations(generations, std::move(note));
  }
  void EmptyQuarantine(const std::vector<std::string>& files) override {
    if (!generations().knows_all)
      context_->fail(kElementsKeptName, "damaged files are deleted before all objects are known");
    store_->EmptyQuarantine(files);
  }
  bool Forget(std::string_view object) override {
    if (!store_->Forget(object)) return false;
    shadow_->Set(object, kForgottenState);
    return true;
  }
  void Release(std::string_view object, EntryId upto) override {
    on_release_(object, upto);
    shadow_->Release(object, upto);
    store_->Release(object, upto);
  }

  // The other functions only forward the call. CheckListing covers those that list objects.
  Incarnation incarnation() const override { return store_->incarnation(); }
  uint64_t durable_upto() const override { return store_->durable_upto(); }
  const Generations& generations() const override { return store_->generations(); }
  uint64_t Scrub(std::string_view object) override { return store_->Scrub(object); }
  void ScrubTail() override { store_->ScrubTail(); }
  bool HasRoom() override { return store_->HasRoom(); }
  bool ShortOfRoom() const override { return store_->ShortOfRoom(); }
  void LookForRoom() override { store_->LookForRoom(); }
  uint32_t data_format() const override { return store_->data_format(); }
  absl::Status RaiseDataFormat(uint32_t format) override { return store_->RaiseDataFormat(format); }
  Quarantine quarantine() const override { return store_->quarantine(); }
  void Visit(std::string_view after, size_t limit,
             absl::FunctionRef<void(const Summary&)> visit) const override {
    store_->Visit(after, limit, visit);
  }
  void VisitByPlace(uint32_t from, absl::FunctionRef<bool(const Summary&)> visit) const override {
    store_->VisitByPlace(from, visit);
  }
  RangeSummary SummaryOfRange(Places range) const override { return store_->SummaryOfRange(range); }
  void VisitUnsettled(Places range, absl::FunctionRef<bool(const Summary&)> visit) const override {
    store_->VisitUnsettled(range, visit);
  }
  std::optional<Summary> SummaryOf(std::string_view object) const override {
    return store_->SummaryOf(object);
  }
  std::string_view NameOf(uint64_t number) const override { return store_->NameOf(number); }
  void VisitExpired(uint32_t by_s, size_t limit,
                    absl::FunctionRef<void(std::string_view, uint32_t)> visit) const override {
    store_->VisitExpired(by_s, limit, visit);
  }
  std::optional<uint32_t> NextSlotWithTombstone(uint32_t from) const override {
    return store_->NextSlotWithTombstone(from);
  }
  RowMemory& RowAt(uint64_t number) override { return store_->RowAt(number); }
  Counts counts() const override { return store_->counts(); }
  uint64_t CountKeys(Slots slots) const override { return store_->CountKeys(slots); }

 private:
  void CheckRecovered();
  void CheckListing();
  // The check of the listing looks at every object, so it runs less often the more there are.
  void CountWrite() {
    if (++unchecked_writes_ > 32 + 4 * shadow_->objects().size()) CheckListing();
  }
  // `written` is null if damage has made the object's state unknown.
  void CheckRead(std::string_view object, const ValuePtr& written,
                 std::optional<std::string_view> read) const {
    if (written == nullptr || !read.has_value()) return;
    if (HaveSameContent(DecodeValue(*read).value_or(nullptr), written)) return;
    Fail(object, "the row's value differs from the written value " + ToString(written->id));
  }
  Done NoteWhenDurable(Done durable);
  // Returns false if damage may have made the log lose some of its earlier entries.
  bool KeepsEarlierEntries() const { return !shadow_->has_lost() && !context_->harmed(); }
  void Fail(std::string_view object, const std::string& what) const {
    context_->fail(kLogShadowName, std::string(object) + ": " + what);
  }
  void CheckError(std::string_view object, const absl::Status& error) const {
    if (!context_->log_reads->JudgedUnless(context_->harmed(), kDiskIsHarmed)) return;
    Fail(object, "a read fails although the disk is undamaged: " + std::string(error.message()));
  }

  EntryStore* const store_;
  LogShadow* const shadow_;
  const ShadowContext* const context_;
  const std::function<void(std::string_view, EntryId)> on_release_;
  uint64_t unchecked_writes_ = 0;
};

void CheckedLog::CheckRecovered() {
  if (shadow_->intact() && !shadow_->MayRecover(generations()))
    Fail("memory", "a restart finds other generations than those that were written");
  shadow_->OnGenerationsDurable(shadow_->WriteGenerations(generations()));
  std::set<std::string> names;
  for (const auto& [name, object] : shadow_->objects()) names.insert(name);
  store_->Visit({}, SIZE_MAX, [&names](const Summary& one) { names.emplace(one.object); });
  // Other oracles check what a log may forget when it knows of a loss.
  const bool may_have_lost =
      (!KeepsEarlierEntries() && !shadow_->intact()) || !generations().knows_all;
  for (const std::string& name : names) {
    const absl::StatusOr<LogState> found = store_->Load(name);
    if (!found.ok()) CheckError(name, found.status());
    if (found.ok() && found->chosen > shadow_->Of(name).highest) {
      Fail(name, "a restart finds a state that was never written" +
                     ExpectedAndSeen("at most entry " + ToString(shadow_->Of(name).highest),
                                     DescribeLogState(*found)));
    }
    // A salvaged segment is read again at each start, as long as its file has not been reused.
    if (may_have_lost || !found.ok() || !shadow_->Of(name).known ||
        (found->recovering && !KeepsEarlierEntries())) {
      shadow_->Adopt(name, found.ok() ? std::optional(*found) : std::nullopt);
    } else if (!shadow_->OnRecovered(name, *found)) {
      const LogShadow::Object& object = shadow_->Of(name);
      Fail(name, "a restart finds " + DescribeLogState(*found) + ", but " +
                     DescribeLogState(object.possible.front().log) + " was durable and " +
                     DescribeLogState(object.log()) + " was the newest state");
    } else {
      for (const EntryId entry : HeldEntries(name)) LoadEntry(name, entry).IgnoreError();
    }
  }
}

void CheckedLog::CheckListing() {
  unchecked_writes_ = 0;
  const std::optional<std::string> wrong = FindWrongListing(*store_, *shadow_);
  if (wrong.has_value()) context_->fail(kLogShadowName, *wrong);
}

// An empty callback stays empty, because the log may treat a write that nobody awaits differently.
Done CheckedLog::NoteWhenDurable(Done durable) {
  if (!durable) return durable;
  return [shadow = shadow_, count = shadow_->writes(),
          durable = std::move(durable)](absl::Status status) mutable {
    if (status.ok()) shadow->OnDurable(count);
    std::move(durable)(std::move(status));
  };
}

// A log that finds an object damaged writes the recalled state again, or forgets the object.
void CheckedLog::SetHooks(EntryStoreHooks hooks) {
  if (hooks.recall) {
    hooks.recall = [this, recall = std::move(hooks.recall)](std::string_view object) mutable {
      CheckError(object, absl::DataLossError("the log repairs the object"));
      std::optional<LogState> state = recall(object);
      shadow_->Set(object, state.value_or(kForgottenState));
      return state;
    };
  }
  store_->SetHooks(std::move(hooks));
}

absl::StatusOr<LogState> CheckedLog::Load(std::string_view name) const {
  absl::StatusOr<LogState> state = store_->Load(name);
  const LogShadow::Object& object = shadow_->Of(name);
  if (!state.ok()) {
    CheckError(name, state.status());
  } else if (context_->log_reads->JudgedUnless(!object.known, kDiskIsHarmed) &&
             (!HaveSameContent(*state, object.log()) ||
              state->unrecorded != object.log().unrecorded)) {
    Fail(name, "the loaded state (" + DescribeLogState(*state) +
                   ") differs from the written one (" + DescribeLogState(object.log()) + ")");
  }
  if (state.ok() && shadow_->on_load != nullptr) shadow_->on_load(name, *state);
  return state;
}

StoredRow CheckedLog::FindRow(std::string_view name, StoreHandle* handle) {
  const StoredRow row = store_->FindRow(name, handle);
  const LogShadow::Object& object = shadow_->Of(name);
  if (!context_->log_reads->JudgedUnless(!object.known, kDiskIsHarmed)) return row;
  const LogState& log = object.log();
  const auto keys = [](const ValuePtr& value) { return value == nullptr ? 0 : value->live_keys; };
  const auto has_elements = [](const ValuePtr& value) {
    return value != nullptr && value->elements != Value::Elements::kNone;
  };
  if ((row.memory == nullptr) != log.unrecorded || row.chosen != log.chosen ||
      row.promised != log.pending.promised || row.accepted != log.pending.accepted ||
      row.chosen_keys != keys(log.chosen_value) || row.accepted_keys != keys(log.pending.value) ||
      row.has_elements != (has_elements(log.chosen_value) || has_elements(log.pending.value)) ||
      row.recovering != (log.recovering && !log.unrecorded)) {
    Fail(name, "the row (version " + ToString(row.chosen) + ", promise " + ToString(row.promised) +
                   ", vote " + ToString(row.accepted) + ") differs from the written state (" +
                   DescribeLogState(log) + ")");
  }
  return row;
}

absl::StatusOr<ValuePtr> CheckedLog::LoadEntry(std::string_view name, EntryId entry) const {
  absl::StatusOr<ValuePtr> value = store_->LoadEntry(name, entry);
  if (!value.ok()) {
    CheckError(name, value.status());
    return value;
  }
  if (shadow_->falsify != nullptr && *value != nullptr) {
    auto other = std::make_shared<Value>(**value);
    shadow_->falsify(name, *other);
    if (!HaveSameContent(other, *value)) return other;
  }
  const LogShadow::Object& object = shadow_->Of(name);
  const auto written = object.chosen.find(entry);
  if (written == object.chosen.end()) return value;
  if (*value != nullptr && !HaveSameContent(*value, written->second)) {
    Fail(name,
         "entry " + ToString(entry) + " has another value than the one that was written" +
             ExpectedAndSeen(
                 written->second == nullptr ? "no value" : "value " + ToString(written->second->id),
                 "value " + ToString((*value)->id) + " of " +
                     std::to_string((*value)->payload.size()) + " bytes"));
  } else if (*value == nullptr && std::ranges::binary_search(HeldEntries(name), entry)) {
    Fail(name, "entry " + ToString(entry) + " is held, but has no value");
  }
  return value;
}

std::vector<EntryId> CheckedLog::HeldEntries(std::string_view name) const {
  std::vector<EntryId> held = store_->HeldEntries(name);
  if (!KeepsEarlierEntries()) return held;
  const LogShadow::Object& object = shadow_->Of(name);
  const EntryId base = object.possible.back().base;
  const EntryId newest = object.log().chosen;
  for (const EntryId entry : held) {
    if (entry >= base && entry <= newest && object.chosen.contains(entry)) continue;
    Fail(name, "entry " + ToString(entry) + " is held, but version " + ToString(newest) +
                   " does not depend on it");
  }
  auto at = object.chosen.lower_bound(std::min(newest, std::max(base, object.released.Next())));
  for (; at != object.chosen.end() && at->first <= newest; ++at) {
    if (std::ranges::binary_search(held, at->first)) continue;
    Fail(name, "entry " + ToString(at->first) + " is gone, although it was not released");
  }
  return held;
}

}  // namespace

std::unique_ptr<EntryStore> NewCheckedLog(
    EntryStore* store, LogShadow* shadow, const ShadowContext* context,
    std::function<void(std::string_view object, EntryId upto)> on_release) {
  return std::make_unique<CheckedLog>(store, shadow, context, std::move(on_release));
}

}  // namespace paxosstore::sim
