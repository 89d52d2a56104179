// A run as data for drawing: what nodes, links, disks and clients did, with times.
// A Recorder fills it, and sim/lib/reports/trace/ draws it.
//
// Each item has the moment at which it began. `event` is the number of the queue's event, so items
// at the same time keep their order. Lists are in this order. Texts are for people.
#ifndef PAXSIM_TRACE_H_
#define PAXSIM_TRACE_H_

#include <paxsim/event_queue.h>
#include <paxsim/judge.h>
#include <paxsim/observers.h>
#include <paxsim/runtime/ids.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace paxsim {

// What `paxsim why` has found out about a failure by running variations of it
// (sim/lib/shrink/why.h).
struct WhyResult {
  // With all choices after the moment `after` drawn again, `failed` of `runs` runs fail.
  struct Point {
    Moment after;
    uint32_t failed = 0, runs = 0;
  };
  // A fault, an operation or a random choice that the failure needs. With only that one removed or
  // drawn again, `failed` of `runs` runs fail.
  struct Need {
    Instant at;
    std::string text;  // such as "fault: crash n2"
    uint32_t failed = 0, runs = 0;
  };
  // A decision of a node. For a program that records none, it is a logged line or a message.
  struct Step {
    Moment at;
    NodeId node;
    std::string text;    // continues the name of the node
    std::string source;  // "file:line", or empty
  };
  // One line of the comparison of two runs. A step is unset if its run has no further one.
  struct Row {
    std::optional<Step> failing, passing;
  };
  // A decision of the failing run, and how many failing and passing variations make it too.
  struct Suspect {
    Step step;
    uint32_t failing = 0, passing = 0;
  };

  // The numbers of all variations, of those that fail in the same oracle, and of those that pass.
  uint32_t runs = 0, failing_runs = 0, passing_runs = 0;
  bool finished = true;       // false if the search was stopped early
  std::vector<Point> points;  // in the order of time
  // The earliest point found after which all variations fail. Event 0 means from the start.
  std::optional<Moment> inevitable;
  std::vector<Need> needs;  // in the order of time
  uint32_t needless = 0;    // the number of other choices that were tried
  // How the nearest passing run differs, such as "without the fault: crash n2". It is empty if no
  // variation passes.
  std::string change;
  // The steps of both runs around their first difference, which is rows[first_difference]. The
  // list is empty if no step differs.
  std::vector<Row> rows;
  size_t first_difference = 0;
  std::vector<Suspect> suspects;  // the decisions most typical of failing runs, best first
};

// Identifies an object by its index in Trace::objects.
using ObjectIndex = uint32_t;
inline constexpr ObjectIndex kNoObject = ~ObjectIndex{0};

// One network frame between two nodes, with its send time and outcome. A duplicate of a frame is a
// separate TracedMessage.
struct TracedMessage {
  using End = FrameEnd;
  Moment sent;
  // When the frame was delivered or dropped; nullopt if it never left its sender or is still in
  // transit.
  std::optional<Moment> ended;
  End end = End::kInFlight;
  bool duplicate = false;
  NodeId from, to;
  ObjectIndex object = kNoObject;
  EntryNumber entry;
  std::string text;  // the message in readable form
  // The kind of the message, such as "AppendEntries", by which the page colours and filters
  // messages.
  std::string family;
  // Whether stories leave the message out, such as a heartbeat or an acknowledgement of TCP.
  bool background = false;
  // Whether the message travels in the same frame as the one before it in the trace.
  bool shares_frame = false;
};

// The state of a node (down, starting, serving or paused) from `at` until the node's next
// TracedNode.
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
  std::string why;  // the cause of the change, such as "loses power"
};

// Records that the link from one node to another becomes blocked or unblocked at `at`.
struct TracedLink {
  Moment at;
  NodeId from, to;
  bool blocked = false;
};

struct TracedFault {
  Moment at;
  bool injects = true;  // true if this event starts a fault, false if it ends one
  uint32_t nodes = 0;   // the affected nodes (bit i is node i+1); 0: the network or all nodes
  std::string text;     // a description of the fault, such as "crash n2"
};

// A sync of a file, from its request to its end.
struct TracedSync {
  using End = SyncEnd;
  Moment asked;
  std::optional<Moment> ended;
  End end = End::kLost;
  NodeId node;
};

// The state of one replicated object at one replica, in memory or on disk, from the moment `at` on.
struct TracedState {
  // Which copy of the state is meant: the one in memory, or the durable one on disk (the platter),
  // which survives a crash.
  enum class Where : uint8_t { kMemory, kPlatter };
  Moment at;
  NodeId node;
  Where where = Where::kMemory;
  ObjectIndex object = kNoObject;
  EntryNumber chosen;        // the newest log entry that the replica knows to be chosen
  std::string chosen_value;  // the proposal id of the value of the entry `chosen`
  EntryNumber entry;         // the undecided log entry that the replica votes on; 0: none is known
  // The replica's vote on `entry` as names and texts that the protocol chooses, such as
  // {{"term", "7"}, {"voted for", "n2"}}. An empty text means that the field is not set.
  std::vector<std::pair<std::string, std::string>> vote;
  std::string value;  // the proposal id of the value that the replica has voted for
  std::string what;   // what has just happened, such as "votes for n2"

  // Returns the text of the field `name` of the vote, or "" if there is none.
  const std::string& VoteField(std::string_view name) const {
    static const std::string kNone;
    for (const auto& [field, text] : vote) {
      if (field == name) return text;
    }
    return kNone;
  }
};

// Free text about a node: its state from `at` on, or a remark on something that it has just done.
struct TracedNote {
  Moment at;
  NodeId node;  // A remark may also be about a machine outside the cluster, or about none (0).
  bool is_state = false;
  std::string text;
  Topic topic = Topic::kGeneral;
  // The size of Trace::decisions at this moment, which orders notes and decisions within an event.
  size_t decisions_before = 0;
};

// A decision that a node has recorded (core/base/decision.h).
struct TracedDecision {
  Moment at;
  NodeId node;
  ObjectIndex object = kNoObject;
  std::string text;    // continues the name of the node, such as "becomes the leader"
  std::string source;  // the place in the code, as "file:line"
};

// Records that a log entry has become chosen: a majority of the replicas has durably accepted its
// value in one round. Possibly no replica knows this yet.
struct TracedChosen {
  Moment at;
  ObjectIndex object = kNoObject;
  EntryNumber entry;
  std::string value;  // the proposal id of the chosen value
  std::string round;  // the protocol's name for the round in which the majority accepted the value
};

// Maps the id of a proposed value to a readable form of the object's content after that value is
// applied.
struct TracedValue {
  std::string id;
  std::string text;  // the object's content in readable form, such as: k0 = "abc"
};

struct TracedOperation {
  enum class End : uint8_t {
    kOk,
    kUnknown,
    kNotDone,
    kOpen
  };  // kOpen means that the operation was unfinished at the end of the run
  // One attempt at the operation: a request sent to one node, and its answer if one came back.
  struct Attempt {
    Moment sent;
    NodeId node;
    // When the request reached the node; nullopt if it never did.
    std::optional<Moment> arrived;
    // When the node sent its answer; nullopt if it never did.
    std::optional<Moment> replied;
    // When the client received the answer; nullopt if it never did.
    std::optional<Moment> answered;
    // The outcome that the node answered, such as "ok @12" (with the version) or "refused".
    std::string reply;
  };
  uint32_t client = 0;  // the number of the client that issued the operation, from 1
  // The operation's name in failure messages, such as "c3#17": client id and sequence number. A
  // client that gives up on an operation continues under a new id.
  std::string name;
  uint64_t sequence = 0;
  ObjectIndex object = kNoObject;
  std::string command;  // the command in readable form, such as: APPEND k "x"
  std::string reply;    // the reply in readable form; set only if `end` is kOk
  EntryNumber version;  // the object version in the answer; set only if `end` is kOk
  Moment started;
  std::optional<Moment> ended;
  End end = End::kOpen;
  std::vector<Attempt> attempts;
  bool guilty = false;  // whether this operation is part of the evidence for the run's failure
};

// The failure of a run, with the node, object and log entry that it concerns, if they are known.
struct TracedFailure {
  Failure failure;
  // The node that the failure concerns, or 0 if there is no single one. `object` and `entry` are
  // likewise unset if there is no single one.
  NodeId node;
  ObjectIndex object = kNoObject;
  EntryNumber entry;
  // The node's action that caused the failure, in words, such as "n2 sends ... to n3". Empty if it
  // is not known.
  std::string told;
  // Extra detail about the failure, or empty. For a history that is not linearizable, it lists the
  // operations that no order explains.
  std::string explanation;
  // The promise that the failed oracle checks, in one sentence; may be empty.
  std::string promise;
};

struct Trace {
  std::string scenario;
  uint64_t seed = 0;
  std::string replay;            // the command that repeats the run
  std::string commit;            // the commit of the program that made the run; may be empty
  std::optional<WhyResult> why;  // set only by `paxsim why`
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
  std::vector<TracedNote> notes;
  std::vector<TracedDecision> decisions;
  std::vector<TracedChosen> chosen;
  // The contents of all proposal ids that the trace mentions, in the order in which they were first
  // seen.
  std::vector<TracedValue> values;
  std::vector<TracedOperation> operations;
  // All events, indexed by their numbers. It is empty for a run without an event queue.
  std::vector<EventRecord> events;
  std::vector<EventRecord> timers;     // the timers that are pending at the end, earliest first
  std::vector<NodeId> actor_machines;  // The machine of each actor, by its id; 0 if none.
  // The names of all machines and the zones of the nodes, from id 1 on. Both lists may be empty.
  std::vector<std::string> machines, zones;
};

}  // namespace paxsim

#endif  // PAXSIM_TRACE_H_
