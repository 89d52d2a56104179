#include "sim/store/oracles/request_log.h"

#include <algorithm>
#include <set>

#include "core/model/command_table.h"
#include "core/model/reply.h"
#include "core/paxoslog/request_window.h"
#include "sim/store/model/history/sequential.h"

namespace paxosstore::sim {
namespace {

bool AreSameCommands(const std::vector<model::Command>& a, const std::vector<model::Command>& b) {
  return std::ranges::equal(a, b, [](const model::Command& one, const model::Command& other) {
    return one.spec == other.spec && one.args == other.args;
  });
}

// A replica may merge the requests of several clients into one. This function splits the commands
// of `merged` into consecutive parts, each the longest for which `place` finds an operation.
void PlaceParts(const auto& merged, const auto& place) {
  constexpr ptrdiff_t kLongestPart = 8;
  auto part = merged;
  const ptrdiff_t size = std::ssize(merged.replies);
  for (ptrdiff_t from = 0, to = 0; from < size; from = std::max(to, from + 1)) {
    for (to = std::min(size, from + kLongestPart); to > from; --to) {
      part.commands.assign(merged.commands.begin() + from, merged.commands.begin() + to);
      part.replies.assign(merged.replies.begin() + from, merged.replies.begin() + to);
      if (place(part)) break;
    }
  }
}

}  // namespace

RequestLog::RequestLog(const std::vector<std::string>& objects) : objects_(objects.size()) {
  for (uint32_t i = 0; i < objects.size(); ++i) numbers_.emplace(objects[i], i);
}

RequestLog::Object* RequestLog::Find(std::string_view name) {
  const auto found = numbers_.find(absl::string_view(name.data(), name.size()));
  return found == numbers_.end() ? nullptr : &objects_[found->second];
}

void RequestLog::OnEvaluating(std::string_view name, const model::ObjectState& state, Instant now) {
  Object* const object = Find(name);
  if (object == nullptr) return;
  std::vector<Evaluation>& all = object->evaluations;
  const int64_t upto = state.expired_upto_ms();
  const int64_t ever = all.empty() ? upto : std::max(upto, all.back().expired_ever_ms);
  all.push_back({now, state.stamp_ms, upto, ever});
}

void RequestLog::OnProposing(const Value& value, const Request& request,
                             const std::vector<model::Reply>& replies, Instant now) {
  Object* const object = Find(request.object);
  if (object == nullptr) return;
  Proposed& proposed = object->undecided[value.id].emplace_back(
      Proposed{now, request.id, request.commands, replies});
  // Clients send EXISTS before they clear an object, and record both as one DEL of these keys.
  if (replies.size() == 2 && request.commands[1].spec == model::ClearObject("").spec) {
    proposed.commands = {{model::FindCommand("del"), request.commands[0].args}};
    proposed.replies.pop_back();
  }
}

void RequestLog::OnChosen(std::string_view name, EntryId entry, const Value& value) {
  Object* const object = Find(name);
  if (object == nullptr || object->chosen.contains(entry)) return;
  std::vector<Proposed>& requests = object->chosen[entry];
  if (auto proposal = object->undecided.extract(value.id); !proposal.empty()) {
    requests = std::move(proposal.mapped());
    return;
  }
  // A guest (a node simulated in its own process) does not report its proposals. But the value
  // holds the replies to the requests that have client ids.
  const absl::StatusOr<RequestWindow> window = RequestWindow::Decode(value.window);
  if (!window.ok()) return;
  for (const RequestWindow::ClientSlot& slot : window->clients()) {
    if (slot.entry != entry) continue;
    auto replies = model::DecodeReplies(slot.answer);
    const RequestId id{slot.client, slot.sequence, EntryId()};
    if (replies.ok() && id.IsNamedByClient()) requests.push_back({{}, id, {}, *std::move(replies)});
  }
}

// Returns true if `operation` can be the `request` that was chosen at `entry`. Operations without
// ids and with equal commands are indistinguishable, and either one may be matched.
bool RequestLog::CanBe(const Operation& operation, const Proposed& request, EntryId entry) {
  const bool named = request.id.IsNamedByClient();
  const bool same =
      request.commands.empty() || AreSameCommands(operation.commands, request.commands);
  if (!named && (!same || operation.effect_entry != EntryId())) return false;
  // An equal read that began after the proposal may have been answered at the same version.
  if (!named && operation.started_at > request.at) return false;
  if (operation.fate == Fate::kOk) {
    return operation.version == entry && (!same || operation.replies == request.replies);
  }
  if (operation.fate == Fate::kNotDone || !same || !MayWrite(operation)) return false;
  // The oracle "exactly once" has marked the requests that their entry remembers. An entry may
  // forget a request at once, for example if its answer is large.
  if (named && operation.effect_entry != EntryId()) return operation.effect_entry == entry;
  // A blocking request may find nothing in one attempt, and take an element in a later one.
  return !request.replies.empty() && request.replies != std::vector{model::Reply::NullArray()};
}

void RequestLog::AddHints(History* history) const {
  for (uint32_t number = 0; number < objects_.size(); ++number) {
    std::vector<Operation>& operations = history->of(number);
    std::multimap<EntryId, Operation*> answered;
    std::vector<Operation*> unanswered;
    for (Operation& operation : operations) {
      if (operation.fate == Fate::kOk) answered.emplace(operation.version, &operation);
      if (operation.fate == Fate::kUnknown) unanswered.push_back(&operation);
    }
    const auto find = [&](const Proposed& request, EntryId entry) -> Operation* {
      if (request.id.IsNamedByClient()) {
        const auto handle = history->Find(request.id.client, request.id.sequence);
        Operation* const named =
            handle.has_value() && handle->object == number ? &operations[handle->index] : nullptr;
        return named != nullptr && CanBe(*named, request, entry) ? named : nullptr;
      }
      for (auto [one, end] = answered.equal_range(entry); one != end; ++one) {
        if (CanBe(*one->second, request, entry)) return one->second;
      }
      // Prefer the latest unanswered operation, because its times fit the request.
      for (auto one = unanswered.rbegin(); one != unanswered.rend(); ++one) {
        if (CanBe(**one, request, entry)) return *one;
      }
      return nullptr;
    };
    for (const auto& [entry, requests] : objects_[number].chosen) {
      std::set<std::pair<ClientId, uint64_t>> names;
      uint32_t position = 0;
      const auto place = [&, at = entry](const Proposed& request) {
        Operation* const operation = find(request, at);
        if (operation == nullptr) return false;
        // A transaction that was aborted has no replies, and no effect.
        operation->effect_entry = request.replies.empty() ? EntryId() : at;
        operation->effect_position = position++;
        if (operation->fate == Fate::kUnknown) operation->logged_replies = request.replies;
        return true;
      };
      for (const Proposed& request : requests) {
        // An entry may hold a retried request twice, and only the first copy takes effect. The
        // second copy is skipped, or it could be matched with another operation that has equal
        // commands.
        const RequestId& id = request.id;
        if (id.client != ClientId(0) && !names.emplace(id.client, id.sequence).second) continue;
        if (!place(request) && id.client.value() >= RequestId::kByReplica)
          PlaceParts(request, place);
      }
    }
  }
}

// Returns the range of times used by all evaluations between the operation's start and its end. One
// of them has evaluated the operation.
reference::TimeBounds RequestLog::BoundsOf(const Operation& operation, const Object& object) {
  const std::vector<Evaluation>& all = object.evaluations;
  const auto begin = std::ranges::lower_bound(all, operation.started_at, {}, &Evaluation::at);
  const auto end = operation.fate == Fate::kOk
                       ? std::ranges::upper_bound(all, operation.ended_at, {}, &Evaluation::at)
                       : all.end();
  if (begin >= end) return {};
  reference::TimeBounds bounds{.now_min = reference::kFarMs,
                               .now_max = -reference::kFarMs,
                               .expired_min = reference::kFarMs,
                               .expired_max = std::prev(end)->expired_ever_ms,
                               .may_be_unknown = false};
  for (auto one = begin; one != end; ++one) {
    bounds.expired_min = std::min(bounds.expired_min, one->expired_upto_ms);
    if (one->now_ms == model::kNoTime) {
      bounds.may_be_unknown = true;
    } else {
      bounds.now_min = std::min(bounds.now_min, one->now_ms);
      bounds.now_max = std::max(bounds.now_max, one->now_ms);
    }
  }
  if (bounds.now_min > bounds.now_max) bounds.now_min = bounds.now_max = model::kNoTime;
  return bounds;
}

void RequestLog::AddTimes(History* history) const {
  for (uint32_t number = 0; number < objects_.size(); ++number) {
    std::vector<Operation>& operations = history->of(number);
    if (std::ranges::none_of(operations, UsesTime)) continue;
    for (Operation& operation : operations) operation.time = BoundsOf(operation, objects_[number]);
  }
}

}  // namespace paxosstore::sim
