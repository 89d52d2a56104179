// What builds have written has to stay readable, and no format may change without a new number.
// tests/data/formats/README.md tells what to do when this test fails.
#include <gtest/gtest.h>
#include <paxsim/sim_disk.h>
#include <paxsim/sim_executor.h>

#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <optional>
#include <sstream>
#include <string>

#include "absl/strings/escaping.h"
#include "sim/store/shards/small_engines.h"
#include "storage/log/file_format.h"
#include "storage/stores.h"
#include "tests/storage/machine.h"

namespace paxosstore::storage {
namespace {

constexpr uint64_t kSalt = 0x0123456789abcdef;
constexpr size_t kRowBytes = 32;

using Files = std::map<std::string, std::string>;

// Rows of zeros are left out.
std::string ToText(const Files& files) {
  std::string text;
  for (const auto& [name, bytes] : files) {
    text += "file " + name + " " + std::to_string(bytes.size()) + "\n";
    for (size_t at = 0; at < bytes.size(); at += kRowBytes) {
      const std::string row = bytes.substr(at, kRowBytes);
      if (row.find_first_not_of('\0') == std::string::npos) continue;
      text += std::to_string(at) + " " + std::string(absl::BytesToHexString(row)) + "\n";
    }
  }
  return text;
}

Files FromText(const std::string& text) {
  Files files;
  std::string* file = nullptr;
  std::istringstream lines(text);
  for (std::string first, second; lines >> first >> second;) {
    if (first == "file") {
      size_t size = 0;
      lines >> size;
      file = &(files[second] = std::string(size, '\0'));
    } else {
      const std::string row(absl::HexStringToBytes(second));
      file->replace(std::stoull(first), row.size(), row);
    }
  }
  return files;
}

// The stores of a shard on a simulated disk, until nothing happens any more.
class Folder {
 public:
  Folder()
      : queue_(&hash_),
        actor_(queue_.AddActor("n1/s0")),
        decisions_(1, &hash_),
        model_(&queue_, actor_, &decisions_),
        executor_(&queue_, actor_, nullptr),
        disk_(model_.Mount()) {}
  ~Folder() { queue_.Kill(actor_); }

  absl::Status Open() {
    StoreOptions options = SmallOptions();
    options.segment_bytes = 8 << 10;
    options.seal_after = {};
    options.salt = kSalt;
    EngineOptions engines = sim::SmallEngines();
    engines.bitcask.salt = engines.main_delta.salt = kSalt;
    std::optional<absl::Status> opened;
    absl::StatusOr<Stores> stores =
        OpenStores(disk_.get(), &executor_, options, engines, EngineHooks(),
                   [&opened](const absl::Status& status) { opened = status; });
    if (!stores.ok()) return stores.status();
    stores_ = *std::move(stores);
    Settle();
    return opened.value_or(absl::UnavailableError("not opened"));
  }

  // Every kind of record, and enough elements that each engine writes its files.
  void WriteAll() {
    stores_.entries->Write(Promise("s", 1, {2, NodeId(3)}), Done());
    stores_.entries->Write(Accept("s", 1, {2, NodeId(3)}, MakeValue(1, "one")), Done());
    stores_.entries->Write(Promise("s", 2, {4, NodeId(2)}, true), Done());
    stores_.entries->Write(Chosen("t", 7, MakeValue(2, "two", 5)), Done());
    Settle();
    for (uint64_t entry = 1; entry <= 40; ++entry) {
      for (const char* object : {"k0", "k1", "k2"}) {
        ElementBatch batch;
        batch.ops.push_back({ElementOp::Kind::kPut, "f" + std::to_string(entry % 15),
                             object + std::string(60, static_cast<char>('a' + entry % 26))});
        if (entry % 7 == 0) batch.ops.push_back({ElementOp::Kind::kDelete, "f3", ""});
        const auto kind = entry == 1 ? Value::Elements::kAll : Value::Elements::kChanged;
        stores_.entries->Write(Chosen(object, entry, MakeElementsValue(entry, Encode(batch), kind)),
                               Done());
        EXPECT_TRUE(stores_.engine->Apply(object, EntryId(entry), batch).ok());
      }
      Settle();
    }
    stores_.engine->Flush([](const absl::Status& flushed) { EXPECT_TRUE(flushed.ok()); });
    Settle();
  }

  // All that the stores hold, in words.
  std::string Contents() const {
    std::string text;
    for (const char* name : {"s", "t", "k0", "k1", "k2"}) {
      const absl::StatusOr<LogState> log = stores_.entries->Load(name);
      EXPECT_TRUE(log.ok()) << log.status();
      text += std::string(name) + " " + ToString(log->chosen) + " " + ToString(log->pending) + "\n";
      if (log->chosen_value != nullptr) text += "  " + log->chosen_value->payload + "\n";
      const EntryId applied = stores_.engine->Applied(name);
      if (applied == EntryId()) continue;
      text += "  elements of entry " + ToString(applied) + "\n";
      const auto read = stores_.engine->ReadChanges(name, EntryId(), "", 1 << 20);
      EXPECT_TRUE(read.ok()) << read.status();
      for (const StorageEngine::Change& change : read->changes) {
        text += "  " + change.name + " " + change.value.value_or("-") + "\n";
      }
    }
    return text;
  }

  Files Durable() const {
    Files files;
    for (const std::string& name : model_.DurableNames()) {
      files[name] = *model_.DurableContents(name, 0, *model_.DurableSize(name));
    }
    return files;
  }

  void Put(const Files& files) {
    for (const auto& [name, bytes] : files) {
      auto file = disk_->Open(name, OpenMode::kCreate);
      ASSERT_TRUE(file.ok() && (*file)->WriteAt(0, bytes).ok());
      (*file)->Sync([](const absl::Status&) {});
      Settle();
    }
    disk_->SyncDirectory([](const absl::Status&) {});
    Settle();
  }

 private:
  void Settle() { queue_.RunUntil(queue_.now() + Seconds(2)); }

  sim::DeterminismHash hash_;
  sim::EventQueue queue_;
  const sim::ActorId actor_;
  sim::Decisions decisions_;
  sim::DiskModel model_;
  sim::SimExecutor executor_;
  std::unique_ptr<sim::SimDisk> disk_;
  Stores stores_;
};

std::string PathOf(uint32_t format) {
  return "tests/data/formats/data-" + std::to_string(format) + ".txt";
}

std::optional<std::string> Kept(uint32_t format) {
  std::ifstream file(PathOf(format), std::ios::binary);
  if (!file.good()) return std::nullopt;
  return std::string(std::istreambuf_iterator<char>(file), {});
}

std::string FirstDifference(const std::string& a, const std::string& b) {
  std::istringstream in_a(a), in_b(b);
  std::string file, line_a, line_b;
  for (;;) {
    const bool more = static_cast<bool>(std::getline(in_a, line_a));
    if (!std::getline(in_b, line_b)) line_b = "(nothing)";
    if (!more) line_a = "(nothing)";
    if (line_a.starts_with("file")) file = line_a;
    if (line_a != line_b || !more) return file + "\n  kept " + line_a + "\n  now  " + line_b;
  }
}

TEST(KeptFormats, NoFormatChangesWithoutANewNumber) {
  Folder folder;
  ASSERT_TRUE(folder.Open().ok());
  folder.WriteAll();
  const std::string now = ToText(folder.Durable());
  if (std::getenv("REWRITE_GOLDEN") != nullptr) std::ofstream(PathOf(kDataFormat)) << now;
  const std::string kept = Kept(kDataFormat).value_or("");
  EXPECT_TRUE(now == kept) << "other bytes than " << PathOf(kDataFormat) << " has\n"
                           << FirstDifference(kept, now) << "\nsee tests/data/formats/README.md";
}

TEST(KeptFormats, EveryFormatThatIsKeptIsReadWithEqualContents) {
  Folder written;
  ASSERT_TRUE(written.Open().ok());
  written.WriteAll();
  const std::string contents = written.Contents();
  EXPECT_NE(contents.find("elements of entry 40"), std::string::npos) << contents;
  for (uint32_t format = kOldestDataFormat; format <= kDataFormat; ++format) {
    const std::optional<std::string> kept = Kept(format);
    ASSERT_TRUE(kept.has_value()) << PathOf(format) << ": run from the source root";
    Folder folder;
    folder.Put(FromText(*kept));
    const absl::Status opened = folder.Open();
    ASSERT_TRUE(opened.ok()) << PathOf(format) << ": " << opened;
    EXPECT_EQ(folder.Contents(), contents) << PathOf(format);
  }
}

}  // namespace
}  // namespace paxosstore::storage
