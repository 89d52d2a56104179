#include "core/replica/requests/delegated_requests.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/model/command_table.h"

namespace paxosstore {
namespace {

// A round takes no further request once it has this many commands or bytes.
constexpr auto kDelegatedCommandsMax = THRESHOLD(kDelegatedCommands, size_t{256});
constexpr auto kDelegatedBytesMax = THRESHOLD(kDelegatedBytes, uint64_t{256} << 10);
// A pipeline that needs more rounds than this is faster if its own replica proposes it.
constexpr auto kPipelineRoundsMax = THRESHOLD(kDelegatedRounds, size_t{8});
constexpr uint8_t kFailedDelegationsMax = 4;

bool CanBeDelegated(const Op& op, bool with_reads = false) {
  return (op.writes || (with_reads && !MayWrite(op.request))) && !op.request.commands.empty() &&
         op.too_large == Op::TooLarge::kNo && op.pieces == Op::Pieces::kIfLong &&
         op.failed_delegations < kFailedDelegationsMax;
}

bool LacksId(const Op& op) { return op.request.id.client == ClientId(0) && MayWrite(op.request); }

// Returns whether the request has the same effect and replies as a part of a larger one.
bool CanBeMerged(const Op& op) {
  const Request& request = op.request;
  if (request.commands.empty() || !request.unchanged.empty() || request.restores ||
      std::ranges::any_of(request.commands, model::IsLookAt) ||
      std::ranges::any_of(request.commands, model::IsAboutWholeObject)) {
    return false;
  }
  if (MayWrite(request)) return LacksId(op) && CanBeDelegated(op);
  return !op.writes && op.pieces == Op::Pieces::kIfLong && request.commands.size() == 1 &&
         (request.commands[0].spec->flags & model::kFlagFast) != 0;
}

void AddConnections(const Op& op, std::set<uint64_t>& connections) {
  if (op.request.connection != 0) connections.insert(op.request.connection);
  for (const OpPtr& part : op.parts) AddConnections(*part, connections);
}

}  // namespace

bool DelegatedRequests::Suit(const Object& object) {
  const auto& queued = object.requests.queued;
  const auto first = std::ranges::find_if(queued, &Op::writes);
  if (first == queued.end() || !CanBeDelegated(**first)) return false;
  const uint64_t connection = (*first)->request.connection;
  if (connection == 0) return true;
  size_t rounds = 0;
  bool is_merging = false;
  for (auto op = first; op != queued.end(); ++op) {
    if ((*op)->request.connection != connection) continue;
    const bool merges = CanBeMerged(**op);
    if ((*op)->writes && !(merges && is_merging) && ++rounds > kPipelineRoundsMax) return false;
    is_merging = merges && (is_merging || (*op)->writes);
  }
  return true;
}

void DelegatedRequests::CountFailure(Op& op, bool is_final) {
  ++op.failed_delegations;
  if (is_final) op.failed_delegations = kFailedDelegationsMax;
}

std::vector<Op*> DelegatedRequests::Select(Object& object, EntryId known) {
  auto& queued = object.requests.queued;
  std::vector<Op*> ops;
  Op* merged = nullptr;
  // These are the connections with an earlier request inside `merged`, and with one outside it.
  std::set<uint64_t> inside, outside;
  size_t commands = 0;
  uint64_t bytes = 0;
  for (OpPtr& op : queued) {
    if (!ops.empty() && (commands >= kDelegatedCommandsMax || bytes >= kDelegatedBytesMax)) break;
    // The owner would forget the first requests of a larger round before it had served the last.
    if (ops.size() > core_->options.request_window) break;
    const auto follows = [&op](const std::set<uint64_t>& connections) {
      const auto has = [&](const OpPtr& one) {
        return connections.contains(one->request.connection);
      };
      return has(op) || std::ranges::any_of(op->parts, has);
    };
    const bool is_free = !follows(outside) || PLANTED_BUG(kDelegatedOutOfOrder);
    const bool merges = is_free && CanBeMerged(*op) && (op->writes || follows(inside));
    const bool goes =
        merges || (is_free && !follows(inside) && CanBeDelegated(*op, object.AwaitsCopy()));
    AddConnections(*op, merges ? inside : outside);
    if (!goes) continue;
    op->evaluation.reset();
    op->slices = Op::Slices::kNo;
    op->confirmed = false;
    const std::vector<model::Command>& own = op->request.commands;
    commands += own.size();
    bytes += BytesOf(op->request);
    if (merges && merged != nullptr) {
      SOMETIMES(kDelegatedWritesMerged);
      merged->request.commands.insert(merged->request.commands.end(), own.begin(), own.end());
      merged->parts.push_back(std::move(op));
      continue;
    }
    if (LacksId(*op)) op = Wrap(std::move(op));
    if (merges) merged = op.get();
    ops.push_back(op.get());
  }
  queued.erase(std::remove(queued.begin(), queued.end(), nullptr), queued.end());
  AssignIds(object, ops, known);
  return ops;
}

// Returns a merged request whose only part so far is `first`.
OpPtr DelegatedRequests::Wrap(OpPtr first) {
  auto op = std::make_unique<Op>();
  queue_->Open(*op, core_->Now());
  static_cast<OpState&>(*op) = *first;
  op->merged = true;
  op->request = first->request;
  op->done = [](const Result&) {};  // RequestQueue::Answer answers the parts.
  op->parts.push_back(std::move(first));
  return op;
}

// Client ids are reused, so that a replica's requests do not push others out of the window. A late
// copy of an earlier request then has a lower sequence number, and is rejected.
void DelegatedRequests::AssignIds(const Object& object, const std::vector<Op*>& ops,
                                  EntryId known) {
  if (first_client_ == 0)
    first_client_ = core_->seam.random->Next(Draw::kClient) >> 2 | RequestId::kByReplica;
  std::set<ClientId> in_use;
  for (const OpPtr& op : object.requests.queued) {
    if (op->merged) in_use.insert(op->request.id.client);
  }
  uint64_t client = first_client_;
  for (Op* op : ops) {
    RequestId& id = op->request.id;
    CHECK(!id.first || !op->writes);  // A write may have several attempts from now on.
    if (!LacksId(*op)) continue;
    while (in_use.contains(ClientId(client))) ++client;
    last_sequence_ += 2;  // Writer::ProposeCancellation uses the odd numbers.
    id = {ClientId(client++), last_sequence_, known};
  }
}

void DelegatedRequests::Restore(Object& object, size_t index) {
  auto& queued = object.requests.queued;
  queued[index]->in_doubt = false;
  if (!queued[index]->merged) return;
  OpPtr merged = std::move(queued[index]);
  for (const OpPtr& part : merged->parts) {
    part->failed_delegations = merged->failed_delegations;
    part->deadline = std::max(part->deadline, merged->deadline);
  }
  queued.insert(queued.erase(queued.begin() + index),
                std::make_move_iterator(merged->parts.begin()),
                std::make_move_iterator(merged->parts.end()));
  // Deadlines must ascend along the queue, but merging may have moved the parts ahead of older
  // requests of other connections.
  for (size_t i = index + 1; i < queued.size(); ++i)
    queued[i]->deadline = std::max(queued[i]->deadline, queued[i - 1]->deadline);
  merged->done = nullptr;
  queue_->Finish(std::move(merged), {});
}

}  // namespace paxosstore
