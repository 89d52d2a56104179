#include "sim/store/oracles/probe/log_probe.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "core/base/threshold.h"
#include "sim/store/oracles/probe/image_damage.h"
#include "sim/store/oracles/probe/image_recovery.h"
#include "sim/store/oracles/shadow/checked_log.h"
#include "storage/entries/memory_file.h"
#include "storage/inspect/verify_log.h"
#include "storage/log/format.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kProbedSegmentBytesMax = 16 << 10;
constexpr uint64_t kProbedSegmentsMax = 64;
// The probe overwrites this many objects. Their live records fill at most four segments.
constexpr uint64_t kOverwrittenObjects = 12;
constexpr char kColdText[] = "This value keeps its segment in use.";
constexpr Duration kProbedSealAfter = Milliseconds(20);

// Returns the files of the log's segments by their numbers.
std::map<uint32_t, std::string> SegmentFilesOf(const DiskImage& image) {
  std::map<uint32_t, std::string> segments;
  for (const auto& [name, file] : image) {
    if (!storage::ParseSlotName(name).has_value()) continue;
    std::string bytes;
    file->Read(0, storage::kFirstGroupAt, &bytes);
    const auto header = storage::DecodeSegmentHeader(bytes.substr(storage::kSegmentHeaderAt),
                                                     storage::DecodeSlotHeader(bytes).value().mark);
    if (header.has_value()) segments[header->segment.value()] = name;
  }
  return segments;
}

class LogProbe {
 public:
  LogProbe(const storage::StoreOptions& options, LogShadow shadow, ShadowContext context,
           RandomStream& random)
      : options_(options),
        shadow_(std::move(shadow)),
        context_(std::move(context)),
        random_(random) {
    context_.log_reads = &reads_;
    options_.seal_after = kProbedSealAfter;
    options_.free_bytes_min = 1 << 20;
    options_.garbage_percent_max = 100;                 // This turns the cleaner's copying off.
    options_.zero_chunk_bytes = 64 << random.Below(8);  // A block of a hint has this size too.
  }

  void Run(DiskImage image) {
    std::erase_if(image, [](const auto& file) { return IsEngineFile(file.first); });
    Open(std::move(image));
    Choose("probe:cold", kColdText);
    shadow_.set_intact(true);
    CheckEnd();
    CheckHints();
    const bool salvages = random_.Below(3) == 0;
    if (salvages) Salvage();
    versions_go_back_ = true;
    WriteLargeRecord();
    Remove(
        [](const std::string& name) { return !name.starts_with("probe:") || name == "probe:0"; });
    random_.Below(2) == 0 ? CheckCleaning() : CheckFullDisk();
    salvages || random_.Below(2) == 0 ? CheckFailingDisk() : CheckWrongReads();
    options_.repair = true;
    options_.hints = false;  // A damaged segment that has a hint may stay.
    Open(recovery_->image());
    CheckScrubbing();
  }

  // Checks on an empty disk that the log does no needless work: it reads, copies and creates only
  // what it has to. REQUIRES: the options are the defaults, except for the size of a segment.
  void RunWithoutWaste() {
    options_.garbage_percent_max = 50;
    Open({});
    if (AddLiveSegments(5) > 0) Fail("a log without garbage reads what it has just written");
    Open(recovery_->image());
    // A restarted log reads its last segment to write a hint file, and reads some bytes twice.
    if (AddLiveSegments(3) > 3 * options_.segment_bytes)
      Fail("a restarted log reads segments that have a hint");
    const uint64_t files = LogBytesOf(recovery_->image()) / options_.segment_bytes;
    const uint64_t used = SegmentFilesOf(recovery_->image()).size();
    if (used > 10) Fail("the log leaves much of its segments empty");
    if (files != used + options_.spare_segments)
      Fail("the log has the wrong number of spare files");
    CheckGroupCommit();
    Remove([](const std::string&) { return true; });
    for (int i = 0; i < 4 * kRecordsPerSegment; ++i) {
      Choose("probe:0", Filler());
      log_->Release("probe:0", shadow_.Of("probe:0").highest);
      Sync();
      if (recovery_->image().contains(storage::SlotName(files + 3)))
        Fail("the log creates files instead of reusing them");
    }
  }

 private:
  // A segment holds this many records with the payload of Filler.
  static constexpr int kRecordsPerSegment = 6;
  std::string Filler() const {
    return std::string(options_.segment_bytes / (kRecordsPerSegment + 1), 'x');
  }

  // Fills the segments with new objects. Returns how many bytes the log has read meanwhile.
  uint64_t AddLiveSegments(int segments) {
    const auto read = std::make_shared<uint64_t>();
    const auto count = [read](std::string* bytes) {
      *read += bytes->size();
      return absl::OkStatus();
    };
    recovery_->disk().set_faults({.on_read = count});
    for (int i = 0; i < segments * kRecordsPerSegment; ++i) {
      Choose("live:" + std::to_string(shadow_.writes()), Filler());
      Sync();
    }
    return *read;
  }

  // The records of one turn share their commit groups, so they need few group headers.
  void CheckGroupCommit() {
    constexpr uint64_t kRecords = 20;
    const auto used_bytes = [this] {
      ImageDisk disk(recovery_->image(), nullptr);
      const admin::LogReport report = admin::VerifyLog(&disk).value();
      uint64_t bytes = 0;
      for (const admin::SegmentReport& segment : report.segments) bytes += segment.end;
      return bytes;
    };
    const uint64_t before = used_bytes();
    for (uint64_t i = 0; i < kRecords; ++i) Choose(std::to_string(i), "");
    Sync();
    if (used_bytes() - before >=
        kRecords * (storage::kHeaderBytes + 2 * storage::kRecordHeaderBytes))
      Fail("the records of one turn do not share a commit group");
  }

  void Fail(const std::string& what) const { context_.fail(kLogWorksName, what); }

  void Open(DiskImage image) {
    log_.reset();
    recovery_.emplace(std::move(image), options_);
    CHECK_MSG(recovery_->status().ok(), recovery_->status().ToString());
    log_ =
        NewCheckedLog(&recovery_->store(), &shadow_, &context_, [](std::string_view, EntryId) {});
    log_->SetHooks({[](std::string_view) { return std::nullopt; }, [this] { ++forgotten_; }});
  }

  // Makes all writes durable, and then leaves the log idle for the given time.
  void Sync(Duration idle = {}) {
    const auto status = std::make_shared<absl::Status>(absl::UnavailableError("no answer"));
    log_->Barrier([status](const absl::Status& durable) { *status = durable; });
    recovery_->RunFor(idle);
    CHECK_MSG(status->ok(), "the log does not sync: " + status->ToString());
  }

  // A read may fail only if the cleaner frees its segment meanwhile.
  void Read(const std::string& name) {
    ++open_reads_;
    log_->ReadChosen(name, [this](std::optional<std::string_view> value) {
      --open_reads_;
      if (!value.has_value() && options_.garbage_percent_max == 100) Fail("a read fails");
    });
  }

  void Write(EntryRecord::Kind kind, const std::string& name, EntryId entry, Ballot ballot,
             std::string payload) {
    auto value = std::make_shared<Value>();
    value->id = {NodeId(1), Incarnation(1), shadow_.writes()};
    value->live_keys = 1;
    value->payload = std::move(payload);
    value->elements = static_cast<Value::Elements>(random_.Below(3));
    log_->Write({kind, name, entry, /*previous_is_chosen=*/false, ballot, ballot, value}, Done());
  }

  void Choose(const std::string& name, std::string payload) {
    Write(EntryRecord::Kind::kChosen, name, shadow_.Of(name).highest.Next(), {},
          std::move(payload));
  }

  void Remove(absl::FunctionRef<bool(const std::string&)> is_removed) {
    for (const auto& [name, object] : shadow_.objects()) {
      if (!object.log().unrecorded && is_removed(name)) log_->Write(RemovalOf(name), Done());
    }
    Sync();
  }

  // Returns about how many bytes the change has appended.
  uint64_t ChangeRandomObject() {
    const std::string name = "probe:" + std::to_string(random_.Below(kOverwrittenObjects));
    const LogState state = shadow_.Of(name).log();
    const uint64_t kind = random_.Below(!state.unrecorded ? 8 : versions_go_back_ ? 6 : 4);
    if (state.chosen != EntryId() && random_.Below(4) == 0) Read(name);
    if (kind >= 6) {
      kind == 6 ? log_->Write(RemovalOf(name), Done()) : log_->Release(name, state.chosen);
      return 0;
    }
    const std::string payload(random_.Below(options_.segment_bytes / 12), 'x');
    const Ballot ballot{state.pending.promised.round + 1, NodeId(1)};
    kind < 4 ? Choose(name, payload)
             : Write(EntryRecord::Kind::kAccept, name, state.chosen.Next(), ballot, payload);
    return payload.size() + 40;
  }

  void FillSegments(uint64_t segments) {
    constexpr uint64_t kSyncsPerSegment = 4;
    for (uint64_t i = 0; i < segments * kSyncsPerSegment; ++i) {
      for (uint64_t bytes = 0; bytes < options_.segment_bytes / kSyncsPerSegment;)
        bytes += ChangeRandomObject();
      Sync();
    }
    Sync(Milliseconds(1));
    if (open_reads_ > 0) Fail("a read is never answered");
  }

  // Returns a copy of the files in which the record with `text` is damaged. Returns nullopt if its
  // segment has no room for a seal.
  std::optional<DiskImage> WithDamageIn(std::string_view text) const {
    DiskImage image = recovery_->image();
    std::shared_ptr<ImageFile>& file = image.at(SegmentFilesOf(image).rbegin()->second);
    const size_t at = file->Contents().find(text);
    if (at == std::string::npos || at + 4 * storage::kHeaderBytes > file->size())
      return std::nullopt;
    file = file->Clone();
    file->Write(at, "?");
    return image;
  }

  // Follows one write: first its damage looks like a torn tail, then a seal attests it, and then
  // the file `memory` names it.
  void CheckEnd() {
    constexpr char kText[] = "the last write";
    Sync(Seconds(2));
    DiskImage outdated = recovery_->image();
    const std::string last = SegmentFilesOf(outdated).rbegin()->second;
    outdated[last] = outdated[last]->Clone();
    Choose("probe:0", kText);
    Sync();
    if (SegmentFilesOf(recovery_->image()).rbegin()->second != last) return;
    if (const auto image = WithDamageIn(kText)) {
      ImageDisk intact(recovery_->image(), nullptr), torn(*image, nullptr);
      const admin::LogReport report = admin::VerifyLog(&torn).value();
      if (admin::VerifyLog(&intact).value().torn() || !report.torn() || !report.damages.empty())
        Fail("`log verify` does not tell a torn tail from a complete write or from damage");
    }
    recovery_->RunFor(kProbedSealAfter * 3);
    if (const auto image = WithDamageIn(kText); image && FindEndOfLog(*image, /*hints=*/true).ok())
      Fail("an idle log is not sealed, so damage to its last write goes unnoticed");
    recovery_->RunFor(Seconds(1));
    outdated["memory"] = recovery_->image().at("memory");
    if (FindEndOfLog(outdated, /*hints=*/true).ok())
      Fail("the loss of a write that was durable a second ago goes unnoticed");
  }

  // A start does not read a segment that has a usable hint, so it does not see damage there.
  void CheckHints() {
    const uint32_t first = SegmentFilesOf(recovery_->image()).rbegin()->first + 1;
    FillSegments(2);
    options_.hints = true;
    Open(recovery_->image());
    // A writer that reads less in one step than the probe appends need not catch up.
    if (IS_LOWERED(kHintedBytes)) return FillSegments(2);
    // The writer reads twice as much as is appended, so it catches up with the first six segments.
    // It may first finish an older segment, which may be larger than usual.
    uint64_t largest = 0;
    for (const auto& [number, name] : SegmentFilesOf(recovery_->image()))
      largest = std::max(largest, recovery_->image().at(name)->size());
    FillSegments(8 + 3 * largest / options_.segment_bytes);
    DiskImage image = recovery_->image();
    const std::map<uint32_t, std::string> segments = SegmentFilesOf(image);
    for (const auto& [number, name] : segments) {
      if (number < first || number > first + 5) continue;
      image[name] = image[name]->Clone();
      image[name]->Zero(storage::kFirstGroupAt + storage::kHeaderBytes,
                        storage::kRecordHeaderBytes);
    }
    if (const absl::Status read = FindEndOfLog(image, /*hints=*/true).status(); !read.ok())
      Fail("a start reads a segment that has been full for long: " + read.ToString());
    ImageDisk disk(recovery_->image(), nullptr);
    const std::string& newest = std::prev(image.lower_bound("log."))->first;
    if (!admin::VerifySegment(&disk, newest).value().damages.empty())
      Fail("`log verify` reports damage in the intact file " + newest);
  }

  // Restarts the log as one whose disk was restored. It must still notice a further loss.
  void Salvage() {
    // Salvaging also reads tails that a restart has cut, whose records may refer to lost values.
    context_.harmed = [] { return true; };
    options_.repair = options_.memory_lost = true;
    Open(recovery_->image());
    options_.memory_lost = false;
    Sync();
    if (shadow_.Of("probe:cold").log().chosen == EntryId()) Fail("an intact entry is not salvaged");
    DiskImage image = recovery_->image();
    for (auto& [name, file] : image) {
      const size_t at = file->Contents().find(kColdText);
      if (at != std::string::npos) (file = file->Clone())->Write(at, "?");
    }
    if (FindEndOfLog(image, /*hints=*/true).ok()) Fail("damage after salvaging goes unnoticed");
  }

  // The record needs a larger file, for which the log may have to wait.
  void WriteLargeRecord() {
    recovery_->disk().set_free_bytes(random_.Below(2) == 0 ? 0 : UINT64_MAX);
    Choose("probe:0", std::string(options_.segment_bytes * 3 / 2, 'x'));
    recovery_->RunFor(Milliseconds(300));
    Choose("probe:1", "This record waits behind the large one.");
    recovery_->RunFor(Seconds(2));
    recovery_->disk().set_free_bytes(UINT64_MAX);
    Sync(Seconds(1));
  }

  void CheckFiles(uint64_t segments_max) const {
    const DiskImage& image = recovery_->image();
    for (const auto& [name, file] : image) {
      const std::optional<uint64_t> hinted = storage::ParseHintName(name);
      if (name.starts_with("new-") || (hinted && !image.contains(storage::SlotName(*hinted))))
        Fail("the log keeps the useless file " + name);
      if (storage::ParseSlotName(name).has_value() && file->size() > options_.segment_bytes)
        Fail(name + " is not cut back after its large record has been removed");
    }
    if (LogBytesOf(image) <= segments_max * options_.segment_bytes) return;
    Fail("the log has little live data, but " +
         std::to_string(LogBytesOf(image) / options_.segment_bytes) + " files");
  }

  // Four segments are live, as many may be garbage, and four more are being written or freed. The
  // log keeps up to twice the wanted spare files.
  void CheckCleaning() {
    options_.garbage_percent_max = 50;
    Open(recovery_->image());
    FillSegments(12 + LogBytesOf(recovery_->image()) / options_.segment_bytes / 2);
    CheckFiles(12 + 2 * std::max(options_.spare_segments, 1u));
  }

  // On a full disk the log frees space without waiting for writes, and keeps one spare file. Two
  // full segments, the last one and one that is being freed may remain.
  void CheckFullDisk() {
    FillSegments(3);
    Remove([](const std::string& name) { return name != "probe:cold"; });
    for (const bool is_full : {true, false}) {
      recovery_->disk().set_free_bytes(is_full ? options_.free_bytes_min - 1 : UINT64_MAX);
      log_->LookForRoom();
      if (log_->HasRoom() == is_full || log_->ShortOfRoom() != is_full)
        Fail("the log is wrong about the free space of its disk");
      Sync();
      Choose("probe:0", "This record declares the cleaned segments free.");
      Sync();
      if (is_full) CheckFiles(5);
    }
  }

  // Each write gets an answer, and the first error is final. The log needs a rename and a sync of
  // its directory at the latest when it has used the files that `memory` lists.
  void CheckFailingDisk() {
    using Call = ImageFaults::Call;
    constexpr Call kCalls[] = {Call::kWrite, Call::kSync, Call::kSyncDirectory, Call::kRename};
    const Call call = kCalls[random_.Below(std::size(kCalls))];
    recovery_->disk().set_faults({call});
    const auto answers = std::make_shared<std::string>();
    const auto note = [answers](const absl::Status& status) {
      *answers += status.ok() ? '+' : '-';
    };
    log_->WriteGenerations(log_->generations(), note);
    recovery_->RunFor({});
    if (std::exchange(*answers, "") != "-") Fail("a failed write of `memory` is not reported");
    constexpr size_t kRounds = 6;
    for (size_t round = 0; round < kRounds; ++round) {
      if (round == kRounds - 1) recovery_->disk().set_faults({});
      Choose("probe:0", std::string(options_.segment_bytes * 2 / 3, 'x'));
      log_->Write(RemovalOf("probe:0"), note);
      log_->Barrier(note);
      if (round == kRounds - 2 || random_.Below(2) == 0) recovery_->RunFor({});
    }
    recovery_->RunFor({});
    if (answers->size() != 2 * kRounds || !std::ranges::is_sorted(*answers) ||
        (call == Call::kWrite || call == Call::kSync ? answers->front() : answers->back()) != '-')
      Fail("writes to a failing disk get the answers " + *answers);
    if (call != Call::kRename && ImageRecovery(CopyOfFiles(), options_, {call}).status().ok())
      Fail("the log opens although it cannot make what it has found durable");
  }

  // One failed or wrong read may stop a start, but must not cost any data or vote.
  void CheckWrongReads() {
    Sync(Seconds(2));
    uint64_t reads = 0, wrong = UINT64_MAX;
    const auto spoil = [&](std::string* bytes) {
      if (reads++ != wrong || bytes->empty()) return absl::OkStatus();
      if (random_.Below(3) == 0) return absl::DataLossError("input/output error");
      ++(*bytes)[random_.Below(bytes->size())];
      return absl::OkStatus();
    };
    ImageRecovery(CopyOfFiles(), options_, {.on_read = spoil}).status().IgnoreError();
    // The last reads of a start are those of the end of the log.
    const uint64_t total = std::exchange(reads, 0);
    wrong = total - 1 - random_.Below(random_.Below(2) == 0 ? 2 : total);
    const bool knew_all = log_->generations().knows_all;
    Open(ImageRecovery(CopyOfFiles(), options_, {.on_read = spoil}).image());
    if (log_->generations().knows_all != knew_all) Fail("one wrong read costs the log its votes");
  }

  // Damages the newest or an earlier entry of an object. Scrubbing must give up that entry, and in
  // the first case report the loss and store that it has to be announced. The log must then remove
  // the damaged bytes, and keep the entries beside them.
  void CheckScrubbing() {
    constexpr char kObject[] = "probe:scrubbed", kText[] = "This value will be damaged.";
    constexpr char kNeighbour[] = "probe:neighbour";
    for (int i = 0; i < 3; ++i) Choose(kNeighbour, "");
    const std::vector<EntryId> intact = log_->HeldEntries(kNeighbour);
    Choose(kObject, kText);
    const bool is_newest = random_.Below(2) == 0;
    if (!is_newest) Choose(kObject, "");
    Sync();
    context_.harmed = [] { return true; };
    for (const auto& [name, file] : recovery_->image()) {
      for (size_t at; (at = file->Contents().find(kText)) != std::string::npos;)
        file->Write(at, "?");
    }
    forgotten_ = 0;
    const bool is_scrubbed = is_newest || log_->HeldEntries(kObject).size() > 1;
    if (log_->Scrub(kObject) == 0 || (forgotten_ > 0) != is_newest)
      Fail("scrubbing does not report what it has read and lost");
    Sync();
    for (const EntryId entry : log_->HeldEntries(kObject)) {
      if (!log_->LoadEntry(kObject, entry).ok()) Fail("scrubbing leaves a damaged entry");
    }
    if (is_newest && storage::MemoryFile(&recovery_->disk()).Read().value().generations.announced)
      Fail("the file `memory` does not record the loss of an object");
    if (is_scrubbed && !FindEndOfLog(recovery_->image(), /*hints=*/false).ok())
      Fail("a start finds damage that has been repaired");
    if (is_scrubbed && log_->quarantine().files.empty()) Fail("a damaged file is not kept");
    if (log_->HeldEntries(kNeighbour) != intact) Fail("a repair drops intact entries");
  }

  DiskImage CopyOfFiles() const {
    DiskImage image = recovery_->image();
    for (auto& [name, file] : image) file = file->Clone();
    return image;
  }

  storage::StoreOptions options_;
  LogShadow shadow_;
  Tally reads_;
  ShadowContext context_;
  RandomStream& random_;
  uint64_t open_reads_ = 0;
  uint64_t forgotten_ = 0;  // This counts the objects that the log has reported as forgotten.
  // Whether a removed object may begin again at entry 1, as after a move. That invalidates hints.
  bool versions_go_back_ = false;
  std::optional<ImageRecovery> recovery_;
  std::unique_ptr<EntryStore> log_;  // This checks the store of `recovery_`.
};

}  // namespace

Exemption ProbeLogWork(DiskImage image, const storage::StoreOptions& options,
                       const LogShadow& shadow, const ShadowContext& context,
                       RandomStream& random) {
  if (random.Below(8) == 0 && !IS_LOWERED(kHintDrafts))
    LogProbe({.segment_bytes = kProbedSegmentBytesMax}, {}, context, random).RunWithoutWaste();
  if (shadow.has_lost()) return "the log may have been salvaged";
  if (options.segment_bytes > kProbedSegmentBytesMax ||
      LogBytesOf(image) > kProbedSegmentsMax * options.segment_bytes)
    return "the log is too large to probe quickly";
  LogProbe(options, shadow, context, random).Run(std::move(image));
  return nullptr;
}

}  // namespace paxosstore::sim
