// One object while it is in memory: its protocol, and the state that the layers of the shard keep
// for it (object_parts.h). Only core/replica uses it.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_OBJECT_H_

#include <cstdint>
#include <string>
#include <utility>

#include "boost/intrusive/list.hpp"
#include "core/replica/objects/engine_elements.h"
#include "core/replica/objects/object_parts.h"
#include "core/replica/protocol/object_protocol.h"

namespace paxosstore {

namespace intrusive = boost::intrusive;
struct RecencyTag;
struct ActiveTag;
struct SettleTag;
struct ResendTag;
struct NoticeTag;
struct ApplyTag;
struct CopyTag;
struct UnrecordedTag;
struct DemoteTag;
struct UncheckedTag;
template <typename Tag>
using ListHook =
    intrusive::list_base_hook<intrusive::tag<Tag>, intrusive::link_mode<intrusive::auto_unlink>>;

// The fixed memory overhead of a loaded object in bytes, and the additional overhead once its
// chosen value is decoded.
inline constexpr size_t kBesideBytes = 1800, kDecodedBytes = 800;

struct Object : ListHook<RecencyTag>,
                ListHook<ActiveTag>,
                ListHook<SettleTag>,
                ListHook<ResendTag>,
                ListHook<NoticeTag>,
                ListHook<ApplyTag>,
                ListHook<CopyTag>,
                ListHook<UnrecordedTag>,
                ListHook<DemoteTag>,
                ListHook<UncheckedTag> {
  Object(std::string object_name, ObjectProtocol its_protocol, const StorageEngine* its_engine)
      : name(std::move(object_name)), protocol(std::move(its_protocol)), held(its_engine, name) {}

  const ObjectLog& log() const { return protocol.log(); }

  // Returns whether requests for the object wait to be started.
  bool HasQueued() const { return !requests.queued.empty(); }
  // Returns whether this replica has proposed requests for the object and does not know the
  // outcome.
  bool HasBatch() const { return requests.batch.has_value(); }
  // Returns whether the first queued request is being evaluated in slices.
  bool IsEvaluating() const {
    return HasQueued() && requests.queued.front()->slices == Op::Slices::kRunning;
  }
  // Returns whether large entries are being applied to the storage engine in slices.
  bool IsApplying() const { return engine.applying; }
  // Returns whether several replicas compete for the object's next entry.
  bool IsContended() const { return requests.contention.has_value(); }
  // Returns whether another replica has asked this one to leave the next entry to it.
  bool IsClaimed() const { return IsContended() && !requests.contention->others.empty(); }
  // Returns whether the object's data is being copied from other replicas into the storage engine.
  bool IsCopying() const { return engine.copying.has_value(); }
  // Returns whether requests wait for the object's data to be copied from other replicas.
  bool AwaitsCopy() const { return IsCopying() && engine.copying->wanted; }
  // Returns whether the storage engine holds any data of the object.
  bool IsInEngine() const { return engine.has_data; }
  // Returns whether the object has no record in the store and has inherited the state of its slot's
  // default object, which stands for all such objects.
  bool IsInherited() const { return host.inherited.has_value(); }
  // Returns whether no entry has been chosen since the object was loaded from the store.
  bool IsAsLoaded() const { return host.recovered; }
  // Returns when this replica learned that the object's newest entry is chosen. The time is far in
  // the past if the entry was loaded from the store.
  Instant chosen_at() const { return host.chosen_at; }
  // Returns the number of the object's log records that are not durable yet.
  uint32_t writes_in_flight() const { return host.writes_in_flight; }
  // Returns true if nothing waits for this object, so that it may be evicted.
  bool Idle() const {
    return !HasQueued() && !HasBatch() && protocol.idle() && host.writes_in_flight == 0 &&
           !requests.scheduled && engine.unapplied.empty() && !IsCopying() &&
           engine.unflushed_copies == 0 && !IsApplying();
  }
  // Estimates the object's memory in bytes: its values, their decoded form, and the overhead, as
  // measured with a million small objects.
  size_t Weigh() const {
    const auto size = [](const ValuePtr& value) {
      return value == nullptr ? 0 : StringBytes(*value);
    };
    size_t bytes = kBesideBytes + 2 * name.size() + size(log().pending().actual().value);
    bytes += size(log().chosen_value());
    if (decoded.entry.has_value()) bytes += kDecodedBytes + size(log().chosen_value());
    for (const auto& [entry, value] : engine.unapplied) bytes += size(value);
    return bytes;
  }

  // Invalidates the cached, decoded form of the object's newest chosen value, so that the next
  // request decodes it again.
  void ForgetDecoded() { decoded.entry.reset(); }

  // Checks that the object's timer, requests, decoded value, storage engine state and list
  // memberships are consistent with its Paxos state.
  void CheckInvariants() const;

  const std::string name;
  ObjectProtocol protocol;
  // The object's elements (hash fields, table rows and so on) as the storage engine holds them.
  EngineElements held;
  HostPart host;
  RequestsPart requests;
  DecodedPart decoded;
  EnginePart engine;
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
