// The elements of one object in memory. For each name it has the version and the place of the value
// on the disk, but not the value. An element takes about 80 bytes plus its name.
//
// A deleted element stays as a tombstone until the directory forgets it. While somebody holds a
// snapshot, the old state of an overwritten element stays behind the newer version.
#ifndef PAXOSSTORE_STORAGE_BITCASK_ELEMENT_INDEX_H_
#define PAXOSSTORE_STORAGE_BITCASK_ELEMENT_INDEX_H_

#include <cstdint>
#include <set>
#include <string_view>
#include <vector>

#include "absl/container/btree_set.h"
#include "absl/container/flat_hash_set.h"
#include "absl/hash/hash.h"
#include "storage/bitcask/record.h"

namespace paxosstore::storage::bitcask {

// An index that finds items by name with a hash table, and lists them in the order of their names.
// It does not own the items.
//
// T has `std::string_view name() const`. The name must not change while the item is in the index.
template <typename T>
class NameIndex {
  struct Name {
    using is_transparent = void;
    static std::string_view Of(std::string_view name) { return name; }
    static std::string_view Of(const T* thing) { return thing->name(); }
  };
  struct Hash : Name {
    template <typename A>
    size_t operator()(const A& a) const {
      const std::string_view name = Name::Of(a);
      return absl::Hash<absl::string_view>()(absl::string_view(name.data(), name.size()));
    }
  };
  struct Equal : Name {
    template <typename A, typename B>
    bool operator()(const A& a, const B& b) const {
      return Name::Of(a) == Name::Of(b);
    }
  };
  struct Less : Name {
    template <typename A, typename B>
    bool operator()(const A& a, const B& b) const {
      return Name::Of(a) < Name::Of(b);
    }
  };

 public:
  using Iterator = typename absl::btree_set<T*, Less>::const_iterator;

  T* Find(std::string_view name) const {
    const auto at = by_hash_.find(name);
    return at == by_hash_.end() ? nullptr : *at;
  }
  // REQUIRES: the index has nothing with this name.
  void Insert(T* thing) {
    by_hash_.insert(thing);
    in_order_.insert(in_order_.end(), thing);  // fast if names come in order
    ++changes_;
  }
  void Erase(T* thing) {
    by_hash_.erase(thing->name());
    in_order_.erase(thing->name());
    ++changes_;
  }
  Iterator begin() const { return in_order_.begin(); }
  Iterator end() const { return in_order_.end(); }
  // The first at or after `name`.
  Iterator From(std::string_view name) const { return in_order_.lower_bound(name); }
  // The first after `name`.
  Iterator Behind(std::string_view name) const { return in_order_.upper_bound(name); }
  size_t size() const { return in_order_.size(); }
  // Iterators are valid while this number stays the same.
  uint64_t changes() const { return changes_; }

 private:
  absl::flat_hash_set<T*, Hash, Equal> by_hash_;  // looked up, never iterated
  absl::btree_set<T*, Less> in_order_;
  uint64_t changes_ = 0;
};

class Element {
 public:
  // The state of a name from some version on.
  struct State {
    Version version = 0;
    SegmentNumber segment;  // of the operation with this state
    uint32_t offset = 0;
    uint32_t length = 0;
    bool live = false;
    SegmentNumber origin;  // of a tombstone: what it hides is in this segment or older ones
  };

  static Element* New(std::string_view name, const State& state);
  static void Delete(Element* element);

  std::string_view name() const { return {reinterpret_cast<const char*>(this + 1), name_size_}; }
  const State& state() const { return state_; }
  // The state as of `version`; null if the element did not exist yet.
  const State* AsOf(Version version) const;

 private:
  friend class ElementIndex;
  struct Older {
    State state;
    Older* next;
  };
  Element(const State& state, uint32_t name_size) : state_(state), name_size_(name_size) {}
  void DeleteOlder();

  State state_;
  Older* older_ = nullptr;
  uint32_t name_size_;
};

class ElementIndex {
 public:
  ElementIndex() = default;
  ~ElementIndex();
  ElementIndex(const ElementIndex&) = delete;
  ElementIndex& operator=(const ElementIndex&) = delete;

  using Names = NameIndex<Element>;
  const Names& names() const { return names_; }
  Element* Find(std::string_view name) const { return names_.Find(name); }
  // Sets the state of the element; adds the element if it is new.
  void Set(std::string_view name, const Element::State& state);
  // The same version is now at another place.
  void Move(Element* element, SegmentNumber segment, uint32_t offset, uint32_t length) {
    element->state_.segment = segment;
    element->state_.offset = offset;
    element->state_.length = length;
  }
  // Removes the element without a trace. REQUIRES: nothing is held.
  void Erase(Element* element);

  // Keeps the states as of `version` until Release.
  bool held() const { return !held_.empty(); }
  Version newest_held() const { return held_.empty() ? 0 : *held_.rbegin(); }
  void Hold(Version version) { held_.insert(version); }
  void Release(Version version);

 private:
  Names names_;
  std::multiset<Version> held_;
  std::vector<Element*> with_older_;  // while held_ is not empty; an element may be in it twice
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_ELEMENT_INDEX_H_
