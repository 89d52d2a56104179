// One object while it is in memory: its log, its decoded state, and the requests that wait for it.
// Only core/replica uses it.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_H_

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/container/inlined_vector.h"
#include "boost/intrusive/list.hpp"
#include "core/base/rare.h"
#include "core/elements/element_overlay.h"
#include "core/model/object_state.h"
#include "core/paxoslog/request_window.h"
#include "core/replica/objects/element_copy.h"
#include "core/replica/objects/engine_elements.h"
#include "core/replica/objects/op.h"
#include "core/replica/objects/sent_values.h"
#include "core/replica/protocol/object_protocol.h"
#include "core/runtime/executor.h"

namespace paxosstore {

// The state of a transfer that fetches an object's storage engine data from other replicas.
struct Copying {
  ElementCopy copy;
  // The number that identifies the latest query; 0 while the copy pauses between queries.
  uint64_t round = 0;
  ReplicaIndex donor = 0;
  // When to send the next query, or to give up on the replica that was asked and try the next one.
  Instant ask_at;
  // True if a request waits for the copy. Otherwise the copy is throttled.
  bool wanted = false;
  // The timeout after which a copy that a request waits for asks the next replica. It doubles with
  // each retry, because a large reply may take long to arrive.
  Duration timeout = {};
  // The number under which the current query was first sent. Retries use higher numbers, and a
  // reply to any of them counts.
  uint64_t first_round = 0;
  // True if the copy has dropped the object's old data from the storage engine, in order to import
  // a full copy.
  bool has_dropped = false;
};

// The replicas that wait to write a contended object. A replica that keeps losing entries sends a
// claim, which asks the others to pause their writes (requests/fairness.h).
struct Contention {
  struct Own {
    // The first log entry that another replica won while this one was waiting to write.
    EntryId since;
    // When this replica first lost an entry to another proposer.
    Instant at;
    // How many entries other replicas have won while this one was waiting to write.
    uint32_t passed_over = 0;
    // For how long this replica last asked the others to pause their writes.
    Duration pause = {};
    // The earliest time at which this replica may ask the others to pause again.
    Instant claim_at = {};
  };
  struct Other {
    NodeId node;
    EntryId since;
    Instant until;
  };
  std::optional<Own> own;
  std::vector<Other> others;
};

namespace intrusive = boost::intrusive;
struct RecencyTag;
struct ActiveTag;
struct SettleTag;
struct NoticeTag;
struct ApplyTag;
struct CopyTag;
struct UnrecordedTag;
template <typename Tag>
using ListHook =
    intrusive::list_base_hook<intrusive::tag<Tag>, intrusive::link_mode<intrusive::auto_unlink>>;

// The fixed memory overhead of a loaded object in bytes, and the additional overhead once its
// chosen value is decoded.
inline constexpr size_t kBesideBytes = 1800, kDecodedBytes = 800;

struct Object : ListHook<RecencyTag>,
                ListHook<ActiveTag>,
                ListHook<SettleTag>,
                ListHook<NoticeTag>,
                ListHook<ApplyTag>,
                ListHook<CopyTag>,
                ListHook<UnrecordedTag> {
  Object(std::string object_name, ObjectProtocol its_protocol, const StorageEngine* engine)
      : name(std::move(object_name)), protocol(std::move(its_protocol)), held(engine, name) {}

  const ObjectLog& log() const { return protocol.log(); }
  // Returns true if nothing waits for this object, so that it may be evicted.
  bool Idle() const {
    return queue.empty() && !batch.has_value() && protocol.idle() && writes_in_flight == 0 &&
           !dirty && unapplied.empty() && !copying.has_value() && unflushed_copies == 0;
  }

  // An estimate of the object's memory: its values, their decoded form, and the overhead, as
  // measured with a million small objects.
  size_t Weigh() const {
    const auto size = [](const ValuePtr& value) {
      return value == nullptr ? 0 : StringBytes(*value);
    };
    size_t bytes = kBesideBytes + 2 * name.size() + size(log().pending().actual().value);
    bytes += size(log().chosen_value());
    if (decoded.has_value()) bytes += kDecodedBytes + size(log().chosen_value());
    for (const auto& [entry, value] : unapplied) bytes += size(value);
    return bytes;
  }

  const std::string name;
  ObjectProtocol protocol;
  StoreHandle in_store;
  // The state inherited from the slot's default object, which stands for all objects without a
  // record in the store. Cleared when this object gets a record.
  Rare<LogState> inherited;
  // The timer for the protocol's next resend, retry or other timeout.
  TimerId timer;
  // When the last attempt that needs all three votes was proposed, and when it had two of them.
  Instant proposed_at, two_voted_at;
  // When the other replicas should have finished writing the large value that was sent last.
  Instant written_by;
  // For each replica index, which large values were last sent to it, to avoid needless resends.
  Rare<std::array<SentValues, kReplicasMax>> sent;

  // The requests that wait for the object, in the order of arrival.
  absl::InlinedVector<OpPtr, 1> queue;
  std::optional<Batch> batch;
  std::vector<OpPtr> reading;  // requests that wait for the current read
  Rare<Contention> contention;

  // The decoded newest chosen value or, while `batch` is set, the value that is being proposed.
  model::ObjectState state;
  RequestWindow window;
  // The chosen entry from which `state` and `window` were decoded; nullopt if they are not valid.
  std::optional<EntryId> decoded;
  // True if commands have changed `state` or `elements` since the chosen value was decoded.
  bool changed = false;

  // The object's elements (hash fields, table rows and so on) as the storage engine holds them.
  EngineElements held;
  // The engine's elements plus the uncommitted changes of commands. While `batch` is set, these are
  // the changes that it proposes.
  ElementOverlay elements;
  // Chosen entries that the engine does not have yet, ascending; the last one is the newest.
  std::vector<std::pair<EntryId, ValuePtr>> unapplied;
  Rare<Copying> copying;
  // The number of finished transfers of the object's data from other replicas that the storage
  // engine has not made durable yet.
  uint32_t unflushed_copies = 0;
  // True if the engine holds any data of the object, even if only a partial import.
  bool in_engine = false;

  // True if the last proposal of merged requests was too large, so that they are retried one by
  // one.
  bool too_large = false;
  // True if the object was used since it was last considered for eviction.
  bool used = true;
  size_t weight = 0;  // The object's memory in bytes, as last measured.
  // True if the object has new requests and is already scheduled to process them.
  bool dirty = false;
  // True if no entry has been chosen since the object was loaded from the store.
  bool recovered = true;
  uint32_t writes_in_flight = 0;
  NodeId last_writer;  // The proposer of the entry that was last found chosen.
  Instant settle_at;
  // When this replica learned that the newest entry is chosen. The time is far in the past if the
  // entry was loaded from the store.
  Instant chosen_at = Instant() - Seconds(3600);

  // The number of keys that the store counts for this object, and how many more keys the newest
  // chosen value has (negative if it has fewer).
  uint32_t live_in_store = 0;
  int64_t live_difference = 0;
};

template <typename Tag>
using ObjectList = intrusive::list<Object, intrusive::base_hook<ListHook<Tag>>,
                                   intrusive::constant_time_size<false>>;

template <typename Tag>
bool IsLinked(const Object& object) {
  return static_cast<const ListHook<Tag>&>(object).is_linked();
}
template <typename Tag>
void Unlink(Object& object) {
  static_cast<ListHook<Tag>&>(object).unlink();
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_H_
