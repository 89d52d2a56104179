// The entry store: a log, and a directory that knows where in the log each object's state is.
//
// A write appends one record. A read of an object's values reads their records and verifies the
// checksums. core/paxoslog/entry_store.h has the contract, and storage/FORMAT.md the bytes.
#ifndef PAXOSSTORE_STORAGE_ENTRIES_LOG_ENTRY_STORE_H_
#define PAXOSSTORE_STORAGE_ENTRIES_LOG_ENTRY_STORE_H_

#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/paxoslog/entry_store.h"
#include "core/runtime/runtime.h"
#include "storage/entries/cleaner.h"
#include "storage/entries/directory.h"
#include "storage/entries/hint_writer.h"
#include "storage/entries/memory_file.h"
#include "storage/entries/state_record.h"
#include "storage/log/segment_log.h"
#include "storage/options.h"

namespace paxosstore::storage {

class LogEntryStore : public EntryStore {
 public:
  // Reads the disk and changes nothing.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<LogEntryStore>> Recover(
      Disk* disk, Executor* executor, const StoreOptions& options);
  // Makes the new incarnation durable, then runs `opened`. Call it once.
  void Start(Done opened);

  // Runs when the disk becomes nearly full, and when it no longer is. Call it before Start.
  void set_on_short_of_room(absl::AnyInvocable<void(bool is_short)> on_short_of_room) {
    on_short_of_room_ = std::move(on_short_of_room);
  }

  void SetHooks(EntryStoreHooks hooks) override;
  Incarnation incarnation() const override { return log_.incarnation(); }
  uint64_t durable_upto() const override { return log_.durable().value(); }
  const Generations& generations() const override { return memory_.generations; }
  void WriteGenerations(const Generations& generations, Done durable) override;
  [[nodiscard]] absl::StatusOr<LogState> Load(std::string_view object) const override;
  void Write(const EntryRecord& record, Done durable) override;
  void WriteState(std::string_view object, const LogState& state, Done durable) override;
  [[nodiscard]] bool Forget(std::string_view object) override;
  uint64_t Scrub(std::string_view object) override;
  void ScrubTail() override { cleaner_.ScrubNewestSegment(); }
  void Barrier(Done durable) override;
  bool HasRoom() override;
  bool ShortOfRoom() const override { return short_of_room_; }
  void LookForRoom() override;
  uint32_t data_format() const override { return format_to_write_(); }
  [[nodiscard]] absl::Status RaiseDataFormat(uint32_t format) override {
    return raise_format_(format);
  }
  Quarantine quarantine() const override;
  void EmptyQuarantine(const std::vector<std::string>& files) override;
  [[nodiscard]] absl::StatusOr<ValuePtr> LoadEntry(std::string_view object,
                                                   EntryId entry) const override;
  std::vector<EntryId> HeldEntries(std::string_view object) const override;
  void Release(std::string_view object, EntryId upto) override;
  void Visit(std::string_view after, size_t limit,
             absl::FunctionRef<void(const Summary&)> visit) const override;
  void VisitByPlace(uint32_t from, absl::FunctionRef<bool(const Summary&)> visit) const override;
  RangeSummary SummaryOfRange(Places range) const override {
    return directory_->SummaryOfRange(range);
  }
  void VisitUnsettled(Places range, absl::FunctionRef<bool(const Summary&)> visit) const override;
  std::optional<Summary> SummaryOf(std::string_view object) const override;
  std::string_view NameOf(uint64_t number) const override {
    return directory_->object(number).name();
  }
  void VisitExpired(
      uint32_t by_s, size_t limit,
      absl::FunctionRef<void(std::string_view object, uint32_t first_s)> visit) const override;
  std::optional<uint32_t> NextSlotWithTombstone(uint32_t from) const override {
    return directory_->NextSlotWithTombstone(from);
  }
  Counts counts() const override {
    const Directory::Some& some = directory_->some();
    return {directory_->size(),          some.recovering, CountKeys(Slots()),
            directory_->expiring_keys(), some.tombstones, some.defaults};
  }
  uint64_t CountKeys(Slots slots) const override {
    return static_cast<uint64_t>(directory_->live_keys().Sum(slots));
  }

  StoredRow FindRow(std::string_view object, StoreHandle* handle) override;
  RowMemory& RowAt(uint64_t number) override { return directory_->object(number).memory(); }
  RowMemory& WriteVote(std::string_view object, StoreHandle* handle, const RowVote& vote,
                       const ValueView& value) override;
  std::optional<std::string_view> TryReadChosen(std::string_view object,
                                                StoreHandle* handle) override;
  void ReadChosen(std::string_view object, ValueFn done) override;

 private:
  // What recovery has found.
  struct Found {
    std::unique_ptr<Directory> directory;
    RecoveredLog log;
    std::set<SegmentNumber> hinted;
  };
  static absl::StatusOr<Found> Read(Disk* disk, const StoreOptions& options,
                                    SegmentNumber whole_from, bool wary = false);
  LogEntryStore(Disk* disk, Executor* executor, const StoreOptions& options, Found found,
                StoredMemory memory);

  void WriteMemory(Done durable);
  void NameEndSoon();
  void Append(Directory::Object& object, const StateChange& change, Done&& durable);
  void RecordForgotten();
  void ReplaceDamaged(Directory::Object& object, const LogState& state);
  void Mend(Directory::Object& object);
  void Restate(Directory::Object& object, const LogState& state, Done durable);
  absl::StatusOr<ValuePtr> ReadValue(std::string_view object, EntryId entry,
                                     const Location& at) const;
  absl::StatusOr<ValuePtr> LoadValue(std::string_view object, EntryId entry,
                                     const Location& at) const;

  Disk* const disk_;
  Executor* const executor_;
  const bool repair_;
  const bool keep_votes_;
  const std::function<uint32_t()> format_to_write_;
  const std::function<absl::Status(uint32_t)> raise_format_;
  const uint64_t free_bytes_min_;
  const uint64_t spare_bytes_;  // size of all spare segments of the log
  bool has_room_;
  bool short_of_room_ = false;
  absl::AnyInvocable<void(bool is_short)> on_short_of_room_;
  MemoryFile memory_file_;
  StoredMemory memory_;
  std::unique_ptr<Directory> directory_;
  SegmentLog log_;
  HintWriter hints_;
  Cleaner cleaner_;
  bool opened_ = false;
  bool end_is_named_soon_ = false;
  bool memory_damaged_ = false;  // the file `memory` is damaged
  EntryStoreHooks hooks_;
  std::string scratch_;
  std::string read_;  // the record that TryReadChosen has read last
  Alive alive_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_ENTRIES_LOG_ENTRY_STORE_H_
