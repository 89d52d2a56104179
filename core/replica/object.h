// One object while it is in memory: its log, its decoded state, and the requests that wait for it.
// Only core/replica uses it.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECT_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECT_H_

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
#include "core/replica/elements/element_copy.h"
#include "core/replica/elements/engine_elements.h"
#include "core/replica/protocol/object_protocol.h"
#include "core/replica/requests/op.h"
#include "core/replica/sent_values.h"
#include "core/runtime/executor.h"

namespace paxosstore {

// The object's elements are being copied from the other replicas.
struct Copying {
  ElementCopy copy;
  uint64_t round = 0;  // of the current question
  ReplicaIndex donor = 0;
  Instant ask_at;       // when to ask, or to ask the next donor
  bool wanted = false;  // a request waits for it; otherwise the copy may be slow
  // If it is wanted: after so long the next donor is asked. It doubles each time, since an answer
  // may be long.
  Duration patience = {};
  uint64_t first_round = 0;  // in which the current question was asked
  // True if the copy has dropped the engine's old elements, so that it can import an image.
  bool has_dropped = false;
};

// Who waits to write an object that several replicas want (requests/fairness.h).
struct Contention {
  struct Own {
    EntryId since;             // the first entry that went to another replica
    Instant at;                // ... and when
    uint32_t passed_over = 0;  // how often since
    Duration pause = {};       // that the last claim asked for
    Instant claim_at = {};     // no further claim before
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

// The memory of any loaded object, and the additional memory of a decoded one.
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
  // Nothing waits for this object, so it may leave memory.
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
  Rare<LogState> inherited;  // The state of the default object, until this object has a record.
  TimerId timer;             // its alarm
  Instant proposed_at, two_voted_at;  // of the last unanimous attempt
  Instant written_by;  // when the others should have written the large value that was sent last
  Rare<std::array<SentValues, kReplicasMax>> sent;  // by replica

  absl::InlinedVector<OpPtr, 1> queue;  // in the order of arrival
  std::optional<Batch> batch;
  std::vector<OpPtr> reading;  // requests that wait for the current read
  Rare<Contention> contention;

  // The decoded newest chosen value. While a batch is open: the decoded value that the batch
  // proposes.
  model::ObjectState state;
  RequestWindow window;
  std::optional<EntryId> decoded;  // the version of `state` and `window`
  bool changed = false;            // commands have changed `state` or `elements` since

  // The object's elements in the engine, and the changes of commands to them. While a batch is
  // open, these are the changes that it proposes.
  EngineElements held;
  ElementOverlay elements;
  // Chosen entries that the engine does not have yet, ascending; the last one is the newest.
  std::vector<std::pair<EntryId, ValuePtr>> unapplied;
  Rare<Copying> copying;
  uint32_t unflushed_copies = 0;  // finished copies that a power cut may still undo
  bool in_engine = false;  // the engine has something of the object, at least a part of an import

  bool too_large = false;  // the last batch was too large: its requests are tried one by one
  bool used = true;        // since the object was last considered for eviction
  size_t weight = 0;       // its memory in bytes, as last measured
  bool dirty = false;      // has new requests; it is processed before this turn of the loop ends
  bool recovered = true;   // no entry was chosen since it was loaded from the store
  uint32_t writes_in_flight = 0;
  NodeId last_writer;  // who proposed the entry that was found chosen last
  Instant settle_at;
  // When the newest entry was found chosen here. Long ago if it was loaded.
  Instant chosen_at = Instant() - Seconds(3600);

  // For counting keys: the number in the store for this object, and the number in its newest chosen
  // value.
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

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECT_H_
