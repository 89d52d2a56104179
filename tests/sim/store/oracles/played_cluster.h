// A cluster without processes. A test reports its events, sets its time, and checks for failures.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_ORACLES_PLAYED_CLUSTER_H_
#define PAXOSSTORE_TESTS_SIM_STORE_ORACLES_PLAYED_CLUSTER_H_

#include <paxsim/simulation.h>

#include <deque>
#include <memory>

#include "sim/store/library.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {

struct PlayedReplica final : ObservedReplica {
  using ObservedReplica::ObservedReplica;
  using ObservedReplica::RecordLoaded;
  using ObservedReplica::RecordOpened;

  bool holds() const override { return true; }
  std::optional<Generations> StoredGenerations() const override { return stored; }
  uint64_t StoredLogEnd() const override { return 10; }
  bool ReportsMissingData() const override { return is_behind; }

  Generations stored;
  bool is_behind = false;
};

class PlayedCluster : private Simulation, public ObservedCluster {
 public:
  // Creates one shard that only the oracles with these `names` judge. `change` may edit the
  // options.
  explicit PlayedCluster(const std::vector<std::string_view>& names,
                         void (*change)(WorldOptions&) = nullptr,
                         const std::optional<GapBounds>& gaps = {})
      : Simulation(1, {}, {}), ObservedCluster(&judge_, OptionsAfter(change)) {
    if (gaps.has_value()) bounds_ = *gaps;
    for (const NodeId node : all_nodes())
      played_.emplace_back(this, node, ShardId(), &disk_, "", 0);
    oracles().Enable(Needs::kShards, names);
  }

  using ObservedCluster::ObserveClockFault;
  using ObservedCluster::ObserveDelivery;
  using ObservedCluster::ObserveEventEnd;
  using Simulation::judge;
  PlayedReplica& operator[](NodeId node) { return played_[IndexOf(node)]; }

  // These functions set the time, and then report an event of node 1. Begin returns the call to
  // pass to End.
  ServedCall Begin(const Request& request, Instant at) {
    time = at;
    const ServedCall call{&played_[0], ++tickets_, request.object, at, {}};
    oracles().Notify<&Oracle::OnRequest>(call, request);
    return call;
  }
  void End(const ServedCall& call, const paxosstore::Result& result, Instant at) {
    time = at;
    oracles().Notify<&Oracle::OnResult>(call, result);
  }
  void Tick(Instant at) {
    time = at;
    oracles().Notify<&Oracle::OnTick>(played_[0]);
  }

  Instant Now() const override { return time; }
  bool Serves(NodeId) const override { return true; }
  uint64_t Underway(const Hop&) override { return underway; }
  Instant ConnectedFrom(NodeId) override { return time; }

  Instant time;
  uint64_t underway = 0;

 private:
  static WorldOptions OptionsAfter(void (*change)(WorldOptions&)) {
    WorldOptions options;
    if (change != nullptr) change(options);
    return options;
  }

  DiskModel disk_{&queue_, queue_.AddActor("disk"), &decisions_};
  std::deque<PlayedReplica> played_;
  uint64_t tickets_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STORE_ORACLES_PLAYED_CLUSTER_H_
