// Adapters for our own stores, used as a shard uses them: a put is made durable in the log, and
// applied to an engine if it consists of elements.
#include <optional>

#include "core/base/status_macros.h"
#include "net/asio/asio_executor.h"
#include "storage/posix/posix_disk.h"
#include "storage/stores.h"
#include "tools/bench/engines/system.h"

namespace paxosstore::bench {
namespace {

class OwnSystem : public System {
 public:
  explicit OwnSystem(storage::EngineKind kind) {
    engines_.otherwise = kind;
    engines_.bitcask.cache_bytes = engines_.lsm.cache_bytes = kCacheBytes;
  }
  ~OwnSystem() override {
    stores_.engine.reset();
    stores_.entries.reset();
  }

  absl::Status Open(const std::string& folder) override {
    ASSIGN_OR_RETURN(disk_, storage::PosixDisk::Open(folder, &loop_));
    EngineHooks hooks;
    hooks.on_durable = [this](std::string_view object, EntryId entry) {
      stores_.entries->Release(object, entry);
    };
    hooks.on_failure = [this](const absl::Status& status) { failure_ = status; };
    ASSIGN_OR_RETURN(const std::vector<std::string> names, disk_->List());
    const absl::Status opened = RunUntilDone([&](Done done) -> absl::Status {
      ASSIGN_OR_RETURN(stores_, storage::OpenStores(disk_.get(), &loop_, {}, engines_,
                                                    std::move(hooks), std::move(done)));
      return absl::OkStatus();
    });
    // In a new directory, wait until the log has created its first segments.
    return opened.ok() && names.empty() ? Rest() : opened;
  }

 protected:
  // Calls `begin` with a completion callback, and runs the event loop until that callback has run.
  absl::Status RunUntilDone(absl::FunctionRef<absl::Status(Done)> begin) {
    std::optional<absl::Status> result;
    RETURN_IF_ERROR(begin([&](absl::Status status) {
      result = std::move(status);
      loop_.Stop();
    }));
    while (!result.has_value()) loop_.Run();
    return failure_.ok() ? *result : failure_;
  }
  absl::Status FlushEngine() {
    return RunUntilDone([this](Done done) {
      stores_.engine->Flush(std::move(done));
      return absl::OkStatus();
    });
  }
  // Runs the loop until the process has stopped writing.
  absl::Status Rest() {
    for (uint64_t before = 0; before != BytesWritten();) {
      before = BytesWritten();
      RETURN_IF_ERROR(RunUntilDone([this](Done done) {
        loop_.After(Milliseconds(300),
                    [done = std::move(done)]() mutable { std::move(done)(absl::OkStatus()); });
        return absl::OkStatus();
      }));
    }
    return absl::OkStatus();
  }

  net::AsioExecutor loop_;
  std::unique_ptr<storage::PosixDisk> disk_;
  storage::EngineOptions engines_;
  storage::Stores stores_;
  absl::Status failure_;
  uint64_t written_ = 0;
};

class Strings final : public OwnSystem {
 public:
  Strings() : OwnSystem(storage::EngineKind::kLsm) {}

  absl::Status Put(const Batch& batch) override {
    return RunUntilDone([&](Done done) {
      for (const auto& [key, bytes] : batch) {
        auto value = std::make_shared<Value>();
        value->id = {NodeId(1), stores_.entries->incarnation(), ++written_};
        value->live_keys = 1;
        value->payload = bytes;
        EntryRecord record;
        record.kind = EntryRecord::Kind::kChosen;
        record.object = key;
        record.entry = EntryId(written_);
        record.value = std::move(value);
        stores_.entries->Write(record, [](const absl::Status&) {});
      }
      stores_.entries->Barrier(std::move(done));
      return absl::OkStatus();
    });
  }
  absl::Status Get(const std::string& key, std::string* value) override {
    ASSIGN_OR_RETURN(const LogState state, stores_.entries->Load(key));
    if (state.chosen_value == nullptr) return absl::NotFoundError("no such key");
    *value = state.chosen_value->payload;
    return absl::OkStatus();
  }
  absl::Status Scan(const std::string&, size_t,
                    absl::FunctionRef<void(std::string_view, std::string_view)>) override {
    return absl::UnimplementedError("strings are objects of their own: nothing scans them");
  }
  absl::Status Settle() override { return Rest(); }
};

// All keys are elements of one object, and each batch is one entry of its log.
class OnEngine final : public OwnSystem {
 public:
  using OwnSystem::OwnSystem;

  absl::Status Put(const Batch& batch) override {
    ElementBatch effects;
    for (const auto& [key, value] : batch) {
      effects.ops.push_back({ElementOp::Kind::kPut, key, value});
    }
    auto value = std::make_shared<Value>();
    value->id = {NodeId(1), stores_.entries->incarnation(), ++written_};
    value->elements = written_ == 1 ? Value::Elements::kAll : Value::Elements::kChanged;
    value->effects = Encode(effects);
    EntryRecord record;
    record.kind = EntryRecord::Kind::kChosen;
    record.object = kObject;
    record.entry = EntryId(written_);
    record.value = std::move(value);
    // The engine applies the batch while the log is being synced. A shard does not wait for its
    // engine either.
    return RunUntilDone([&](Done done) {
      stores_.entries->Write(record, std::move(done));
      loop_.Post([&] { failure_.Update(stores_.engine->Apply(kObject, record.entry, effects)); });
      return absl::OkStatus();
    });
  }
  absl::Status Get(const std::string& key, std::string* value) override {
    ASSIGN_OR_RETURN(const bool found, stores_.engine->Get(kObject, key, value));
    return found ? absl::OkStatus() : absl::NotFoundError("no such key");
  }
  absl::Status Scan(const std::string& from, size_t limit,
                    absl::FunctionRef<void(std::string_view, std::string_view)> visit) override {
    const std::unique_ptr<ElementView> view = stores_.engine->Snapshot(kObject);
    const std::unique_ptr<ElementCursor> cursor = view->NewCursor();
    size_t seen = 0;
    for (cursor->Seek(from); cursor->Valid() && seen < limit; cursor->Next(), ++seen) {
      visit(cursor->name(), cursor->value());
    }
    return cursor->status();
  }
  absl::Status Settle() override {
    const absl::Status flushed = FlushEngine();
    return flushed.ok() ? Rest() : flushed;
  }

 private:
  static constexpr char kObject[] = "bench";
};

}  // namespace

std::unique_ptr<System> MakeStrings() { return std::make_unique<Strings>(); }
std::unique_ptr<System> MakeOnBitcask() {
  return std::make_unique<OnEngine>(storage::EngineKind::kBitcask);
}
std::unique_ptr<System> MakeOnLsm() {
  return std::make_unique<OnEngine>(storage::EngineKind::kLsm);
}
std::unique_ptr<System> MakeOnMainDelta() {
  return std::make_unique<OnEngine>(storage::EngineKind::kMainDelta);
}

}  // namespace paxosstore::bench
