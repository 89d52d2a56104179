// A run as data for drawing: what nodes, links, disks and clients did, with times.
// sim/trace/recorder.h fills it, and reports/trace/ draws it.
//
// Each item has the moment at which it began. `event` is the number of the queue's event, so items
// at the same time keep their order. Lists are in this order. Texts are for people.
#ifndef PAXOSSTORE_SIM_TRACE_TRACE_H_
#define PAXOSSTORE_SIM_TRACE_TRACE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"
#include "sim/disk/sync_observer.h"
#include "sim/network/network_observer.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

// Index into Trace::objects.
using ObjectIndex = uint32_t;
inline constexpr ObjectIndex kNoObject = ~ObjectIndex{0};

// One frame in transit; a duplicate is a second one.
struct TracedMessage {
  using End = FrameEnd;
  Moment sent;
  std::optional<Moment> ended;  // nullopt if it never left its sender, or is still in transit
  End end = End::kInFlight;
  bool duplicate = false;
  NodeId from, to;
  ObjectIndex object = kNoObject;
  EntryId entry;
  std::string text;  // ToString(Message)
};

// The state of a node from `at` until its next state.
struct TracedNode {
  enum class State : uint8_t {
    kDown,
    kStarting,  // the node is recovering and does not serve requests yet
    kServing,
    kPaused,
  };
  Moment at;
  NodeId node;
  State state = State::kDown;
  std::string why;  // "loses power", "refuses to start: segment 3: ..."
};

// Messages from one node to another are blocked, or pass again.
struct TracedLink {
  Moment at;
  NodeId from, to;
  bool blocked = false;
};

struct TracedFault {
  Moment at;
  bool injects = true;  // false if this event ends a fault
  uint32_t nodes = 0;   // affected nodes, bit i: node i+1; 0: the network, or all
  std::string text;     // "crash n2"
};

// A sync of a file, from its request to its end.
struct TracedSync {
  using End = SyncEnd;
  Moment asked;
  std::optional<Moment> ended;
  End end = End::kLost;
  NodeId node;
};

// What a replica holds of one object from this moment on.
struct TracedState {
  // Memory has what the replica believes; the platter has what survives a crash.
  enum class Where : uint8_t { kMemory, kPlatter };
  Moment at;
  NodeId node;
  Where where = Where::kMemory;
  ObjectIndex object = kNoObject;
  EntryId chosen;            // newest entry known to be chosen
  std::string chosen_value;  // its proposal id
  EntryId entry;             // the pending entry; 0: none is known
  std::string promised, accepted, value;
  // What has just happened, such as "promises 2.1" or "accepts 1/1/4 at 2.1".
  std::string what;
};

// An entry has become chosen: a majority of platters holds the accept at one ballot. Possibly no
// replica knows it yet.
struct TracedChosen {
  Moment at;
  ObjectIndex object = kNoObject;
  EntryId entry;
  std::string value;   // its proposal id
  std::string ballot;  // the ballot of this majority
};

// The meaning of a proposal id: the object after the entry with this value.
struct TracedValue {
  std::string id;
  std::string text;  // "k0 = \"abc\""
};

struct TracedOperation {
  enum class End : uint8_t {
    kOk,
    kUnknown,
    kNotDone,
    kOpen
  };  // kOpen: unfinished at the end of the run
  // One message to one node, and its answer if it came back.
  struct Attempt {
    Moment sent;
    NodeId node;
    std::optional<Moment> arrived;   // at the node
    std::optional<Moment> replied;   // the node sends the answer
    std::optional<Moment> answered;  // the client gets it
    std::string reply;               // "ok @12", "refused", "unknown", "expired"
  };
  uint32_t client = 0;  // 1, 2 ...
  std::string name;     // "c3#17", as in texts; a client that gives up gets another number
  uint64_t sequence = 0;
  ObjectIndex object = kNoObject;
  std::string command;  // "APPEND k \"x\""
  std::string reply;    // if kOk
  EntryId version;      // if kOk
  Moment started;
  std::optional<Moment> ended;
  End end = End::kOpen;
  std::vector<Attempt> attempts;
  bool guilty = false;  // one of the operations that show the violation
};

// The report of an oracle.
struct TracedFailure {
  Failure failure;
  // The subject of the last report to the oracle. Empty if there is no single subject.
  NodeId node;
  ObjectIndex object = kNoObject;
  EntryId entry;
  std::string told;         // this report in words: "n2 sends ... to n3"
  std::string explanation;  // extra detail; for a non-linearizable history, why no order fits
};

struct Trace {
  std::string scenario;
  uint64_t seed = 0;
  std::string replay;  // the command that repeats the run
  uint32_t nodes = 0;
  uint32_t clients = 0;
  Moment end;
  std::optional<TracedFailure> failure;
  std::vector<std::string> objects;
  std::vector<TracedMessage> messages;
  std::vector<TracedNode> node_states;
  std::vector<TracedLink> links;
  std::vector<TracedFault> faults;
  std::vector<TracedSync> syncs;
  std::vector<TracedState> states;
  std::vector<TracedChosen> chosen;
  std::vector<TracedValue> values;  // of all ids above, in the order in which they were first seen
  std::vector<TracedOperation> operations;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_TRACE_TRACE_H_
