// Generates the requests of the load generator. Commands and keys are drawn from a seeded random
// stream, so two systems get the same sequence.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_WORKLOAD_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_WORKLOAD_H_

#include <cstdint>
#include <string>

namespace paxosstore::bench {

enum class LoadOp : uint8_t { kGet, kSet, kIncr };

struct LoadRequest {
  LoadOp op = LoadOp::kGet;
  uint64_t key = 0;
};

// Appends the name of the request's key to `out`. It has 16 bytes, as in redis-benchmark. Counters
// have separate names, because INCR fails on a value from SET.
void AppendKey(LoadRequest request, std::string& out);

// The commands that a workload sends. kMixed sends GET and SET. kInsert sends SET with new keys:
// each seed below 9,999 has its own range of 100 million keys.
enum class Mix : uint8_t { kGet, kSet, kInsert, kIncr, kMixed };

class Workload {
 public:
  // Creates a workload on `keys` distinct keys. `reads_percent` is the share of GET in Mix::kMixed.
  // REQUIRES: keys > 0, reads_percent <= 100.
  Workload(Mix mix, uint64_t keys, uint32_t reads_percent, uint64_t seed);
  // Returns the next request. Keys are drawn uniformly; the new keys of kInsert are not sorted.
  LoadRequest Next();

 private:
  uint64_t Draw();
  LoadOp DrawOp();

  Mix mix_;
  uint64_t keys_;
  uint32_t reads_percent_;
  uint64_t state_;
  uint64_t first_new_key_;
  uint64_t inserted_ = 0;
};

// Generates the values to write, all of one size. Two consecutive values always differ, so a server
// cannot skip a write.
class Values {
 public:
  explicit Values(size_t size);
  const std::string& Next();
  size_t size() const { return value_.size(); }

 private:
  std::string value_;
  uint64_t count_ = 0;
};

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_WORKLOAD_H_
