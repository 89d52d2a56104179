// Assigns request ids to writes that have none, so that they can be retried at another replica.
#ifndef PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_
#define PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/messages/request.h"
#include "core/messages/token_clock.h"
#include "core/runtime/clock.h"
#include "core/runtime/random.h"

namespace paxosstore {

class RequestNames {
 public:
  // Creates a generator of request ids. `clock` and `random` must outlive it.
  RequestNames(const Clock* clock, Random* random) : clock_(clock), random_(random) {}

  // Returns an id for a new request. Requests with the same client id must not overlap, so each
  // request in flight has its own client id.
  RequestId Take(const std::string& object) {
    if (free_.empty())
      free_.push_back({ClientId(random_->Next(Draw::kClient) | RequestId::kByReplica), 0, {}});
    const RequestId last = free_.back();
    free_.pop_back();
    const auto known = versions_.find(object);
    return {last.client, last.sequence + 1, known == versions_.end() ? EntryId() : known->second,
            /*first=*/false, tokens_.At(clock_->Now())};
  }
  // Releases the client id in `id` for reuse by Take. No attempt of its request may still be in
  // flight.
  void GiveBack(const RequestId& id) { free_.push_back(id); }

  // Records the cluster timestamp (Result::token) and the version of `object` from a successful
  // result. Later ids carry them to prove that their request is newer than any that the object has
  // dropped from its deduplication window.
  void Learn(const std::string& object, const Result& result) {
    tokens_.Learn(result.token, clock_->Now());
    if (object.size() > kNameBytesMax) return;
    if (versions_.size() >= kVersionsMax) versions_.clear();
    EntryId& known = versions_[object];
    known = std::max(known, result.version);
  }

  // Checks that the cache of object versions is within its size limit, and that only ids generated
  // by this class are kept for reuse.
  void CheckInvariants() const;

 private:
  static constexpr size_t kVersionsMax = 100'000, kNameBytesMax = 256;

  const Clock* const clock_;
  Random* const random_;
  TokenClock tokens_;
  std::vector<RequestId> free_;
  // Maps an object's name to the newest version of it that a result has reported.
  std::map<std::string, EntryId> versions_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_
