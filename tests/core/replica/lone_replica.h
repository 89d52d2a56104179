// Node 1 of a cluster of three, without the cluster: for tests of single parts of a shard. It has
// what all parts need: the core on a simulated disk, in virtual time, the members and the objects.
// The test adds the parts under test, sees what they send, and answers for nodes 2 and 3.
#ifndef PAXOSSTORE_TESTS_CORE_REPLICA_LONE_REPLICA_H_
#define PAXOSSTORE_TESTS_CORE_REPLICA_LONE_REPLICA_H_

#include <paxsim/decisions.h>
#include <paxsim/sim_executor.h>

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/status/status.h"
#include "core/messages/message.h"
#include "core/replica/context/members.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "core/replica/objects/objects.h"
#include "sim/store/library.h"
#include "tests/conformance/engine/reference_engine.h"
#include "tests/storage/machine.h"

namespace paxosstore {

inline constexpr NodeId n1{1}, n2{2}, n3{3};

// Keeps what is sent until the test takes it.
class SentMessages : public Network {
 public:
  struct Sent {
    NodeId to;
    std::shared_ptr<const Message> message;
  };

  void Send(NodeId to, Frame frame) override {
    ++count;
    sent_.push_back({to, std::static_pointer_cast<const Message>(frame)});
  }
  uint64_t Underway(NodeId) const override { return underway; }
  bool Connected(NodeId to) const override { return to != unconnected; }
  void SetHandler(Handler) override {}

  std::vector<Sent> TakeAll() { return std::exchange(sent_, {}); }
  // Only the messages of this kind, with their receivers, in the order of sending. Forgets all
  // others.
  template <typename Body>
  std::vector<std::pair<NodeId, Body>> Take() {
    std::vector<std::pair<NodeId, Body>> taken;
    for (const Sent& sent : TakeAll()) {
      const auto* body = std::get_if<Body>(&sent.message->body);
      if (body != nullptr) taken.emplace_back(sent.to, *body);
    }
    return taken;
  }

  NodeId unconnected;
  uint64_t underway = 0;
  uint64_t count = 0;  // of all that was sent

 private:
  std::vector<Sent> sent_;
};

// A heartbeat of a replica without any trouble.
Heartbeat Healthy(WallTime shown = {});

// Lets a test put the generations into any state, without the transitions that lead there.
struct GenerationTrackerPeer {
  Generations& state() { return tracker.state_; }
  bool& rejoining() { return tracker.rejoining_; }
  bool& bootstrapping() { return tracker.bootstrapping_; }

  GenerationTracker& tracker;
};

struct LoneOptions {
  ShardOptions shard;
  // The disk was empty at the start: it may be new, or may replace a lost one.
  bool empty_disk = false;
  uint32_t nodes = 3;
  // The disk has no room for the file that records a higher data format.
  bool cannot_raise_format = false;
};

// What the replica runs on.
struct LoneMachine {
  explicit LoneMachine(const LoneOptions& options);
  LoneMachine(const LoneMachine&) = delete;
  LoneMachine& operator=(const LoneMachine&) = delete;

  uint32_t data_format = storage::kDataFormat;  // of the folder
  const Placement placement;
  storage::Machine process;
  sim::SimClock clock;
  sim::SimRandom random;
  sim::DiskModel engine_platter;
  std::unique_ptr<sim::SimDisk> engine_disk;
  ReferenceEngine engine;
  SentMessages network;
};

class LoneReplica : public LoneMachine,
                    public ShardEvents,
                    public RequestScheduler,
                    public ObjectListener {
 public:
  explicit LoneReplica(const LoneOptions& options = {});
  virtual ~LoneReplica() { *core.alive = false; }

  EntryStore& store() { return process.store(); }
  const Group& group() const { return *members.groups.all().front(); }
  // Lets time pass, with everything that is due by then.
  void Run(Duration time);
  // Until what was written is durable.
  void Sync() { Run(Milliseconds(2)); }
  void SetRoom(bool has_room);
  // The others are there, vote, have room, and their clocks are right.
  void HearHealthyOthers();
  // `node` has answered questions after this long.
  void MeasureRoundTrip(NodeId node, Duration round_trip);
  // `from` says this about an object.
  void Hear(NodeId from, const PaxosMessage& message);
  void Hear(NodeId from, const ReadReply& reply);
  // Node 2 asks this replica to accept the value.
  Object& Accept(const std::string& object, uint64_t entry, ValuePtr value);
  // Node 2 says that `value` is chosen at `entry`; null: the one that was accepted here.
  Object& Learn(const std::string& object, uint64_t entry, ValuePtr value);

  // What parts report. A test passes it on to the parts that it has.
  void OnTurnEnd() override { objects.EndTurn(); }
  void OnFailure() override {}
  void OnForgotten() override {}
  void RescheduleAll() override { ++told_voting; }

  void OnRecovered(Object& object) override { told_recovered.push_back(object.name); }
  void OnActivity(Object&) override {}
  void Advance(Object&) override {}
  void Reschedule(Object&) override {}
  void WakeWaiters(std::string_view, EntryId) override {}

  int told_voting = 0;
  std::vector<std::string> told_recovered;
  std::optional<absl::Status> failure;  // why the shard has given up

  ShardCore core;
  Members members;
  Objects objects;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CORE_REPLICA_LONE_REPLICA_H_
