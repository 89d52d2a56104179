// The systems that the engine benchmark compares. Each is an embedded key-value store in one
// directory, behind a small adapter, so that all do the same work.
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

// Returns the number of bytes that this process has written with system calls so far.
uint64_t BytesWritten();

class System {
 public:
  virtual ~System() = default;
  // Opens the store in `folder`, which exists and is either empty or was left by a System of the
  // same kind. Returns when the initialization of a new store is complete.
  virtual absl::Status Open(const std::string& folder) = 0;
  using Batch = std::vector<std::pair<std::string, std::string>>;
  // Writes the keys and values of `batch`, and returns when all of them are durable.
  virtual absl::Status Put(const Batch& batch) = 0;
  // Reads the value of `key` into `*value`. Returns NotFound if the key is absent.
  virtual absl::Status Get(const std::string& key, std::string* value) = 0;
  // Calls `visit` with the key and value of up to `limit` keys, in ascending order, starting at
  // `from`. Returns Unimplemented if the system has no scans.
  virtual absl::Status Scan(const std::string& from, size_t limit,
                            absl::FunctionRef<void(std::string_view, std::string_view)> visit) = 0;
  // Waits until all background work, such as flushes and compactions, has ended.
  virtual absl::Status Settle() = 0;
};

struct SystemKind {
  const char* name;
  const char* what;
  std::unique_ptr<System> (*make)();
};
// Returns the systems that are compiled into this binary.
const std::vector<SystemKind>& AllSystems();

// Returns our store with one object for each key. The values are in the log, not in an engine.
std::unique_ptr<System> MakeStrings();
// These three return our store with all keys as elements of one object, in the named engine.
std::unique_ptr<System> MakeOnBitcask();
std::unique_ptr<System> MakeOnLsm();
std::unique_ptr<System> MakeOnMainDelta();
std::unique_ptr<System> MakeLevelDb();
std::unique_ptr<System> MakeRocksDb();

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_ENGINES_SYSTEM_H_
