#include "core/replica/membership/state_transfer.h"

#include <algorithm>
#include <memory>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/paxoslog/default_object.h"
#include "core/replica/objects/object_names.h"

namespace paxosstore {
namespace {

// The number of objects read in one batch, normally and while catching up with new keys. Client
// requests may have to wait behind a batch.
constexpr auto kTakenAtOnce = THRESHOLD(kTransferredObjects, size_t{8});
constexpr auto kHurriedAtOnce = THRESHOLD(kHurriedObjects, uint64_t{256});

}  // namespace

template <typename F>
auto StateTransfer::InThisRun(F work) {
  return [this, alive = core_->alive, run = run_, work = std::move(work)](auto... told) mutable {
    if (!*alive || core_->failed || run != run_) return;
    Turn turn(core_);
    work(std::move(told)...);
  };
}

void StateTransfer::Later(Duration delay, void (StateTransfer::*next)()) {
  core_->seam.executor->After(delay, InThisRun([this, next] { (this->*next)(); }));
}

void StateTransfer::Start() {
  Stop();
  page_ = {};
  taken_ = reading_ = hurry_for_ = 0;
  keys_ = UINT64_MAX;
  if (done()) return;
  due_ = {};
  const ConfigurationId last = MUTATE(kEarlierChangeNotTakenOver, members_->generations->taken_over,
                                      members_->configuration.id.Previous());
  for (const SlotGroup& group : members_->configuration.AllGroups()) {
    if (group.since > last && group.Has(core_->seam.self)) due_ = due_ | group.slots;
  }
  DECISION(kWholeNode,
           "starts the state transfer of configuration {} for slots {}, changed since {}; it last "
           "finished that of {}",
           members_->configuration.id, due_, last, members_->generations->taken_over);
  due_.empty() ? Finish() : List();
}

void StateTransfer::List() {
  // This replica's own list counts towards the majority, so it has to be complete.
  if (!members_->generations->knows_all)
    return Later(core_->options.resend_after, &StateTransfer::List);
  const ListQuery query{core_->NextRound(), page_.upto};
  const NodeId self = core_->seam.self;
  requests_->listing.Next(
      query, {{self, ListShared(*core_->seam.store, *members_, *objects_, self, query)}},
      InThisRun([this](ObjectPage page) {
        if (!page.refused.empty()) return List();
        if (page.live_keys > keys_ && !PLANTED_BUG(kTakeoverChasesNewKeys))
          hurry_for_ += page.live_keys - keys_;
        keys_ = page.live_keys;
        page_ = std::move(page);
        std::erase_if(page_.objects, [this](const std::string& name) {
          return !due_.Contains(SlotOfObject(name));
        });
        DECISION(kWholeNode,
                 "will transfer {} objects (last page: {}, keys: {}, unthrottled reads: {})",
                 page_.objects.size(), page_.finished, keys_, hurry_for_);
        ReadSome();
      }));
}

void StateTransfer::ReadSome() {
  if (page_.objects.empty()) {
    return page_.finished || PLANTED_BUG(kTakeoverEndsEarly) ? Finish() : List();
  }
  if (!core_->seam.store->HasRoom())
    return Later(core_->options.resend_after, &StateTransfer::ReadSome);
  const size_t at_once = kHurriedAtOnce.Cap(
      std::max<uint64_t>(hurry_for_, kTakenAtOnce.Cap(reading_ + page_.objects.size())));
  for (; reading_ < at_once && !page_.objects.empty(); ++reading_) {
    Object* object = objects_->Get(page_.objects.back());
    if (object == nullptr) return;
    page_.objects.pop_back();
    auto op = std::make_unique<Op>();
    op->takes_over = true;
    op->done = InThisRun([this, name = object->name](const Result& result) {
      OnRead(name, result.outcome == Outcome::kOk);
    });
    requests_->queue.Add(*object, std::move(op));
  }
  read_at_ = core_->Now();
  least_ =
      Seconds(1) * static_cast<int64_t>(reading_) / std::max(core_->options.inventory_rate, 1u);
  if (hurry_for_ < reading_) return;
  hurry_for_ -= reading_;
  least_.reset();
}

// The read may have been batched with a write of this replica. That is just as good: the earlier
// members never learn of the write's entry, so they have promised nothing after it.
void StateTransfer::OnRead(std::string name, bool read) {
  CHECK_GT(reading_, 0u);
  DECISION(name, "{} the object in its state transfer", read ? "has read" : "will retry");
  if (read) {
    ++taken_;
    Object* object = objects_->Find(name);
    if (object != nullptr && object->log().needs_mark()) objects_->writer.MarkChosen(*object);
    StoreHandle handle;
    objects_->rows.Mark(objects_->rows.Find(name, &handle));
    // The default object stands for the objects that the others have removed. An object that got
    // its record here after the listing may be one of them, at an older version.
    if (IsDefaultObject(name)) {
      VisitSlot(*core_->seam.store, SlotOfObject(name), [&](const EntryStore::Summary& s) {
        if (s.object != name) page_.objects.emplace_back(s.object);
      });
    }
  } else {
    page_.objects.push_back(std::move(name));
  }
  if (--reading_ > 0) return;
  core_->seam.store->Barrier(core_->IfDurable(InThisRun([this] { Rest(); })));
}

void StateTransfer::Rest() {
  const Duration took = core_->Now() - read_at_;
  Later(least_.has_value() ? *least_ - took : Duration(), &StateTransfer::ReadSome);
}

void StateTransfer::Finish() {
  CHECK_EQ(reading_, 0u);
  DECISION(kWholeNode, "has transferred {} objects (the listing was finished: {})", taken_,
           page_.finished);
  auto write_down = InThisRun([this] {
    DECISION(kWholeNode, "records the end of the state transfer of configuration {}",
             members_->configuration.id);
    members_->generations.EndStateTransfer(members_->configuration.id);
    members_->generations.Write(InThisRun([this] {
      SOMETIMES(kTakenOver);
      done_in_ = members_->configuration.id;
      ended_();
    }));
  });
  if (PLANTED_BUG(kTakeoverNotFlushed)) return write_down();
  core_->seam.engine->Flush(core_->IfDurable(std::move(write_down)));
}

}  // namespace paxosstore
