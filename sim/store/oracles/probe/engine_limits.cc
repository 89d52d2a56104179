#include "sim/store/oracles/probe/engine_limits.h"

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "storage/lsm/table_reader.h"

namespace paxosstore::sim {
namespace {

// These are generous sizes of a file's header, and of what an engine stores beside the name of an
// object and beside the name and value of an element.
constexpr uint64_t kFileOverhead = 64, kObjectOverhead = 160, kElementOverhead = 40;

class EngineLimits {
 public:
  EngineLimits(EngineHost& host, storage::EngineKind kind, bool was_full)
      : host_(host),
        engine_(host.unchecked().engine(kind)),
        stats_(engine_.stats()),
        was_full_(was_full) {
    engine_.Visit({}, SIZE_MAX, [this](std::string_view object, EntryId) {
      objects_.emplace_back(object);
      object_bytes_ += kObjectOverhead + object.size() + engine_.ImportProgress(object).size();
      for (const auto& [name, value] : *host_.shadow().ElementsOf(object)) {
        ++elements_;
        element_bytes_ += name.size() + value.size();
      }
    });
  }

  void CheckStatistics() const {
    Expect("the count of objects", stats_.objects, objects_.size(), objects_.size());
    Expect("the count of elements", stats_.elements, elements_, UINT64_MAX);
    for (const auto& [name, field] : kEngineCounters) {
      uint64_t sum = 0;
      ForEachEngine(host_.unchecked(),
                    [&sum, one = field](auto& engine) { sum += engine.stats().*one; });
      Expect("a count of all engines", host_.unchecked().stats().*field, sum, sum);
    }
    Expect("the count of unflushed bytes", stats_.unflushed_bytes, 0, 0);
  }

  void CheckLevels() const {
    const storage::LsmOptions& options = host_.options().lsm;
    // The size of level 0 is its number of tables.
    std::map<std::pair<storage::lsm::Family, uint32_t>, uint64_t> sizes;
    for (const auto& [number, table] : host_.Tables().tables)
      sizes[{table.info.family, table.level}] += table.level == 0 ? 1 : table.info.bytes;
    for (const auto& [place, size] : sizes) {
      uint64_t limit = place.second == 0 ? options.level0_tables - 1 : options.level1_bytes;
      for (uint32_t level = 1; level < place.second; ++level) limit *= 10;
      Expect("the size of a level", size, 0, limit);
    }
  }

  void CheckDeltas() const {
    const storage::MainDeltaOptions& options = host_.options().main_delta;
    const auto& engine = static_cast<const storage::MainDeltaEngine&>(engine_);
    uint64_t deltas = 0;
    for (const std::string& object : objects_) {
      const uint64_t share = engine.MainBytes(object) * options.delta_percent_max / 100;
      Expect("the size of a delta", engine.DeltaBytes(object), 0,
             std::min(options.delta_bytes_max, std::max(options.delta_bytes_min, share)));
      deltas += engine.DeltaBytes(object);
    }
    Expect("the size of all deltas", deltas, 0, options.all_deltas_bytes_max);
  }

  void CheckBitcask() const {
    const storage::BitcaskOptions& options = host_.options().bitcask;
    if (!was_full_) ExpectFileBytes("bitcask-");
    Expect("the count of elements", stats_.elements, elements_, elements_);
    Expect("the count of live bytes", stats_.live_bytes, element_bytes_,
           element_bytes_ + elements_ * kElementOverhead + object_bytes_);
    Expect("the number of free files", host_.Files("bitcask-free-").size(), 0,
           host_.is_short_of_room() ? 0 : options.free_files);
    for (const std::string& file : host_.Files("bitcask-free-"))
      Expect("the size of a free file", SizeOf(file), 0, options.segment_bytes);
    const std::vector<std::string> segments = host_.Files("bitcask-0");
    for (const std::string& segment : segments) {
      // A segment from before the start may be empty, and then has no hint.
      if (was_full_ || segment == segments.back() || host_.found_files().contains(segment))
        continue;
      Expect("the number of hints of a segment",
             host_.Files("bitcask-hint" + segment.substr(segment.find('-'))).size(), 1, 1);
    }
    Expect("the number of hints", host_.Files("bitcask-hint-").size(), 0, segments.size() - 1);
    // Merging proceeds only with the writes, so the garbage that a start has found may remain.
    uint64_t allowance = 4 * std::max<uint64_t>(options.segment_bytes, 4096);
    for (const auto& [file, bytes] : host_.found_files())
      allowance += file.starts_with("bitcask-0") ? bytes : 0;
    if (objects_.empty() && host_.is_short_of_room())
      allowance = 2 * options.segment_bytes + host_.shadow().Objects().size() * 2 * kObjectOverhead;
    // Deletions may take as much space as the live data.
    if (!was_full_)
      Expect("the size of the closed segments", BytesOfClosed("bitcask-0"), 0,
             WithGarbage(2 * stats_.live_bytes, options.garbage_percent_max) + allowance);
    ExpectHeader("bitcask-0", 64);
  }

  void CheckLsm() const {
    CheckLevels();
    ExpectFileBytes("lsm-");
    const std::unique_ptr<SimDisk> disk = host_.disk().Mount();
    ExpectHeader("lsm-manifest-", 32);
    std::map<uint32_t, uint64_t> records;
    for (const auto& [number, table] : host_.Tables().tables) {
      if (table.info.family == storage::lsm::Family::kMeta) continue;
      records[table.level] += table.info.records;
      CheckTable(disk.get(), table);
    }
    if (!host_.is_short_of_room() || records.empty()) return;
    Expect("the number of records on a nearly full disk", stats_.elements, 0,
           records.rbegin()->second * 11 / 10);
  }

  void CheckMainDelta() const {
    const storage::MainDeltaOptions& options = host_.options().main_delta;
    const auto& engine = static_cast<const storage::MainDeltaEngine&>(engine_);
    CheckDeltas();
    if (!was_full_) ExpectFileBytes("md-");
    ExpectHeader("md-log-0", 64);
    ExpectHeader("md-main-", 32);
    uint64_t deltas = 0, mains = 0;
    for (const std::string& object : objects_) {
      deltas += engine.DeltaBytes(object);
      mains += engine.MainBytes(object);
    }
    Expect("the count of live bytes", stats_.live_bytes, deltas + mains, deltas + mains);
    // The log also lists the runs, which may be tiny.
    Expect("the size of the closed log files", BytesOfClosed("md-log-0"), 0,
           std::max(options.log_bytes_min, 2 * (object_bytes_ + deltas + 2 * mains)));
    if (was_full_) return;
    const uint64_t headers = host_.Files("md-main-").size() * kFileOverhead;
    Expect("the size of the closed main files", BytesOfClosed("md-main-"), 0,
           WithGarbage(mains + headers, options.garbage_percent_max));
  }

  void CheckMergingWithLittleSpace(storage::EngineKind kind) const {
    const uint64_t closed_before = BytesOfClosed("bitcask-0");
    const auto end_before = EndOfMainFiles();
    host_.disk().set_free_bytes(0);
    host_.SetShortOfRoom(true);
    host_.RunEvents(64);
    if (EndOfMainFiles() > end_before)
      host_.Fail(kEngineLimitsName, "a merge begins without space");
    host_.ClearFaults();
    host_.RunUntilIdle();
    if (kind == storage::EngineKind::kBitcask)
      Expect("the number of free files", host_.Files("bitcask-free-").size(), 0, 0);
    // Some garbage cannot be freed, so a Bitcask may stop once it has read as much as it stores.
    const EngineStats after = engine_.stats();
    if (kind == storage::EngineKind::kBitcask &&
        after.read_bytes - stats_.read_bytes < closed_before)
      Expect("the size of the closed segments on a nearly full disk", BytesOfClosed("bitcask-0"), 0,
             WithGarbage(after.live_bytes, host_.options().bitcask.garbage_percent_max));
    host_.SetShortOfRoom(false);
  }

 private:
  // Returns the name and the size of the newest main file.
  std::pair<std::string, uint64_t> EndOfMainFiles() const {
    const std::vector<std::string> files = host_.Files("md-main-");
    if (files.empty()) return {};
    return {files.back(), SizeOf(files.back())};
  }

  void CheckTable(Disk* disk, const storage::lsm::PlacedTable& table) const {
    const storage::LsmOptions& options = host_.options().lsm;
    storage::lsm::IoCounters io;
    const auto opened = storage::lsm::TableReader::Open(disk, table.info, &io);
    CHECK(opened.ok());
    const storage::lsm::TableReader& reader = **opened;
    // A reader that rejects the index rebuilds it from the whole table.
    Expect("the number of bytes read to open a table", io.read_bytes, 1,
           table.info.bytes - table.info.data_end);
    if (table.level > 0)
      Expect("the offset of a table's last block", reader.block(reader.blocks() - 1).offset, 0,
             options.table_bytes);
    // No record is shorter than four bytes.
    Expect("the number of records in a block", table.info.records / reader.blocks(), 1,
           options.block_bytes / 4);
    // Compression is used if it saves an eighth of a block. EngineWriter pads its values with
    // tildes.
    const std::string bytes = host_.Read(storage::lsm::TableName(table.info.number));
    if (options.compression != storage::LsmCompression::kNone &&
        bytes.find(std::string(500 + bytes.size() / 4, '~')) != std::string::npos)
      host_.Fail(kEngineLimitsName, "a table is not compressed");
    constexpr uint64_t kAbsentKeys = 32;
    uint64_t passed = 0;
    while (passed < kAbsentKeys && reader.MayContain(std::to_string(passed))) ++passed;
    if (options.filter_bits_per_key > 0)
      Expect("the number of absent keys that pass a filter", passed, 0, kAbsentKeys - 1);
  }

  // Returns the size of files that hold `live` bytes and as much garbage as is allowed.
  uint64_t WithGarbage(uint64_t live, uint32_t percent) const {
    return live * 100 / (100 - (host_.is_short_of_room() ? std::min(percent, 10u) : percent));
  }

  uint64_t SizeOf(const std::string& file) const {
    return host_.disk().directory().Find(file)->size();
  }

  // Returns the size of the files with this prefix, without the newest one.
  uint64_t BytesOfClosed(std::string_view prefix) const {
    const std::vector<std::string> files = host_.Files(prefix);
    uint64_t bytes = 0;
    for (size_t i = 0; i + 1 < files.size(); ++i) bytes += SizeOf(files[i]);
    return bytes;
  }

  // A file that the engine does not count has leaked. A torn header may be counted in full.
  void ExpectFileBytes(std::string_view prefix) const {
    uint64_t least = 0, most = 0;
    for (const std::string& file : host_.Files(prefix)) {
      least += SizeOf(file);
      most += std::max(SizeOf(file), kFileOverhead);
    }
    Expect("the count of file bytes", stats_.file_bytes, least, most);
  }

  // An engine can do without a header, but other versions need it to recognise the format.
  void ExpectHeader(std::string_view prefix, size_t size) const {
    const std::vector<std::string> files = host_.Files(prefix);
    if (files.empty() || host_.found_files().contains(files.back())) return;
    const std::string header = host_.Read(files.back()).substr(0, size);
    if (header.size() < size || Decoder(header.substr(8)).Fixed32() != Crc32c(header.substr(12)))
      host_.Fail(kEngineLimitsName, files.back() + " has no valid header");
  }

  void Expect(const char* what, uint64_t value, uint64_t least, uint64_t most) const {
    if (least <= value && value <= most) return;
    host_.Fail(kEngineLimitsName, what + (" is " + std::to_string(value)) +
                                      (value < least ? ", less than " + std::to_string(least)
                                                     : ", more than " + std::to_string(most)));
  }

  EngineHost& host_;
  const StorageEngine& engine_;
  const EngineStats stats_;
  const bool was_full_;
  std::vector<std::string> objects_;
  uint64_t object_bytes_ = 0;
  uint64_t elements_ = 0;
  uint64_t element_bytes_ = 0;
};

}  // namespace

void CheckEngineLimits(EngineHost& host, storage::EngineKind kind, bool was_full) {
  const EngineLimits limits(host, kind, was_full);
  limits.CheckStatistics();
  if (kind == storage::EngineKind::kBitcask) limits.CheckBitcask();
  if (kind == storage::EngineKind::kLsm) limits.CheckLsm();
  if (kind == storage::EngineKind::kMainDelta) limits.CheckMainDelta();
}

void CheckNoMergeIsDue(EngineHost& host, storage::EngineKind kind) {
  if (kind == storage::EngineKind::kLsm) EngineLimits(host, kind, /*was_full=*/false).CheckLevels();
  if (kind == storage::EngineKind::kMainDelta)
    EngineLimits(host, kind, /*was_full=*/false).CheckDeltas();
}

void CheckMergingWithLittleSpace(EngineHost& host, storage::EngineKind kind) {
  EngineLimits(host, kind, /*was_full=*/false).CheckMergingWithLittleSpace(kind);
}

void CheckCostOfGets(EngineHost& host, storage::EngineKind kind, const std::string& object) {
  storage::EngineOptions options = host.options();
  options.bitcask.cache_bytes = options.lsm.cache_bytes = 32 << 20;
  options.lsm.open_tables = 512;
  const uint64_t reads_max = kind == storage::EngineKind::kLsm ? 0 : 1;
  const std::shared_ptr<const ElementMap> elements = host.shadow().ElementsOf(object);
  const absl::Status opened = host.Inspect(options, [&](const StorageEngine& engine) {
    std::string value;
    for (const auto& element : *elements) {
      engine.Get(object, element.first, &value).IgnoreError();
      const uint64_t before = host.disk().reads();
      engine.Get(object, element.first, &value).IgnoreError();
      if (host.disk().reads() - before > reads_max)
        return host.Fail(kEngineLimitsName, "a repeated get reads the disk too often");
    }
  });
  CHECK_MSG(opened.ok(), "the engines do not open: " + opened.ToString());
}

}  // namespace paxosstore::sim
