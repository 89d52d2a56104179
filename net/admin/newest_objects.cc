#include "net/admin/newest_objects.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"
#include "core/paxos/adoption.h"
#include "net/admin/data_directory.h"
#include "net/admin/object_salvage.h"
#include "net/node/data_identity.h"
#include "net/node/shard_owner.h"

namespace paxosstore::admin {
namespace {

constexpr auto kNamesAtOnce = THRESHOLD(kOfflineNames, size_t{1000});

// Returns the number of different replicas of the group that have a whole copy here.
size_t CountWhole(const CopiesOfShard& copies, const SlotGroup& group) {
  return static_cast<size_t>(std::ranges::count_if(group.nodes, [&](NodeId node) {
    return std::ranges::any_of(
        copies, [&](const auto& copy) { return copy->node() == node && copy->IsWholeFor(group); });
  }));
}

// Returns true if the object has three replicas or more, and there is a whole copy of each.
bool HaveAllReplicas(const CopiesOfShard& copies, const Configuration& members,
                     std::string_view object) {
  const std::vector<SlotGroup> groups = members.AllGroups();
  const SlotGroup* const group = FindGroup(groups, SlotOfObject(object));
  return group != nullptr && group->nodes.size() >= 3 &&
         CountWhole(copies, *group) == group->nodes.size();
}

class Finder {
 public:
  Finder(const CopiesOfShard& copies, const std::string& name, bool is_lost,
         const Configuration* members)
      : copies_(copies), members_(members), is_lost_(is_lost) {
    found_.name = name;
  }

  // Returns false if the object was never written.
  absl::StatusOr<bool> Find() {
    RETURN_IF_ERROR(FindValue());
    DECISION(found_.name, "takes entry {} with value {} for the newest (from a pending vote: {})",
             found_.entry, found_.value, found_.finished);
    if (found_.unreadable) {
      RETURN_IF_ERROR(SalvageObject(copies_, &found_));
      return true;
    }
    if (found_.value == nullptr) return false;
    ASSIGN_OR_RETURN(found_.state, model::DecodeObjectState(found_.value->payload));
    RETURN_IF_ERROR(FindElements());
    return true;
  }
  NewestObject& found() { return found_; }

 private:
  absl::Status FindValue() {
    std::vector<std::pair<NodeId, LogState>> states;
    for (const auto& copy : copies_) {
      absl::StatusOr<LogState> state = LoadOrInherit(copy->entries(), found_.name);
      if (state.ok()) {
        states.emplace_back(copy->node(), *std::move(state));
      } else if (absl::IsDataLoss(state.status())) {
        is_lost_ = true;
      } else {
        return state.status();
      }
    }
    for (const auto& [node, state] : states) {
      const bool fills_in = state.chosen == found_.entry && found_.value == nullptr;
      DECISION(found_.name, "reads the copy of node {}: entry {}, pending ({})", node, state.chosen,
               state.pending);
      if (state.chosen <= found_.entry && !fills_in && !PLANTED_BUG(kRecoverTakesLastCopy))
        continue;
      found_.entry = state.chosen;
      found_.value = state.chosen_value;
    }
    // The votes for the first entry that no copy knows to be chosen.
    std::vector<AcceptorState> votes;
    // The voters of each ballot. They are a set because several copies may come from the same node.
    std::map<Ballot, std::set<NodeId>> voters;
    for (const auto& [node, state] : states) {
      if (state.chosen != found_.entry || state.pending.accepted.IsNone()) continue;
      votes.push_back(state.pending);
      voters[state.pending.accepted].insert(node);
    }
    // A readable state may be older than a lost one, but it is the best that is available.
    found_.unreadable = is_lost_ && found_.value == nullptr && votes.empty();
    const bool was_not_chosen = votes.size() == 1 && !is_lost_ && members_ != nullptr &&
                                HaveAllReplicas(copies_, *members_, found_.name);
    if (votes.empty() || was_not_chosen || PLANTED_BUG(kRecoverDropsAccepted))
      return absl::OkStatus();
    found_.entry = found_.entry.Next();
    found_.value = ValueToAdopt({}, votes, [&](Ballot ballot) { return voters[ballot].size(); });
    found_.finished = true;
    return absl::OkStatus();
  }

  // Rebuilds the elements from what an engine has applied plus the later entries, using the first
  // copy for which this succeeds.
  absl::Status FindElements() {
    if (found_.value->elements == Value::Elements::kNone) return absl::OkStatus();
    for (const auto& copy : copies_) {
      ASSIGN_OR_RETURN(const bool complete, TryFrom(copy.get()));
      if (complete) return absl::OkStatus();
    }
    ASSIGN_OR_RETURN(const bool complete, TryFrom(nullptr));
    found_.incomplete = !complete;
    if (complete || PLANTED_BUG(kRecoverKeepsCounts)) return absl::OkStatus();
    return SalvageObject(copies_, &found_);
  }

  absl::StatusOr<bool> TryFrom(const ReplicaCopy* copy) {
    const EntryId applied = copy == nullptr ? EntryId() : copy->engine().Applied(found_.name);
    if (applied > found_.entry) return false;
    ElementOverlay elements;
    std::vector<ValuePtr> entries;
    bool rests_on_nothing = false;
    for (EntryId entry = found_.entry; entry > applied && !rests_on_nothing;
         entry = entry.Previous()) {
      const ValuePtr value = entry == found_.entry ? found_.value : LoadEntry(entry);
      if (value == nullptr) return false;
      entries.push_back(value);
      rests_on_nothing = value->elements != Value::Elements::kChanged;
    }
    if (!rests_on_nothing) {
      if (copy == nullptr) return false;
      const absl::Status read = ReadImage(copy->engine(), found_.name, &elements);
      if (absl::IsDataLoss(read)) return false;
      RETURN_IF_ERROR(read);
    }
    for (auto value = entries.rbegin(); value != entries.rend(); ++value) {
      RETURN_IF_ERROR(ApplyEffects(**value, &elements));
    }
    found_.elements = std::move(elements);
    return true;
  }

  ValuePtr LoadEntry(EntryId entry) const {
    for (const auto& copy : copies_) {
      const absl::StatusOr<ValuePtr> value = copy->entries().LoadEntry(found_.name, entry);
      if (value.ok() && *value != nullptr) return *value;
    }
    return nullptr;
  }

  const CopiesOfShard& copies_;
  const Configuration* members_;
  bool is_lost_;  // whether some copy has lost the object's state
  NewestObject found_;
};

// Returns the next batch of names after `after`. No name of any copy is missing up to the last name
// returned. A name maps to true if some copy has lost the object's state and kept only the name.
std::map<std::string, bool> NamesAfter(const CopiesOfShard& copies, const std::string& after) {
  std::map<std::string, bool> names;
  std::optional<std::string> complete_upto;
  for (const auto& copy : copies) {
    size_t seen = 0;
    std::string last;
    copy->entries().Visit(after, kNamesAtOnce, [&](const EntryStore::Summary& object) {
      ++seen;
      last = std::string(object.object);
      names[last] |= object.recovering;
    });
    // The object with the empty name is visited in addition to the limit.
    if (seen >= kNamesAtOnce && (!complete_upto.has_value() || last < *complete_upto)) {
      complete_upto = last;
    }
  }
  if (complete_upto.has_value()) names.erase(names.upper_bound(*complete_upto), names.end());
  return names;
}

bool AreOfOneCluster(const DataIdentity& a, const DataIdentity& b) {
  return a.cluster == b.cluster && a.shards == b.shards && a.members == b.members;
}

// Copies from different bootstraps must not be merged: the entries of one would replace those of
// the other only because they have higher numbers.
absl::Status BootstrappedApart(const std::string& folder, const std::string& other) {
  return absl::InvalidArgumentError(
      folder + ": belongs to a different cluster than " + other +
      ", although the names are equal: specify the directories of only one cluster");
}

absl::Status HeldByOthers(const std::string& what) {
  return absl::InvalidArgumentError("other nodes hold " + what +
                                    ": specify the data directories of all nodes of one zone in "
                                    "each region, and none from before a slot move");
}

// Returns the slots that the copy holds by its own configuration, or none if its node is not in
// `group`. The copy may predate the move of the group's slots to its node.
SlotSet SlotsHeldOf(const SlotGroup& group, const ReplicaCopy& copy,
                    const Configuration& initial_members) {
  if (!copy.held() || !group.Has(copy.node())) return {};
  const Configuration& known = copy.entries().generations().configuration;
  SlotSet held;
  for (const SlotGroup& own : (known.changed() ? known : initial_members).AllGroups()) {
    if (own.Has(copy.node())) held = held | own.slots;
  }
  return held;
}

absl::Status CheckAllSlotsAreHere(const std::vector<CopiesOfShard>& shards,
                                  const std::optional<Placement>& placement) {
  for (size_t i = 0; i < shards.size(); ++i) {
    const Configuration initial_members =
        placement.has_value() ? placement->InitialMembersOf(ShardId(static_cast<uint32_t>(i)))
                              : Configuration();
    for (const SlotGroup& group : LastMembers(shards[i], initial_members).groups) {
      SlotSet lacking = group.slots;
      for (const auto& copy : shards[i])
        lacking = lacking - SlotsHeldOf(group, *copy, initial_members);
      if (!lacking.empty()) return HeldByOthers("slots " + ToString(lacking));
    }
    if (std::ranges::any_of(shards[i], &ReplicaCopy::held)) continue;
    if (std::ranges::none_of(shards[i], &ReplicaCopy::has_moved))
      continue;  // the shard was lost, not moved
    return HeldByOthers("shard " + std::to_string(i));
  }
  return absl::OkStatus();
}

}  // namespace

Configuration LastMembers(const CopiesOfShard& copies, Configuration last) {
  for (const auto& copy : copies) {
    const Configuration& known = copy->entries().generations().configuration;
    if (known.id > last.id) last = known;
  }
  return last;
}

bool AreWhole(const CopiesOfShard& copies, const Configuration& initial_members) {
  if (std::ranges::all_of(copies, &ReplicaCopy::incomplete)) return false;
  const Configuration last = LastMembers(copies, initial_members);
  if (!last.changed() && last.groups.empty()) return true;
  return std::ranges::all_of(last.AllGroups(), [&copies](const SlotGroup& group) {
    return std::ranges::any_of(copies, [&](const auto& copy) { return copy->IsWholeFor(group); });
  });
}

bool AreMajority(const CopiesOfShard& copies, const Configuration& initial_members) {
  const std::vector<SlotGroup> groups = LastMembers(copies, initial_members).AllGroups();
  return std::ranges::all_of(groups, [&](const SlotGroup& group) {
    return 2 * CountWhole(copies, group) > group.nodes.size();
  });
}

absl::StatusOr<std::vector<CopiesOfShard>> OpenCopies(System& system,
                                                      const std::vector<std::string>& data_dirs) {
  std::vector<CopiesOfShard> shards;
  std::optional<DataIdentity> first;
  // For each shard, the first bootstrap id that was found, and the directory that has it.
  std::map<size_t, std::pair<uint64_t, std::string>> bootstrapped;
  for (const std::string& data_dir : data_dirs) {
    ASSIGN_OR_RETURN(const DataPath path, ResolveDataPath(system, data_dir));
    if (!path.file.empty()) return absl::InvalidArgumentError(data_dir + ": is not a directory");
    const absl::StatusOr<DataIdentity> identity = ReadDataIdentity(system, data_dir);
    if (!absl::IsFailedPrecondition(identity.status())) RETURN_IF_ERROR(identity.status());
    if (identity.ok() && identity->shards != path.shards.size()) {
      return absl::InvalidArgumentError(data_dir + ": has " + std::to_string(path.shards.size()) +
                                        " of " + std::to_string(identity->shards) +
                                        " shards: restore the missing shard directories first");
    }
    const NodeId node = identity.ok() ? identity->node : NodeId();
    if (identity.ok() && !first.has_value()) first = *identity;
    if (identity.ok() && !AreOfOneCluster(*identity, *first)) {
      return absl::InvalidArgumentError(data_dir + ": belongs to a different cluster than " +
                                        data_dirs[0]);
    }
    if (!shards.empty() && path.shards.size() != shards.size()) {
      return absl::InvalidArgumentError(data_dir + ": has a different number of shards than " +
                                        data_dirs[0]);
    }
    shards.resize(path.shards.size());
    for (size_t i = 0; i < path.shards.size(); ++i) {
      if (system.files().LockHolder(path.shards[i]).has_value()) {
        return absl::FailedPreconditionError(data_dir +
                                             ": a running node is using this directory: stop it "
                                             "first; the other nodes keep serving");
      }
      ASSIGN_OR_RETURN(const std::optional<uint64_t> bootstrap,
                       ReadBootstrapId(system, path.shards[i]));
      if (bootstrap.has_value()) {
        const auto& [id, other] =
            bootstrapped.try_emplace(i, *bootstrap, path.shards[i]).first->second;
        if (id != *bootstrap) return BootstrappedApart(path.shards[i], other);
      }
      ASSIGN_OR_RETURN(std::unique_ptr<ReplicaCopy> copy,
                       ReplicaCopy::Open(system.files(), path.shards[i], node));
      shards[i].push_back(std::move(copy));
    }
  }
  RETURN_IF_ERROR(CheckAllSlotsAreHere(
      shards, first.has_value() ? std::optional(first->MakePlacement()) : std::nullopt));
  return shards;
}

absl::StatusOr<std::optional<NewestObject>> NewestDeclarations(
    const std::vector<CopiesOfShard>& shards) {
  const std::string name(kDeclarationsObject);
  const auto has_record = [&name](const auto& copy) {
    return copy->entries().SummaryOf(name).has_value();
  };
  for (const CopiesOfShard& copies : shards) {
    if (std::ranges::none_of(copies, has_record)) continue;
    Finder finder(copies, name, /*is_lost=*/false, /*members=*/nullptr);
    ASSIGN_OR_RETURN(const bool written, finder.Find());
    if (written) return std::optional(std::move(finder.found()));
  }
  return std::optional<NewestObject>();
}

absl::Status ForEachNewest(const CopiesOfShard& copies,
                           absl::FunctionRef<absl::Status(NewestObject)> visit,
                           const Configuration* members) {
  for (auto names = NamesAfter(copies, ""); !names.empty();
       names = NamesAfter(copies, names.rbegin()->first)) {
    for (const auto& [name, is_lost] : names) {
      if (IsInternalObject(name)) continue;
      Finder finder(copies, name, is_lost, members);
      ASSIGN_OR_RETURN(const bool written, finder.Find());
      if (written) RETURN_IF_ERROR(visit(std::move(finder.found())));
    }
    if (names.rbegin()->first.empty()) break;  // A visit after the empty name would start over.
  }
  return absl::OkStatus();
}

}  // namespace paxosstore::admin
