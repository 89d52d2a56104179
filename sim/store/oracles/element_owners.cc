// Oracle "elements have owners": each stored element belongs to a key that exists, and the counts
// and the index of expiry times describe exactly these keys. No reply shows a violation, but it
// leaks space, or keeps expired keys for ever.
#include <map>
#include <set>
#include <string>

#include "core/base/codec.h"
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
  }

 private:
  // The name of an element begins with the id of its collection. These two ids are reserved for the
  // keys and their expiry times (core/model/key_table.h).
  static constexpr uint64_t kOfKeys = 0, kOfExpiries = uint64_t{1} << 63;

  struct Key {
    uint64_t collection = 0;
    int64_t expires_at_ms = 0;
  };
  // Only the elements of kOfKeys have a value here.
  using Elements = std::map<std::string, Key>;
  struct Followed {
    EntryId entry;
    Elements elements;
  };

  static void Apply(const ElementBatch& batch, Elements& elements) {
    if (batch.clear) elements.clear();
    for (const auto& [kind, name, value] : batch.ops) {
      if (kind == ElementOp::Kind::kDelete) {
        elements.erase(name);
      } else if (kind == ElementOp::Kind::kDeleteRange) {
        elements.erase(elements.lower_bound(name),
                       value.empty() ? elements.end() : elements.lower_bound(value));
      } else if (FromBigEndian(name) == kOfKeys) {
        const model::KeyEntry key = model::DecodeKeyEntry(value).value_or(model::KeyEntry());
        elements[name] = {key.collection, key.expires_at_ms};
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
      if (owned.count(id) != 1) return " leaves elements that do not belong to exactly one key";
      at = first_of(id + 1);
    }
    return nullptr;
  }

  std::map<uint32_t, Followed> objects_;  // by ObjectTrack::index
};
STORE_ORACLE(
    ElementOwners, "elements have owners",
    "A key that is deleted or replaced leaves no elements behind, and an object's counts and "
    "expiry times are those of its keys.");

}  // namespace
}  // namespace paxosstore::sim
