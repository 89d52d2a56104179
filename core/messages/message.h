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
#include "core/messages/bundle.h"
#include "core/messages/range_messages.h"
#include "core/messages/request.h"
#include "core/paxos/paxos_message.h"
#include "core/paxoslog/configuration.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// Asks another replica for its newest state of an object, for a consistent read. The replica
// answers without waiting for a disk.
struct ReadQuery {
  std::string object;
  // The id of the query, which the reply echoes.
  uint64_t round = 0;
  // The newest log entry of the object that the sender knows to be chosen.
  EntryId chosen;
  // The ballot at which the sender has accepted a large value for the entry after `chosen`, so that
  // the reply can omit that value; the null ballot if there is none. The value may not be durable
  // yet, so this does not count as a vote.
  Ballot holds = {};
};
// A replica's answer to a ReadQuery: its Paxos state of the object.
struct ReadReply {
  std::string object;
  uint64_t round = 0;
  // The newest log entry of the object that the replier knows to be chosen.
  EntryId chosen;
  // The replier's durable promise and accepted ballot for the log entry after `chosen`. The
  // accepted value is never included.
  SentState pending;
  // True if the replier has lost data and may have forgotten votes on the object, so that its reply
  // cannot confirm a read.
  bool recovering = false;
  // The replier's newest chosen log entry, if that is newer than the asker's; otherwise nullopt.
  // The entry's value is omitted if the asker already holds it (ReadQuery::holds).
  std::optional<SentChosen> newer;
  // True if the replier is still writing to disk a large value for the log entry after `chosen`.
  bool writing = false;
};

// Several read queries for the same replica, batched into one message.
struct ReadBundle {
  std::vector<ReadQuery> queries;
};
// The batched reply to a ReadBundle. It lists the queries whose objects have not changed; each
// other query gets a ReadReply of its own.
struct UnchangedBundle {
  std::vector<ReadQuery> queries;
};
// Returns the reply to `query` which says that the object has not changed: the replier has the same
// newest chosen entry as the asker, and no promise or vote after it.
inline ReadReply Unchanged(const ReadQuery& query) {
  return {query.object, query.round, query.chosen, {}, false, std::nullopt};
}

// An anti-entropy message that lists the newest chosen entries of the sender's objects whose
// names are in (after, upto], in ascending order. An empty `upto` means no upper bound.
struct VersionDigest {
  // The id of this message, which the VersionDigestReply echoes.
  uint64_t round = 0;
  std::string after;
  std::string upto;
  using Item = ObjectVersion;
  std::vector<Item> items;
  // Identifies the value that the sender has for a chosen entry.
  struct Checksum {
    std::string object;
    EntryId entry;
    uint32_t value = 0;
    friend bool operator==(const Checksum&, const Checksum&) = default;
  };
  // The checksums of some objects, which need not be in the range
  // (core/replica/repair/value_comparer.h).
  std::vector<Checksum> checksums = {};
  // Says which objects `items` lists. Only kAll is sent before kDataFormatOfRangeCopies.
  enum class Kind : uint8_t {
    kAll = 0,         // all objects in the range
    kVotes = 1,       // those objects in the range that have an undecided vote
    kExceptions = 2,  // objects that a range copy could not bring up to date; there is no range
  };
  Kind kind = Kind::kAll;
};

// The answer to a VersionDigest. `differ` is the number of listed objects whose versions differ. If
// the digest's sender is behind, the newer log entries are sent to it before this reply.
struct VersionDigestReply {
  uint64_t round = 0;
  uint32_t differ = 0;
  // The name of the last object compared, if the replier stopped before the end of the digest's
  // range. Empty if it compared the whole range.
  std::string upto;
  // The items of the digest whose votes are for a value that the replier knows to be chosen.
  std::vector<ObjectVersion> chosen_votes = {};
};

// Asks a replica for one page of the names of its objects, starting after the name `after`.
struct ListQuery {
  uint64_t round = 0;
  std::string after;
  // The approximate maximum number of names to return; 0 means as many as one message holds.
  uint32_t limit = 0;
  // If true, only objects that may have keys are listed, as needed for a client's KEYS or SCAN.
  bool with_keys = false;
  // If set, objects are listed in hash order, starting at this hash position (core/base/place.h),
  // and `after` is empty. Binaries before protocol version 6 ignore this field.
  std::optional<uint32_t> from_place = {};
  // If `end_place` is not 0, the sender's own page ends before that place, and `fingerprint` is the
  // sender's fingerprint of the places from `from_place` up to there
  // (core/replica/requests/listed_types.h). Older binaries ignore both fields.
  uint32_t end_place = 0;
  uint64_t fingerprint = 0;
};
// One page of object names, in answer to a ListQuery.
struct ListReply {
  uint64_t round = 0;
  // The object names of this page, in name order, or in hash order if `next_place` is set.
  std::vector<std::string> objects;
  // True if this is the last page of the listing.
  bool finished = false;
  // The name of the last object that the replier examined. The next page starts after it.
  std::string upto;
  // The number of keys in all of the replier's objects in this shard, not only in this page.
  uint64_t live_keys = 0;
  // The number of keys that the replier holds in each range of slots in Configuration::groups.
  // Filled in only if the query set ListQuery::with_keys.
  std::vector<uint64_t> keys_by_group = {};
  // The hash position (core/base/place.h) at which the next page starts, if the replier has listed
  // in hash order; `upto` is then empty. Nullopt if it has listed in name order.
  std::optional<uint32_t> next_place = {};
  // True if the replier has the fingerprint that the query names. It then lists no objects.
  bool matches = false;
};

// Asks another replica for an object's elements (hash fields, table rows and so on), because the
// sender's copy of them is out of date. The replica answers without waiting for a disk.
struct ElementsQuery {
  std::string object;
  // The id of the query, which the reply echoes.
  uint64_t round = 0;
  // The newest log entry of the object that the sender knows to be chosen.
  EntryId chosen;
  // The query asks for the changes after this log entry; 0 asks for all of the object's data.
  EntryId since;
  // The oldest log entry that the returned data may reflect. Older data is useless to the asker.
  EntryId at_least;
  // The name of the element (such as a hash field) after which the reply starts; empty to start
  // with the first one.
  std::string after;
};
// The answer to an ElementsQuery. It carries the cheapest form of the object's data that the
// replier has: log entries, the changed elements (hash fields, table rows and so on), or part of a
// full copy. It carries none of them if the replier cannot help.
struct ElementsReply {
  std::string object;
  uint64_t round = 0;
  // A copy of ElementsQuery::since: the log entry after which changes were requested.
  EntryId since;
  // The replier's newest chosen log entry, if that is newer than the asker's; otherwise nullopt.
  std::optional<SentChosen> newer;
  // One chosen log entry of the object, with its value.
  struct Entry {
    EntryId entry;
    ValuePtr value;
  };
  // The object's chosen log entries after `since`, without gaps. The first may be a later one if it
  // replaces all of the object's data. Empty if the reply carries `changes` instead.
  std::vector<Entry> entries;
  // The log entry as of which the elements (hash fields, table rows and so on) in `changes` were
  // read; 0 if the reply carries no elements.
  EntryId version;
  // A copy of ElementsQuery::after: the name of the element after which `changes` starts.
  std::string after;
  // True if the replier no longer knows all changes after the log entry `since`, so that `changes`
  // is the start of a full copy of the object's data.
  bool image = false;
  std::vector<StorageEngine::Change> changes;
  bool finished = false;
};

// Asks another replica for a checksum of an object's elements (hash fields, table rows and so on)
// whose names are in (after, upto], as of log entry `entry`. An empty `upto` means no upper bound.
// A replica whose storage engine is at another entry does not answer.
struct CompareQuery {
  std::string object;
  // The id of the query, which the reply echoes.
  uint64_t round = 0;
  EntryId entry;
  std::string after;
  std::string upto;
};
struct CompareReply {
  uint64_t round = 0;
  // The checksum of the replier's data in the range that the CompareQuery named
  // (core/replica/elements/element_digest.h).
  uint64_t digest = 0;
};

// A periodic message that reports that its sender is alive, and its status. It goes to each node
// that shares objects with the sender (core/replica/context/heartbeats.h).
struct Heartbeat {
  // The number of the last durable record in the sender's log.
  uint64_t log_upto = 0;
  // The receiver's generation (its count of data losses), as the sender remembers it.
  Generation known;
  // The number of the last durable record in the receiver's log, as the sender remembers it. The
  // receiver uses it to detect that its own disk is outdated.
  uint64_t known_upto = 0;
  // True if the sender has recently received a message from the receiver.
  bool hears = false;
  // True if the sender is able to vote. It is false after a loss of data, until the sender has
  // learned from the other replicas which objects exist.
  bool votes = false;
  // True if the sender's disk has free space.
  bool has_room = false;
  // The time on the sender's wall clock when it sent the heartbeat.
  WallTime shown;
  // True if the sender asks for an immediate heartbeat in reply.
  bool first = false;
  // The sender's lower bound on the receiver's wall clock, derived from the receiver's earlier
  // heartbeats; nullopt if it has received none.
  std::optional<WallTime> echo = {};
  // If not zero, this heartbeat is a probe that measures the round trip. The value is the time on
  // the sender's monotonic clock, and the receiver returns it at once as `answers_probe`.
  Instant probe = {};
  Instant answers_probe = {};
  // How long a log record currently waits for the sender's disk, or zero if that is little.
  Duration disk_delay = {};
};

// Announces that the sender has lost data and begins `generation`, its new count of data losses
// (core/paxoslog/generations.h). The receiver must discard what the sender said in earlier
// generations. If `generation` is 0, the query only asks which one the receiver knows.
struct RejoinQuery {
  // The id of the query, which the reply echoes.
  uint64_t round = 0;
  Generation generation;
  // The random id of the sender's disk if that started empty and has not joined yet, and otherwise
  // 0 (Generations::blank).
  uint64_t blank = 0;
  // The receiver's generation (its count of data losses) and the last durable record of its log, as
  // the sender remembers them.
  Generation known = {};
  uint64_t known_upto = 0;
  // The random id of the sender's process if its disk holds no votes, and otherwise 0.
  uint64_t process = 0;
};
struct RejoinReply {
  uint64_t round = 0;
  // The asker's generation (its count of data losses), as the replier has stored it.
  Generation known;
  // The replier's own generation (its count of data losses).
  Generation own;
  // The random id of the replier's disk if that started empty and has not joined yet, and otherwise
  // 0 (Generations::blank).
  uint64_t blank = 0;
  // True if, as far as the replier knows, the asker's disk is empty because the cluster is new, and
  // not because it replaces a lost disk.
  bool may_be_new = false;
  // True if the replier's own state is older than the asker remembers it. The replier may then be a
  // stale process that was replaced, so its reply does not count.
  bool outdated = false;
  // What the replier remembers about one other member: its generation (count of data losses), and
  // the number of the last durable record in its log.
  struct Remembered {
    NodeId node;
    Generation generation;
    uint64_t log_upto = 0;
    friend bool operator==(const Remembered&, const Remembered&) = default;
  };
  std::vector<Remembered> others = {};
  // The on-disk format version of the replier's data directory; 0 if an older binary has replied.
  uint32_t data_format = 0;
  // True if the asker may not have the generation that it announces, because that may belong to
  // another disk.
  bool refused = false;
  // The random id of the replier's process if that started without votes, and otherwise 0.
  uint64_t process = 0;
  // The last durable record of the asker's log, as the replier remembered it before the query.
  uint64_t known_upto = 0;
};

// The number of attempts of one forwarded request that query ids can distinguish:
// ForwardQuery::round is the request's number times this constant, plus the attempt's number.
inline constexpr uint64_t kAttemptsMax = 256;
// Forwards a client's request to a node that holds the object. See core/forward/forwarder.h.
struct ForwardQuery {
  // The id of the query, which the reply echoes. Its low bits number the attempt (kAttemptsMax).
  uint64_t round = 0;
  Request request;
  // If set, the query is a long poll: the replica delays the request until the object has a chosen
  // log entry newer than this one, or until a timeout.
  std::optional<EntryId> newer_than = {};
  // Requests the bytes from `offset` on of a large answer that the replica holds for the sender
  // (core/replica/requests/held_answers.h). `answer` is the replica's id for that answer.
  struct Fetch {
    // A special `offset` that requests no bytes, and lets the replica drop the answer that it
    // holds.
    static constexpr uint64_t kNoMore = UINT64_MAX;
    uint64_t answer = 0;
    uint64_t offset = 0;
    friend bool operator==(const Fetch&, const Fetch&) = default;
  };
  // If set, the query only fetches part of a large answer, and `request` is not executed: only its
  // `forward_id` is used.
  std::optional<Fetch> fetch = {};
  // A unique stamp on a forwarded write, by which the receiver detects copies that the network has
  // duplicated (core/forward/replay_guard.h).
  struct Ticket {
    // The random id of the receiver's process; 0 if the sender does not know it yet.
    uint64_t session = 0;
    // A sequence number that is unique among the sender's writes to the same receiving process.
    uint64_t serial = 0;
    friend bool operator==(const Ticket&, const Ticket&) = default;
  };
  std::optional<Ticket> ticket = {};
};
// The most bytes of a large answer to a forwarded request that one message carries.
inline constexpr uint32_t kAnswerPieceBytesMax = 4 << 20;
struct ForwardReply {
  uint64_t round = 0;
  Result result;
  // True if this reply has no result, and only reports that the replica is still evaluating an
  // earlier attempt of the request.
  bool at_work = false;
  // One byte range of an answer that is too large for a single reply. The whole answer is the
  // result's replies, encoded with model::EncodeReplies.
  struct Piece {
    // The replica's unique id for the large answer to which these bytes belong.
    uint64_t answer = 0;
    // The size of the whole answer in bytes; 0 if the replica has dropped the answer.
    uint64_t total = 0;
    uint64_t offset = 0;
    // The bytes of the answer from `offset` on. Empty in the first reply, which only announces the
    // answer's size.
    std::string bytes = {};
    friend bool operator==(const Piece&, const Piece&) = default;
  };
  std::optional<Piece> piece = {};
  // If set, the query was not handled because its ticket lacked the current id of the replica's
  // process (its session). The sender must use the session given here, and serial numbers after the
  // one given here.
  std::optional<ForwardQuery::Ticket> ticket = {};
};

// Announces the shard's membership configuration as the sender knows it
// (core/replica/membership/reconfiguration.h).
struct MembersNotice {
  Configuration configuration;
  // True if the sender has finished the state transfer for `configuration`, that is, has durably
  // copied the state of all objects whose replicas changed.
  bool taken_over = false;
};

// Lists the requests that are blocked at one node until they can pop an element of an object. It
// replaces the previous list of that node (core/replica/requests/waiting_order.h).
struct WaiterNotice {
  // A notice has only a node's oldest waiters, and only the first sources of each.
  static constexpr size_t kWaitersMax = 128, kSourcesMax = 32;
  struct Waiter {
    uint64_t number = 0;  // Request::waiter
    EntryId since;        // the version of the object when the request arrived
    // The HashOfName of each key or consumer group that the request waits for (model::SourcesOf).
    std::vector<uint64_t> sources;
    friend bool operator==(const Waiter&, const Waiter&) = default;
  };
  std::string object;
  NodeId node;
  std::vector<Waiter> waiters;
  // True if `node` holds no replica, and asks for the notices of the other nodes.
  bool subscribes = false;
  friend bool operator==(const WaiterNotice&, const WaiterNotice&) = default;
};

struct Message final : Payload {
  // The sender's generation (its count of data losses). Receivers ignore most messages of a
  // generation other than the one that they know.
  Generation generation;
  // The id of the membership configuration that the sender uses for quorums.
  ConfigurationId configuration;
  std::variant<PaxosMessage, ReadQuery, ReadReply, VersionDigest, ListQuery, ListReply,
               ElementsQuery, ElementsReply, RejoinQuery, RejoinReply, CompareQuery, CompareReply,
               Heartbeat, VersionDigestReply, ForwardQuery, ForwardReply, MembersNotice, ReadBundle,
               UnchangedBundle, RowMessage, WaiterNotice, RangeQuery, RangeReply>
      body;
  // The objects to which this message does not apply. Used only in a message about a slot's default
  // object, whose state stands for all objects of the slot without a stored record; it lists those
  // that do have a record at the sender (core/paxoslog/default_object.h).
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

// These return the message of the general protocol for which an item of `bundle` stands, and the
// one for which its bit in a bitmap of this kind stands.
Message MessageOfItem(const Bundle& bundle, const BundleItem& item);
Message MessageOfBit(Bitmap::Kind kind, const Bundle& bundle, const BundleItem& item);

bool IsBundle(const Message& message);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_MESSAGES_MESSAGE_H_
