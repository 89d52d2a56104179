#include "core/replica/repair/value_comparer.h"

#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

// The checksums of at most this many steps of the scrubber wait to be sent, or to be compared.
constexpr auto kStepsQueuedMax = THRESHOLD(kQueuedChecksums, size_t{8});
constexpr size_t kFindingsMax = 100;
constexpr Duration kReportedAtLeast = Seconds(60);

}  // namespace

EntryId ValueComparer::StoredVersion(const std::string& object) const {
  const auto summary = core_->seam.store->SummaryOf(object);
  return summary.has_value() ? summary->chosen : EntryId();
}

// The checksum covers the payload too, because two copies of a disk issue the same proposal ids.
std::optional<ValueComparer::Checksum> ValueComparer::Read(const std::string& object) const {
  const EntryId entry = StoredVersion(object);
  if (entry == EntryId()) return std::nullopt;
  const ValuePtr value = core_->seam.store->LoadEntry(object, entry).value_or(nullptr);
  if (value == nullptr) return std::nullopt;
  std::string identity;
  PutVarint(identity, value->id.proposer.value());
  PutVarint(identity, value->id.incarnation.value());
  PutVarint(identity, value->id.number);
  PutFixed32(identity, Crc32c(value->payload));
  return Checksum{object, entry, Crc32c(identity)};
}

void ValueComparer::Add(const std::string& object) {
  if (CROSSES(kQueuedChecksums, unsent_.size() >= kStepsQueuedMax * core_->options.scrub_objects))
    return;
  if (std::optional<Checksum> checksum = Read(object)) unsent_.push_back(*std::move(checksum));
}

void ValueComparer::Receive(NodeId from, const std::vector<Checksum>& checksums) {
  if (received_.size() >= kStepsQueuedMax * core_->options.scrub_objects) return;
  const bool was_idle = received_.empty();
  for (const Checksum& checksum : checksums) received_.emplace_back(from, checksum);
  if (was_idle) CompareNext();
}

void ValueComparer::CompareNext() {
  if (received_.empty()) return;
  core_->seam.executor->Post(core_->Guarded([this] {
    Compare(received_.front().first, received_.front().second);
    received_.pop_front();
    CompareNext();
  }));
}

void ValueComparer::Compare(NodeId peer, const Checksum& theirs) {
  if (StoredVersion(theirs.object) != theirs.entry) return;
  const std::optional<Checksum> ours = Read(theirs.object);
  if (!ours.has_value()) return;
  if (const auto found = findings_.find(theirs.object); found != findings_.end()) {
    if (found->second.peer == peer) found->second.agrees_now = ours == theirs;
    return;
  }
  if (ours == theirs || findings_.size() >= kFindingsMax) return;
  DECISION(theirs.object, "finds that node {} has a different value for entry {}", peer,
           theirs.entry);
  findings_[theirs.object] = {theirs.entry, peer, core_->Now()};
  UpdateStats();
}

void ValueComparer::DropResolved() {
  const auto is_resolved = [this](const auto& one) {
    const auto& [object, finding] = one;
    return core_->Now() - finding.at >= kReportedAtLeast &&
           (finding.agrees_now || StoredVersion(object) != finding.entry);
  };
  if (std::erase_if(findings_, is_resolved) > 0) UpdateStats();
}

void ValueComparer::UpdateStats() {
  core_->stats.objects_diverged = findings_.size();
  core_->stats.diverged.clear();
  for (const auto& [object, finding] : findings_)
    core_->stats.diverged.push_back({object, finding.entry, finding.peer});
}

}  // namespace paxosstore
