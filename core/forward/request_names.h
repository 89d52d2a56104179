// Names for writes that came without one, so that they can be repeated at another replica.
#ifndef PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_
#define PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "core/replica/request.h"
#include "core/runtime/random.h"

namespace paxosstore {

class RequestNames {
 public:
  // `random` must outlive this.
  explicit RequestNames(Random* random) : random_(random) {}

  // Requests under one client id must not overlap, so each one under way has its own.
  RequestId Take(const std::string& object) {
    if (free_.empty())
      free_.push_back({ClientId(random_->Next(Draw::kClient) | RequestId::kByReplica), 0, {}});
    const RequestId last = free_.back();
    free_.pop_back();
    const auto known = versions_.find(object);
    return {last.client, last.sequence + 1, known == versions_.end() ? EntryId() : known->second};
  }
  void GiveBack(const RequestId& id) { free_.push_back(id); }

  // The version was current at some time: see RequestId::since.
  void Learn(const std::string& object, EntryId version) {
    if (object.size() > kNameBytesMax) return;
    if (versions_.size() >= kVersionsMax) versions_.clear();
    EntryId& known = versions_[object];
    known = std::max(known, version);
  }

 private:
  static constexpr size_t kVersionsMax = 100'000, kNameBytesMax = 256;

  Random* const random_;
  std::vector<RequestId> free_;
  std::map<std::string, EntryId> versions_;  // by object
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_FORWARD_REQUEST_NAMES_H_
