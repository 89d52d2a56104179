// Oracle "elements have owners": each stored element belongs to a key that exists, and the counts
// and indexes describe exactly these keys and elements. Replies need not show a violation, but it
// leaks space, keeps expired keys for ever, or turns a lookup into a scan.
#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <string>

#include "core/base/codec.h"
#include "core/base/imports.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"
#include "core/elements/element_batch.h"
#include "core/model/object_state.h"
#include "core/paxos/value.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class ElementOwners final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnFirstLearnt(const ObjectTrack& track, EntryId entry, const Value& value) override {
    if (value.skips() || IsInternalObject(track.name)) return;
    // An entry without elements depends on no other, so a sample of them is enough.
    if (value.elements == Value::Elements::kNone && entry.value() % 8 != 0) return;
    Followed& object = objects_[track.index];
    if (value.elements != Value::Elements::kChanged) object = {entry.Previous(), {}};
    if (tally().ExemptIf(object.entry.Next() != entry, "an earlier entry was not observed")) return;
    const auto batch = DecodeElementBatch(value.effects);
    const auto head = model::DecodeObjectState(value.payload);
    const std::string where = "entry " + ToString(entry) + " of " + track.name;
    if (!batch.ok() || !head.ok()) return Fail(where + " cannot be decoded");
    object.entry = entry;
    Apply(*batch, object.elements);
    // The check reads all keys, so it is rarer if there are many.
    if (entry.value() % (1 + value.live_keys / 16) != 0) return;
    tally().Judged();
    if (const char* const wrong = FindWrong(value, *head, object.elements)) Fail(where + wrong);
    // Reading all elements may cost only a few times as much as applying the changes.
    object.unchecked_changes += batch->ops.size();
    if (object.unchecked_changes * 2 < object.elements.size()) return;
    object.unchecked_changes = 0;
    if (track.exemption != nullptr) return tally().Exempt(track.exemption);
    const auto check = [&](const Key& key) {
      if (const char* const wrong = FindWrongIn(key, object.elements)) Fail(where + wrong);
    };
    for (const auto& [name, key] : head->keys) check(KeyOf(key));
    for (const auto& [name, key] : object.elements) check(key);
  }

 private:
  // The name of an element begins with the id of its collection. These two ids are reserved for the
  // keys and their expiry times (core/model/key_table.h).
  static constexpr uint64_t kOfKeys = 0, kOfExpiries = uint64_t{1} << 63;
  // This is added to the id of a hash for the fields that are stored in the order of their places.
  static constexpr uint64_t kOfScattered = uint64_t{1} << 62;

  struct Key {
    uint64_t collection = 0;
    int64_t expires_at_ms = 0;
    model::KeyType type = model::KeyType::kString;
    uint64_t elements = 0;
    model::KeyLayout layout = model::KeyLayout::kPlain;
  };
  // Only the elements of kOfKeys have a value here.
  using Elements = std::map<std::string, Key>;
  struct Followed {
    EntryId entry;
    Elements elements;
    size_t unchecked_changes = 0;
  };

  static Key KeyOf(const model::KeyEntry& entry) {
    return {entry.collection, entry.expires_at_ms, entry.type, entry.elements, entry.layout};
  }

  static void Apply(const ElementBatch& batch, Elements& elements) {
    if (batch.clear) elements.clear();
    for (const auto& [kind, name, value] : batch.ops) {
      if (kind == ElementOp::Kind::kDelete) {
        elements.erase(name);
      } else if (kind == ElementOp::Kind::kDeleteRange) {
        elements.erase(elements.lower_bound(name),
                       value.empty() ? elements.end() : elements.lower_bound(value));
      } else if (FromBigEndian(name) == kOfKeys) {
        elements[name] = KeyOf(model::DecodeKeyEntry(value).value_or(model::KeyEntry()));
      } else {
        elements.try_emplace(name);
      }
    }
  }

  static const char* FindWrong(const Value& value, const model::ObjectState& head,
                               const Elements& elements) {
    const auto first_of = [&](uint64_t id) { return elements.lower_bound(ToBigEndian(id)); };
    std::multiset<uint64_t> owned;
    std::multiset<int64_t> deadlines;
    const auto add = [&](const auto& key) {
      owned.insert(key.collection);
      if (key.expires_at_ms != 0) deadlines.insert(key.expires_at_ms);
    };
    for (auto at = elements.begin(), end = first_of(kOfKeys + 1); at != end; ++at) add(at->second);
    std::multiset<int64_t> indexed;
    for (auto at = first_of(kOfExpiries), end = first_of(kOfExpiries + 1); at != end; ++at)
      indexed.insert(static_cast<int64_t>(FromBigEndian(at->first.substr(sizeof(uint64_t)))));
    if (indexed != deadlines) return " leaves a wrong index of expiry times";
    for (const auto& [name, key] : head.keys) add(key);
    if (value.live_keys != owned.size() || value.expiry.keys != deadlines.size())
      return " counts its keys wrongly";
    if (!deadlines.empty() &&
        value.expiry.first_s !=
            std::clamp<int64_t>((*deadlines.begin() - 1) / 1000 + 1, 1, UINT32_MAX))
      return " names a wrong time for the first expiry";
    for (auto at = first_of(kOfKeys + 1), end = first_of(kOfExpiries); at != end;) {
      const uint64_t id = FromBigEndian(at->first);
      if (owned.count(id % kOfScattered) != 1)
        return " leaves elements that do not belong to exactly one key";
      at = first_of(id + 1);
    }
    return nullptr;
  }

  // Returns what is wrong with the elements of one collection, or null.
  static const char* FindWrongIn(const Key& key, const Elements& elements) {
    if (key.collection == 0) return nullptr;
    const std::string id = ToBigEndian(key.collection);
    const auto count = [&](const std::string& prefix) {
      uint64_t found = 0;
      for (auto at = elements.lower_bound(prefix);
           at != elements.end() && at->first.starts_with(prefix); ++at)
        ++found;
      return found;
    };
    constexpr const char* kMiscounts = " counts the elements of a key wrongly";
    if (key.type == model::KeyType::kSortedSet) {
      // A member is stored by its name ('m') and by its position ('p').
      if (count(id + 'm') != key.elements || count(id + 'p') != key.elements) return kMiscounts;
      return HasRankMarkers(id, elements) ? nullptr : " leaves a wrong rank index";
    }
    const uint64_t scattered = count(ToBigEndian(key.collection + kOfScattered));
    const uint64_t others = count(id);
    if (key.layout != model::KeyLayout::kConverting &&
        (key.layout == model::KeyLayout::kScattered ? others : scattered) > 0)
      return " leaves elements that do not fit the layout of their key";
    if (scattered + others == key.elements) return nullptr;
    // A row ('r') of a table with an index has at most one index entry ('i').
    const bool has_index = key.type == model::KeyType::kTable && count(id + 'r') == key.elements;
    return has_index && count(id + 'i') <= key.elements ? nullptr : kMiscounts;
  }

  // Returns true if the sorted set `id` has exactly the markers ('r') that the hashes of its
  // positions call for, besides the sentinels (core/model/sorted_sets/rank_index.h).
  static bool HasRankMarkers(const std::string& id, const Elements& elements) {
    constexpr int kRankLevelsMax = 12;
    const int bits = THRESHOLD(kRankLevelBits, 5).value();
    const auto first_of = [&](char kind) { return elements.lower_bound(id + kind); };
    ptrdiff_t markers = 0;
    for (auto at = first_of('p'), end = first_of('q'); at != end; ++at) {
      const std::string position = at->first.substr(id.size() + 1);
      const int zeros = std::countr_zero(MixSeed(HashOfName(position)));
      for (int level = std::min(zeros / bits, kRankLevelsMax); level > 0; --level, ++markers) {
        if (!elements.contains(id + 'r' + static_cast<char>(level) + position)) return false;
      }
    }
    const auto has_position = [&](const auto& one) { return one.first.size() > id.size() + 2; };
    return std::count_if(first_of('r'), first_of('s'), has_position) == markers;
  }

  std::map<uint32_t, Followed> objects_;  // by ObjectTrack::index
};
STORE_ORACLE(
    ElementOwners, "elements have owners",
    "A key that is deleted or replaced leaves no elements behind, and an object's counts and "
    "indexes match its keys and elements.");

}  // namespace
}  // namespace paxosstore::sim
