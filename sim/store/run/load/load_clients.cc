#include "sim/store/run/load/load_clients.h"

#include <utility>

#include "sim/store/oracles/fault_free.h"
#include "sim/store/run/load/load_phase.h"

namespace paxosstore::sim {
namespace {

// A request that a node has kept for longer than this counts as admitted.
constexpr Duration kAdmittedAfter = Seconds(1);
// Every request must end within this time, even if progress extends its deadline.
constexpr Duration kLongestExtension = Seconds(60);

}  // namespace

void LoadClients::Send(NodeId node, const std::string& object, Words words, ReplyFn on_reply) {
  std::string name = words[0] + " of " + object + " at n" + ToString(node);
  Request request;
  request.object = object;
  request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
  ++open_;
  ++open_by_node_[node];
  ResultFn done = [this, node, name = std::move(name), on_reply = std::move(on_reply),
                   began = world_.now()](const Result& result) {
    --open_;
    --open_by_node_[node];
    JudgeResult(name, world_.now() - began, result);
    if (result.outcome != Outcome::kOk) return;
    ++served_;
    if (on_reply != nullptr) on_reply(result.replies.at(0));
  };
  ReplicaHost& host = world_.HostOf(node, object);
  world_.queue().Schedule(world_.now(), host.actor(), EventKind::kClient,
                          [&host, request = std::move(request), done = std::move(done)]() mutable {
                            host.Submit(std::move(request), std::move(done), kLongestExtension);
                          });
}

void LoadClients::JudgeResult(const std::string& request, Duration took, const Result& result) {
  paxsim::Tally& tally = world_.judge().tally(kNoStarvationName);
  const bool is_shed = may_refuse_ && result.outcome == Outcome::kRefused && took <= kAdmittedAfter;
  if (!Judges(tally, is_shed ? "the request was not admitted" : exemption_)) return;
  if (result.outcome == Outcome::kOk && result.replies.at(0).kind != model::Reply::Kind::kError)
    return;
  world_.judge().Fail(kNoStarvationName,
                      request + " fails after " + ToString(took) + ": " + ToString(result));
}

void LoadClients::Drain() {
  if (!world_.RunUntil([this] { return open_ == 0; }, kLongestExtension))
    world_.Abort(kNoStarvationName, std::to_string(open_) + " requests do not end");
}

}  // namespace paxosstore::sim
