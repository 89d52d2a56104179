// The load for PaxosStore nodes: the simulator's RESP clients, on one real event loop.
#include <paxsim/os.h>
#include <paxsim/run_result.h>

#include <utility>

#include "net/system/real_system.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/clients/resp_clients.h"
#include "sim/store/real/load.h"
#include "sim/store/real/node_plan.h"
#include "sim/store/real/testbed_facts.h"
#include "sim/store/real/wait_recorder.h"

namespace paxosstore::sim::real {
namespace {

// Operations that take longer to end stay unknown in the history. That is no failure.
constexpr Duration kOperationsEndWithin = Seconds(60);
constexpr Duration kIdlePoll = Milliseconds(10);

std::vector<sim::ActorId> ActorsOfClients(const sim::Scenario& scenario) {
  std::vector<sim::ActorId> actors;
  for (uint32_t i = 0; i < scenario.workload.clients; ++i)
    actors.emplace_back(FirstClientActor(scenario.world) + i);
  return actors;
}

class RespLoad final : public Load {
 public:
  explicit RespLoad(const Context& context);
  ~RespLoad() override { EndThread(); }

  void ExpectAnswers(std::vector<NodeId> members) override;
  Totals Stop() override;

 private:
  void EndThread();
  // Runs the loop on the calling thread until no operation is in progress. Returns false if that
  // takes too long, or if the run is interrupted. REQUIRES: EndThread was called.
  bool RunUntilIdle();
  void CheckSomethingAcknowledged();

  SharedHistory* const history_;
  const bool may_acknowledge_nothing_;
  sim::Decisions decisions_;
  TestbedFacts facts_;
  WaitRecorder recorder_{&facts_};
  sim::Judge judge_{[this] { return sim::Moment{facts_.Now()}; }};
  const std::unique_ptr<EventLoop> loop_ = net::RealSystem().NewLoop();
  sim::RespClients clients_;
  bool answers_expected_ = false;
  std::unique_ptr<Thread> thread_;
};

RespLoad::RespLoad(const Context& context)
    : history_(context.history),
      may_acknowledge_nothing_(context.scenario->may_acknowledge_nothing),
      decisions_(context.seed, nullptr),
      facts_(&context.history->clock(), context.nodes, RealNodeOptions(*context.scenario).server),
      clients_({.loop = loop_.get(),
                .cluster = &facts_,
                .spec = &context.scenario->workload,
                .decisions = &decisions_,
                .actors = ActorsOfClients(*context.scenario),
                .history = &context.history->whole(),
                .judge = &judge_,
                .observer = &recorder_}) {
  // These two oracles have time limits, which a slow machine may exceed. The run itself checks that
  // every node answers after the faults.
  judge_.ContinuePast({sim::resp::kClientsProgressName, sim::resp::kCutOffNodeName});
  clients_.Begin();
  thread_ = net::RealSystem().StartThread([this] { loop_->Run(); });
}

void RespLoad::ExpectAnswers(std::vector<NodeId> members) {
  answers_expected_ = true;
  loop_->Post([this, settled = std::move(members)] { facts_.Settle(settled); });
  clients_.ExpectAnswers();
}

void RespLoad::EndThread() {
  if (thread_ == nullptr) return;
  loop_->Stop();
  thread_.reset();
}

bool RespLoad::RunUntilIdle() {
  const Instant deadline = facts_.Now() + kOperationsEndWithin;
  while (!clients_.idle()) {
    if (Interrupted() || facts_.Now() >= deadline) return false;
    loop_->After(kIdlePoll, [this] { loop_->Stop(); });
    loop_->Run();
  }
  return true;
}

// The final reads count too, and they are retried for many seconds after every node has answered.
void RespLoad::CheckSomethingAcknowledged() {
  const sim::ClientCounters& counters = clients_.counters();
  if (counters.ok > 0 || counters.unknown + counters.not_done == 0 || may_acknowledge_nothing_)
    return;
  judge_.Fail(sim::kSomethingAcknowledged,
              "no operation was acknowledged, so the run has tested nothing");
}

Load::Totals RespLoad::Stop() {
  clients_.Stop();
  EndThread();
  if (RunUntilIdle() && answers_expected_) {
    clients_.ReadAllKeys();
    if (RunUntilIdle()) CheckSomethingAcknowledged();
  }
  clients_.Finish();
  history_->SkipUsedNames();
  return {clients_.counters(), recorder_.waits(), judge_.failure()};
}

}  // namespace

std::unique_ptr<Load> StartRespLoad(const Load::Context& context) {
  return std::make_unique<RespLoad>(context);
}

}  // namespace paxosstore::sim::real
