#include "core/replica/requests/requests.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/cost.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/cluster/object_gate.h"
#include "core/model/attached_messages.h"
#include "core/replica/objects/object_names.h"
#include "core/replica/requests/listed_types.h"

namespace paxosstore {
namespace {

// A node that has forwarded a request is told to keep waiting once the request is kReportAfter old,
// and then at intervals of kReportEvery.
constexpr Duration kReportAfter = Milliseconds(5);
constexpr Duration kReportEvery = Milliseconds(40);

// Whether the request may need more disk space. Deleting is always allowed, because it frees space.
bool MayGrow(const Request& request) {
  return std::any_of(request.commands.begin(), request.commands.end(),
                     [](const model::Command& command) { return command.MayGrow(); });
}

// Returns whether `holds` is true for any unanswered request for the object.
bool AnyUnanswered(const Object& object, absl::FunctionRef<bool(const Request&)> holds) {
  const auto is_one = [holds](const OpPtr& op) {
    return op->done != nullptr && holds(op->request);
  };
  const auto any = [&](const auto& ops) {
    return std::ranges::any_of(
        ops, [&](const OpPtr& op) { return is_one(op) || std::ranges::any_of(op->parts, is_one); });
  };
  return any(object.requests.queued) || any(object.requests.reading) ||
         (object.HasBatch() && any(object.requests.batch->ops));
}

// Whether a client waits for an answer about the object. Expiry and state transfer do not count:
// their requests have no commands, and continue for as long as the replica holds the object.
bool OwesAnswer(const Object& object) {
  return AnyUnanswered(object, [](const Request& request) { return !request.commands.empty(); });
}

bool HasMajority(const Network& network, const Members& members, std::string_view object) {
  const Group* const group = members.groups.Of(object);
  if (group == nullptr) return false;
  const ReplicaSet connected = group->Where(
      [&](ReplicaIndex i) { return i == group->self || network.Connected(group->nodes[i]); });
  return group->IsQuorum(connected & members.health.Voters(*group));
}

ObjectListing::Groups GroupsOf(const Members& members) {
  ObjectListing::Groups groups;
  for (const Group* group : members.groups.all()) groups.push_back(*group);
  return groups;
}

ObjectListing::Context ListingOf(ShardCore* core, Members* members) {
  return {core->seam.clock,
          core->seam.executor,
          GroupsOf(*members),
          [members](NodeId to, const ListQuery& query) {
            members->Send(to, std::make_shared<const Message>(query));
          },
          core->options.resend_after,
          core->options.request_timeout};
}

}  // namespace

Requests::Requests(ShardCore* core, Members* members, Objects* objects, Copier* copier,
                   std::function<void(Object&)> recover)
    : queue(core, &members->wall_clock),
      deadlines(core, &queue, &load_),
      expiry(core, members, objects, &queue),
      converter(core, std::bind_front(&Requests::Queue, this)),
      listing(ListingOf(core, members)),
      waiting(
          {core->seam.executor, core->seam.random,
           [this](Request request, ResultFn done) { Queue(std::move(request), std::move(done)); },
           [core](absl::FunctionRef<void()> work) {
             if (core->failed) return;
             Turn turn(core);
             work();
           },
           [core, members](const std::string& object) {
             return HasMajority(*core->seam.network, *members, object);
           },
           core->seam.waiting_order, /*polls=*/true}),
      changes(core, objects),
      fairness(core, members, objects),
      answers(core),
      core_(core),
      members_(members),
      objects_(objects),
      recover_(std::move(recover)),
      evaluator_(core, objects, &queue, &converter),
      delegation_(core, members, objects, &queue, &evaluator_),
      long_reads_(core, &members->wall_clock, objects, &queue),
      long_writes_(core, &members->wall_clock, objects, &queue, &fairness),
      dumps_(core, objects, copier, &queue),
      reader_(core, &members->wall_clock, objects, copier, &queue, &evaluator_, &long_reads_,
              &long_writes_, &dumps_),
      writer_(core, &members->wall_clock, objects, copier, &queue, &evaluator_, &reader_,
              &long_writes_, &fairness, &delegation_) {
  core->scheduler = this;
}

void Requests::ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) {
  if (!members_->generations->knows_all) {
    return core_->seam.executor->Post([done = std::move(done)]() mutable {
      std::move(done)(
          ObjectPage::Refused("this node does not know all objects yet; try another node"));
    });
  }
  ListQuery query = ObjectListing::QueryFor(core_->NextRound(), from, limit);
  const NodeId self = core_->seam.self;
  const EntryStore& store = *core_->seam.store;
  ObjectListing::Own own{self, ListShared(store, *members_, *objects_, self, query)};
  if (const auto* first = std::get_if<FromPlace>(&from); first != nullptr && first->with_types) {
    const Places range{first->place, *own.reply.next_place};
    if (const std::optional<uint64_t> fingerprint = FingerprintForReads(store, *members_, range)) {
      query.end_place = range.end;
      query.fingerprint = *fingerprint;
      own.types = ReadListedTypes(*objects_, members_->wall_clock, own.reply.objects);
      // As for any read, the gate is asked at the beginning and at the end.
      ClearRefusedTypes(core_->seam.gate, own.reply.objects, own.types);
      done = [core = core_, alive = core_->alive, then = std::move(done)](ObjectPage page) mutable {
        if (*alive) {
          ClearRefusedTypes(core->seam.gate, page.objects, page.types);
        } else {
          std::ranges::fill(page.types, std::string_view());
        }
        std::move(then)(std::move(page));
      };
    }
  }
  listing.Next(std::move(query), std::move(own), std::move(done));
}

bool Requests::IsReading(NodeId from, const ForwardQuery& query) {
  const LongReads::State state = long_reads_.StateOf(query.request.forward_id);
  if (state == LongReads::State::kBegun) {
    SOMETIMES(kToldAtWork);
    core_->seam.network->Send(
        from, std::make_shared<const Message>(ForwardReply{query.round, {}, /*at_work=*/true}));
  }
  if (state != LongReads::State::kUnknown) return true;
  // A node that was told to keep waiting for a read polls by repeating it. The copy must not be
  // queued behind the original.
  if (query.round % kAttemptsMax == 0 || MayWrite(query.request)) return false;
  const Object* const object = objects_->Peek(query.request.object);
  return object != nullptr &&
         object->requests.progress_at > core_->Now() - core_->options.request_timeout &&
         AnyUnanswered(*object, [&](const Request& earlier) {
           return earlier.forwarder == from && earlier.forward_id == query.request.forward_id;
         });
}

void Requests::Submit(Request&& request, ResultFn&& done) {
  if (request.id.IsNamedByClient() && !PLANTED_BUG(kLateFirstAttemptActs)) request.id.first = false;
  // During an upgrade, no messages are attached to a reply that is remembered for retries. The
  // retry might reach an older node, which would send the attachment to the client as part of the
  // reply.
  if (request.id.IsNamedByClient() &&
      core_->seam.store->data_format() < model::kDataFormatOfAttachedMessages) {
    for (model::Command& command : request.commands) command.submission = 0;
  }
  if (MayWait(request)) return waiting.Start(std::move(request), std::move(done));
  Queue(std::move(request), std::move(done));
}

void Requests::Queue(Request&& request, ResultFn&& done) {
  const auto refuse = [&](const char* why) {
    DECISION(request.object, "refuses {}, with {} requests open: {}", request, queue.size(), why);
    queue.RefuseLater(std::move(done), why);
  };
  const Group* const group = members_->groups.Of(request.object);
  if (group == nullptr) return refuse(kGivenAway);
  bool may_use_row = core_->row_path != nullptr;
  if (const ObjectGate* const gate = core_->seam.gate) {
    // Only the general path asks the gate again when it evaluates a request.
    if (gate->MustRecheck(request)) may_use_row = false;
    if (const char* const why = gate->Refusal(request)) return refuse(why);
    if (std::optional<Result> expired = gate->Expiration(request)) {
      return core_->seam.executor->Post(
          [done = std::move(done), result = *std::move(expired)]() mutable {
            std::move(done)(std::move(result));
          });
    }
  }
  if (const char* const why = load_.Refusal(request)) return refuse(why);
  if (deadlines.Hangs(*group) && MayWrite(request))
    return refuse("too many writes are waiting for a quorum");
  if (MayGrow(request) && !PLANTED_BUG(kFullDiskIgnored)) {
    const bool here = !core_->seam.store->HasRoom();
    if (here) SOMETIMES(kRefusedForFullDisk);
    if (here) return refuse("the disk of this node is full");
    if (members_->health.TooFewHaveRoom(*group)) {
      SOMETIMES(kRefusedForOthersRoom);
      return refuse("the disks of too many nodes are full");
    }
  }
  if (request.id.token != 0 && core_->seam.store->data_format() < kDataFormatOfTokens) {
    return refuse("tokens need data format 13; upgrade and connect all nodes");
  }
  if (may_use_row && core_->row_path->Admit(*group, request, done)) return;
  Turn turn(core_);
  Object* object = objects_->Get(request.object);
  if (object == nullptr) return refuse("this shard has stopped");
  const size_t leaked = MUTATE(kRefusedKeepsItsPlace, 0, core_->stats.refused);
  const bool full = CROSSES(kQueuedForObject, object->requests.queued.size() + leaked >=
                                                  core_->options.queue_per_object_max);
  if (full || BUGGIFY(kRefuseEarly)) {
    SOMETIMES(kRefusedForOverload);
    return refuse("too many requests are waiting for this object");
  }
  DECISION_IF(core_->seam.store->ShortOfRoom(), request.object,
              "admits {} while it is short of disk space (may need more: {})", request,
              MayGrow(request));
  queue.Add(*object, queue.NewOp(request, done));
}

bool Requests::HasEarlier(const Request& request) const {
  const Object* object = objects_->Peek(request.object);
  if (object == nullptr || request.connection == 0) return false;
  return AnyUnanswered(*object, [&request](const Request& earlier) {
    return earlier.connection == request.connection;
  });
}

void Requests::OnActivity(Object& object) {
  objects_->Touch(object);
  deadlines.Update(object);
}

void Requests::OnProgress(Object& object) {
  const Instant now = object.requests.progress_at = core_->Now();
  for (const OpPtr& op : object.requests.queued) {
    if (op->request.forwarder == NodeId()) continue;
    const Instant arrived = op->deadline - core_->options.request_timeout;
    if (now < (op->reported_at > arrived ? op->reported_at + kReportEvery : arrived + kReportAfter))
      continue;
    op->reported_at = now;
    const ForwardReply report{op->request.forward_id * kAttemptsMax, {}, /*at_work=*/true};
    core_->seam.network->Send(op->request.forwarder, std::make_shared<const Message>(report));
  }
}

void Requests::RescheduleAll() {
  for (Object& object : deadlines.active()) queue.Reschedule(object);
}

void Requests::Advance(Object& object) {
  const DecisionScope scope(object.name);
  if (!object.log().recovering()) {
    const CostMeter meter;
    Serve(object);
    queue.AddCost(meter.spent());
  } else if (object.HasQueued()) {
    DECISION(object.name, "lets {} requests wait until it has recovered its votes",
             object.requests.queued.size());
    recover_(object);
  }
  OnActivity(object);
}

// Answers the object's reads if a quorum has confirmed them. Then, if no read or proposal is in
// progress, starts its next queued requests.
void Requests::Serve(Object& object) {
  if (object.protocol.reading()) reader_.Check(object);
  if (core_->failed || object.protocol.reading() || object.HasBatch()) return;
  // The object is served again when the copy of its elements ends.
  if (object.AwaitsCopy()) {
    if (!delegation_.StartDuringCopy(object))
      return DECISION(object.name, "lets its requests wait for a copy of the elements");
    for (const OpPtr& op : object.requests.queued) {
      long_reads_.OnLaterRead(op->request);
      for (const OpPtr& part : op->parts) long_reads_.OnLaterRead(part->request);
    }
    return;
  }
  if (object.requests.queued.empty()) return;
  if (object.IsEvaluating() || object.IsApplying()) return;
  // Reads that have just been postponed wait for the task that is scheduled for them.
  const bool confirmed = object.requests.queued.front()->confirmed;
  if (queue.MustYield() || (confirmed && object.requests.scheduled))
    return queue.Reschedule(object);
  if (confirmed) return reader_.Resume(object);
  if (delegation_.IsOpen(object)) return delegation_.RefuseDelegated(object);
  if (core_->backlog.HoldsBackWrites() && std::ranges::any_of(object.requests.queued, &Op::writes))
    return DECISION(object.name,
                    "lets its writes wait for the disk, which has a backlog of {} bytes",
                    core_->backlog.bytes());
  writer_.StartNext(object);
}

void Requests::OnChosen(Object& object) {
  const bool won = object.HasBatch() && writer_.Settle(object);
  const bool delegates = !core_->failed && (object.IsContended() || delegation_.IsOpen(object)) &&
                         delegation_.OnChosen(object);
  if (!core_->failed) fairness.OnChosen(object, won || delegates);
  if (object.decoded.entry != object.log().chosen()) object.ForgetDecoded();
  if (!core_->failed) evaluator_.KeepQueueCurrent(object);
  if (IsAwaited(object.name))
    ReportChanges(object.name, object.log().chosen(), object.log().chosen_value().get());
}

void Requests::WakeWaiters(std::string_view object, EntryId version) {
  if (IsAwaited(object))
    ReportChanges(object, version, /*value=*/nullptr);  // A row has no elements.
}

void Requests::ReportChanges(std::string_view object, EntryId version, const Value* value) {
  const ChangedKeys keys = KeysChangedBy(value);
  waiting.OnChosen(object, EntryId(version.value() - 1), version, keys);
  changes.OnChosen(object, version, keys);
}

void Requests::TakeOver(Object& object, Batch started, const Value* proposed,
                        std::vector<OpPtr> queued) {
  DECISION(object.name, "takes over {} started and {} queued requests from the row",
           started.ops.size(), queued.size());
  if (PLANTED_BUG(kPromotionReversesQueue)) std::ranges::reverse(queued);
  queue.PutBack(object, std::move(queued));
  // The proposal of a skip value has no requests.
  if (object.log().attempting() && !started.ops.empty() &&
      !PLANTED_BUG(kPromotedItemProposedAgain)) {
    object.requests.batch = std::move(started);
    if (!evaluator_.DecodeProposed(object, *proposed)) return;
  } else if (object.protocol.reading()) {
    object.requests.reading = std::move(started.ops);
  } else {
    queue.PutBack(object, std::move(started.ops));
  }
  // The object's log may have advanced while these writes were waiting. They are checked for
  // duplicates now, because the object remembers only recent request ids, and may have forgotten
  // the relevant ones by the time the writes run.
  if (!object.HasBatch()) evaluator_.KeepQueueCurrent(object);
  if (core_->failed) return;
  OnActivity(object);
  if (object.HasQueued()) queue.Reschedule(object);
}

void Requests::RefuseAll(const char* why) {
  listing.RefuseAll(why);
  waiting.RefuseAll(why);
  long_reads_.RefuseAll(why);
  dumps_.RefuseAll(why);
  answers.DropAll();
  objects_->ForEach([&](Object& object) { Refuse(object, why); });
  queue.ForgetAll();
}

void Requests::Regroup() {
  listing.Regroup(GroupsOf(*members_), core_->seam.self);
  if (members_->configuration.groups.empty()) return;
  listing.RefuseAll(kGivenAway);  // other nodes hold the remaining objects
  const auto is_gone = [this](std::string_view name) {
    return members_->groups.Of(name) == nullptr;
  };
  waiting.Refuse(kGivenAway, is_gone);
  objects_->ForEach([&](Object& object) {
    if (is_gone(object.name)) Refuse(object, kGivenAway);
  });
}

bool Requests::Vacate(const SlotSet& slots) {
  const auto goes = [&slots](std::string_view name) { return slots.Contains(SlotOfObject(name)); };
  if (!waiting.Dismiss(kGivenAway, goes)) return false;
  // A replica that keeps no slot drops its long reads, and the answers that wait to be fetched.
  const bool keeps_some =
      std::ranges::any_of(members_->configuration.AllGroups(), [&](const SlotGroup& group) {
        return group.Has(core_->seam.self) && !(group.slots - slots).empty();
      });
  if (!keeps_some && !(long_reads_.empty() && dumps_.idle() && answers.empty())) return false;
  return std::ranges::none_of(deadlines.active(), [&goes](const Object& object) {
    return goes(object.name) && OwesAnswer(object);
  });
}

void Requests::Refuse(Object& object, const char* why) {
  delegation_.Close(object.name);
  const auto refuse = [this, why](OpPtr& op, Outcome outcome) {
    queue.Refuse(std::move(op), outcome, why);
  };
  for (OpPtr& op : std::exchange(object.requests.queued, {})) refuse(op, Outcome::kRefused);
  for (OpPtr& op : std::exchange(object.requests.reading, {})) refuse(op, Outcome::kRefused);
  object.protocol.AbandonRead();
  if (object.HasBatch()) {
    SOMETIMES(kStoreFailedUnderProposal);
    const Outcome outcome = MUTATE(kFailureTakenForRefusal, Outcome::kUnknown, Outcome::kRefused);
    DECISION(object.name, "ends the requests proposed for entry {} as {}: {}",
             object.requests.batch->entry, outcome, why);
    for (OpPtr& op : object.requests.batch->ops) refuse(op, outcome);
    object.requests.batch.reset();
  }
  Unlink<ActiveTag>(object);
}

}  // namespace paxosstore
