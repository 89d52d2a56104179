// Holds ShardOptions in a widely used struct without including their definition. A new setting then
// recompiles only the code that reads settings.
#ifndef PAXOSSTORE_CORE_REPLICA_CONTEXT_BOXED_OPTIONS_H_
#define PAXOSSTORE_CORE_REPLICA_CONTEXT_BOXED_OPTIONS_H_

#include <memory>

namespace paxosstore {

struct ShardOptions;

// A value on the heap, like std::indirect of C++26. It is never empty, and a copy is a deep copy.
// Include shard_options.h to use the fields.
class BoxedShardOptions {
 public:
  BoxedShardOptions();
  BoxedShardOptions(const BoxedShardOptions& other);
  BoxedShardOptions& operator=(const BoxedShardOptions& other);
  ~BoxedShardOptions();

  ShardOptions& operator*() { return *options_; }
  const ShardOptions& operator*() const { return *options_; }
  ShardOptions* operator->() { return options_.get(); }
  const ShardOptions* operator->() const { return options_.get(); }

 private:
  const std::unique_ptr<ShardOptions> options_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_CONTEXT_BOXED_OPTIONS_H_
