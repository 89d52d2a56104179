// The state that each layer of the shard keeps for an object in memory (object.h). Only the layer
// that owns a struct may name its fields; tools/lint checks this. Other layers use the methods of
// Object.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_PARTS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_PARTS_H_

#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "absl/container/inlined_vector.h"
#include "core/base/rare.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"
#include "core/paxoslog/request_window.h"
#include "core/replica/objects/element_copy.h"
#include "core/replica/objects/op.h"
#include "core/replica/objects/sent_values.h"
#include "core/replica/protocol/object_protocol.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

// The state of a transfer that fetches an object's storage engine data from other replicas.
struct Copying {
  ElementCopy copy;
  // The id of the latest query for the object's data; 0 while the copy pauses between queries.
  uint64_t round = 0;
  // The replica from which the data is currently requested.
  ReplicaIndex donor = 0;
  // When to send the next query, or to give up on the replica that was asked and try the next one.
  Instant ask_at;
  // True if a client request waits for the object's data, so that it is copied at full speed.
  // Otherwise the copy is rate-limited.
  bool wanted = false;
  // How long to wait for a reply before the next replica is asked for the data, if a client request
  // waits for it. It doubles with each retry, because a large reply may take long to arrive.
  Duration timeout = {};
  // The id under which the current query for data was first sent. Retries use higher ids, and a
  // reply to any of them is accepted.
  uint64_t first_round = 0;
  // The id of the last query after whose reply ElementCopy::FallbackQuery was sent.
  uint64_t fallback_round = 0;
  // True if this replica had lost the elements, and has so far copied only an outdated version.
  bool restores = false;
  // True once the copy has turned out to need several pieces. Requests are then sent to a replica
  // that has the elements (requests/delegation.h).
  bool is_long = false;
  // An import that filled the disk is retried at `import_at`, after a back-off of `import_delay`.
  Duration import_delay = {};
  Instant import_at = Instant{INT64_MIN};
};

// The replicas that wait to write a contended object. A replica that keeps losing entries sends its
// writes to the owner (requests/delegation.h). If it cannot, it sends a claim, which asks the
// others to pause their writes (requests/fairness.h).
struct Contention {
  struct Own {
    // The first log entry that another replica won while this one was waiting to write.
    EntryId since;
    // When this replica first lost one of the object's log entries to another proposer, in its
    // current wait to write.
    Instant at;
    // How many entries other replicas have won while this one was waiting to write.
    uint32_t passed_over = 0;
    // For how long this replica last asked the others to pause their writes.
    Duration pause = {};
    // The earliest time at which this replica may ask the others to pause again.
    Instant claim_at = {};
    // The end of the pause for which this replica has last asked.
    Instant claimed_until = Instant{INT64_MIN};
  };
  struct Other {
    NodeId node;
    EntryId since;
    Instant until;
  };
  struct Delegating {
    // This replica sends its writes to the owner until this time.
    Instant until;
    // The time that the owner is expected to need for them.
    Duration round_time;
    // The newest entry in which the owner has served this replica; 0 if there is none.
    EntryId served;
  };
  std::optional<Delegating> delegating;
  // When this replica last reported that it is busy with a long write for the next entry.
  std::optional<Instant> busy_at;
  std::optional<Own> own;
  std::vector<Other> others;
};

// The per-object state that the layer objects/ needs to keep the object in memory, write its log
// records and run its protocol timer.
struct HostPart {
  // The store's handle for the object, which saves a lookup with each write.
  StoreHandle in_store;
  // The state inherited from the slot's default object, which stands for all objects without a
  // record in the store. Cleared when this object gets a record.
  Rare<LogState> inherited;
  // The number of the object's log records that are not durable yet.
  uint32_t writes_in_flight = 0;
  // The number of keys that the store counts for this object, and how many more keys the newest
  // chosen value has (negative if it has fewer).
  uint32_t live_in_store = 0;
  int64_t live_difference = 0;

  // The timer for the protocol's next resend, retry or other timeout.
  TimerId timer;
  // When the object's last proposal that needs the votes of all three replicas was made, and when
  // it got its second vote.
  Instant proposed_at, two_voted_at;
  // When this replica will run Paxos itself to decide the entry that another replica has proposed
  // and left undecided.
  Instant settle_at;
  // When the other replicas should have finished writing the large value that was sent last.
  Instant written_by;
  // For each replica index, which large values were last sent to it, to avoid needless resends.
  Rare<std::array<SentValues, kReplicasMax>> sent;

  // When this replica learned that the newest entry is chosen. The time is far in the past if the
  // entry was loaded from the store.
  Instant chosen_at = Instant() - Seconds(3600);
  // The node that proposed the object's newest chosen entry; 0 if none was chosen since the object
  // was loaded.
  NodeId last_writer;
  // True if no entry has been chosen since the object was loaded from the store.
  bool recovered = true;
  // True if the object was used since it was last considered for eviction.
  bool used = true;
  size_t weight = 0;  // The object's memory in bytes, as last measured.
};

// The unfinished requests for one object. Each is queued, proposed, or waiting for a quorum read.
// Only the layer requests/ may access the fields.
struct RequestsPart {
  // The requests that have not been started, in the order of arrival.
  absl::InlinedVector<OpPtr, 1> queued;
  // The requests in this replica's undecided proposal for the object; nullopt if it has none.
  std::optional<Batch> batch;
  // The requests that wait for a quorum to confirm the current read.
  std::vector<OpPtr> reading;
  // Set while several replicas compete for the object's next entry.
  Rare<Contention> contention;
  // When long work on the object last made progress. Timeouts count from then (deadlines.h).
  Instant progress_at = Instant{INT64_MIN};
  // True if the last proposal of merged requests was too large, so that they are retried one by
  // one.
  bool too_large = false;
  // True if the object is already scheduled to process its queued requests.
  bool scheduled = false;
};

// The decoded form of an object's value, on which commands are evaluated: the newest chosen value
// or, while a proposal is undecided, the proposed one. Only the layer requests/ may access the
// fields.
struct DecodedPart {
  // The chosen entry from which the fields below were decoded; nullopt if they do not reflect one.
  std::optional<EntryId> entry;
  model::ObjectState state;  // The object's keys.
  RequestWindow window;      // The ids and answers of the object's recent requests.
  // The engine's elements (hash fields, table rows and so on) plus the changes of commands.
  ElementOverlay elements;
  // The encoded changes in `elements`, if a long write has encoded them already.
  Rare<std::string> effects;
  // True if commands have changed `state` or `elements` since the chosen value was decoded.
  bool changed = false;
};

// Tracks how far the storage engine lags behind an object's log. Only the layer elements/ may
// access the fields.
struct EnginePart {
  // Chosen entries that the engine does not have yet, ascending; the last one is the newest.
  std::vector<std::pair<EntryId, ValuePtr>> unapplied;
  // Set while the object's data is being copied from other replicas.
  Rare<Copying> copying;
  // The number of completed transfers of this object's data from other replicas that the storage
  // engine has not made durable yet.
  uint32_t unflushed_copies = 0;
  // True if the engine holds any data of the object, even if only a partial import.
  bool has_data = false;
  // True while large entries are being prepared for the engine in slices.
  bool applying = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_PARTS_H_
