// Converts hashes of older data formats in the background (core/model/hashes/hash.h).
//
// Each step is an ordinary write request, so it is atomic, and clients are served between steps.
// The converter stores nothing. If a step fails or the node crashes, the hash stays usable, and the
// next command that has to read all of it starts the conversion again where it has stopped.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_HASH_CONVERTER_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_HASH_CONVERTER_H_

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "core/messages/request.h"
#include "core/replica/context/shard_core.h"

namespace paxosstore {

class HashConverter {
 public:
  using SubmitFn = std::function<void(Request&&, ResultFn&&)>;
  HashConverter(ShardCore* core, SubmitFn submit) : core_(core), submit_(std::move(submit)) {}

  // Starts to convert the hash `key` of `object` soon, unless a conversion is already running.
  void Convert(const std::string& object, std::string key);
  // Call this when the shard takes no more requests.
  void Stop() { stopped_ = true; }

 private:
  void ScheduleStep();

  ShardCore* core_;
  const SubmitFn submit_;
  std::optional<Request> step_;  // the request that the running conversion repeats
  bool stopped_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_HASH_CONVERTER_H_
