#include "core/replica/requests/open_dumps.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/slices.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/model/keyspace.h"
#include "core/model/number.h"
#include "core/model/object_dump.h"

namespace paxosstore {
namespace {

constexpr auto kOpenDumpsMax = THRESHOLD(kOpenDumps, size_t{8});
// A dump is closed after this time without a request, because its snapshot holds disk space.
constexpr auto kDumpIdleMax = THRESHOLD(kDumpIdle, Seconds(60));
constexpr char kDumpIsNotOpen[] = "this node does not have the snapshot of the dump";

}  // namespace

// One version of an object, and the task that dumps it. The task stores each page in `*page`.
struct OpenDumps::Snapshot {
  Snapshot(const ShardCore& core, const Object& object, std::optional<model::Reply>* page)
      : state(object.decoded.state),
        view(HasElements(object.log().chosen_value()) ? core.engine.Snapshot(object.name)
                                                      : nullptr),
        elements(view.get()),
        task([this, page] {
          model::Keyspace keys(state, elements);
          *page = model::DumpInPages(keys, [page](model::Reply full) {
            *page = std::move(full);
            return EndSlice();
          });
        }) {
    elements.SetPace(core.options.read_elements_max);
  }

  model::ObjectState state;
  const std::unique_ptr<ElementView> view;
  ElementOverlay elements;
  SlicedTask task;
};

struct OpenDumps::Dump {
  // Returns whether `wanted` identifies the page after the current one.
  bool IsFollowedBy(uint64_t wanted) const {
    if (!page.has_value() || snapshot == nullptr) return false;
    uint64_t next = checksum;
    for (size_t i = 2; i < page->items.size(); ++i)
      next = model::ExtendChecksum(next, page->items[i].text);
    return next == wanted;
  }

  std::string backup, object;
  EntryId version;
  uint64_t damaged_before = 0;  // ShardStats::damaged_elements when the snapshot was taken.
  uint64_t checksum = 0;        // The checksum of the batches before the current page.
  // The current page, once it is complete. It is kept, because its reply may get lost.
  std::optional<model::Reply> page;
  std::vector<OpPtr> waiting;
  TimerId idle_timer = {};
  std::unique_ptr<Snapshot> snapshot;  // The snapshot is released when the last page is complete.
};

void OpenDumps::Serve(const Object& object, OpPtr op) {
  CHECK(model::IsDumpPage(op->request.commands.back()));
  const auto& args = op->request.commands.back().args;
  const std::string& backup = args[1];
  const auto checksum = static_cast<uint64_t>(model::ParseInt64(args[2]).value_or(0));
  const auto found = std::ranges::find(dumps_, backup, &Dump::backup);
  DumpPtr dump = found == dumps_.end() ? nullptr : *found;
  const bool is_open = dump != nullptr && dump->object == object.name;
  if (is_open && dump->IsFollowedBy(checksum)) {
    SOMETIMES_IF(dump->version != object.log().chosen(), kDumpedObjectChanged);
    BeginPage(dump, checksum);
  } else if (!is_open || dump->checksum != checksum) {
    if (checksum != 0) return queue_->Refuse(std::move(op), Outcome::kRefused, kDumpIsNotOpen);
    if (dump != nullptr) Close(dump, kDumpIsNotOpen);
    dump = Open(object, backup);
  }
  std::erase(dumps_, dump);
  dumps_.push_back(dump);
  core_->seam.executor->Cancel(dump->idle_timer);
  dump->waiting.push_back(std::move(op));
  if (dump->page.has_value()) AnswerAll(dump);
}

OpenDumps::DumpPtr OpenDumps::Open(const Object& object, const std::string& backup) {
  CHECK(object.decoded.entry == object.log().chosen() && !object.decoded.changed);
  if (dumps_.size() >= kOpenDumpsMax) Close(dumps_.front(), "too many backups are running");
  DECISION(object.name, "opens a dump on a snapshot of entry {}", object.log().chosen());
  auto dump = std::make_shared<Dump>();
  dump->backup = backup;
  dump->object = object.name;
  dump->version = object.log().chosen();
  dump->damaged_before = core_->stats.damaged_elements;
  dump->snapshot = std::make_unique<Snapshot>(*core_, object, &dump->page);
  BeginPage(dump, 0);
  return dump;
}

void OpenDumps::BeginPage(const DumpPtr& dump, uint64_t checksum) {
  dump->checksum = checksum;
  dump->page.reset();
  slices_.Add(
      [this, weak = std::weak_ptr(dump)] { return !weak.expired() && RunSlice(weak.lock()); });
}

bool OpenDumps::RunSlice(const DumpPtr& dump) {
  const bool has_more = dump->snapshot->task.RunSlice();
  if (!dump->snapshot->elements.status().ok()) {
    OnUnreadable(dump);
    return false;
  }
  if (!has_more) dump->snapshot.reset();
  if (!dump->page.has_value()) return true;
  AnswerAll(dump);
  return false;
}

void OpenDumps::OnUnreadable(const DumpPtr& dump) {
  const absl::Status status = dump->snapshot->elements.status();
  Close(dump, "this node cannot read the object: " + std::string(status.message()));
  if (!absl::IsDataLoss(status) || core_->stats.damaged_elements != dump->damaged_before) return;
  // Damage in the snapshot says nothing about a later version. If that is damaged too, other reads
  // will find it, and the backup continues at another replica.
  const Object* const held = objects_->Peek(dump->object);
  if (held == nullptr || held->log().chosen() != dump->version) return;
  if (Object* const object = objects_->Get(dump->object)) copier_->Replace(*object, status);
}

void OpenDumps::AnswerAll(const DumpPtr& dump) {
  for (OpPtr& op : std::exchange(dump->waiting, {})) {
    std::vector<model::Reply> replies(op->request.commands.size(), model::Reply::Ok());
    replies.back() = *dump->page;
    queue_->Finish(std::move(op), Result{Outcome::kOk, std::move(replies), dump->version, {}});
  }
  dump->idle_timer = core_->seam.executor->After(kDumpIdleMax.value(),
                                                 core_->Guarded([this, weak = std::weak_ptr(dump)] {
                                                   if (CROSSES(kDumpIdle, !weak.expired()))
                                                     Close(weak.lock(), kDumpIsNotOpen);
                                                 }));
}

void OpenDumps::Close(DumpPtr dump, const std::string& reason) {
  std::erase(dumps_, dump);
  core_->seam.executor->Cancel(dump->idle_timer);
  dump->snapshot.reset();
  for (OpPtr& op : std::exchange(dump->waiting, {}))
    queue_->Refuse(std::move(op), Outcome::kRefused, reason);
}

void OpenDumps::RefuseAll(const std::string& reason) {
  while (!dumps_.empty()) Close(dumps_.back(), reason);
}

bool OpenDumps::idle() const {
  return std::ranges::all_of(dumps_, [](const DumpPtr& dump) { return dump->waiting.empty(); });
}

void OpenDumps::CheckInvariants() const {
  for (const DumpPtr& dump : dumps_) CHECK(dump->page.has_value() == dump->waiting.empty());
  CHECK(idle() || !slices_.empty());
}

}  // namespace paxosstore
