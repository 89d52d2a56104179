// A client's request to a shard, and its result.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUEST_H_
#define PAXOSSTORE_CORE_REPLICA_REQUEST_H_

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/ids.h"
#include "core/model/command.h"
#include "core/model/reply.h"

namespace paxosstore {

// Identifies a request over all its attempts, at any replica. An anonymous request (client 0) is
// tried once. If its client repeats it, it may take effect twice.
//
// An object remembers only its recent requests (core/paxoslog/request_window.h). An attempt that it
// does not know takes effect only if `since` or `token` proves that the request is not among the
// forgotten ones. Otherwise the attempt ends as kExpired.
struct RequestId {
  // Replicas name requests too (requests/waiting.h). Their names have this bit, those of clients
  // must not.
  static constexpr uint64_t kByReplica = uint64_t{1} << 63;

  bool IsNamedByClient() const { return client != ClientId(0) && client.value() < kByReplica; }

  ClientId client;
  // A client's requests to one object have ascending numbers and do not overlap.
  uint64_t sequence = 0;
  // No attempt has taken effect at or before this version of the object. 0 is always valid, and so
  // is any version that was current before the first attempt was sent.
  EntryId since;
  // No other attempt has taken effect or ever will, so the replica puts the version that it knows
  // into `since`. A client cannot promise that, because its attempt may arrive after its retry. Its
  // word is taken only until the cluster has tokens (kDataFormatOfTokens).
  bool first = false;
  // The cluster's time in Unix microseconds, from before the first attempt was sent (Result::token,
  // token_clock.h); 0: none. It is valid for all objects. All attempts must carry the same token.
  uint64_t token = 0;
};

// A key as it was (WATCH).
struct SeenKey {
  std::string key;
  std::string content;  // what model::ContentOf told
  EntryId version;      // of the object
};

struct Request {
  std::string object;
  // Not empty; all on keys of `object`. They are evaluated together, atomically.
  std::vector<model::Command> commands;
  RequestId id;
  // Not 0: a command that waits for elements (BLPOP) may do so, and Shard::StopWaiting can end it
  // by this number. Otherwise it answers at once that there are none.
  uint64_t waiter = 0;
  // Not 0: the connection of the client. Its requests for one object take effect in their order. (A
  // replica keeps the order of all requests by itself; a Forwarder needs to know which belong
  // together.)
  uint64_t connection = 0;
  // The commands are done only if all these keys of `object` are as they were seen. Otherwise the
  // result is kOk without replies. Elements are not compared: a hash, list, set or table counts as
  // changed when anything in its object has changed.
  std::vector<SeenKey> unchanged = {};
  // Not 0: another node passes it on, under this number in all attempts, and can fetch a large
  // answer in pieces.
  uint64_t passed_on = 0;
};

bool MayWrite(const Request& request);
// Of the arguments of its commands.
uint64_t BytesOf(const Request& request);
// Whether it is a command that waits for elements, and may do so.
bool MayWait(const Request& request);

enum class Outcome : uint8_t {
  kOk,  // chosen and durable at a majority; for a read: linearizable as of some moment since the
        // request came
  kRefused,  // this attempt was certainly not done and never will be: overload, shutting down
  kExpired,  // this attempt was certainly not done; it is unknown whether an earlier one was
  kUnknown,  // may be done, now or later, at most once: repeat it with the same request id
};
std::string_view ToString(Outcome outcome);

struct Result {
  Outcome outcome = Outcome::kUnknown;
  std::vector<model::Reply> replies;  // one for each command if kOk; see Request::unchanged
  EntryId version;  // if kOk: the entry after which the commands saw the object (for writes: their
                    // own entry)
  std::string reason;  // unless kOk: the reason, for people
  // If kRefused: every repetition would be refused too.
  bool for_good = false;
  // For a named request: a token for new requests; 0 if there is none. If kExpired, it is one that
  // this object accepts now, also if wrong clocks have left it tokens from the future.
  uint64_t token = 0;
  // Set when a blocking request is refused: the command to retry on another node so that the client
  // misses no element. For XREAD, `$` is replaced by the stream id that it stood for. This field is
  // local and is not encoded in replies to other nodes.
  std::shared_ptr<const model::Command> resume_with = nullptr;
};
// Runs once, on the shard's executor, never inside Submit.
using ResultFn = absl::AnyInvocable<void(Result) &&>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUEST_H_
