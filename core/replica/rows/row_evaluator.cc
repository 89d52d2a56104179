#include "core/replica/rows/row_evaluator.h"

#include <algorithm>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/threshold.h"
#include "core/model/command_table.h"
#include "core/model/key_versions.h"
#include "core/model/reply.h"
#include "core/replica/requests/evaluator.h"
#include "core/replica/requests/writer.h"

namespace paxosstore {

namespace {

// These limits keep a bundle short enough to be sent in one piece, and its replies small.
constexpr auto kRowNameBytesMax = THRESHOLD(kRowNameBytes, size_t{1} << 10);
constexpr auto kRowValueBytesMax = THRESHOLD(kRowValueBytes, size_t{16} << 10);
constexpr auto kRowRepliesBytesMax = THRESHOLD(kRowReplyBytes, uint64_t{256} << 10);

uint64_t ValueBytesMax(const ShardOptions& options) {
  return std::min<uint64_t>(
      {kRowValueBytesMax.usual(), options.small_value_bytes_max, options.object_bytes_max});
}

}  // namespace

bool SuitsRow(const Request& request, const ShardOptions& options) {
  for (const model::Command& command : request.commands) {
    const model::CommandSpec& spec = *command.spec;
    if ((spec.flags & (model::kFlagRandom | model::kFlagWaits)) != 0) return false;
    if (spec.group != model::CommandGroup::kString && spec.group != model::CommandGroup::kGeneric)
      return false;
    // LCS takes quadratic time, and a row cannot evaluate it in slices.
    if (model::IsLookAt(command) || spec.name == "lcs") return false;
  }
  return request.unchanged.empty() && request.object.size() <= kRowNameBytesMax &&
         BytesOf(request) <= ValueBytesMax(options);
}

bool FitsBundle(std::string_view name, const ValueView& value, const ShardOptions& options) {
  return name.size() <= kRowNameBytesMax && value.encoded.size() <= ValueBytesMax(options);
}

void RowEvaluator::ReadClock(const ShardClock& clock) {
  model::ObjectState now;
  clock.Stamp(now);
  stamp_ms_ = now.stamp_ms;
  margin_ms_ = now.margin_ms;
}

RowEvaluator::Verdict RowEvaluator::Evaluate(ActiveRow& row, EntryId version,
                                             const ValueView& chosen) {
  const ShardOptions& options = core_->options;
  if (CROSSES(kBatchedCommands, row.queued.size() > options.batch_commands_max) ||
      chosen.payload.size() > ValueBytesMax(options))
    return Verdict::kGeneral;
  if (!model::DecodeObjectState(chosen.payload, &state_)) return Verdict::kGeneral;
  const bool writes = std::ranges::any_of(row.queued, &Op::writes);
  if (writes && !window_.Parse(chosen.window)) return Verdict::kGeneral;
  const int64_t stamp_before = std::exchange(state_.stamp_ms, stamp_ms_);
  state_.margin_ms = margin_ms_;
  if (writes) SetNextEntry(state_, version.Next().value(), core_->seam.store->data_format());

  Batch& batch = row.started;
  batch.replies.clear();
  batch.made = batch.remembered = 0;
  batch.window = writes && BUGGIFY(kSmallWindow) ? 1 : options.request_window;
  bool changed = false;
  bool fits = std::ranges::all_of(
      row.queued, [&](const OpPtr& op) { return Run(row, *op, version, &changed); });
  batch.entry = changed ? version.Next() : version;
  if (state_.stamp_ms == model::kNoTime) state_.stamp_ms = stamp_before;
  if (fits && changed) fits = MakeValue(row, chosen);
  if (!fits) {
    // The commands may have made something large.
    state_ = {};
    elements_ = ElementOverlay();
    return Verdict::kGeneral;
  }
  batch.ops.swap(row.queued);
  return changed ? Verdict::kWrite : Verdict::kRead;
}

// Returns true if the window proves that the request has not taken effect, and has room for it.
bool RowEvaluator::IsNew(Op& op, EntryId version, const Batch& batch) const {
  if (batch.remembered * 2 >= std::max(batch.window, 2u)) return false;
  RequestId& id = op.request.id;
  if (std::exchange(id.first, false)) id.since = version;
  const RequestWindow::ClientSlot* const slot = window_.FindClient(id.client);
  if (slot != nullptr && slot->sequence >= id.sequence) return false;
  if (window_.MayHaveForgotten(id.since, id.token)) return false;
  if (id.token != 0 && IsFromFuture(id.token, queue_->Token(), window_)) return false;
  id.since = std::max(id.since, version);
  return true;
}

// Runs one request, and sets `*changed` if it needs an entry. Returns false if it needs an Object.
bool RowEvaluator::Run(ActiveRow& row, Op& op, EntryId version, bool* changed) {
  Batch& batch = row.started;
  if (!op.suits_row || (IsTracked(op) && !IsNew(op, version, batch))) return false;
  if (ShardObserver* const observer = core_->seam.observer)
    observer->OnEvaluating(row.name, state_);
  auto& replies = batch.replies.emplace_back();
  const bool changes = Evaluator::RunCommands(op, state_, elements_, replies, &batch.made);
  DECISION(row.name, "evaluates {} on entry {} of the row to {} (changes the object: {})",
           op.request, version, replies, changes);
  for (const model::Reply& reply : replies) batch.made += BytesOf(reply);
  if (!elements_.status().ok() || elements_.changed() || batch.made > kRowRepliesBytesMax)
    return false;
  if (changes && !op.writes) return false;  // A read has found an expired key.
  *changed |= changes || IsTracked(op);
  if (!IsTracked(op)) return true;
  const RequestId& id = op.request.id;
  window_.RememberClient(
      {id.client, id.sequence, version.Next(), model::EncodeReplies(replies), id.token},
      batch.window);
  ++batch.remembered;
  return true;
}

// Encodes the state as the next value. Returns false if that does not fit a row.
bool RowEvaluator::MakeValue(ActiveRow& row, const ValueView& chosen) {
  if (state_.keys.size() > 1 || model::HasElements(state_)) return false;
  Batch& batch = row.started;
  if (!chosen.encoded.empty() && chosen.IsPlain()) window_.RememberProposal(chosen.id);
  window_.EvictLargeAnswers(batch.entry);
  window_.Encode(&value_.window);
  model::Encode(state_, &value_.payload);
  if (value_.payload.size() > ValueBytesMax(core_->options) ||
      StringBytes(value_) > kRowValueBytesMax)
    return false;
  const model::StoredKeys keys = CountKeys(state_);
  value_.live_keys = static_cast<uint32_t>(keys.count);
  value_.expiry = ExpiryOf(keys);
  batch.id = value_.id = {core_->seam.self, row.group->incarnation, ++core_->last_proposal};
  batch.bytes = value_.payload.size();
  encoded_.clear();
  EncodeValue(value_, encoded_);
  for (size_t i = 0; i < row.queued.size(); ++i) {
    row.queued[i]->proposed = true;
    row.queued[i]->proposed_at = core_->TimeOfTurn();
    if (ShardObserver* const observer = core_->seam.observer)
      observer->OnProposing(value_, row.queued[i]->request, batch.replies[i]);
  }
  return true;
}

ValueView RowEvaluator::value() const {
  return {encoded_,      value_.id,      value_.live_keys,       value_.expiry,
          value_.window, value_.payload, Value::Elements::kNone, {},
          EntryId()};
}

}  // namespace paxosstore
