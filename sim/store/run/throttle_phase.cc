// The phase of a run that checks the share of repair (end_phases.h). Work takes virtual time in it,
// and the phase sees only the messages of the copies.
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/cleanup/cleanup.h"
#include "absl/strings/str_cat.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/run/end_phases.h"
#include "sim/store/run/load/load_clients.h"
#include "sim/store/run/load/load_phase.h"

namespace paxosstore::sim {
namespace {

class ThrottlePhase {
 public:
  ThrottlePhase(World& world, StoreInjector& injector) : world_(world), injector_(injector) {}

  void Run() {
    WriteHashes();
    world_.set_on_message([this](const Hop&, const Message& message) { Observe(message); });
    const absl::Cleanup stop_listening = [this] { world_.set_on_message(nullptr); };
    const Duration alone = TimeCopies(/*with_clients=*/false);
    const ShardOptions& settings = *world_.options().shard;
    if (tally_.ExemptIf(settings.copy_piece_bytes != kThrottlePhasePieceBytes,
                        "a copy may take only one step"))
      return;
    const Duration shared = TimeCopies(/*with_clients=*/true);
    const std::string figures = absl::StrCat("the copies take ", ToString(alone),
                                             " without clients, and ", ToString(shared), " with");
    world_.Remark(NodeId(), figures);
    tally_.Judged();
    // The factor 2 allows for round trips, and for queries that are repeated at a second donor.
    const Duration expected = alone * 100 / int64_t{settings.repair_share_percent};
    if (shared * 2 < expected || shared > expected * 2) world_.Abort(kThrottleName, figures);
  }

 private:
  static constexpr NodeId kWriter{1}, kRepaired{3};
  static constexpr int kHashes = 10, kFields = 400;
  // The clients need little of a node's time, but never leave it unused.
  static constexpr Duration kReadEvery = Microseconds(400);
  static constexpr Duration kClientsStayFor = Milliseconds(100), kRepairWithin = Seconds(30);

  // The second write of a hash makes its newest entry depend on elements that have to be copied.
  void WriteHashes() {
    for (int hash = 0; hash < kHashes; ++hash) {
      const std::string key = absl::StrCat("share:", hash);
      std::vector<std::string> write = {"HSET", key};
      for (int field = 0; field < kFields; ++field)
        write.insert(write.end(), {absl::StrCat(field), std::string(40, 'v')});
      TimeCommands(world_, kWriter, {write});
      write = {"HSET", key, "last", ""};
      TimeCommands(world_, kWriter, {write});
    }
  }

  void Observe(const Message& message) {
    const auto* query = std::get_if<ElementsQuery>(&message.body);
    if (query != nullptr && query->object.starts_with("share:"))
      copies_.try_emplace(query->object, world_.now(), world_.now());
    const auto* reply = std::get_if<ElementsReply>(&message.body);
    if (reply != nullptr && copies_.contains(reply->object))
      copies_[reply->object].second = world_.now();
  }

  // Wipes the disk of kRepaired, and returns the mean duration of the copy of a hash.
  Duration TimeCopies(bool with_clients) {
    copies_.clear();
    for (const FaultKind kind : {faults::kWipeDisk, faults::kRestart})
      injector_.Inject({.at = world_.now(), .kind = kind, .node = kRepaired});
    InjectSlowness(world_, injector_, world_.nodes(), 1);
    world_.RunUntil([this] { return !copies_.empty(); }, kRepairWithin);
    const Instant leave_at = world_.now() + kClientsStayFor;
    while (with_clients && !IsRepaired() && world_.now() < leave_at) {
      for (const NodeId donor : {NodeId(1), NodeId(2)})
        clients_.Send(donor, "unused", {"GET", "unused"}, nullptr);
      world_.RunFor(kReadEvery);
    }
    clients_.Drain();
    if (!world_.RunUntil([this] { return IsRepaired(); }, kRepairWithin))
      world_.Abort(kThrottleName, "the repair of a lost disk does not end");
    InjectSlowness(world_, injector_, world_.nodes(), 0);
    Duration total;
    for (const auto& [name, span] : copies_) total = total + (span.second - span.first);
    return total / kHashes;
  }

  bool IsRepaired() {
    const ObservedReplica& replica = world_.replica(kRepaired, ShardId());
    return replica.holds() && replica.process().stats().shards_restoring == 0;
  }

  World& world_;
  StoreInjector& injector_;
  paxsim::Tally& tally_ = world_.judge().tally(kThrottleName);
  LoadClients clients_{world_};
  // The times of the first query and of the last reply for each hash.
  std::map<std::string, std::pair<Instant, Instant>> copies_;
};

}  // namespace

void RunThrottlePhase(World& world, StoreInjector& injector) {
  ThrottlePhase(world, injector).Run();
}

}  // namespace paxosstore::sim
