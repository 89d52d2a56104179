#include "core/forward/router.h"

#include <memory>
#include <variant>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/requests/requests.h"

namespace paxosstore {
namespace {

constexpr Duration kLookForEarlier = Milliseconds(1);

}  // namespace

Router::Router(Route route, Context context, const ShardOptions& options,
               ReplicaLifecycle::Hooks hooks)
    : context_(context),
      request_timeout_(options.request_timeout),
      stop_({route.self, context.clock, context.executor, context.network, hooks.audience,
             options.resend_after, options.request_timeout}),
      lifecycle_(std::move(route), context.executor, context.network, context.disk,
                 options.heartbeat_every, Following(std::move(hooks))),
      waiting_order_({&lifecycle_.route(), context.clock, context.network, options.resend_after}) {
  context_.network->SetHandler(
      [this](NodeId from, Frame frame) { Receive(from, std::move(frame)); });
}

Router::~Router() {
  *alive_ = false;
  context_.network->SetHandler(nullptr);
  context_.executor->Cancel(step_forward_);
}

ReplicaLifecycle::Hooks Router::Following(ReplicaLifecycle::Hooks hooks) {
  hooks.on_members = [this, first = std::move(hooks.on_members)](const Configuration& now) {
    first(now);
    if (forwarder_.has_value()) forwarder_->OnNewMembers();
    for (const SlotGroup& group : now.AllGroups()) {
      if (!group.Has(lifecycle_.route().self)) draining_slots_ = draining_slots_ - group.slots;
    }
  };
  return hooks;
}

Forwarder& Router::forwarder() {
  if (forwarder_.has_value()) return *forwarder_;
  return forwarder_.emplace(
      Forwarder::Context{&lifecycle_.route(), context_.clock, context_.executor, &of_forwarder_,
                         context_.random, [this] { return lifecycle_.member(); },
                         [this](NodeId node) { return stop_.IsStopping(node); }, &waiting_order_},
      request_timeout_);
}

bool Router::ServesHere(std::string_view object) const {
  const Shard* const member = lifecycle_.member();
  const Route& route = lifecycle_.route();
  if (member == nullptr || !route.members.Holds(route.self, object)) return false;
  if (!draining_slots_.empty() && draining_slots_.Contains(SlotOfObject(object))) return false;
  const Configuration& durable = member->configuration();
  return durable.id == route.members.id || durable.Holds(route.self, object);
}

bool Router::StaysHere(const Request& request) const {
  if (stop_.begun() && MayWait(request)) return false;  // the forwarder refuses it
  if (PLANTED_BUG(kMoveOvertakes)) return ServesHere(request.object);
  if (ServesHere(request.object))
    return !forwarder_.has_value() || !forwarder_->HasEarlier(request);
  return PLANTED_BUG(kPipelineKeepsReplica) && ReplicaHasEarlier(request);
}

bool Router::ReplicaHasEarlier(const Request& request) const {
  return lifecycle_.shard() != nullptr && lifecycle_.shard()->HasEarlier(request);
}

void Router::Submit(Request&& request, ResultFn&& done) {
  if (context_.on_submit != nullptr) context_.on_submit(request, &done);
  DECISION_IF(forwarder_.has_value() || !ServesHere(request.object), request.object,
              "{} {} (serves the object: {}, earlier requests at its replica: {}, forwarded: {})",
              StaysHere(request) ? "keeps" : "will forward", request, ServesHere(request.object),
              ReplicaHasEarlier(request),
              forwarder_.has_value() && forwarder_->HasEarlier(request));
  if (!StaysHere(request)) return Forward(std::move(request), std::move(done));
  if (!MayWait(request)) return lifecycle_.shard()->Submit(std::move(request), std::move(done));
  waiters_.insert(request.waiter);
  lifecycle_.shard()->Submit(
      Request(request), [this, request, done = std::move(done)](Result result) mutable {
        const bool is_wanted = !waiters_.extract(request.waiter).empty();
        const bool moves = result.outcome == Outcome::kRefused &&
                           (stop_.begun() || !ServesHere(request.object)) &&
                           !PLANTED_BUG(kWaitersLeftBehind);
        DECISION_IF(result.outcome == Outcome::kRefused, request.object,
                    "{} the refused waiter {} (serves the object: {})",
                    is_wanted && moves ? "forwards" : "ends", request, ServesHere(request.object));
        if (!is_wanted || !moves) return std::move(done)(std::move(result));
        if (result.resume_with != nullptr) request.commands[0] = *result.resume_with;
        Forward(std::move(request), std::move(done));
      });
}

// Forwards a request in order. It must not overtake earlier requests at the local replica. It must
// not join them either, or a pipeline that never pauses would keep the replica from giving its
// slots away.
void Router::Forward(Request request, ResultFn done) {
  if (!forwarder().HasEarlier(request) && ReplicaHasEarlier(request) &&
      !PLANTED_BUG(kMoveOvertakes)) {
    DECISION(request.object, "holds {} until its own replica has answered earlier requests",
             request);
    Request position;
    position.object = request.object;
    position.connection = request.connection;
    AwaitReplica(std::move(position), forwarder().Hold(request));
  }
  forwarder().Submit(std::move(request), std::move(done));
}

void Router::AwaitReplica(Request position, Work then) {
  if (!ReplicaHasEarlier(position)) return std::move(then)();
  context_.executor->After(kLookForEarlier, [this, alive = alive_, position = std::move(position),
                                             then = std::move(then)]() mutable {
    if (*alive) AwaitReplica(std::move(position), std::move(then));
  });
}

bool Router::StopWaiting(const std::string& object, uint64_t waiter, bool with_error) {
  if (waiters_.erase(waiter) > 0)
    return lifecycle_.shard() != nullptr &&
           lifecycle_.shard()->StopWaiting(object, waiter, with_error);
  return forwarder_.has_value() && forwarder_->StopWaiting(object, waiter, with_error);
}

void Router::ListObjects(const ListFrom& from, uint32_t limit, ObjectPageFn done) {
  if (lifecycle_.holder_of_all() == nullptr)
    return forwarder().ListObjects(from, limit, std::move(done));
  lifecycle_.member()->ListObjects(
      from, limit, [this, from, limit, done = std::move(done)](ObjectPage page) mutable {
        if (page.refused.empty() || lifecycle_.holder_of_all() != nullptr)
          return std::move(done)(std::move(page));
        ListObjects(from, limit, std::move(done));
      });
}

bool Router::DrainSlots(const SlotSet& slots) {
  const bool is_alone = lifecycle_.route().members.members.size() == 1;
  if (lifecycle_.member() == nullptr || is_alone || PLANTED_BUG(kLeavesWithOpenWrites)) {
    DECISION(kWholeNode, "gives up slots {} without draining (is a member: {}, alone: {})", slots,
             lifecycle_.member() != nullptr, is_alone);
    return true;
  }
  context_.executor->Cancel(step_forward_);
  step_forward_ = context_.executor->After(request_timeout_, [this] { draining_slots_ = {}; });
  draining_slots_ = slots.empty() ? SlotSet::All() : slots;
  DECISION(kWholeNode, "drains slots {}, and forwards their requests", draining_slots_);
  return lifecycle_.member()->DismissWaiters(draining_slots_);
}

void Router::BeginStop() {
  stop_.Begin();
  forwarder().DismissWaiters();
  if (lifecycle_.member() != nullptr) lifecycle_.member()->DismissWaiters(SlotSet::All());
}

void Router::Drain(Work drained) {
  if (lifecycle_.member() == nullptr) return stop_.AwaitQuiet(std::move(drained));
  lifecycle_.member()->Drain([this, alive = alive_, drained = std::move(drained)]() mutable {
    if (*alive) stop_.AwaitQuiet(std::move(drained));
  });
}

bool Router::Admits(NodeId from, const ForwardQuery& query) {
  if (!query.ticket.has_value()) return true;
  if (replays_.IsOfThisSession(*query.ticket)) return replays_.Admit(from, query.ticket->serial);
  // No process handles a query without a session, so it is safe to refuse. A query with another
  // session may have been handled before a restart, so its outcome is unknown.
  const Outcome outcome = query.ticket->session == 0 ? Outcome::kRefused : Outcome::kUnknown;
  ForwardReply reply{query.round, {outcome, {}, EntryId(), "the connection to its replica is new"}};
  reply.ticket = replays_.Issue(from);
  context_.network->Send(from, std::make_shared<const Message>(std::move(reply)));
  return false;
}

void Router::Receive(NodeId from, Frame frame) {
  const auto& body = static_cast<const Message&>(*frame).body;
  if (const auto* waiters = std::get_if<WaiterNotice>(&body))
    return waiting_order_.Receive(from, *waiters);
  stop_.Receive(from, static_cast<const Message&>(*frame));
  const auto* notice = std::get_if<MembersNotice>(&body);
  if (notice != nullptr && !lifecycle_.Receive(from, *notice)) return;
  const auto* query = std::get_if<ForwardQuery>(&body);
  if (query != nullptr && !Admits(from, *query)) return;
  if (query != nullptr && !query->fetch.has_value() &&
      (stop_.begun() || !ServesHere(query->request.object))) {
    const Route& route = lifecycle_.route();
    if (!route.members.Holds(route.self, query->request.object)) lifecycle_.Notify(from);
    const Result refusal{
        Outcome::kRefused, {}, EntryId(), stop_.begun() ? kShuttingDown : kGivenAway};
    DECISION(query->request.object, "answers {} of node {}: {}", query->request, from, refusal);
    return context_.network->Send(
        from, std::make_shared<const Message>(ForwardReply{query->round, refusal}));
  }
  if (of_forwarder_.handler != nullptr) of_forwarder_.handler(from, frame);
  if (lifecycle_.shard() != nullptr && !std::holds_alternative<ForwardReply>(body))
    of_replica_.handler(from, std::move(frame));
}

}  // namespace paxosstore
