// A client's request to a shard, and its result.
#ifndef PAXOSSTORE_CORE_MESSAGES_REQUEST_H_
#define PAXOSSTORE_CORE_MESSAGES_REQUEST_H_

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
  // Replicas also assign request ids (core/replica/requests/waiting.h). Their client ids have this
  // bit set; the ids of real clients must not.
  static constexpr uint64_t kByReplica = uint64_t{1} << 63;

  bool IsNamedByClient() const { return client != ClientId(0) && client.value() < kByReplica; }

  ClientId client;
  // A client's requests to one object have ascending numbers and do not overlap.
  uint64_t sequence = 0;
  // No attempt has taken effect at or before this version of the object. 0 is always valid, and so
  // is any version that was current before the first attempt was sent.
  EntryId since;
  // Asserts that no other attempt has taken effect or ever will, so the replica sets `since` to the
  // version that it knows. A client cannot guarantee this, because its first attempt may arrive
  // after its retry. A client's flag is therefore trusted only until the cluster supports tokens
  // (kDataFormatOfTokens).
  bool first = false;
  // The cluster's time in Unix microseconds, from before the first attempt was sent (Result::token,
  // token_clock.h); 0: none. It is valid for all objects. All attempts must carry the same token.
  uint64_t token = 0;
};

// The state of a key at the time when a client watched it (WATCH).
struct SeenKey {
  std::string key;
  std::string content;  // the result of model::ContentOf
  EntryId version;      // the version of the key's object
};

struct Request {
  std::string object;
  // At least one command. All commands address keys of `object` and are evaluated atomically.
  std::vector<model::Command> commands;
  RequestId id;
  // If not 0, a blocking command (BLPOP) may wait for elements, and Shard::StopWaiting can end the
  // wait by this number. If 0, such a command replies at once that there are no elements.
  uint64_t waiter = 0;
  // If not 0, identifies the client's connection. The requests of one connection for one object
  // take effect in order. (A replica keeps all requests in order anyway; a Forwarder needs to know
  // which requests belong together.)
  uint64_t connection = 0;
  // The commands run only if all these keys of `object` are unchanged. Otherwise the result is kOk
  // without replies. Elements are not compared: a hash, list, set or table counts as changed when
  // anything in its object has changed.
  std::vector<SeenKey> unchanged = {};
  // If not 0, another node has forwarded the request. That node uses this number in all attempts,
  // and can fetch a large answer in pieces.
  uint64_t forward_id = 0;
};

bool MayWrite(const Request& request);
// Returns the total size of the arguments of the request's commands.
uint64_t BytesOf(const Request& request);
// Returns whether the request is a single blocking command that is allowed to wait.
bool MayWait(const Request& request);

enum class Outcome : uint8_t {
  // A write is chosen and durable at a majority. A read is linearizable as of some moment after the
  // request arrived.
  kOk,
  // This attempt has not taken effect and never will, for example because of overload or shutdown.
  kRefused,
  // This attempt has not taken effect. It is unknown whether an earlier attempt has.
  kExpired,
  // The request may take effect at most once, now or later. Retry it with the same request id.
  kUnknown,
};
std::string_view ToString(Outcome outcome);

struct Result {
  Outcome outcome = Outcome::kUnknown;
  std::vector<model::Reply> replies;  // one for each command if kOk; see Request::unchanged
  // If kOk, the version of the object that the commands saw. For a write, this is its own entry.
  EntryId version;
  std::string reason;  // unless kOk: a human-readable reason
  // With kRefused, whether every retry would be refused too.
  bool for_good = false;
  // For a request with an id: a token for new requests, or 0 if there is none. With kExpired, it is
  // a token that this object accepts now, even if wrong clocks have left the object with tokens
  // from the future.
  uint64_t token = 0;
  // Set when a blocking request is refused: the command to retry on another node so that the client
  // misses no element. For XREAD, `$` is replaced by the stream id that it stood for. This field is
  // local and is not encoded in replies to other nodes.
  std::shared_ptr<const model::Command> resume_with = nullptr;
};
// Runs once, on the shard's executor, never inside Submit.
using ResultFn = absl::AnyInvocable<void(Result) &&>;

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_REQUEST_H_
