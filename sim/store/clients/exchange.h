// The types of one exchange: the requests that a client sends together on one connection, the way
// in which it sends them, and their answers.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_EXCHANGE_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_EXCHANGE_H_

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/model/reply.h"
#include "core/runtime/time.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim::resp {

// One request, to which the node sends exactly one reply.
struct Query {
  Words words;
  // The replies that the request may get, apart from failures. See HasShape in replies.h.
  std::string shape = {};
  // If not empty, these bytes are sent in place of `words`.
  std::string raw = {};
};
using Queries = std::vector<Query>;

struct Answer {
  bool ok() const { return fate == Fate::kOk; }

  // An error that a command itself produces, such as WRONGTYPE, counts as kOk.
  Fate fate = Fate::kNotDone;
  model::Reply reply = {};  // null if no reply has arrived
};
using Answers = std::vector<Answer>;
using AnswersFn = std::function<void(const Answers&)>;

enum class Hangup : uint8_t { kNone, kClose, kHalfClose, kReset };

struct Manner {
  // A position in the bytes of an exchange is a fraction with this denominator.
  static constexpr uint64_t kWhole = 1 << 16;

  // The client closes the connection if replies are missing this long after the exchange began.
  Duration timeout = Seconds(1);
  bool is_inline = false;  // If true, requests are sent as lines of text.
  // The client pauses for `gap` at each of these positions.
  std::vector<uint64_t> cuts = {};
  Duration gap = {};
  Duration read_after = {};  // The client takes no reply for this long.
  // Unless `hangup` is kNone, the client sends only the bytes up to the position `hangup_at`, and
  // hangs up `gap` later.
  Hangup hangup = Hangup::kNone;
  uint64_t hangup_at = kWhole;
  // If true, each shape assumes that all earlier requests were done, so shapes are not checked
  // after a failure.
  bool is_dependent = false;
  const char* oracle = kRepliesMatchName;  // the oracle that reports a reply of the wrong shape
};

// Returns true if the client gives the node no reason to end the connection or to drop a reply.
inline bool IsPolite(const Manner& manner) {
  return manner.hangup == Hangup::kNone && manner.read_after == Duration();
}

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_EXCHANGE_H_
