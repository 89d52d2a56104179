#include "net/server/submit_all.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore::net {
namespace {

struct Submission : std::enable_shared_from_this<Submission> {
  void SubmitNext() {
    const size_t index = next++;
    backend->Submit(std::move(requests[index]), [self = shared_from_this(), index](Result result) {
      self->Take(index, std::move(result));
    });
  }

  void Take(size_t index, Result result) {
    if (next == requests.size()) return each(index, std::move(result));
    if (result.outcome == Outcome::kOk) {
      SubmitNext();
      return each(index, std::move(result));
    }
    const Result refused{Outcome::kRefused, {}, EntryId(), result.reason, result.for_good};
    DECISION(kWholeNode, "refuses the last {} parts of a command after a part has ended with {}",
             requests.size() - next, result);
    each(index, std::move(result));
    while (next < requests.size()) each(next++, refused);
  }

  Backend* backend = nullptr;
  std::vector<Request> requests;
  EachResultFn each;
  size_t next = 0;  // the index of the first request that has not been submitted
};

}  // namespace

size_t RequestsAtOnce(const Backend& backend) {
  if (PLANTED_BUG(kCommandOverflowsQueue)) return SIZE_MAX;
  return std::max<size_t>(backend.queue_max() / 2, 1);
}

void SubmitAll(Backend& backend, std::vector<Request> requests, EachResultFn each) {
  const size_t at_once = std::min(requests.size(), RequestsAtOnce(backend));
  DECISION_IF(requests.size() > 1, kWholeNode,
              "submits {} of {} parts at once; a shard queues at most {}", at_once, requests.size(),
              backend.queue_max());
  const auto submission = std::make_shared<Submission>();
  submission->backend = &backend;
  submission->requests = std::move(requests);
  submission->each = std::move(each);
  while (submission->next < at_once) submission->SubmitNext();
}

}  // namespace paxosstore::net
