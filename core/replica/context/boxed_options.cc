#include "core/replica/context/boxed_options.h"

#include "core/replica/context/shard_options.h"

namespace paxosstore {

BoxedShardOptions::BoxedShardOptions() : options_(std::make_unique<ShardOptions>()) {}

BoxedShardOptions::BoxedShardOptions(const BoxedShardOptions& other)
    : options_(std::make_unique<ShardOptions>(*other)) {}

BoxedShardOptions& BoxedShardOptions::operator=(const BoxedShardOptions& other) {
  *options_ = *other;
  return *this;
}

BoxedShardOptions::~BoxedShardOptions() = default;

}  // namespace paxosstore
