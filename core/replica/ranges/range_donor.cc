#include "core/replica/ranges/range_donor.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/ranges/object_versions.h"

namespace paxosstore {
namespace {

// A page ends once it names this many objects, or once this many bytes were read or this many
// objects were examined for it.
constexpr auto kObjectsPerPage = THRESHOLD(kRangePageObjects, uint32_t{256});
constexpr auto kBytesPerPage = THRESHOLD(kRangePageBytes, size_t{48} << 10);
constexpr auto kLooksPerPage = THRESHOLD(kRangePageLooks, size_t{2048});
// A page whose values are not in the page cache ends after this time, because its reads block.
constexpr Duration kBlockedPerPage = Milliseconds(1);
// The elements of a larger object are copied separately (core/replica/elements/copier.h).
constexpr auto kPagedElementBytesMax = THRESHOLD(kRangeElementBytes, uint64_t{16} << 10);
// No page is sent behind this many queued bytes, because votes would be delayed or dropped.
constexpr auto kBytesBeforePageMax = THRESHOLD(kRangeQueueBytes, uint64_t{4} << 20);
constexpr auto kQueriesPerPeerMax = THRESHOLD(kQueuedRangeQueries, uint32_t{16});

// Builds the reply to one query. It writes nothing and loads no Object.
class PageBuilder {
 public:
  using Summary = EntryStore::Summary;

  // Entries that became known as chosen after `chosen_by` are left out.
  PageBuilder(ShardCore* core, const Objects* objects, const RangeQuery& query,
              std::optional<Instant> chosen_by)
      : core_(*core), objects_(*objects), query_(query), chosen_by_(chosen_by) {
    for (const ObjectVersion& version : query.versions) listed_.emplace(version.object, &version);
  }

  RangeReply Build() {
    for (uint32_t index = 0; index < query_.ranges.size() && (index == 0 || !IsFull()); ++index)
      Cover(index);
    if (TRIGGER(store_.counts().defaults > 0, kRangeHidesRemoval)) AddInherited();
    Spend(kElementCopyCost, looks_ + listed_.size());
    Spend(kByteCost, bytes_);
    return std::move(reply_);
  }

  // The objects whose elements could not be read.
  std::vector<std::pair<std::string, absl::Status>> damaged;

 private:
  bool IsFull() const {
    const size_t named = reply_.entries.size() + reply_.unsettled.size();
    return named >= kObjectsPerPage || named >= query_.limit || bytes_ >= kBytesPerPage ||
           looks_ >= kLooksPerPage || is_late_;
  }

  void Cover(uint32_t index) {
    const auto& [places, fingerprint] = query_.ranges[index];
    reply_.end = places.end;
    if (fingerprint.has_value()) {
      const RangeSummary own = store_.SummaryOfRange(places);
      // A donor without any record in whole slots has nothing to offer there. The asker would list
      // all its objects in vain, and would not get to its other neighbours meanwhile.
      const bool are_slots = places.begin % kPlacesOfSlot == 0 && places.end % kPlacesOfSlot == 0;
      if (!query_.confirms && are_slots && own.objects == 0) return;
      if (!own.Matches({*fingerprint})) return reply_.differing.push_back(index);
    }
    const bool is_equal = fingerprint.has_value();
    std::optional<uint32_t> previous;
    const auto visit = [&](const Summary& stored) {
      const uint32_t place = PlaceOfObject(stored.object);
      if (place >= reply_.end) return false;
      // A page never ends between two objects of one place, because no query could resume there.
      if (previous.has_value() && place != previous && IsFull()) {
        reply_.end = std::max(*previous + 1, place - place % kPlacesOfSlot);
        return false;
      }
      previous = place;
      Examine(stored, is_equal);
      return true;
    };
    if (!is_equal) store_.VisitByPlace(places.begin, visit);
    if (!query_.confirms) return;
    if (is_equal) store_.VisitUnsettled(places, visit);
    // A record may be removed between two pages about its slot. So each page that covers only a
    // part of a slot also covers the default object, which then stands for that record.
    for (const uint32_t border : {places.begin, reply_.end}) {
      if (border % kPlacesOfSlot == 0) continue;
      if (const auto stored = SummaryOfDefault(store_, border / kPlacesOfSlot))
        Examine(*stored, is_equal && places.Contains(PlaceOfObject(stored->object)));
    }
  }

  bool IsUnsettled(const Summary& stored, EntryId version) const {
    const bool has_vote = TRIGGER(stored.voted && version == stored.chosen, kRangeHidesVote);
    const bool has_promise = TRIGGER(stored.pending && !stored.voted, kRangeHidesPromise);
    return query_.confirms && (has_vote || has_promise || stored.recovering);
  }

  // `is_equal` is true if a fingerprint has shown that the asker has the same newest value.
  void Examine(const Summary& stored, bool is_equal) {
    ++looks_;
    const EntryId version = KnownVersion(objects_, stored);
    if (IsUnsettled(stored, version)) reply_.unsettled.emplace_back(stored.object);
    if (is_equal) return;
    EntryId theirs;
    if (const auto listed = listed_.find(stored.object); listed != listed_.end()) {
      if (listed->second->vote != 0 && listed->second->vote == stored.fingerprint) return;
      theirs = listed->second->chosen;
    }
    if (version > theirs) AddEntry(stored.object, version, theirs);
  }

  // Covers the asker's records of objects that have the state of their default object here.
  void AddInherited() {
    for (const ObjectVersion& theirs : query_.versions) {
      const uint32_t place = PlaceOfObject(theirs.object);
      if (place >= reply_.end || store_.SummaryOf(theirs.object).has_value()) continue;
      const auto inherited = SummaryOfDefault(store_, place / kPlacesOfSlot);
      if (!inherited.has_value()) continue;
      const EntryId version = KnownVersion(objects_, *inherited);
      if (IsUnsettled(*inherited, version)) reply_.unsettled.push_back(theirs.object);
      if (version <= theirs.chosen) continue;
      SOMETIMES(kPageNamedRemovedRecord);
      reply_.entries.push_back({theirs.object, version});
    }
  }

  void AddEntry(std::string_view name, EntryId version, EntryId theirs) {
    StoreHandle handle;
    const Row row = objects_.rows.Find(name, &handle);
    const Object* const object = objects_.Peek(name);
    if (chosen_by_.has_value() &&
        (object != nullptr ? object->chosen_at() : objects_.rows.ChosenAt(row)) > chosen_by_)
      return;
    RangeReply::Entry& entry = reply_.entries.emplace_back();
    entry.object = name;
    entry.entry = version;
    // An entry of a default object needs a message that names all records of its slot.
    if (IsDefaultObject(name)) return;
    Spend(kElementReadCost);
    std::string value = ReadValue(row, object);
    bytes_ += name.size() + value.size();
    if (value.empty() || value.size() > core_.options.small_value_bytes_max) return;
    entry.value = std::move(value);
    // An asker that lacks only this entry can apply it to its own elements.
    ValueView view;
    if (row.stored.has_elements && version != theirs.Next() && ParseValue(entry.value, &view) &&
        view.elements == Value::Elements::kChanged)
      AddElements(entry);
  }

  // Returns the encoded value of the object's version. The result is empty if the record is
  // damaged, which the rules for single objects then repair, or if a loaded value is too large for
  // a page.
  std::string ReadValue(const Row& row, const Object* object) {
    ValuePtr value;
    if (object != nullptr) {
      value = object->log().chosen_value();
    } else if (row.stored.memory->cached()) {
      return std::string(row.stored.memory->value());
    } else if (HasLearned(row.stored)) {
      return {};
    } else if (const auto encoded = store_.TryReadChosen(row.name, row.handle)) {
      return std::string(*encoded);
    } else {
      value = store_.LoadEntry(row.name, row.stored.chosen).value_or(nullptr);
      is_late_ = core_.Now() - begun_ >= kBlockedPerPage;
    }
    std::string encoded;
    if (objects_.sender.IsLarge(value)) {
      bytes_ += StringBytes(*value);
    } else if (value != nullptr) {
      EncodeValue(*value, encoded);
    }
    return encoded;
  }

  void AddElements(RangeReply::Entry& entry) {
    if (core_.engine.Applied(entry.object) != entry.entry) return;
    const uint64_t bytes_max =
        std::min<uint64_t>(kPagedElementBytesMax, core_.options.copy_piece_bytes);
    auto image = core_.engine.ReadChanges(entry.object, EntryId(), {}, bytes_max);
    if (!image.ok()) return damaged.push_back({entry.object, image.status()});
    ElementBatch batch = {.clear = true, .ops = {}};
    for (auto& [name, value] : image->changes) {
      if (value.has_value())
        batch.ops.push_back({ElementOp::Kind::kPut, std::move(name), *std::move(value)});
    }
    const uint64_t bytes = BytesOf(batch);
    bytes_ += bytes;
    looks_ += batch.ops.size();
    Spend(kElementReadCost, batch.ops.size());
    if (!CROSSES(kRangeElementBytes, !image->finished || bytes > bytes_max))
      entry.elements = Encode(batch);
  }

  ShardCore& core_;
  EntryStore& store_ = *core_.seam.store;
  const Objects& objects_;
  const RangeQuery& query_;
  const std::optional<Instant> chosen_by_;
  std::map<std::string_view, const ObjectVersion*> listed_;
  RangeReply reply_;
  size_t bytes_ = 0, looks_ = 0;
  const Instant begun_ = core_.Now();
  bool is_late_ = false;
};

// Returns how long the messages of a write may still be on their way to another replica. The
// messages of a range copy wait in the task queues of both replicas many times, so long queues
// extend that time.
Duration TimeToSpread(const ShardOptions& options, Members& members) {
  Duration queued;
  for (const Group* group : members.groups.all())
    queued = std::max(queued, members.health.QueueDelay(*group));
  return queued > Duration() ? std::max(queued * 32, options.request_timeout * 2)
                             : std::min(options.anti_entropy_every, options.request_timeout) / 2;
}

}  // namespace

void RangeDonor::Receive(NodeId from, const RangeQuery& query) {
  if (queued_[from] >= kQueriesPerPeerMax) return;
  ++queued_[from];
  core_->repair.Run([this, from, query, among = members_->configuration.id] {
    --queued_[from];
    if (among == members_->configuration.id) Answer(from, query);
  });
}

void RangeDonor::Answer(NodeId to, const RangeQuery& query) {
  if (core_->seam.network->Underway(to) > kBytesBeforePageMax && !PLANTED_BUG(kAntiEntropyFloods))
    return DECISION(kWholeNode, "sends no page to node {}: the connection is full", to);
  std::optional<Instant> chosen_by;
  if (!query.confirms) chosen_by = core_->Now() - TimeToSpread(core_->options, *members_);
  PageBuilder builder(core_, objects_, query, chosen_by);
  RangeReply reply = builder.Build();
  reply.round = query.round;
  reply.knows_all = members_->generations->knows_all && !members_->generations.bootstrapping();
  reply.forced = is_forced_();
  if (!query.confirms && PLANTED_BUG(kAntiEntropySilent)) reply.entries.clear();
  DECISION_IF(!query.confirms && !reply.entries.empty(), kWholeNode,
              "finds in anti-entropy that node {} lacks {} entries", to, reply.entries.size());
  members_->Send(to, std::make_shared<const Message>(std::move(reply)));
  for (const auto& [name, status] : builder.damaged) {
    if (Object* object = core_->failed ? nullptr : objects_->Get(name))
      copier_->Replace(*object, status);
  }
}

}  // namespace paxosstore
