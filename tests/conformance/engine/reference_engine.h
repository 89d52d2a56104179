// The simplest possible engine: everything is in maps, and to make it durable, everything is
// written to a new file. It shows that the suite requires nothing impossible. With a planted bug,
// it shows that the suite finds the bug.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_REFERENCE_ENGINE_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_REFERENCE_ENGINE_H_

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/elements/storage_engine.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

enum class EngineBug : uint8_t {
  kNone,
  kToldBeforeSync,       // on_durable comes when the file is written
  kNameNotSynced,        // the file's name is not made durable
  kOldFileRemovedFirst,  // the file before goes before the new one is durable
  kSyncErrorForgotten,   // a failed sync counts as done
  kBarrierIgnored,       // nobody is asked before writing
  kTornFileAccepted,     // a file is believed without its checksum
  kHalfBatch,            // a file lacks the last change of an object's newest batch
  kRecoveredIsDurable,   // what was found at opening is not written again
  kNeverTold,            // on_durable never comes
  kProgressBehind,       // a file has an import's progress, not its newest piece
  kDropIsNotKept,        // a file has objects that were dropped
  kSnapshotMoves,        // a snapshot shows what comes later
  kRangeEndIncluded,     // a range takes the element where it ends
  kSeekBackSkipsEqual,   // SeekBack(x) goes before x
  kTurnRepeats,          // Previous after Next stays where it is
  kEmptyValueIsNone,     // an empty value is not found
  kShorterNameLast,      // the cursor has a name behind those it begins
  kDeletionsForgotten,   // changes lack deletions
  kClearForgotten,       // changes lack what a clear has deleted
  kAbsentDeleteIgnored,  // deleting an absent element leaves no trace for changes
  kPieceSkipsOne,        // the next piece begins one element too late
  kKnowsBeforeImport,    // an imported object claims to know what was deleted before
  kKnowsBeforeClear,     // ... or one that was cleared by a batch that skipped entries
  kApplyEndsNoImport,    // progress stays after the import's end
  kDropTakesPrefix,      // dropping an object drops those whose names begin with its own
  kStaleErrorChanges,    // after a failure each call gives an error of its own
  kFlushInsideCall,      // Flush completes before it returns
};

class ReferenceEngine : public StorageEngine {
 public:
  // The objects of one moment, by name.
  struct Element {
    std::optional<std::string> value;  // none: deleted
    EntryId changed;                   // by this entry
  };
  struct Object {
    EntryId applied;
    EntryId known_since;
    std::string progress;
    std::map<std::string, Element> elements;
    // What a wrong file may lack: the state before the newest change of it.
    std::map<std::string, Element> before_last;
  };
  using Objects = std::map<std::string, Object, std::less<>>;

  ReferenceEngine(Disk* disk, Executor* executor, EngineHooks hooks, EngineBug bug);
  absl::Status Start();

  EntryId Applied(std::string_view object) const override;
  absl::Status Apply(std::string_view object, EntryId entry, const ElementBatch& batch) override;
  absl::Status Drop(std::string_view object) override;
  absl::StatusOr<bool> Get(std::string_view object, std::string_view name,
                           std::string* value) const override;
  std::unique_ptr<ElementView> Snapshot(std::string_view object) const override;
  absl::StatusOr<Changes> ReadChanges(std::string_view object, EntryId since,
                                      std::string_view after, size_t bytes_max) const override;
  EntryId ChangesKnownSince(std::string_view object) const override;
  absl::Status Import(std::string_view object, const ElementBatch& piece,
                      std::string_view progress) override;
  std::string ImportProgress(std::string_view object) const override;
  void Visit(
      std::string_view after, size_t limit,
      absl::FunctionRef<void(std::string_view object, EntryId applied)> visit) const override;
  void Flush(Done durable) override;
  EngineStats stats() const override;
  uint64_t gets() const { return gets_; }
  void FailNextGet(absl::Status error) { next_get_ = std::move(error); }

 private:
  bool Is(EngineBug bug) const { return bug_ == bug; }
  void Change(Object& object, const ElementBatch& batch, EntryId entry);
  absl::Status CheckUsable() const;
  void Changed(std::string_view object, uint64_t bytes);
  void SaveSoon();
  void Save();
  void Write();
  void OnSaved(const absl::Status& saved);
  void Fail(const absl::Status& error);
  void Later(Work work);

  Disk* const disk_;
  Executor* const executor_;
  EngineHooks hooks_;
  const EngineBug bug_;
  Objects objects_;
  Objects dropped_;  // for kDropIsNotKept
  std::set<std::string, std::less<>> unsaved_;
  uint64_t unsaved_bytes_ = 0;
  uint64_t file_number_ = 0;
  uint64_t file_bytes_ = 0;
  EngineStats stats_;
  bool saving_ = false;
  bool asked_ = false;  // to save again, or a first time
  bool unsaved_recovery_ = true;
  std::unique_ptr<File> file_;
  Objects being_saved_;
  std::set<std::string, std::less<>> names_being_saved_;
  std::vector<Done> waiting_;
  std::vector<Done> waiting_for_this_;
  absl::Status error_;
  mutable uint64_t errors_given_ = 0;
  mutable uint64_t gets_ = 0;
  mutable absl::Status next_get_;
  std::shared_ptr<char> alive_ = std::make_shared<char>();
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_ENGINE_REFERENCE_ENGINE_H_
