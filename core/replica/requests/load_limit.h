// Limits the open requests of a shard while its thread, or the threads of a quorum, cannot keep up.
// A request passes the queues of these threads several times. If the queues grew freely, nearly all
// work would be done for requests that time out before it is finished.
//
// While many requests are open, a timer measures how late the thread runs it, and probes measure
// the queues of the peers. If the delay stays above a target, the limit becomes the number of
// requests that would meet the target. Requests that wait for a disk or for a dead peer cause no
// such delay.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_LOAD_LIMIT_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_LOAD_LIMIT_H_

#include <cstdint>
#include <optional>

#include "core/replica/context/members.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class LoadLimit {
 public:
  LoadLimit(ShardCore* core, Members* members, const RequestQueue* queue)
      : core_(core), members_(members), queue_(queue) {}

  // Returns why a new request must be refused, or null if there is room for it. This also enforces
  // ShardOptions::queue_total_max.
  const char* Refusal(const Request& request) {
    return queue_->size() < admits_below_ ? nullptr : Judge(request);
  }
  // Returns whether the requests for `group` have lately been delayed by long queues, although a
  // quorum answers. They get more time then, because a timeout would waste the work done so far.
  bool Delays(const Group& group) const;

 private:
  const char* Judge(const Request& request);
  void Arm();
  void Adjust(Duration lateness);

  ShardCore* core_;
  Members* members_;
  const RequestQueue* queue_;
  // While fewer requests than this are open, a new one needs no further check.
  uint64_t admits_below_ = 0;
  // The most open requests; nullopt if the shard is not overloaded.
  std::optional<uint64_t> limit_;
  // How late the timer ran the last time, and whether `limit_` has refused a request since then.
  Duration lateness_;
  bool has_refused_ = false;
  // The number of forwarded requests that have exceeded `limit_` without a local one in return.
  uint64_t forwarded_ahead_ = 0;
  // When the timer last found long queues.
  std::optional<Instant> delayed_at_;
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_LOAD_LIMIT_H_
