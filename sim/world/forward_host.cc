#include "sim/world/forward_host.h"

#include <utility>

#include "core/forward/forwarder.h"

namespace paxosstore::sim {

// Destroyed from the last member to the first.
struct ForwardHost::Process {
  explicit Process(ForwardHost* host)
      : executor(host->context_.queue, host->actor_, host->clock_),
        network(host->context_.network->Attach(host->node_, host->shard_, host->actor_)),
        requests(host->context_.judge, host->node_, host->context_.RequestBound()),
        answers(host->context_.no_gap, host->node_, host->shard_),
        forwarder({host->node_, host->shard_, host->context_.placement,
                   const_cast<SimClock*>(host->clock_), &executor, network.get(), &host->random_},
                  host->context_.options->shard.request_timeout) {}

  SimExecutor executor;
  std::unique_ptr<SimNetwork> network;
  RequestsEnd requests;
  Answers answers;
  Forwarder forwarder;
};

ForwardHost::ForwardHost(HostContext context, NodeId node, ShardId shard, const SimClock* clock)
    : context_(std::move(context)),
      node_(node),
      shard_(shard),
      clock_(clock),
      actor_(context_.queue->AddActor("n" + ToString(node) + "/passes on s" + ToString(shard))),
      random_(context_.decisions, context_.queue, actor_) {}

ForwardHost::~ForwardHost() = default;

void ForwardHost::Start() { process_ = std::make_unique<Process>(this); }

void ForwardHost::End() {
  context_.queue->Kill(actor_);
  process_.reset();
}

void ForwardHost::Pause() {
  if (!serves()) return;
  paused_at_ = context_.queue->now();
  context_.queue->Pause(actor_);
}

void ForwardHost::Resume() {
  if (!context_.queue->paused(actor_)) return;
  context_.queue->Resume(actor_);
  process_->requests.Paused(context_.queue->now() - paused_at_);
}

void ForwardHost::CheckRequests() {
  if (serves() && !context_.queue->paused(actor_)) {
    process_->requests.Check(context_.queue->now());
    process_->answers.Check(context_.queue->now());
  }
}

void ForwardHost::Submit(Request request, ResultFn done) {
  Process* const process = process_.get();
  const uint64_t ticket = process->requests.Begin(context_.queue->now());
  const Answers::Asked asked = process->answers.Begin(request, context_.queue->now());
  process_->forwarder.Submit(std::move(request), [this, process, ticket, asked,
                                                  done = std::move(done)](Result result) mutable {
    process->requests.End(ticket);
    process->answers.End(asked, result.outcome == Outcome::kOk, context_.queue->now());
    std::move(done)(std::move(result));
  });
}

}  // namespace paxosstore::sim
