#include "core/replica/ranges/range_copy.h"

#include <algorithm>
#include <variant>

#include "core/base/check.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/ranges/object_versions.h"

namespace paxosstore {
namespace {

// A range that differs is listed if it has at most this many records here. Otherwise it is split
// into at most kPartsOfRangeMax parts.
constexpr auto kListedRecordsMax = THRESHOLD(kRangeListedRecords, uint32_t{32});
constexpr auto kPartsOfRangeMax = THRESHOLD(kRangeParts, uint32_t{16});
// A query ends once it has this many ranges and versions, or once this many records were examined
// for it.
constexpr auto kItemsPerQuery = THRESHOLD(kRangeQueryItems, size_t{256});
constexpr auto kLooksPerQuery = THRESHOLD(kRangeQueryLooks, size_t{2048});
// Examining this many local records costs about as much as exchanging one version or entry.
constexpr size_t kExaminedPerItem = 16;

bool IsWithinOneSlot(Places places) {
  return places.begin / kPlacesOfSlot == (places.end - 1) / kPlacesOfSlot;
}

}  // namespace

RangeCopy::RangeCopy(RangeCopies* copies, NodeId donor, SlotSet slots, Purpose purpose)
    : copies_(copies),
      core_(copies->core_),
      donor_(donor),
      purpose_(purpose),
      left_(std::move(slots)) {
  for (const Slots range : left_.ranges()) open_.push_back({PlacesOf(range)});
}

RangeCopy::~RangeCopy() {
  *alive_ = false;
  copies_->waiting_.erase({donor_, round_});
}

template <typename F>
auto RangeCopy::WhileAlive(F work) {
  return [alive = alive_, work = std::move(work)] {
    if (*alive) work();
  };
}

void RangeCopy::Next(uint32_t limit, ProgressFn then) {
  CHECK(!finished() && !busy());
  then_ = std::move(then);
  const auto ask = WhileAlive([this, limit] { Ask(std::max(limit, 1u)); });
  if (!copies_->writer.IsAheadOfDisk()) return core_->repair.Run(ask);
  core_->seam.store->Barrier(core_->IfDurable([core = core_, ask] { core->repair.Run(ask); }));
}

// A query is repeated with the same id, so that a late reply to an earlier transmission still
// counts. Otherwise a donor that is always slower than the timeout would never get a page through.
void RangeCopy::Ask(uint32_t limit) {
  const Duration least = copies_->members_->health.ResendTimeout(donor_) * 2;
  if (query_ == nullptr) {
    round_ = core_->NextRound();
    timeout_ = least;
    // An older binary can only list the names of its objects.
    query_ = core_->seam.store->data_format() >= kDataFormatOfRangeCopies
                 ? std::make_shared<const Message>(MakeQuery(limit))
                 : std::make_shared<const Message>(
                       ListQuery{round_, {}, limit, false, open_.front().places.begin});
  } else {
    SOMETIMES(kRangeQueryRepeated);
    timeout_ = std::max(least, std::min(timeout_ * 2, core_->options.request_timeout / 2));
  }
  copies_->waiting_[{donor_, round_}] = this;
  timer_ = core_->seam.executor->After(timeout_, core_->Guarded(WhileAlive([this] {
    DECISION(kWholeNode, "has had no page from node {} for {}", donor_, timeout_);
    timer_ = TimerId();
    Report({});
  })));
  copies_->members_->Send(donor_, query_);
}

RangeQuery RangeCopy::MakeQuery(uint32_t limit) {
  RangeQuery query;
  query.round = round_;
  query.limit = limit;
  query.confirms = purpose_ == Purpose::kConfirm;
  size_t looks = examined_ = 0;
  const auto has_room = [&] {
    return query.ranges.size() < std::min(open_.size(), width_) && looks < kLooksPerQuery &&
           query.ranges.size() + query.versions.size() < kItemsPerQuery;
  };
  while (query.ranges.empty() || has_room()) {
    const auto [places, differs] = open_[query.ranges.size()];
    const RangeSummary own = core_->seam.store->SummaryOfRange(places);
    if (places.end - places.begin < kPlacesOfSlot) looks += own.objects;
    const bool lists = differs || own.unknown > 0 || own.objects == 0;
    const size_t unsettled = query.confirms ? own.votes + own.promises + own.recovering : 0;
    const bool is_large = lists ? own.objects > kListedRecordsMax : unsettled > kLooksPerQuery;
    if (is_large && places.end - places.begin > 1) {
      Split(query.ranges.size(), own.objects);
      continue;
    }
    looks += unsettled;
    examined_ += unsettled;
    query.ranges.push_back({places, lists ? std::nullopt : std::optional(own.fingerprint)});
    AddVersions(query);
  }
  Spend(kElementCopyCost, looks + query.ranges.size() + query.versions.size());
  return query;
}

// Replaces an open range by its parts. They end at the borders of slots if possible, because the
// fingerprints of whole slots are known without a scan.
void RangeCopy::Split(size_t index, uint32_t objects) {
  const Places whole = open_[index].places;
  const uint32_t unit = IsWithinOneSlot(whole) ? 1 : kPlacesOfSlot;
  const uint32_t first = whole.begin / unit, units = (whole.end - 1) / unit - first + 1;
  const uint32_t count = std::min(units, kPartsOfRangeMax.Cap(objects / kListedRecordsMax * 2 + 2));
  std::vector<Open> parts;
  for (uint32_t i = 0; i < count; ++i) {
    parts.push_back({{std::max(whole.begin, (first + units * i / count) * unit),
                      std::min(whole.end, (first + units * (i + 1) / count) * unit)}});
  }
  open_.insert(open_.erase(open_.begin() + static_cast<ptrdiff_t>(index)), parts.begin(),
               parts.end());
}

// Adds the versions that the donor needs for the last range of `query`.
void RangeCopy::AddVersions(RangeQuery& query) {
  const EntryStore& store = *core_->seam.store;
  const RangeQuery::Range& range = query.ranges.back();
  if (!range.fingerprint.has_value()) {
    store.VisitByPlace(range.places.begin, [&](const EntryStore::Summary& stored) {
      if (PlaceOfObject(stored.object) >= range.places.end) return false;
      query.versions.push_back(DescribeVersion(*copies_->objects_, stored));
      return true;
    });
  }
  if (!query.confirms) return;
  // Fingerprints omit records without a value. So even in a matching range, the donor may have no
  // record of such an object, and may inherit a newer state for it from the default object.
  store.VisitUnsettled(range.places, [this](const EntryStore::Summary& stored) {
    if (stored.chosen == EntryId() && !stored.voted) AddException(stored.object);
    return true;
  });
  for (const uint32_t border : {range.places.begin, range.places.end}) {
    if (border % kPlacesOfSlot == 0) continue;
    if (const auto stored = SummaryOfDefault(store, border / kPlacesOfSlot))
      query.versions.push_back(DescribeVersion(*copies_->objects_, *stored));
  }
}

void RangeCopy::Receive(const RangeReply& reply) {
  const auto* const query = std::get_if<RangeQuery>(&query_->body);
  if (query == nullptr || reply.end <= query->ranges.front().places.begin ||
      reply.end > query->ranges.back().places.end)
    return;
  const std::shared_ptr<bool> alive = alive_;
  const PageWriter::Written written = copies_->writer.Write(reply.entries);
  if (!*alive || core_->failed) return;
  for (const std::string& name : written.lacking) AddException(name);
  for (const std::string& name : reply.unsettled) AddException(name);
  std::vector<Open> differing;
  for (const uint32_t index : reply.differing) {
    if (index < query->ranges.size() && open_[index].places.end <= reply.end)
      differing.push_back({open_[index].places, /*differs=*/true});
  }
  SOMETIMES_IF(!differing.empty(), kRangeDiffered);
  const size_t covered = CloseBefore(reply.end);
  open_.insert(open_.begin(), differing.begin(), differing.end());
  width_ = covered < query->ranges.size() ? covered + 1 : SIZE_MAX;
  if (!reply.knows_all) doubted_end_ = std::max(doubted_end_, reply.end);
  Progress progress;
  progress.forced = reply.forced;
  progress.copied = written.copied;
  progress.items = static_cast<uint32_t>(query->ranges.size() + query->versions.size() +
                                         reply.entries.size() + examined_ / kExaminedPerItem);
  Complete(std::move(progress));
}

// A ListReply has no versions, so each object of either replica is an exception.
void RangeCopy::Receive(const ListReply& reply) {
  const auto* const query = std::get_if<ListQuery>(&query_->body);
  if (query == nullptr || reply.next_place <= query->from_place) return;
  SOMETIMES(kRangeCopiedByNames);
  uint32_t end = *reply.next_place;
  size_t looks = 0;
  core_->seam.store->VisitByPlace(*query->from_place, [&](const EntryStore::Summary& stored) {
    const uint32_t place = PlaceOfObject(stored.object);
    if (place >= end) return false;
    if (++looks >= kLooksPerQuery) end = place + 1;
    AddException(stored.object);
    return true;
  });
  for (const std::string& name : reply.objects) AddException(name);
  CloseBefore(end);
  Progress progress;
  progress.items = static_cast<uint32_t>(reply.objects.size());
  Complete(std::move(progress));
}

void RangeCopy::AddException(std::string_view object) {
  const uint32_t slot = SlotOfObject(object);
  if (left_.Contains(slot)) exceptions_.emplace(slot, object);
}

// Removes the places before `end` from the open ranges. Returns how many ranges are gone.
size_t RangeCopy::CloseBefore(uint32_t end) {
  size_t closed = 0;
  for (; !open_.empty() && open_.front().places.end <= end; ++closed) open_.pop_front();
  if (!open_.empty()) open_.front().places.begin = std::max(open_.front().places.begin, end);
  return closed;
}

// Ends an answered exchange, and reports the slots before the first open range.
void RangeCopy::Complete(Progress progress) {
  query_ = nullptr;
  core_->seam.executor->Cancel(std::exchange(timer_, TimerId()));
  progress.answered = true;
  progress.knows_all = doubted_end_ <= PlacesOf(left_.ranges().front()).begin;
  const uint32_t open = open_.empty() ? kSlots : open_.front().places.begin / kPlacesOfSlot;
  if (open > 0) progress.done = left_ & Slots{0, open - 1};
  left_ = left_ - progress.done;
  while (!exceptions_.empty() && exceptions_.begin()->first < open)
    progress.exceptions.push_back(
        std::move(exceptions_.extract(exceptions_.begin()).value().second));
  DECISION_IF(
      purpose_ == Purpose::kConfirm || progress.copied + progress.exceptions.size() > 0, kWholeNode,
      "copies {} entries from node {} (knows all objects: {}), and has compared slots {} "
      "with {} exceptions",
      progress.copied, donor_, progress.knows_all, progress.done, progress.exceptions.size());
  Report(std::move(progress));
}

void RangeCopy::Report(Progress progress) {
  copies_->waiting_.erase({donor_, round_});
  std::exchange(then_, nullptr)(std::move(progress));
}

}  // namespace paxosstore
