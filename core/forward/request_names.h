// Names for writes that came without one, so that they can be repeated at another replica.
#ifndef PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_
#define PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/replica/request.h"
#include "core/replica/token_clock.h"
#include "core/runtime/clock.h"
#include "core/runtime/random.h"

namespace paxosstore {

class RequestNames {
 public:
  // Both must outlive this.
  RequestNames(const Clock* clock, Random* random) : clock_(clock), random_(random) {}

  // Requests under one client id must not overlap, so each one under way has its own.
  RequestId Take(const std::string& object) {
    if (free_.empty())
      free_.push_back({ClientId(random_->Next(Draw::kClient) | RequestId::kByReplica), 0, {}});
    const RequestId last = free_.back();
    free_.pop_back();
    const auto known = versions_.find(object);
    return {last.client, last.sequence + 1, known == versions_.end() ? EntryId() : known->second,
            /*first=*/false, tokens_.At(clock_->Now())};
  }
  void GiveBack(const RequestId& id) { free_.push_back(id); }

  // Takes the token and the version for later names from a result with Outcome::kOk.
  void Learn(const std::string& object, const Result& result) {
    tokens_.Learn(result.token, clock_->Now());
    if (object.size() > kNameBytesMax) return;
    if (versions_.size() >= kVersionsMax) versions_.clear();
    EntryId& known = versions_[object];
    known = std::max(known, result.version);
  }

 private:
  static constexpr size_t kVersionsMax = 100'000, kNameBytesMax = 256;

  const Clock* const clock_;
  Random* const random_;
  TokenClock tokens_;
  std::vector<RequestId> free_;
  std::map<std::string, EntryId> versions_;  // by object
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_
