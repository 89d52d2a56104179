// The requests of a RESP client, and what it can tell from their replies.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_REPLIES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_REPLIES_H_

#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/model/history/history.h"

namespace paxosstore::sim::resp {

// One request, to which the node sends exactly one reply.
struct Query {
  Words words;
  // The replies that the request may get, apart from failures. See HasShape.
  std::string shape = {};
  // If not empty, these bytes are sent in place of `words`.
  std::string raw = {};
};
using Queries = std::vector<Query>;

// Splits the words of a form of server.grammar into requests.
Queries QueriesOf(const Words& words);

struct Answer {
  bool ok() const { return fate == Fate::kOk; }

  // An error that a command itself produces, such as WRONGTYPE, counts as kOk.
  Fate fate = Fate::kNotDone;
  model::Reply reply = {};  // null if no reply has arrived
};
using Answers = std::vector<Answer>;

// Returns what `reply` says about the attempt that it answers (the table of errors in
// net/README.md).
Fate FateOf(const model::Reply& reply);

// Returns true if `reply` is an error whose text begins with `prefix`.
bool IsError(const model::Reply& reply, std::string_view prefix);

// Returns true if `shape` is empty, or `reply` fits one of its alternatives, which "|" separates.
// An alternative is one of "+TEXT" (a simple string), "$TEXT" (a bulk string), ":NUMBER", "-PREFIX"
// (an error), "*LENGTH" (an array or a map, whose keys count too) and "_" (null). Without the part
// in capitals it fits any reply of its type. "~PATTERN" fits if the reply's strings, numbers and
// nulls ("nil"), joined by spaces, fit the pattern.
bool HasShape(const model::Reply& reply, std::string_view shape);

// Returns true if `text` matches the shell pattern `pattern`. Neither may contain a zero byte.
bool FitsPattern(const std::string& text, const std::string& pattern);

// Converts a RESP2 reply to the lower-case `command` into the form that RESP3 gives it, which is
// the form that a history needs. Covers the commands of sim/store/clients/workload/commands.
model::Reply AsResp3(std::string_view command, model::Reply reply);

// --- The oracles that need only the replies to one operation. Each describes a violation, or
// returns nullopt if there is none. ---

// Checks `received`, the numbers of one publisher's messages in the order in which a subscriber
// got them. `published[i]` is the outcome of the PUBLISH of message i. Unless `expects_all`,
// messages may be missing before the first and after the last one that was received.
std::optional<std::string> FindWrongDelivery(const std::vector<Fate>& published,
                                             const std::vector<size_t>& received, bool expects_all);

// Checks the replies of scripts that ran in this order. Each is an array of four integers: the time
// in seconds and microseconds, and two random numbers.
std::optional<std::string> FindRepetition(const std::vector<model::Reply>& replies);

// Checks the reply to CLUSTER SLOTS of the node with the id `self` (CLUSTER MYID), which reports
// that it has no majority. It must not come first for all slots if other nodes hold them too.
std::optional<std::string> FindFalseClaim(const model::Reply& slots, const std::string& self);

// Returns the number after " `field`=" in the line of the connection `name` in `list`, a reply to
// CLIENT LIST. Returns nullopt if there is no such line or field.
std::optional<uint64_t> FieldOfClient(const std::string& list, const std::string& name,
                                      const std::string& field);
// Checks that `list`, a reply to CLIENT LIST, shows at most `bytes_max` bytes of unsent replies for
// the connection `name`.
std::optional<std::string> FindExcessOutput(const std::string& list, const std::string& name,
                                            uint64_t bytes_max);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_REPLIES_H_
