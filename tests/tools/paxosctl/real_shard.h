// A shard's folder, made by the store itself, for tests of what reads it.
#ifndef PAXOSSTORE_TESTS_TOOLS_PAXOSCTL_REAL_SHARD_H_
#define PAXOSSTORE_TESTS_TOOLS_PAXOSCTL_REAL_SHARD_H_

#include <memory>
#include <string>

#include "core/elements/element_batch.h"
#include "net/asio/asio_executor.h"
#include "storage/posix/posix_disk.h"
#include "storage/stores.h"

namespace paxosstore::admin {

// The store is open from construction to destruction; the folder stays.
class RealShard {
 public:
  // Objects whose names begin with "b", "l" or "m" live in bitcask, lsm or main_delta. The test
  // fails if the store cannot be opened.
  // `repair`: as storage::StoreOptions has it.
  explicit RealShard(const std::string& folder, bool repair = false);

  // The entry is accepted and then chosen, durably, with a value that fills a tenth of a segment.
  void Write(const std::string& object, uint64_t entry);
  // Records durably that `value` is accepted for `entry`, but not that it is chosen.
  void Vote(const std::string& object, Ballot ballot, ValuePtr value, uint64_t entry = 1);
  // Durably. REQUIRES: the entry before it is chosen.
  void Promise(const std::string& object, uint64_t entry);
  // The object has so many elements, durably.
  void WriteElements(const std::string& object, size_t elements);
  // Stores `batch` durably as of `entry`, or, if that is 0, as a piece of an unfinished import of
  // entry 5.
  void WriteElements(const std::string& object, uint64_t entry, const ElementBatch& batch);
  // Records durably that `entry` is chosen with `value`.
  void Choose(const std::string& object, uint64_t entry, ValuePtr value);
  // Runs until an engine has finished a merge, durably. REQUIRES: one is due.
  void AwaitMerge();

 private:
  // Runs the loop until the call has answered; the test fails if it answers with an error.
  void Await(absl::FunctionRef<void(Done)> call);

  net::AsioExecutor loop_;
  std::unique_ptr<storage::PosixDisk> disk_;
  storage::Stores stores_;
};

}  // namespace paxosstore::admin

#endif  // PAXOSSTORE_TESTS_TOOLS_PAXOSCTL_REAL_SHARD_H_
