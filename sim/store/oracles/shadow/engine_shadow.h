// The shadow of one shard's engines: a trivial model of what they hold, and of what they may hold
// after a crash. It outlives the processes of the shard, and shares no code with storage/.
//
// Each Apply, Import and Drop makes a new version of an object. After a crash the object must be in
// one of the versions from the newest one that was reported durable up to the current one.
//
// Copies are cheap, because they share the versions. A copy can check an engine that was opened on
// an image of the disk.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_ENGINE_SHADOW_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_ENGINE_SHADOW_H_

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.h"
#include "core/elements/element_batch.h"

namespace paxosstore::sim {

using ElementMap = std::map<std::string, std::string, std::less<>>;

class EngineShadow {
 public:
  // Identifies the state of an object in an engine by its applied log entry and its import
  // progress. The default value means that the object does not exist.
  struct Label {
    EntryId applied;
    // The progress marker of an unfinished copy from another replica (StorageEngine::Import), or
    // empty.
    std::string progress;
    friend bool operator==(const Label&, const Label&) = default;
  };

  // Records that an Apply or an Import has written `batch` to the object, whose state is now
  // `label`.
  void Change(std::string_view object, Label label, const ElementBatch& batch);
  void Drop(std::string_view object);

  Label LabelOf(std::string_view object) const;
  // Returns the elements that the object should have now. Later changes do not affect the result.
  std::shared_ptr<const ElementMap> ElementsOf(std::string_view object) const;
  // Returns a hash of the elements that the object should have now.
  uint64_t DigestOf(std::string_view object) const;
  // Returns the names of the elements that have changed after entry `since`. Returns nullopt if the
  // batches do not determine them, because the object was recreated or a batch replaced several
  // entries.
  std::optional<std::set<std::string>> ChangedSince(std::string_view object, EntryId since) const;
  // Returns up to `limit` objects after `after` that were ever changed, in ascending order. An
  // empty `after` means from the first one.
  std::vector<std::string> Objects(std::string_view after = {}, size_t limit = SIZE_MAX) const;

  // Returns the number of object versions recorded so far. Each Apply, Import and Drop adds one.
  uint64_t versions() const { return versions_->size(); }
  // Records that a flush has made the first `count` changes durable. `count` is the result of
  // versions() when the flush began.
  void OnFlushed(uint64_t count);
  // Records that the object is durable with at least `entry` applied. Returns false if the object
  // never had that entry.
  [[nodiscard]] bool OnDurable(std::string_view object, EntryId entry);
  // Returns the highest entry that was ever passed to OnDurable for the object.
  EntryId HighestDurable(std::string_view object) const;
  // Returns the oldest state in which a crash may leave the object: the newest one that is known to
  // be durable.
  Label OldestPossible(std::string_view object) const;

  // Makes `found`, the state in which a restarted engine has found the object, the current one.
  // Returns false if a crash cannot leave that state. If `any_version` is true, as after disk
  // damage, every state that the object has ever had is allowed.
  [[nodiscard]] bool OnRecovered(std::string_view object, const Label& found, bool any_version);

 private:
  struct Version {
    // The version to which `batch` was applied, or null if the object starts empty at this version.
    const Version* base;
    // The object's version that was recorded just before this one. Unlike `base`, it may have been
    // undone by a crash.
    const Version* previous;
    // The position of this version among the versions of all objects, starting at 1.
    uint64_t number;
    Label label;
    ElementBatch batch;
    std::vector<std::string> changed;
  };
  struct Object {
    // The versions in which a crash may leave the object, oldest first. The last is the current
    // one.
    std::deque<const Version*> possible;
    const Version* newest = nullptr;
    // The recovered versions whose label matched several versions, so that the engine may really be
    // in another one, with another history of changes.
    std::vector<const Version*> ambiguous;
    std::shared_ptr<ElementMap> elements = std::make_shared<ElementMap>();
    uint64_t digest = 0;
    EntryId highest_applied;
    EntryId highest_durable;
  };

  const Object* Find(std::string_view object) const;
  Object& FindOrAdd(std::string_view object);
  Version& AddVersion(Object& object, const Version* base, Label label);
  // Applies the batch to the elements, and returns the names of those that it has changed.
  static std::vector<std::string> Execute(const ElementBatch& batch, Object& object);

  std::shared_ptr<std::deque<Version>> versions_ = std::make_shared<std::deque<Version>>();
  std::map<std::string, Object, std::less<>> objects_;
};

// Formats `label` for a failure message, as "entry 17", "an import" or "nothing".
std::string ToString(const EngineShadow::Label& label);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_ENGINE_SHADOW_H_
