#include "sim/store/oracles/shadow/engine_shadow.h"

#include <paxsim/sim_random.h>

#include <algorithm>
#include <utility>

#include "core/base/crc32c.h"
#include "sim/store/library.h"

namespace paxosstore::sim {
namespace {

uint64_t HashOfElement(std::string_view name, std::string_view value) {
  return SubSeed(Crc32c(value), name, value.size());
}

}  // namespace

std::string ToString(const EngineShadow::Label& label) {
  if (label.applied != EntryId()) return "entry " + ToString(label.applied);
  return label.progress.empty() ? "nothing" : "an import";
}

const EngineShadow::Object* EngineShadow::Find(std::string_view object) const {
  const auto at = objects_.find(object);
  return at == objects_.end() ? nullptr : &at->second;
}

EngineShadow::Object& EngineShadow::FindOrAdd(std::string_view name) {
  if (const auto at = objects_.find(name); at != objects_.end()) return at->second;
  Object& object = objects_[std::string(name)];
  AddVersion(object, nullptr, {}).number = 0;  // Version 0 is the initial, empty state.
  return object;
}

EngineShadow::Version& EngineShadow::AddVersion(Object& object, const Version* base, Label label) {
  object.highest_applied = std::max(object.highest_applied, label.applied);
  versions_->push_back({base, object.newest, versions_->size() + 1, std::move(label), {}, {}});
  object.newest = &versions_->back();
  object.possible.push_back(object.newest);
  return versions_->back();
}

std::vector<std::string> EngineShadow::Execute(const ElementBatch& batch, Object& object) {
  if (object.elements.use_count() > 1) {
    object.elements = std::make_shared<ElementMap>(*object.elements);
  }
  ElementMap& elements = *object.elements;
  std::vector<std::string> changed;
  // An empty `to` means up to the end.
  const auto erase = [&](const std::string& from, const std::string& to) {
    auto at = elements.lower_bound(from);
    while (at != elements.end() && (to.empty() || at->first < to)) {
      object.digest -= HashOfElement(at->first, at->second);
      changed.push_back(at->first);
      at = elements.erase(at);
    }
  };
  if (batch.clear) erase("", "");
  for (const ElementOp& op : batch.ops) {
    if (op.kind == ElementOp::Kind::kDeleteRange) {
      erase(op.name, op.value);
    } else if (op.kind == ElementOp::Kind::kDelete) {
      erase(op.name, op.name + '\0');
    } else if (const auto [at, added] = elements.try_emplace(op.name);
               added || at->second != op.value) {
      if (!added) object.digest -= HashOfElement(op.name, at->second);
      object.digest += HashOfElement(op.name, op.value);
      at->second = op.value;
      changed.push_back(op.name);
    }
  }
  return changed;
}

void EngineShadow::Change(std::string_view name, Label label, const ElementBatch& batch) {
  Object& object = FindOrAdd(name);
  Version& version = AddVersion(object, object.possible.back(), std::move(label));
  version.batch = batch;
  version.changed = Execute(batch, object);
}

void EngineShadow::Drop(std::string_view name) {
  if (LabelOf(name) == Label()) return;
  Object& object = FindOrAdd(name);
  AddVersion(object, nullptr, {});
  object.elements = std::make_shared<ElementMap>();
  object.digest = 0;
}

EngineShadow::Label EngineShadow::LabelOf(std::string_view name) const {
  const Object* object = Find(name);
  return object == nullptr ? Label() : object->possible.back()->label;
}

std::shared_ptr<const ElementMap> EngineShadow::ElementsOf(std::string_view name) const {
  const Object* object = Find(name);
  return object == nullptr ? std::make_shared<ElementMap>() : object->elements;
}

uint64_t EngineShadow::DigestOf(std::string_view name) const {
  const Object* object = Find(name);
  return object == nullptr ? 0 : object->digest;
}

std::optional<std::set<std::string>> EngineShadow::ChangedSince(std::string_view name,
                                                                EntryId since) const {
  const Object* object = Find(name);
  if (object == nullptr) return std::nullopt;
  std::set<std::string> changed;
  for (const Version* version = object->possible.back(); version->label.applied > since;
       version = version->base) {
    if (std::ranges::count(object->ambiguous, version) > 0) break;
    const EntryId before = version->base->label.applied;
    const bool skips = version->label.applied != before.Next();
    if (before == EntryId() || (skips && version->batch.clear)) return std::nullopt;
    changed.insert(version->changed.begin(), version->changed.end());
  }
  return changed;
}

std::vector<std::string> EngineShadow::Objects(std::string_view after, size_t limit) const {
  std::vector<std::string> names;
  auto at = after.empty() ? objects_.begin() : objects_.upper_bound(after);
  for (; at != objects_.end() && names.size() < limit; ++at) names.push_back(at->first);
  return names;
}

void EngineShadow::OnFlushed(uint64_t count) {
  for (auto& [name, object] : objects_) {
    std::deque<const Version*>& possible = object.possible;
    while (possible.size() > 1 && possible[1]->number <= count) possible.pop_front();
  }
}

bool EngineShadow::OnDurable(std::string_view name, EntryId entry) {
  Object& object = FindOrAdd(name);
  object.highest_durable = std::max(object.highest_durable, entry);
  // A late report may be about a version before a drop that is known to be durable by now.
  const auto oldest = std::ranges::find_if(
      object.possible, [entry](const Version* version) { return version->label.applied >= entry; });
  if (oldest != object.possible.end()) object.possible.erase(object.possible.begin(), oldest);
  return entry <= object.highest_applied;
}

EntryId EngineShadow::HighestDurable(std::string_view name) const {
  const Object* object = Find(name);
  return object == nullptr ? EntryId() : object->highest_durable;
}

EngineShadow::Label EngineShadow::OldestPossible(std::string_view name) const {
  const Object* object = Find(name);
  return object == nullptr ? Label() : object->possible.front()->label;
}

bool EngineShadow::OnRecovered(std::string_view name, const Label& found, bool any_version) {
  Object& object = FindOrAdd(name);
  std::vector<const Version*> matches;  // newest first
  for (const Version* version = object.newest; version != nullptr; version = version->previous) {
    if (version->label != found) continue;
    if (any_version || std::ranges::count(object.possible, version) > 0) matches.push_back(version);
  }
  if (matches.empty()) return false;
  const Version* const current = matches.front();
  if (matches.size() > 1) object.ambiguous.push_back(current);
  if (current == object.possible.back()) return true;

  // What the engine has found may be only in the page cache, so the older versions stay possible.
  std::erase_if(object.possible,
                [current](const Version* version) { return version->number >= current->number; });
  object.possible.push_back(current);
  std::vector<const ElementBatch*> batches;
  for (const Version* version = current; version != nullptr; version = version->base) {
    batches.push_back(&version->batch);
    if (version->batch.clear) break;
  }
  object.elements = std::make_shared<ElementMap>();
  object.digest = 0;
  for (auto batch = batches.rbegin(); batch != batches.rend(); ++batch) Execute(**batch, object);
  return true;
}

}  // namespace paxosstore::sim
