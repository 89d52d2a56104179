#include "net/admin/new_cluster.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include "core/base/status_macros.h"
#include "core/elements/element_batch.h"
#include "net/asio/asio_executor.h"
#include "net/asio/system_random.h"
#include "storage/open.h"
#include "storage/posix/posix_disk.h"

namespace paxosstore::admin {
namespace {

namespace fs = std::filesystem;

// After this many bytes were written to a shard, the writer waits until they are durable.
constexpr uint64_t kWrittenAtOnce = 16 << 20;

// The newly created store of one shard.
class NewShard {
 public:
  absl::Status Open(const std::string& folder) {
    ASSIGN_OR_RETURN(disk_, storage::PosixDisk::Open(folder, &loop_));
    storage::StoreOptions options;
    options.salt = net::SystemRandom().Next(Draw::kKnob);
    absl::Status opened;
    ASSIGN_OR_RETURN(store_, storage::Open(disk_.get(), &loop_, options, [&](absl::Status status) {
                       opened = std::move(status);
                       loop_.Stop();
                     }));
    loop_.Run();
    return opened;
  }

  absl::Status Write(const NewestObject& object) {
    EntryRecord record;
    record.kind = EntryRecord::Kind::kChosen;
    record.object = object.name;
    record.entry = object.entry;
    auto value = std::make_shared<Value>(*object.value);
    if (value->elements != Value::Elements::kNone) {
      // The engines are empty, so the entry must contain all elements instead of a delta.
      value->elements = Value::Elements::kAll;
      value->effects = Encode(object.elements.Batch());
    }
    written_ += value->payload.size() + value->effects.size() + object.name.size();
    record.value = std::move(value);
    store_->Write(record, Done());
    return written_ < kWrittenAtOnce ? absl::OkStatus() : Flush();
  }

  absl::Status Finish(const Generations& generations) {
    absl::Status written;
    store_->WriteGenerations(generations, [&](absl::Status status) {
      written = std::move(status);
      loop_.Stop();
    });
    loop_.Run();
    RETURN_IF_ERROR(written);
    return Flush();
  }

 private:
  absl::Status Flush() {
    written_ = 0;
    absl::Status durable;
    store_->Barrier([&](absl::Status status) {
      durable = std::move(status);
      loop_.Stop();
    });
    loop_.Run();
    return durable;
  }

  net::AsioExecutor loop_;
  std::unique_ptr<storage::PosixDisk> disk_;
  std::unique_ptr<EntryStore> store_;
  uint64_t written_ = 0;
};

// Returns a generation that no node of the old cluster ever had. All nodes begin in it, so no
// proposal id of the old cluster is reused, and statements about earlier generations do not count.
Generations NextGeneration(const std::vector<CopiesOfShard>& copies, const DataIdentity& identity) {
  Generation newest;
  for (const CopiesOfShard& shard : copies) {
    for (const auto& copy : shard) {
      const Generations& known = copy->entries().generations();
      newest = std::max(newest, known.own);
      for (const auto& [node, generation] : known.others) newest = std::max(newest, generation);
    }
  }
  Generations generations;
  generations.own = newest.Next();
  for (const NodeId node : identity.members) generations.others[node] = generations.own;
  return generations;
}

std::string NodeFolder(const std::string& to, NodeId node) {
  return to + "/node-" + ToString(node);
}

absl::Status CopyToOthers(const DataIdentity& identity, const std::string& to) {
  const std::string first = NodeFolder(to, identity.members[0]);
  std::error_code error;
  for (const NodeId node : identity.members) {
    const std::string folder = NodeFolder(to, node);
    if (folder != first) fs::copy(first, folder, fs::copy_options::recursive, error);
    if (error) return absl::UnavailableError("cannot write " + folder + ": " + error.message());
  }
  ::sync();
  // Write the identities last: no node accepts a directory that has data but no identity.
  for (const NodeId node : identity.members) {
    DataIdentity its = identity;
    its.node = node;
    RETURN_IF_ERROR(WriteDataIdentity(NodeFolder(to, node), its));
  }
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<NewClusterReport> MakeNewCluster(const std::vector<CopiesOfShard>& copies,
                                                const DataIdentity& identity,
                                                const std::string& to) {
  const std::string first = NodeFolder(to, identity.members[0]);
  std::error_code error;
  fs::create_directories(first, error);
  if (error) return absl::UnavailableError("cannot make " + first + ": " + error.message());
  const Generations generations = NextGeneration(copies, identity);
  NewClusterReport report;
  const Placement placement = identity.MakePlacement();
  std::vector<NewShard> shards(placement.shards());
  for (size_t i = 0; i < shards.size(); ++i)
    RETURN_IF_ERROR(shards[i].Open(first + "/shard-" + std::to_string(i)));
  for (const CopiesOfShard& old : copies) {
    RETURN_IF_ERROR(ForEachNewest(old, [&](const NewestObject& object) {
      if (object.unreadable) {
        report.unreadable.push_back(object.name);
        return absl::OkStatus();
      }
      ++report.objects;
      if (object.finished) ++report.finished;
      if (object.incomplete) report.incomplete.push_back(object.name);
      return shards[placement.ShardOfObject(object.name).value()].Write(object);
    }));
  }
  for (NewShard& shard : shards) RETURN_IF_ERROR(shard.Finish(generations));
  shards.clear();
  RETURN_IF_ERROR(CopyToOthers(identity, to));
  return report;
}

}  // namespace paxosstore::admin
