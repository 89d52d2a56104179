#include "tests/tools/paxosctl/real_shard.h"

#include <gtest/gtest.h>

#include <utility>

#include "tests/storage/machine.h"

namespace paxosstore::admin {

using storage::EngineKind;

RealShard::RealShard(const std::string& folder, bool repair) {
  disk_ = *storage::PosixDisk::Open(folder, &loop_);
  storage::StoreOptions options = storage::SmallOptions();
  options.seal_after = Duration();  // so that the last write is attested by nothing
  options.repair = repair;
  options.hints = false;             // so that each start reads everything
  options.garbage_percent_max = 95;  // and all others stay where they are
  storage::EngineOptions engines;
  engines.rules = {
      {"b", EngineKind::kBitcask}, {"l", EngineKind::kLsm}, {"m", EngineKind::kMainDelta}};
  Await([&](Done opened) {
    stores_ = *storage::OpenStores(disk_.get(), &loop_, options, engines, {}, std::move(opened));
  });
}

void RealShard::Write(const std::string& object, uint64_t entry) {
  const ValuePtr value = storage::MakeValue(entry, std::string(1600, 'v'));
  stores_.entries->Write(storage::Accept(object, entry, {entry, NodeId(1)}, value), Done());
  Choose(object, entry, value);
}

void RealShard::Choose(const std::string& object, uint64_t entry, ValuePtr value) {
  Await([&](Done durable) {
    stores_.entries->Write(storage::Chosen(object, entry, value), std::move(durable));
  });
}

void RealShard::Vote(const std::string& object, Ballot ballot, ValuePtr value, uint64_t entry) {
  Await([&](Done durable) {
    stores_.entries->Write(storage::Accept(object, entry, ballot, value), std::move(durable));
  });
}

void RealShard::Promise(const std::string& object, uint64_t entry) {
  Await([&](Done durable) {
    stores_.entries->Write(storage::Promise(object, entry, storage::kBallot), std::move(durable));
  });
}

void RealShard::WriteElements(const std::string& object, size_t elements) {
  ElementBatch batch;
  for (size_t i = 0; i < elements; ++i) {
    batch.ops.push_back({ElementOp::Kind::kPut, "field " + std::to_string(i), "value"});
  }
  WriteElements(object, 1, batch);
}

void RealShard::WriteElements(const std::string& object, uint64_t entry,
                              const ElementBatch& batch) {
  StorageEngine& engine = *stores_.engine;
  EXPECT_EQ(
      entry == 0 ? engine.Import(object, batch, "\5") : engine.Apply(object, EntryId(entry), batch),
      absl::OkStatus());
  Await([&](Done durable) { stores_.engine->Flush(std::move(durable)); });
}

void RealShard::AwaitMerge() {
  for (bool merged = false; !merged;) {
    merged = stores_.engine->stats().merges > 0;
    Await([&](Done durable) { stores_.engine->Flush(std::move(durable)); });
  }
}

void RealShard::Await(absl::FunctionRef<void(Done)> call) {
  absl::Status answer = absl::UnknownError("no answer");
  call([&](absl::Status status) {
    answer = std::move(status);
    loop_.Stop();
  });
  loop_.Run();
  EXPECT_TRUE(answer.ok()) << answer;
}

}  // namespace paxosstore::admin
