// The compared systems: stores of keys and values in one process, on one folder. Each has a small
// adapter, so that all do the same work.
#ifndef PAXOSSTORE_TOOLS_BENCH_ENGINES_SYSTEM_H_
#define PAXOSSTORE_TOOLS_BENCH_ENGINES_SYSTEM_H_

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"

namespace paxosstore::bench {

// The size of the block cache, if a system has one.
inline constexpr size_t kCacheBytes = 64 << 20;

// The bytes that this process has written with system calls.
uint64_t BytesWritten();

class System {
 public:
  virtual ~System() = default;
  // The folder exists. It is empty, or was left by an earlier System of the same kind. Returns when
  // the one-time work for a new folder is done.
  virtual absl::Status Open(const std::string& folder) = 0;
  using Batch = std::vector<std::pair<std::string, std::string>>;
  // Returns when the whole batch is durable.
  virtual absl::Status Put(const Batch& batch) = 0;
  // NotFound if the key is absent.
  virtual absl::Status Get(const std::string& key, std::string* value) = 0;
  // Visits up to `limit` keys starting at `from`, in their order. UnimplementedError if the system
  // has no scans.
  virtual absl::Status Scan(const std::string& from, size_t limit,
                            absl::FunctionRef<void(std::string_view, std::string_view)> visit) = 0;
  // Returns when all background work has ended.
  virtual absl::Status Settle() = 0;
};

struct SystemKind {
  const char* name;
  const char* what;
  std::unique_ptr<System> (*make)();
};
// The systems that this program was built with.
const std::vector<SystemKind>& AllSystems();

std::unique_ptr<System> MakeStrings();    // one object per key: the log is the storage
std::unique_ptr<System> MakeOnBitcask();  // elements of objects, in one of our engines
std::unique_ptr<System> MakeOnLsm();
std::unique_ptr<System> MakeOnMainDelta();
std::unique_ptr<System> MakeLevelDb();
std::unique_ptr<System> MakeRocksDb();

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_ENGINES_SYSTEM_H_
