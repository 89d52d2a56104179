// All messages between the shards of a store. core/wire encodes them.
#ifndef PAXOSSTORE_CORE_MESSAGES_MESSAGE_H_
#define PAXOSSTORE_CORE_MESSAGES_MESSAGE_H_

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/ids.h"
#include "core/elements/storage_engine.h"
#include "core/messages/request.h"
#include "core/paxos/paxos_message.h"
#include "core/paxoslog/configuration.h"
#include "core/runtime/network.h"
#include "core/runtime/time.h"

namespace paxosstore {

// Consistent read: "What is your newest state of this object?" The answer never waits for a disk.
struct ReadQuery {
  std::string object;
  uint64_t round = 0;  // the asker's own number, echoed
  EntryId chosen;      // the asker's version
  // The ballot of a large value that the asker holds for the next entry. The value may not be
  // durable yet, so this does not count as a vote.
  Ballot holds = {};
};
struct ReadReply {
  std::string object;
  uint64_t round = 0;
  EntryId chosen;           // the replier's version
  SentState pending;        // durable state of the replier's entry chosen+1, never with a value
  bool recovering = false;  // the replier may have voted there and forgotten it
  // Set if and only if the replier's version is newer than the asker's. The value is omitted if the
  // asker already holds it (ReadQuery::holds).
  std::optional<SentChosen> newer;
  bool writing = false;  // a large value for entry chosen+1 waits for the replier's disk
};

// Several read queries in one message: "Has anything changed since these versions?"
struct ReadBundle {
  std::vector<ReadQuery> queries;
};
// The queries of a ReadBundle whose objects have not changed. Each other query gets a ReadReply.
struct UnchangedBundle {
  std::vector<ReadQuery> queries;
};
// Returns the reply for an unchanged object: the same version, and no promise or vote after it.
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

// Reports how many objects of a VersionDigest differ. If the digest's sender is behind, the newer
// entries are sent to it before this reply.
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
  bool with_keys = false;  // omit objects that have no keys
  // If set, `after` is empty, and the query asks for the objects from this place on
  // (core/base/place.h). Binaries before protocol version 6 ignore this field.
  std::optional<uint32_t> from_place = {};
};
struct ListReply {
  uint64_t round = 0;
  std::vector<std::string> objects;  // ascending
  bool finished = false;             // no more objects follow
  std::string upto;                  // the last object that the replier examined
  uint64_t live_keys = 0;            // total over all objects, not only this page
  // If the query set `with_keys`: the number of live keys in each of Configuration::groups.
  std::vector<uint64_t> keys_by_group = {};
  // Set if and only if the replier has listed by place. In that case it has examined all places
  // before this one, `objects` is ordered by place, and `upto` is empty.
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
  // Instead of entries, the reply may carry a piece of the elements, as StorageEngine::ReadChanges
  // returns it.
  EntryId version;    // 0: no piece
  std::string after;  // echoed
  // Whether the piece belongs to a full copy of the elements. The replier sends a full copy if it
  // does not know all changes after `since`.
  bool image = false;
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

// "I am alive." Sent every second to each neighbour. See core/replica/context/heartbeats.h.
struct Heartbeat {
  uint64_t log_upto = 0;  // the sender's log is durable up to this record
  // What the sender remembers about the receiver: its newest generation, and how much of its log
  // was durable.
  Generation known;
  uint64_t known_upto = 0;
  bool hears = false;     // the sender has recently received a message from the receiver
  bool votes = false;     // the others know about everything that the sender has forgotten
  bool has_room = false;  // the sender's disk has free space
  WallTime shown;         // the time on the sender's wall clock
  bool first = false;     // the sender asks for an immediate heartbeat in reply
  // See core/peers/repair_pace.h.
  struct Repair {
    bool is_under_way = false;  // the sender is repairing
    uint32_t slowdown = 1;      // the sender's clients need repair slowed by this factor
    friend bool operator==(const Repair&, const Repair&) = default;
  } repair = {};
  // A lower bound on the receiver's wall clock, derived from the receiver's earlier heartbeats.
  std::optional<WallTime> echo = {};
};

// "I have forgotten votes. Discard what I said before this generation." Generation 0 asks: "Which
// one do you know?" See core/paxoslog/generations.h.
struct RejoinQuery {
  uint64_t round = 0;  // the asker's own number, echoed
  Generation generation;
  uint64_t blank = 0;  // the asker's Generations::blank
  // What the asker remembers about the receiver, as in a Heartbeat.
  Generation known = {};
  uint64_t known_upto = 0;
};
struct RejoinReply {
  uint64_t round = 0;
  Generation known;    // the asker's generation, as stored by the replier
  Generation own;      // the replier's generation
  uint64_t blank = 0;  // the replier's Generations::blank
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
// Forwards a client's request to a node that holds the object. See core/forward/forwarder.h.
struct ForwardQuery {
  uint64_t round = 0;  // the asker's own number, echoed
  Request request;
  // If set, the reply is delayed until the object has an entry newer than this one, or until a
  // timeout.
  std::optional<EntryId> newer_than = {};
  // If set, the query fetches a piece of a large answer that the replica has offered
  // (core/replica/requests/held_answers.h). Only the field `forward_id` of `request` is used then.
  struct Fetch {
    static constexpr uint64_t kNoMore = UINT64_MAX;  // as offset: the answer can be dropped
    uint64_t answer = 0;
    uint64_t offset = 0;
    friend bool operator==(const Fetch&, const Fetch&) = default;
  };
  std::optional<Fetch> fetch = {};
  // Set for writes, so that only one copy of this message is handled (core/forward/replay_guard.h).
  struct Ticket {
    uint64_t session = 0;  // identifies the receiver's process; 0 if unknown to the sender
    uint64_t serial = 0;   // unique among the sender's messages to this session
    friend bool operator==(const Ticket&, const Ticket&) = default;
  };
  std::optional<Ticket> ticket = {};
};
inline constexpr uint32_t kAnswerPieceBytesMax = 4 << 20;
struct ForwardReply {
  uint64_t round = 0;
  Result result;
  // Set if there is no result yet because the replica is still evaluating an earlier attempt.
  bool at_work = false;
  // If set, the result's replies are encoded with EncodeReplies and transferred in pieces.
  struct Piece {
    uint64_t answer = 0;  // identifies the answer; unique at the replica
    uint64_t total = 0;   // size of the answer in bytes; 0 if the replica has dropped it
    uint64_t offset = 0;
    std::string bytes = {};  // empty in the first reply, which only offers the answer
    friend bool operator==(const Piece&, const Piece&) = default;
  };
  std::optional<Piece> piece = {};
  // If set, the query named another session and was not handled. The query's sender must use this
  // ticket's session, and serials after this ticket's.
  std::optional<ForwardQuery::Ticket> ticket = {};
};

// Announces the sender's configuration. See core/replica/membership/reconfiguration.h.
struct MembersNotice {
  Configuration configuration;
  bool taken_over = false;  // the sender has taken over all objects in this configuration
};

struct Message final : Payload {
  Generation generation;          // the sender's generation
  ConfigurationId configuration;  // the configuration that the sender uses for quorums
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

// Returns the object that the message is about, or null if it is not about exactly one object.
const std::string* ObjectOf(const Message& message);
// Returns a one-line description for traces and test failures.
std::string ToString(const Message& message);

bool IsBundle(const Message& message);
// Splits a bundle into one message per object, for a receiver that does not support bundles.
std::vector<Message> Unbundle(const Message& bundle);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_MESSAGE_H_
