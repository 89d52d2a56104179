// Node 1 with the parts that keep elements. The object "k" is the one that tests use.
#ifndef PAXOSSTORE_TESTS_CORE_REPLICA_ELEMENTS_COPYING_REPLICA_H_
#define PAXOSSTORE_TESTS_CORE_REPLICA_ELEMENTS_COPYING_REPLICA_H_

#include <string>

#include "core/replica/elements/object_elements.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {

// An entry that puts this element. The first one of an object depends on none before it.
inline ValuePtr Puts(uint64_t entry, const std::string& name, const std::string& value) {
  const ElementBatch batch{false, {{ElementOp::Kind::kPut, name, value}}};
  return storage::MakeElementsValue(entry, Encode(batch),
                                    entry == 1 ? Value::Elements::kAll : Value::Elements::kChanged);
}

struct CopyingReplica : LoneReplica {
  explicit CopyingReplica(const ShardOptions& options = {}, uint32_t nodes = 3)
      : LoneReplica({.shard = options, .empty_disk = false, .nodes = nodes}) {}

  void OnLoaded(Object& object) override { elements.OnLoaded(object); }
  void OnChosen(Object& object) override { elements.OnChosen(object); }

  Object& k() { return *objects.Get("k"); }
  // Learns that this entry of k puts this element.
  void Put(uint64_t entry, const std::string& name, const std::string& value) {
    Learn("k", entry, Puts(entry, name, value));
  }
  // What the engine has of k: "2: a=1 b=2", after the number of the entry.
  std::string Held() const {
    const EntryId applied = core.engine.Applied("k");
    std::string text = ToString(applied) + ":";
    if (applied == EntryId()) return text;
    const auto all = core.engine.ReadChanges("k", EntryId(), "", size_t{1} << 20);
    for (const StorageEngine::Change& change : all->changes) {
      text += " " + change.name + "=" + *change.value;
    }
    return text;
  }

  ObjectElements elements{&core, &members, &objects};
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CORE_REPLICA_ELEMENTS_COPYING_REPLICA_H_
