// Compares the confirmation of ranges with the rules for single objects, which define it.
#include "core/replica/ranges/range_confirmation.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <deque>
#include <optional>
#include <set>

#include "core/paxoslog/default_object.h"
#include "core/replica/elements/object_elements.h"
#include "tests/core/replica/lone_replica.h"

namespace paxosstore {
namespace {

// Returns the default object of one slot, two other objects of that slot, and two of other slots.
std::vector<std::string> FindComparedNames() {
  const uint32_t slot = SlotOfObject("a");
  int number = 0;
  while (SlotOfObject(std::to_string(number)) != slot) ++number;
  return {DefaultObjectOf(slot), "a", std::to_string(number), "b", "c"};
}

// All replicas have the same value at an entry.
LogState SettledAt(uint64_t version) {
  return {EntryId(version), version == 0 ? nullptr : storage::MakeValue(version, "v"), {}};
}

struct PolledReplica : LoneReplica {
  explicit PolledReplica(uint32_t nodes) : LoneReplica({.shard = {}, .nodes = nodes}) {}

  void ForgetWhichObjectsExist() {
    GenerationTrackerPeer{members.generations}.state().knows_all = false;
    members.generations.Write([] {});
  }
  void Store(const std::string& name, const LogState& state) {
    if (state.chosen != EntryId() || !state.pending.promised.IsNone() || state.recovering)
      store().WriteState(name, state, Done());
  }
  LogState Load(const std::string& name) { return *LoadOrInherit(store(), name); }

  ObjectElements elements{&core, &members, &objects};
  RangeCopies copies{&core, &members, &objects, &elements};
};

// Replica 0 confirms all slots with the others. It only collects the exceptions.
struct ConfirmingCluster final : RangeConfirmation::Handler {
  explicit ConfirmingCluster(uint32_t nodes) {
    for (uint32_t i = 0; i < nodes; ++i) replicas.emplace_back(nodes);
  }

  bool NeedsWork(const EntryStore::Summary&) const override { return false; }
  bool Confirm(const std::string&) override { return true; }
  void Resolve(const std::string& name) override {
    exceptions.insert(name);
    confirmation->OnResolved(name);
  }
  void OnConfirmed() override { has_ended = true; }

  void Run(ConfirmationRule rule) {
    PolledReplica& self = replicas[0];
    confirmation.emplace(&self.core, &self.members, &self.copies, rule, SlotSet::All(), this);
    for (int step = 0; step < 400 && !has_ended; ++step) {
      self.Sync();
      for (const auto& [to, query] : self.network.Take<RangeQuery>()) {
        if (down[to.value() - 1]) continue;
        // Each donor takes itself for node 1, and the asker for node 2.
        PolledReplica& donor = replicas[to.value() - 1];
        donor.copies.donor.Receive(n2, query);
        donor.Sync();
        const Turn turn(&self.core);
        self.copies.Receive(to, donor.network.Take<RangeReply>().at(0).second);
      }
    }
  }

  // Returns true if the rule for a single object is met at once by the replies of the replicas in
  // `asked`, and neither changes the object's version nor needs a promise.
  bool MeetsRule(ConfirmationRule rule, const std::string& name, ReplicaSet asked) {
    PolledReplica& self = replicas[0];
    LogState own = self.Load(name);
    own.recovering = rule == ConfirmationRule::kLostVotes;
    ObjectProtocol protocol(&self.group(), &self.core.pace, own, NodeId());
    ProtocolStep step;
    if (own.recovering) {
      protocol.StartRecovery(1, /*forced=*/false, step);
    } else {
      protocol.StartRead(1, /*settles=*/false, {}, step);
      protocol.TakeOverWithRead();
    }
    for (uint32_t i = 1; i < replicas.size(); ++i) {
      if (!asked[i]) continue;
      const ObjectProtocol donor(&self.group(), &self.core.pace, replicas[i].Load(name), NodeId());
      const ReadReply reply = donor.Answer({name, 1, own.chosen});
      protocol.Receive(NodeId(i + 1), reply, step);
      protocol.Witness(NodeId(i + 1), reply, /*forced=*/false, step);
    }
    const ObjectLog& log = protocol.log();
    return (own.recovering ? !log.recovering() : protocol.MayRead(step)) &&
           log.chosen() == own.chosen && log.pending().actual().promised.IsNone();
  }

  bool SomeRepliesMeetRule(ConfirmationRule rule, const std::string& name) {
    for (uint32_t asked = 0; asked < 1u << replicas.size(); asked += 2) {
      if (MeetsRule(rule, name, ReplicaSet(asked) & ~down)) return true;
    }
    return false;
  }

  std::deque<PolledReplica> replicas;
  ReplicaSet down;
  std::optional<RangeConfirmation> confirmation;
  std::set<std::string> exceptions;
  bool has_ended = false;
};

bool OneCaseIn(int cases) { return *rc::gen::resize(100, rc::gen::inRange(0, cases)) == 0; }

uint64_t SomeVersion() { return *rc::gen::element<uint64_t>(0, 1, 2, 3); }

LogState SomeStateOfDonor(uint64_t usual_version) {
  LogState state = SettledAt(OneCaseIn(4) ? SomeVersion() : usual_version);
  const Ballot ballot{1, n2};
  if (OneCaseIn(12)) {
    state.recovering = true;
  } else if (OneCaseIn(12)) {
    state.pending.promised = ballot;
  } else if (OneCaseIn(12)) {
    state.pending = {ballot, ballot, SettledAt(state.chosen.value() + 1).chosen_value};
  }
  return state;
}

RC_GTEST_PROP(RangeConfirmation, EachObjectIsAnExceptionOrMeetsTheRuleForSingleObjects, ()) {
  static const std::vector<std::string> names = FindComparedNames();
  const auto rule = OneCaseIn(2) ? ConfirmationRule::kLostVotes : ConfirmationRule::kNewMembers;
  const uint32_t nodes = *rc::gen::element(3u, 4u, 5u);
  ConfirmingCluster cluster(nodes);
  PolledReplica& self = cluster.replicas[0];
  ReplicaSet witnesses;
  witnesses[0] = rule == ConfirmationRule::kNewMembers;
  for (uint32_t i = 1; i < nodes; ++i) {
    cluster.down[i] = OneCaseIn(10);
    witnesses[i] = !cluster.down[i] && !OneCaseIn(8);
  }
  for (uint32_t i = 0; i < nodes; ++i) {
    if (!witnesses[i]) cluster.replicas[i].ForgetWhichObjectsExist();
  }
  for (const std::string& name : names) {
    const uint64_t usual = SomeVersion();
    LogState own = SettledAt(OneCaseIn(2) ? SomeVersion() : usual);
    own.recovering = !witnesses[0] && (own.chosen != EntryId() || OneCaseIn(4));
    self.Store(name, own);
    for (uint32_t i = 1; i < nodes; ++i) cluster.replicas[i].Store(name, SomeStateOfDonor(usual));
  }

  self.Run(Seconds(10));  // A donor that does not answer then counts as unreachable.
  cluster.Run(rule);
  RC_ASSERT(cluster.has_ended == self.group().IsQuorum(witnesses));
  if (!cluster.has_ended) return;
  for (const std::string& name : names) {
    if (cluster.exceptions.contains(name)) continue;
    if (self.Load(name).unrecorded) {
      // The rule for a default object also covers the objects that inherit from it.
      if (cluster.exceptions.contains(DefaultObjectOf(SlotOfObject(name)))) continue;
      // An inventory needs only a quorum to conclude that an object does not exist.
      const ReplicaSet lack_it = self.group().Where([&](ReplicaIndex i) {
        return witnesses[i] && cluster.replicas[i].Load(name).unrecorded;
      });
      if (!witnesses[0] && cluster.down.any() && self.group().IsQuorum(lack_it)) continue;
    }
    RC_LOG() << name << " is confirmed\n";
    RC_ASSERT(cluster.SomeRepliesMeetRule(rule, name));
  }
}

TEST(RangeConfirmation, WaitsForASlowDonorInsteadOfMakingAllObjectsExceptions) {
  ConfirmingCluster cluster(5);
  for (PolledReplica& one : cluster.replicas) one.Store("a", SettledAt(1));
  cluster.down[4] = true;
  cluster.Run(ConfirmationRule::kLostVotes);
  EXPECT_FALSE(cluster.has_ended);
  EXPECT_TRUE(cluster.exceptions.empty());
}

TEST(RangeConfirmation, SettledObjectsAreCopiedOnceAndNeverLoaded) {
  constexpr uint64_t kObjects = 2000;
  ConfirmingCluster cluster(3);
  PolledReplica& self = cluster.replicas[0];
  for (uint64_t i = 0; i < 2 * kObjects; ++i)
    cluster.replicas[1 + i % 2].Store(std::to_string(i / 2), SettledAt(1));
  cluster.Run(ConfirmationRule::kLostVotes);
  EXPECT_TRUE(cluster.has_ended && cluster.exceptions.empty());
  EXPECT_EQ(cluster.confirmation->fetched(), kObjects);
  EXPECT_LT(self.network.count, kObjects / 100);
  for (PolledReplica& one : cluster.replicas) EXPECT_EQ(one.objects.resident().size(), 0u);

  self.Run(Seconds(1));
  cluster.has_ended = false;
  self.network.count = 0;
  const uint64_t records = self.store().durable_upto();
  cluster.Run(ConfirmationRule::kNewMembers);
  EXPECT_TRUE(cluster.has_ended);
  EXPECT_EQ(self.network.count, 1u) << "one fingerprint confirms what a replica already has";
  EXPECT_EQ(self.store().durable_upto(), records);
}

}  // namespace
}  // namespace paxosstore
