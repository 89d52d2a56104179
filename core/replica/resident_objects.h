// The objects in memory, by name. Objects that were not used for long are evicted first, by the
// second-chance algorithm: a lookup only sets a bit, and an object with this bit moves to the other
// end of the list instead of being evicted.
#ifndef PAXOSSTORE_CORE_REPLICA_RESIDENT_OBJECTS_H_
#define PAXOSSTORE_CORE_REPLICA_RESIDENT_OBJECTS_H_

#include <memory>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/function_ref.h"
#include "absl/hash/hash.h"
#include "core/replica/object.h"

namespace paxosstore {

class ResidentObjects {
 public:
  // Null if the object is not in memory. Counts as a use.
  Object* Find(std::string_view name);
  // Does not count as a use.
  const Object* Peek(std::string_view name) const;
  Object& Add(std::unique_ptr<Object> object);
  void Remove(Object& object);
  // The object's weight may have changed.
  void Weigh(Object& object);
  // Evicts idle objects until at most `keep` objects and `keep_bytes` bytes are left, or none of
  // the next few is both idle and unused. Calls `leaving` for each object before it is evicted.
  void Shrink(size_t keep, uint64_t keep_bytes, absl::FunctionRef<void(Object&)> leaving);
  // Visits all objects, the newest first.
  void ForEach(absl::FunctionRef<void(Object&)> visit);
  size_t size() const { return by_name_.size(); }
  uint64_t bytes() const { return bytes_; }

 private:
  // In Debian's build absl::string_view differs from std::string_view, so these adapters are
  // needed.
  struct Hash {
    using is_transparent = void;
    size_t operator()(std::string_view s) const {
      return absl::HashOf(absl::string_view(s.data(), s.size()));
    }
  };
  struct Equal {
    using is_transparent = void;
    bool operator()(std::string_view a, std::string_view b) const { return a == b; }
  };

  // Only for look-ups, never iterated: its order differs between processes. The keys are views of
  // the objects' names.
  absl::flat_hash_map<std::string_view, std::unique_ptr<Object>, Hash, Equal> by_name_;
  uint64_t bytes_ = 0;
  ObjectList<RecencyTag> by_recency_;  // newest first; an object with a second chance counts as new
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_RESIDENT_OBJECTS_H_
