// All messages between the shards of a store. core/wire encodes them.
#ifndef PAXOSSTORE_CORE_REPLICA_MESSAGE_H_
#define PAXOSSTORE_CORE_REPLICA_MESSAGE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/ids.h"
#include "core/elements/storage_engine.h"
#include "core/paxos/paxos_message.h"
#include "core/paxoslog/configuration.h"
#include "core/replica/request.h"
#include "core/runtime/network.h"
#include "core/runtime/time.h"

namespace paxosstore {

// Consistent read: "What is your newest state of this object?" The answer never waits for a disk.
struct ReadQuery {
  std::string object;
  uint64_t round = 0;  // the asker's own number, echoed
  EntryId chosen;      // the asker's version
  // The ballot of a large value that the asker has for the next entry. It may not be durable, so
  // this is no vote.
  Ballot holds = {};
};
struct ReadReply {
  std::string object;
  uint64_t round = 0;
  EntryId chosen;           // the replier's version
  SentState pending;        // durable state of the replier's entry chosen+1, never with a value
  bool recovering = false;  // the replier may have voted there and forgotten it
  // Set if and only if the replier's version is newer than the asker's. Without the value if
  // the asker holds that.
  std::optional<SentChosen> newer;
  bool writing = false;  // a large value for entry chosen+1 waits for the replier's disk
};

// Many of these questions in one message: "Has anything changed since these versions?"
struct ReadBundle {
  std::vector<ReadQuery> queries;
};
// Those of them for which the answer is no. Each of the others gets a ReadReply.
struct UnchangedBundle {
  std::vector<ReadQuery> queries;
};
// The reply that says so: the same version, and neither a promise nor a vote after it.
inline ReadReply Unchanged(const ReadQuery& query) {
  return {query.object, query.round, query.chosen, {}, false, std::nullopt};
}

// Anti-entropy: the sender's versions of all its objects in (after, upto], ascending. An empty
// `upto` means no upper end.
struct VersionDigest {
  uint64_t round = 0;  // the sender's own number, echoed
  std::string after;
  std::string upto;
  struct Item {
    std::string object;
    EntryId chosen;
  };
  std::vector<Item> items;
};

// The number of differing objects. A sender that is behind has got the newer entries before this
// message.
struct VersionDigestReply {
  uint64_t round = 0;
  uint32_t differ = 0;
  std::string upto;  // if not empty: there were too many objects, and the comparison stopped here
};

// "Which objects do you have after `after`?"
struct ListQuery {
  uint64_t round = 0;
  std::string after;
  uint32_t limit = 0;      // 0: as many as one message holds
  bool with_keys = false;  // leave out those without keys
  // If set, `after` is empty, and the question is for the objects from this place on
  // (core/base/place.h). Programs before protocol version 6 ignore it.
  std::optional<uint32_t> from_place = {};
};
struct ListReply {
  uint64_t round = 0;
  std::vector<std::string> objects;  // ascending
  bool finished = false;             // this was the last object
  std::string upto;                  // the last one that was looked at
  uint64_t live_keys = 0;            // of all objects
  // With `with_keys`: those of each of Configuration::groups.
  std::vector<uint64_t> keys_by_group = {};
  // Set if and only if the replier has listed by place. It has looked at all places before this
  // one, `objects` is in the order of places, and `upto` is empty.
  std::optional<uint32_t> next_place = {};
};

// "My elements of this object are behind. Send me newer ones." The answer never waits for a disk.
struct ElementsQuery {
  std::string object;
  uint64_t round = 0;  // the asker's own number, echoed
  EntryId chosen;      // the asker's version
  EntryId since;       // send what changed after this entry; 0: everything
  EntryId at_least;    // an answer from an earlier version is useless
  std::string after;   // start after this element; empty: with the first one
};
// The replier sends the cheapest form that it has: log entries, changes, or an image. It sends none
// of them if it cannot help.
struct ElementsReply {
  std::string object;
  uint64_t round = 0;
  EntryId since;  // echoed
  // Set if and only if the replier's version is newer than the asker's.
  std::optional<SentChosen> newer;
  // The entries after `since`, without gaps. The first may be a later one if it depends on no
  // earlier entry.
  struct Entry {
    EntryId entry;
    ValuePtr value;
  };
  std::vector<Entry> entries;
  // Or a piece of the elements, as StorageEngine::ReadChanges returns it.
  EntryId version;     // 0: no piece
  std::string after;   // echoed
  bool image = false;  // these are all elements, because the replier does not know all changes
                       // since then
  std::vector<StorageEngine::Change> changes;
  bool finished = false;
};

// "What do you have of these elements?" It asks for the elements after `after`, up to and including
// `upto` (empty: no upper end), as of `entry`. A replica that has applied another entry does not
// answer.
struct CompareQuery {
  std::string object;
  uint64_t round = 0;  // the asker's own number, echoed
  EntryId entry;
  std::string after;
  std::string upto;
};
struct CompareReply {
  uint64_t round = 0;
  uint64_t digest = 0;  // core/replica/elements/element_digest.h
};

// "I am here." Sent every second to each of the others. See group/heartbeats.h.
struct Heartbeat {
  uint64_t log_upto = 0;  // the sender's log is durable up to this record
  // What the sender remembers about the receiver: its newest generation, and how much of its log
  // was durable.
  Generation known;
  uint64_t known_upto = 0;
  bool hears = false;     // the sender has lately heard from the receiver
  bool votes = false;     // the others know about everything that the sender has forgotten
  bool has_room = false;  // there is space on its disk
  WallTime shown;         // by the sender's wall clock
  bool first = false;     // the sender lacks a heartbeat of the receiver: answer at once
  // See group/repair_pace.h.
  struct Repair {
    bool is_under_way = false;  // at the sender
    uint32_t slowdown = 1;      // the sender's clients need repair to take so many times as long
    friend bool operator==(const Repair&, const Repair&) = default;
  } repair = {};
  // The receiver's wall clock shows at least this, by what the sender has heard from it.
  std::optional<WallTime> echo = {};
};

// "I have forgotten votes. Discard what I said before this generation." Generation 0 asks: "Which
// one do you know?" See core/paxoslog/generations.h.
struct RejoinQuery {
  uint64_t round = 0;  // the asker's own number, echoed
  Generation generation;
  uint64_t blank = 0;  // as in Generations
  // What the asker remembers about the receiver, as in a Heartbeat.
  Generation known = {};
  uint64_t known_upto = 0;
};
struct RejoinReply {
  uint64_t round = 0;
  Generation known;    // the asker's generation, as stored by the replier
  Generation own;      // of the replier
  uint64_t blank = 0;  // ... as in Generations
  // The asker's empty disk can be its first one, as far as the replier knows.
  bool may_be_new = false;
  // The replier is rejoining too, and is not yet the replica that the asker remembers. Another
  // process may be running as its node.
  bool outdated = false;
  // What the replier remembers about the other members, as in Generations.
  struct Remembered {
    NodeId node;
    Generation generation;
    uint64_t log_upto = 0;
    friend bool operator==(const Remembered&, const Remembered&) = default;
  };
  std::vector<Remembered> others = {};
  // The format of the replier's data directory. It is 0 in replies from older versions.
  uint32_t data_format = 0;
};

// The low bits of a ForwardQuery's round count the attempts of its request.
inline constexpr uint64_t kAttemptsMax = 256;
// "A client asks me for this, and you hold the object." See core/forward/forwarder.h.
struct ForwardQuery {
  uint64_t round = 0;  // the asker's own number, echoed
  Request request;
  // If set, the answer comes when the object has a newer entry than this, or after a while.
  std::optional<EntryId> newer_than = {};
  // If set, this asks for a piece of an answer that was offered (requests/held_answers.h). Of the
  // request there is only `passed_on`.
  struct Fetch {
    static constexpr uint64_t kNoMore = UINT64_MAX;  // as offset: the answer can be dropped
    uint64_t answer = 0;
    uint64_t offset = 0;
    friend bool operator==(const Fetch&, const Fetch&) = default;
  };
  std::optional<Fetch> fetch = {};
  // Set for writes, so that only one copy of this message is handled (core/forward/replay_guard.h).
  struct Ticket {
    uint64_t session = 0;  // of the receiver's process; 0: the sender does not know it
    uint64_t serial = 0;   // the sender uses it for no other message to this session
    friend bool operator==(const Ticket&, const Ticket&) = default;
  };
  std::optional<Ticket> ticket = {};
};
inline constexpr uint32_t kAnswerPieceBytesMax = 4 << 20;
struct ForwardReply {
  uint64_t round = 0;
  Result result;
  // There is no result yet: an earlier attempt is being evaluated, and that takes long.
  bool at_work = false;
  // If set, the replies of the result come in pieces, as EncodeReplies gives them.
  struct Piece {
    uint64_t answer = 0;  // the replica uses this number for no other
    uint64_t total = 0;   // bytes; 0: the replica does not have them any more
    uint64_t offset = 0;
    std::string bytes = {};  // empty: this is the offer
    friend bool operator==(const Piece&, const Piece&) = default;
  };
  std::optional<Piece> piece = {};
  // If set, the query named another session and was not handled. Its sender continues after this.
  std::optional<ForwardQuery::Ticket> ticket = {};
};

// "These are the members." See membership/reconfiguration.h.
struct MembersNotice {
  Configuration configuration;
  bool taken_over = false;  // the sender has taken over all objects in it
};

struct Message final : Payload {
  Generation generation;          // of the sender
  ConfigurationId configuration;  // by which the sender counts
  std::variant<PaxosMessage, ReadQuery, ReadReply, VersionDigest, ListQuery, ListReply,
               ElementsQuery, ElementsReply, RejoinQuery, RejoinReply, CompareQuery, CompareReply,
               Heartbeat, VersionDigestReply, ForwardQuery, ForwardReply, MembersNotice, ReadBundle,
               UnchangedBundle>
      body;
  // In a message about a default object: the other objects of its slot that have a record at the
  // sender. The message says nothing about them (core/paxoslog/default_object.h).
  std::vector<std::string> excluded;

  Message() = default;
  template <typename Body>
  explicit Message(Body b) : body(std::move(b)) {}
  template <typename Body>
  explicit Message(std::in_place_type_t<Body> kind) : body(kind) {}
};

// The object that the message is about. Null if there is no single one.
const std::string* ObjectOf(const Message& message);
// One line, for traces and test failures.
std::string ToString(const Message& message);

bool IsBundle(const Message& message);
// What a bundle says, as a message for each object. For a receiver that knows no bundles.
std::vector<Message> Unbundle(const Message& bundle);

// Whether it reports a promise or a vote at a unanimous ballot. An older program would take that
// for a high ordinary one, so it must not get the message.
bool HasUnanimousBallot(const Message& message);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MESSAGE_H_
