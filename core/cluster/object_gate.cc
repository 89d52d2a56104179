#include "core/cluster/object_gate.h"

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/cluster/members_object.h"
#include "core/model/move_marker.h"
#include "core/model/whole_state.h"

namespace paxosstore {
namespace {

constexpr char kDeclarationsUnread[] = "this node has not read the cluster's single_objects yet";
constexpr char kDeclarationsNotAgreed[] =
    "the nodes have not agreed on the single_objects for this key yet; see single_objects_state in "
    "INFO";
constexpr char kKeysAreMoving[] = "keys are being moved to a new object of single_objects";
constexpr char kOtherKeyMove[] = "this node does not know this phase of the key move";
constexpr char kDatabaseNeedsUpgrade[] =
    "a database that is not declared in single_objects needs data format 15; upgrade and connect "
    "all nodes";

bool IsOfKeyMove(const Request& request) {
  return model::MoveIdOf(request.commands[0]).has_value();
}

}  // namespace

bool ObjectGate::MayHarmMovedKeys(const Request& request) {
  return !request.commands.empty() && model::IsAboutWholeObject(request.commands[0]) &&
         MayWrite(request) && (IsOfKeyMove(request) || request.object.starts_with(kPrefixMarker));
}

const char* ObjectGate::FindRefusal(const Request& request) const {
  const std::string& object = request.object;
  if (request.commands.empty() || IsInternalObject(object)) return nullptr;
  if (DatabaseOfObject(object) != 0) {
    if (node_->DataFormat() >= kDataFormatOfAllDatabases) return nullptr;
    // Other nodes may use the database already, so scans and backups have to see its keys.
    if (model::IsAboutWholeObject(request.commands[0]) && !MayWrite(request)) return nullptr;
    if (!node_->NeedsRecord() || (record_.has_value() && !record_->agreed.Uses(object)))
      return kDatabaseNeedsUpgrade;
  }
  if (!node_->NeedsRecord()) return IsDeclaredObject(object) ? kDeclarationsNotAgreed : nullptr;
  if (!record_.has_value()) return kDeclarationsUnread;
  if (const std::optional<uint64_t> id = model::MoveIdOf(request.commands[0]))
    return record_->move.has_value() && record_->move->id == *id ? nullptr : kOtherKeyMove;
  const bool is_used = record_->agreed.Uses(object);
  const bool will_be_used = record_->next.has_value() ? record_->next->Uses(object) : is_used;
  if (record_->move.has_value() && is_used != will_be_used && !PLANTED_BUG(kMovingKeysServed))
    return kKeysAreMoving;
  // An object that is about to lose its keys to a new declaration still answers internal
  // whole-object commands, because the search for conflicting keys has to list its keys.
  if (model::IsAboutWholeObject(request.commands[0]))
    return is_used || !will_be_used ? nullptr : kDeclarationsNotAgreed;
  return is_used && (will_be_used || PLANTED_BUG(kMovingKeysServed)) ? nullptr
                                                                     : kDeclarationsNotAgreed;
}

uint64_t ObjectGate::LowestToken(const std::string& object) const {
  if (!record_.has_value()) return 0;
  uint64_t lowest = 0;
  for (const auto& [changed, floor] : record_->token_floors) {
    const std::string_view prefix = std::string_view(changed).substr(kPrefixMarker.size());
    if (IsDeclaredObject(object) ? object == changed : object.starts_with(prefix))
      lowest = std::max(lowest, floor + 1);
  }
  return lowest;
}

std::optional<Result> ObjectGate::Expiration(const Request& request) const {
  if (!request.id.IsNamedByClient() || !MayWrite(request) || IsOfKeyMove(request))
    return std::nullopt;
  Result expired{Outcome::kExpired, {}, EntryId(), {}};
  expired.token = LowestToken(request.object);
  if (request.id.token >= expired.token) return std::nullopt;
  expired.reason = "the request may be older than the last change of single_objects";
  return expired;
}

void ObjectGate::Correct(const Request& request, Result& result) const {
  if (request.commands.empty() || IsInternalObject(request.object)) return;
  if (const char* const why = FindRefusal(request)) {
    DECISION(request.object, "withholds the result of {}: {}", request, why);
    result = {MayWrite(request) ? Outcome::kUnknown : Outcome::kRefused, {}, EntryId(), why};
  } else if (DatabaseOfObject(request.object) == 0 && !record_->agreed.Uses(request.object) &&
             !IsOfKeyMove(request)) {
    // A write that was never acknowledged may have reached the object after the change. Scans and
    // backups must not show its key.
    model::WholeState empty;
    result.replies = {model::Evaluate(request.commands[0], empty).reply};
  }
}

void ObjectGate::Follow(const DeclarationRecord& record, uint64_t joins) {
  has_followed_ = true;
  if (joins >= joined_at_) record_ = record;
}

// The declarations can change without the consent of a node that is not a member. So a node that
// joins discards the declarations that it knows, and reads them again.
void ObjectGate::SetMember(bool is_member) {
  if (std::exchange(is_member_, is_member) || !is_member) return;
  record_.reset();
  joined_at_ = node_->CountJoin();
}

}  // namespace paxosstore
