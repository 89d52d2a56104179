#include "net/server/object_walk.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/threshold.h"
#include "core/cluster/declared_objects.h"

namespace paxosstore::net {
namespace {

// The page size for listing the remaining objects. It exceeds what the clients of several nodes can
// write during one round trip.
constexpr auto kListedAhead = THRESHOLD(kListedAhead, uint32_t{8192});

}  // namespace

void KeepDatabaseZero(std::vector<std::string>& objects) {
  std::erase_if(objects, [](const std::string& object) { return DatabaseOfObject(object) != 0; });
}

void ObjectWalk::List(Backend& backend, uint32_t shard, std::string after, uint32_t limit,
                      ObjectPageFn done) {
  if (shard != shard_) *this = {};
  shard_ = shard;
  if (rest_.has_value()) {
    const auto first = std::ranges::upper_bound(*rest_, after);
    const auto last = first + std::min<ptrdiff_t>(limit, rest_->end() - first);
    ObjectPage page;
    page.objects.assign(first, last);
    page.finished = last == rest_->end();
    if (!page.finished) page.upto = page.objects.back();
    return std::move(done)(std::move(page));
  }
  if (passed_ > keys_at_first_.value_or(0)) {
    rest_.emplace();
    auto go_on = [this, &backend, after, limit, done = std::move(done)](ObjectPage last) mutable {
      if (!last.refused.empty()) return std::move(done)(std::move(last));
      List(backend, shard_, std::move(after), limit, std::move(done));
    };
    return ListRest(backend, std::move(after), std::move(go_on));
  }
  backend.ListObjects(shard, std::move(after), limit,
                      [this, done = std::move(done)](ObjectPage page) mutable {
                        keys_at_first_ = keys_at_first_.value_or(page.live_keys);
                        passed_ += page.objects.size();
                        std::move(done)(std::move(page));
                      });
}

void ObjectWalk::ListRest(Backend& backend, std::string after, ObjectPageFn done) {
  backend.ListObjects(shard_, std::move(after), kListedAhead,
                      [this, &backend, done = std::move(done)](ObjectPage page) mutable {
                        std::ranges::move(page.objects, std::back_inserter(*rest_));
                        if (!page.refused.empty() || !CROSSES(kListedAhead, !page.finished))
                          return std::move(done)(std::move(page));
                        ListRest(backend, std::move(page.upto), std::move(done));
                      });
}

}  // namespace paxosstore::net
