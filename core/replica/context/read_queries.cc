#include "core/replica/context/read_queries.h"

#include <memory>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/sometimes.h"
#include "core/model/limits.h"

namespace paxosstore {

void ReadQueries::Ask(NodeId whom, ReadQuery query) {
  CHECK_NE(whom, core_->seam.self);
  std::vector<ReadQuery>& queries = unsent_[whom];
  // A read may use an object name that is too long for any write. Many such names would not fit
  // into one frame.
  const bool is_long = query.object.size() > model::kObjectNameBytesMax;
  queries.push_back(std::move(query));
  any_ = true;
  if (is_long || queries.size() == kBundledMax || core_->turn_depth == 0) Send(whom, queries);
}

void ReadQueries::Send() {
  if (!std::exchange(any_, false)) return;
  for (auto& [to, queries] : unsent_) {
    if (!queries.empty()) Send(to, queries);
  }
}

void ReadQueries::Send(NodeId to, std::vector<ReadQuery>& queries) {
  if (queries.size() > 1) SOMETIMES(kReadsBundled);
  if (queries.size() > 1 || BUGGIFY(kBundleOfOne)) {
    members_->Send(to, std::make_shared<const Message>(ReadBundle{std::move(queries)}));
  } else {
    members_->Send(to, std::make_shared<const Message>(std::move(queries.front())));
  }
  queries.clear();
}

}  // namespace paxosstore
