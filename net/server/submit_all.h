// Submits the requests of one command that needs many of them, such as KEYS or a split MSET.
#ifndef PAXOSSTORE_NET_SERVER_SUBMIT_ALL_H_
#define PAXOSSTORE_NET_SERVER_SUBMIT_ALL_H_

#include <vector>

#include "net/server/backend.h"

namespace paxosstore::net {

// Receives the result of the request with this index.
using EachResultFn = absl::AnyInvocable<void(size_t index, Result result)>;

// Returns how many requests of one command may be in flight. This is half of what a shard queues,
// so that the command is not refused because of its own size, and leaves room for other clients.
size_t RequestsAtOnce(const Backend& backend);

// Submits `requests` in order, at most RequestsAtOnce at a time, and calls `each` once for each of
// them, never inside this call. After a failure, the requests that are still waiting are refused
// with its reason. If there are more than RequestsAtOnce, requests that are submitted after this
// call may overtake them. `backend` must stay alive until the last call of `each`.
void SubmitAll(Backend& backend, std::vector<Request> requests, EachResultFn each);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SUBMIT_ALL_H_
