#include "sim/store/oracles/probe/engine_costs.h"

#include <string>

#include "sim/store/oracles/probe/engine_limits.h"

namespace paxosstore::sim {
namespace {

// Returns options with which each flush is merged at once, in many steps, tables and runs.
storage::EngineOptions EagerlyMerging(storage::EngineKind kind) {
  storage::EngineOptions options;
  options.otherwise = kind;
  options.lsm.block_bytes = options.main_delta.block_bytes = 512;
  options.lsm.step_bytes = options.main_delta.step_bytes = options.main_delta.run_bytes = 2 << 10;
  options.lsm.table_bytes = 4 << 10;
  options.lsm.level0_tables = 1;
  options.lsm.cache_bytes = options.main_delta.delta_bytes_max = 0;
  options.lsm.compression = storage::LsmCompression::kNone;
  return options;
}

class EngineCosts {
 public:
  EngineCosts(const ShadowContext& context, uint64_t seed)
      : random_(seed, nullptr),
        kind_(static_cast<storage::EngineKind>(random_.Below(3))),
        host_({}, EagerlyMerging(kind_), {}, context, SubSeed(seed, "host")) {}

  void Run() {
    host_.Start();
    host_.Settle();
    PutEvery(1, std::string(kValueBytes, 'v'));
    CheckStatistics();
    if (kind_ == storage::EngineKind::kBitcask) CheckCache();
    for (int i = 0; i < 4; ++i) ChangeAndReadOneElement();
    PutEvery(25, "");
    const uint64_t reads = host_.disk().reads();
    host_.engine().ReadChanges(kObject, EntryId(), {}, SIZE_MAX).IgnoreError();
    Require(kind_ == storage::EngineKind::kBitcask || host_.disk().reads() - reads < kElements / 2,
            "a scan reads the elements one by one");
    // Main/Delta has no filters, and its restart forgets the merged changes.
    if (kind_ == storage::EngineKind::kMainDelta) return;
    RequireCheap("looking for absent elements", [&] {
      for (int i = 0; i < 64; ++i) Get(DrawName() + "?");
    });
    host_.Stop(/*cuts_power=*/true);
    host_.Start();
    Require(host_.engine().ChangesKnownSince(kObject) <= EntryId(1), "a restart forgets changes");
    if (kind_ == storage::EngineKind::kLsm) CheckDeletionsArePurged();
  }

 private:
  static constexpr char kObject[] = "large";
  static constexpr uint64_t kElements = 1000, kValueBytes = 64;

  static std::string NameOf(uint64_t element) { return std::to_string(kElements + element); }
  std::string DrawName() { return NameOf(random_.Below(kElements)); }

  void Get(const std::string& name) {
    std::string value;
    host_.engine().Get(kObject, name, &value).IgnoreError();
  }

  void PutEvery(uint64_t distance, const std::string& value) {
    ElementBatch batch;
    for (uint64_t i = 0; i < kElements; i += distance)
      batch.ops.push_back({ElementOp::Kind::kPut, NameOf(i), value});
    ApplyAndMerge(batch);
  }

  void ApplyAndMerge(const ElementBatch& batch) {
    host_.OnResult(host_.engine().Apply(kObject, host_.engine().Applied(kObject).Next(), batch));
    if (kind_ == storage::EngineKind::kMainDelta)
      Require(!host_.Files("md-main-").empty(),
              "the writer of a large batch does not help to merge");
    host_.Flush();
    for (int event = 0; event < 200; ++event) {
      const uint64_t reads = host_.disk().reads();
      host_.RunEvents(1);
      Require(host_.disk().reads() - reads <= 40, "one step of a merge reads too many blocks");
    }
    host_.Settle();
  }

  void ChangeAndReadOneElement() {
    const EntryId before = host_.engine().Applied(kObject);
    const ElementOp::Kind op =
        random_.Below(2) == 0 ? ElementOp::Kind::kPut : ElementOp::Kind::kDelete;
    RequireCheap("a change of one element", [&] {
      ApplyAndMerge({false, {{op, DrawName(), {}}}});
    });
    RequireCheap("a read of one change", [&] {
      const auto piece = host_.engine().ReadChanges(kObject, before, {}, SIZE_MAX);
      Require(piece.ok() && piece->changes.size() <= 1, "the last change is not known exactly");
    });
    RequireCheap("a get", [&] { Get(DrawName()); });
    RequireCheap("a seek",
                 [&] { host_.engine().Snapshot(kObject)->NewCursor()->SeekBack(DrawName()); });
  }

  void CheckStatistics() {
    const EngineStats stats = host_.unchecked().stats();
    const uint64_t written = host_.disk().counters().bytes_written;
    Require(stats.applied_bytes >= kElements * kValueBytes, "the applied bytes are not counted");
    Require(stats.written_bytes <= written && stats.written_bytes >= written * 9 / 10,
            "the count of written bytes is wrong");
    Require((stats.merges > 0) == (kind_ != storage::EngineKind::kBitcask),
            "the count of merges is wrong");
  }

  // A Bitcask does not cache the last block of a segment, so the element is in the first half.
  void CheckCache() {
    const std::string name = NameOf(random_.Below(kElements / 2));
    Get(name);
    const uint64_t reads = host_.disk().reads();
    Get(name);
    Require(host_.disk().reads() == reads, "a repeated get reads the disk");
  }

  void CheckDeletionsArePurged() {
    // After a large range, the engine no longer has to know the earlier deletions.
    ApplyAndMerge({false, {{ElementOp::Kind::kDeleteRange, NameOf(1), NameOf(kElements / 2)}}});
    // A flush with the first and the last element is merged with all tables.
    for (int i = 0; i < 3; ++i) PutEvery(kElements - 1, "");
    uint64_t records = 0;
    for (const auto& [number, table] : host_.Tables().tables) records += table.info.records;
    Require(records == host_.shadow().ElementsOf(kObject)->size() + 1,
            "the tables hold more than the elements and one meta record");
    host_.OnResult(host_.engine().Drop(kObject));
    host_.Settle();
    Require(host_.Files("lsm-0").empty(), "tables remain after the drop");
  }

  void RequireCheap(const std::string& what, absl::FunctionRef<void()> act) {
    constexpr uint64_t kBytesMax = kElements * kValueBytes / 3;
    const uint64_t read = host_.unchecked().stats().read_bytes;
    const uint64_t written = host_.disk().counters().bytes_written;
    act();
    Require(host_.unchecked().stats().read_bytes - read <= kBytesMax &&
                host_.disk().counters().bytes_written - written <= kBytesMax,
            what + " reads or writes more than a third of the object");
  }

  void Require(bool holds, std::string_view otherwise) const {
    if (holds) return;
    host_.Fail(kEngineLimitsName, std::string(otherwise) + "\n  in a probe of " +
                                      std::string(ToString(kind_)) + " with a large object");
  }

  RandomStream random_;
  const storage::EngineKind kind_;
  EngineHost host_;
};

}  // namespace

void ProbeEngineCosts(const ShadowContext& context, uint64_t seed) {
  EngineCosts(context, seed).Run();
}

}  // namespace paxosstore::sim
