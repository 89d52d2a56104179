// The waiters phase of a run (end_phases.h). It takes one step at a time, and a write adds at most
// one element. So the reference model can say which blocked request is due after each step.
#include <algorithm>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/model/reference/reference.h"
#include "sim/store/run/background_times.h"
#include "sim/store/run/end_phases.h"

namespace paxosstore::sim {
namespace {

// The commands for one data type. K and L stand for its two keys in any order, and # for the number
// of the step. The timeout is % in seconds, and & in milliseconds.
struct QueueCommands {
  const char* add;
  const char* waits[3];
  const char* never_block[3];  // These are invalid, or read pending entries.
};
constexpr QueueCommands kQueueCommands[] = {
    {"rpush K #",
     {"blpop K %", "brpop K L %", "blmpop % 2 K L left"},
     {"blmpop % 1 K min", "blmpop % 1 K left count 0", "blpop K -1"}},
    {"lpush K #",
     {"brpop K %", "blmove K L:done left right %", "brpoplpush K L:done %"},
     {"blmove K L x left %", "blmove K L right x %", "brpoplpush K L x"}},
    {"zadd K # #",
     {"bzpopmin K %", "bzpopmax K L %", "bzmpop % 1 K min"},
     {"bzmpop % 1 K left", "bzmpop % 1 K max x", "bzpopmin K 2e9"}},
    {"xadd K # f v",
     {"xread block & streams K $", "xread block & streams K L $ #", "xread block & streams K #-1"},
     {"xread block & streams K >", "xread block & streams K L # x",
      "xread block & count x streams K #"}},
    {"xadd K # f v",
     {"xreadgroup group g c# block & streams K >", "xreadgroup group g c block & streams K L > >",
      "xread block & streams K $"},
     {"xreadgroup group g c block & streams K 0", "xreadgroup group none c block & streams K >",
      "xreadgroup group g c block & streams K:none >"}}};

class WaitersPhase {
 public:
  WaitersPhase(World& world, StoreInjector& injector) : world_(world), injector_(injector) {}

  void Run() {
    const ShardOptions& shard = *world_.options().shard;
    if (tally_.ExemptIf(std::min(shard.queue_per_object_max, shard.queue_total_max) < kQueueMin,
                        "the queues cannot hold the requests that one write wakes"))
      return;
    SetSteadyLatencies(world_, injector_, Microseconds(100));
    world_.RunFor(Milliseconds(500));
    for (const NodeId node : world_.HoldersOf(object_))
      is_exempt_ |= tally_.ExemptIf(!HasAllVotes(world_.replica(node, object_)), kRecentFault);
    for (; step_ <= kSteps && !is_exempt_; ++step_) Step();
    if (!is_exempt_ && !blocked_.empty()) AddDuringFault();
    while (!blocked_.empty()) CancelOldest();
    RestoreLatencies(world_, injector_);
  }

 private:
  static constexpr int kSteps = 32;
  static constexpr uint32_t kQueueMin = 16;
  static constexpr Duration kRest = Milliseconds(20), kTimeout = Milliseconds(100);
  // This bound is shorter than the periods of the polls that make up for lost messages.
  static constexpr Duration kWakeMax = Milliseconds(250);

  struct Sent {
    NodeId node;
    uint64_t number;
    std::string text;
    std::vector<std::string> words;  // the command for the model, with a fixed id in place of $
    std::optional<Result> result = {};
    bool has_blocked = false;
  };

  void Step() {
    const uint64_t drawn = random_.Below(16);
    const bool has_groups = std::string_view(commands_.waits[0]).starts_with("xreadgroup");
    if (has_groups && !state_.states[0].contains(tag_ + "a")) {
      for (const char* key : {"a", "b"}) Write("xgroup create " + tag_ + key + " g 0 mkstream");
    } else if (drawn == 0) {
      Write("set K x");
      Write(commands_.add);
      Block(/*times_out=*/true);
      Write("del K L");
    } else if (drawn == 1 && !blocked_.empty()) {
      CancelOldest();
    } else if (drawn < 2 + 2 * blocked_.size()) {
      Write(commands_.add);
    } else {
      Block(/*times_out=*/drawn == 15);
    }
  }

  void Block(bool times_out) {
    const Instant began = world_.now();
    const auto& choices = random_.Below(10) == 0 ? commands_.never_block : commands_.waits;
    const auto waiter = blocked_.emplace_back(Send(choices[random_.Below(3)], times_out));
    ServeDue();
    waiter->has_blocked = true;
    // Requests that block at the same version of the object have no defined order.
    if (!times_out) return Write("incr " + tag_ + "version");
    if (is_exempt_ || waiter->result.has_value()) return;
    world_.RunUntil([&] { return waiter->result.has_value(); }, kTimeout + kWakeMax);
    if (!waiter->result.has_value()) Fail(*waiter, "does not time out");
    if (world_.now() - began < kTimeout && !world_.clocks_were_wrong())
      Fail(*waiter, "times out early");
    Check(*waiter);
    blocked_.pop_back();
    world_.RunFor(kRest);
  }

  void Write(const std::string& text) {
    if (is_exempt_) return;
    const auto write = Send(text, /*times_out=*/false);
    world_.RunUntil([&] { return write->result.has_value(); }, RequestBoundOf(world_.options()));
    Check(*write);
    ServeDue();
  }

  // The node of the oldest waiter misses a write. The other waiters must not wait for that node,
  // and its own waiters must be served once it is back.
  void AddDuringFault() {
    while (blocked_.size() > 1 && random_.Below(2) == 0) CancelOldest();
    const NodeId node = absent_ = blocked_.front()->node;
    const bool pauses = random_.Below(3) == 0;
    has_had_fault_ = true;
    injector_.Inject(
        {.at = world_.now(), .kind = pauses ? faults::kPause : faults::kIsolate, .node = node});
    const std::string& text = blocked_.front()->text;
    Write(
        absl::StrReplaceAll(commands_.add, {{"K", text.substr(text.find(tag_), tag_.size() + 1)}}));
    world_.RunFor(kWakeMax);
    injector_.Inject({.at = world_.now(),
                      .kind = pauses ? faults::kResume : faults::kUnblock,
                      .node = pauses ? node : NodeId()});
    absent_ = NodeId();
    ServeDue();
  }

  // Waits for the answers that are due, and checks that there are no others.
  void ServeDue() {
    const auto is_answered = [](const auto& waiter) { return waiter->result.has_value(); };
    const auto is_due = [this](const auto& waiter) { return IsDue(*waiter); };
    while (!is_exempt_) {
      const auto due = std::ranges::find_if(blocked_, is_due);
      const Duration limit = due == blocked_.end() ? kRest : WakeLimit();
      world_.RunUntil([&] { return std::ranges::any_of(blocked_, is_answered); }, limit);
      const auto answered = std::ranges::find_if(blocked_, is_answered);
      if (answered == blocked_.end()) {
        if (due != blocked_.end()) Fail(**due, "is not served within " + ToString(limit));
        return;
      }
      const auto waiter = *answered;
      if (waiter->result->outcome == Outcome::kOk && !IsDue(*waiter)) Fail(*waiter, "ends early");
      const auto earlier_due = std::count_if(blocked_.begin(), answered, is_due);
      Check(*waiter);
      if (!is_exempt_ && JudgesOrder() &&
          std::count_if(blocked_.begin(), answered, is_due) < earlier_due)
        Fail(*waiter, "overtakes a request that has been blocked for longer");
      blocked_.erase(answered);
    }
  }

  Duration WakeLimit() {
    if (!has_had_fault_) return kWakeMax;
    return Seconds(2) + world_.options().shard->resend_after * 16 + BackgroundTimesOf(world_).copy;
  }

  // An element is left to a waiter at another node only for `resend_after`.
  bool JudgesOrder() {
    Tally& order = world_.judge().tally(kWaitersInOrderName + std::string(": order"));
    return !order.ExemptIf(has_had_fault_, kRecentFault) &&
           order.JudgedUnless(world_.options().shard->resend_after < kRest ||
                                  IS_LOWERED(kAnnouncedWaiters) || IS_LOWERED(kAnnouncedSources) ||
                                  IS_LOWERED(kAwaitedObjects),
                              "the limits of the notices between nodes are lowered");
  }

  bool IsDue(const Sent& waiter) const {
    return waiter.node != absent_ && KindOfReply(waiter) != model::Reply::Kind::kNullArray;
  }

  // Returns the kind of reply that the request would get now. For a blocked request, a key that
  // has become a string counts as missing.
  model::Reply::Kind KindOfReply(const Sent& sent) const {
    reference::Possibilities visible = state_;
    std::erase_if(visible.states[0], [&sent](const auto& key) {
      return sent.has_blocked && std::holds_alternative<std::string>(*key.second.value);
    });
    return reference::RightReplies(StepOf(sent), visible)[0].kind;
  }

  static reference::Step StepOf(const Sent& sent) {
    reference::Step step;
    step.commands.push_back({sent.words[0], std::span(sent.words).subspan(1)});
    return step;
  }

  // Checks the answer to a request, and applies the request to the model.
  void Check(const Sent& sent) {
    const bool has_failed = !sent.result.has_value() || sent.result->outcome != Outcome::kOk;
    if (has_failed && sent.has_blocked && !has_had_fault_) Fail(sent, "fails without a fault");
    is_exempt_ = !tally_.JudgedUnless(has_failed, "a request has failed");
    if (is_exempt_) return;
    reference::Step step = StepOf(sent);
    const bool must_fail = KindOfReply(sent) == model::Reply::Kind::kError;
    const model::Reply& reply = sent.result->replies.at(0);
    if (must_fail && reply.kind != model::Reply::Kind::kError) Fail(sent, "lacks an error");
    if (!must_fail && reply.text.starts_with("WRONGTYPE")) Fail(sent, "gets a type error");
    if (sent.has_blocked && must_fail) {
      if (!reply.text.starts_with("NOGROUP")) Fail(sent, "lacks NOGROUP");
      return;
    }
    step.replies = &sent.result->replies;
    if (reference::Apply(step, &state_) != reference::Fit::kFits) Fail(sent, "gets a wrong reply");
  }

  std::shared_ptr<Sent> Send(const std::string& pattern, bool times_out) {
    const bool swaps = random_.Below(2) == 0;
    const std::string text = absl::StrReplaceAll(pattern, {{"K", tag_ + (swaps ? "b" : "a")},
                                                           {"L", tag_ + (swaps ? "a" : "b")},
                                                           {"#", std::to_string(step_)},
                                                           {"%", times_out ? "0.1" : "0"},
                                                           {"&", times_out ? "100" : "0"}});
    const auto sent =
        std::make_shared<Sent>(Sent{DrawNode(), ++requests_, text, absl::StrSplit(text, ' ')});
    Request request;
    request.object = object_;
    request.waiter = sent->number;
    request.commands.push_back(std::get<model::Command>(model::ParseCommand(sent->words)));
    std::ranges::replace(sent->words, std::string("$"), std::to_string(step_));
    const Duration extra = MayWait(request) ? Seconds(600) : Duration();
    world_.HostOf(sent->node, object_)
        .Submit(
            std::move(request), [sent](Result result) { sent->result = std::move(result); }, extra);
    return sent;
  }

  NodeId DrawNode() {
    std::vector<NodeId> nodes = world_.nodes();
    const Configuration& members = world_.NewestOf(world_.placement().ShardOfObject(object_));
    std::erase_if(nodes, [&](NodeId node) {
      return node == absent_ || members.WasRemoved(node) || !world_.HostOf(node, object_).serves();
    });
    return nodes[random_.Below(nodes.size())];
  }

  void CancelOldest() {
    const Sent& waiter = *blocked_.front();
    if (Router* const router = world_.HostOf(waiter.node, object_).router())
      router->StopWaiting(object_, waiter.number, /*with_error=*/false);
    world_.RunUntil([&] { return waiter.result.has_value(); }, kWakeMax);
    world_.RunFor(kRest);
    if (!is_exempt_ && !has_had_fault_ && !waiter.result.has_value())
      Fail(waiter, "outlasts its cancellation");
    blocked_.pop_front();
  }

  void Fail(const Sent& sent, const std::string& what) {
    const std::string answer = !sent.result.has_value()       ? "none"
                               : sent.result->replies.empty() ? sent.result->reason
                                                              : ToString(sent.result->replies[0]);
    world_.Abort(kWaitersInOrderName, "`" + sent.text + "` at n" + ToString(sent.node) + " " +
                                          what + "\n  answer: " + answer +
                                          "\n  keys: " + reference::InWords(state_.states[0]));
  }

  World& world_;
  StoreInjector& injector_;
  Tally& tally_ = world_.judge().tally(kWaitersInOrderName);
  RandomStream random_{SubSeed(world_.seed(), "waiters phase"), nullptr};
  const std::string object_ = "waiters:" + std::to_string(random_.Below(100));
  const std::string tag_ = "{" + object_ + "}";
  const QueueCommands& commands_ = kQueueCommands[random_.Below(std::size(kQueueCommands))];
  reference::Possibilities state_;
  std::list<std::shared_ptr<Sent>> blocked_;  // in the order of arrival
  int step_ = 1;
  uint64_t requests_ = 0;
  NodeId absent_;  // the node that is paused or cut off, if any
  bool has_had_fault_ = false;
  bool is_exempt_ = false;  // True once the state of the object is unknown.
};

}  // namespace

void RunWaitersPhase(World& world, StoreInjector& injector) { WaitersPhase(world, injector).Run(); }

}  // namespace paxosstore::sim
