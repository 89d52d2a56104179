// The rules for reads and for recovered votes beside naive ones, which try every majority.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <bitset>
#include <memory>
#include <vector>

#include "core/replica/protocol/object_protocol.h"

namespace paxosstore {
namespace {

constexpr ObjectProtocol::Pace kPace{Milliseconds(1), Milliseconds(1)};
constexpr EntryId kVersion{5};

Group SomeGroup() {
  Group group;
  group.size = *rc::gen::element(size_t{3}, size_t{4}, size_t{5});
  if (group.size == 4) group.handover = *rc::gen::element(0b0011u, 0b0110u, 0b1001u);
  group.self = *rc::gen::inRange(size_t{0}, group.size);
  for (uint32_t i = 0; i < group.size; ++i) group.nodes[i] = NodeId(i + 1);
  return group;
}

Ballot SomeBallot() {
  return *rc::gen::element(Ballot(), Ballot{1, NodeId(1)}, Ballot{1, NodeId(3)},
                           Ballot{2, NodeId(2)});
}

ValuePtr SomeValue() {
  auto value = std::make_shared<Value>();
  value->id = {NodeId(1), Incarnation(1), 1};
  return value;
}

// Of the whole group; during a handover, of the old members and of the new ones.
bool IsMajority(const Group& group, ReplicaSet set) {
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    if (group.handover[i] && ReplicaSet(set).reset(i).count() < 2) return false;
  }
  return group.handover.any() || 2 * set.count() > group.size;
}

// Whether there is a majority of which each member satisfies `holds`.
template <typename F>
bool SomeMajority(const Group& group, F holds) {
  for (uint32_t members = 0; members < 1u << group.size; ++members) {
    const std::bitset<kReplicasMax> set(members);
    if (!IsMajority(group, set)) continue;
    bool all = true;
    for (ReplicaIndex i = 0; i < group.size; ++i) all = all && (!set[i] || holds(i));
    if (all) return true;
  }
  return false;
}

RC_GTEST_PROP(NaiveRules, AReadEndsOnceAMajorityKnowsNothingNewer, ()) {
  const Group group = SomeGroup();
  LogState stored{kVersion, SomeValue(), {}};
  const bool own_pending = *rc::gen::element(false, false, true);
  if (own_pending) stored.pending = {Ballot{1, NodeId(1)}, Ballot{1, NodeId(1)}, SomeValue()};
  ObjectProtocol protocol(&group, &kPace, stored, NodeId());
  ProtocolStep step;
  protocol.StartRead(7, /*settles=*/false, {}, step);
  std::vector<std::optional<bool>> current(group.size);  // by the last answer of each
  current[group.self] = !own_pending;
  for (int answers = *rc::gen::inRange(0, 8); answers > 0; --answers) {
    const ReplicaIndex from = *rc::gen::inRange(size_t{0}, group.size);
    if (from == group.self) continue;
    ReadReply reply;
    reply.round = *rc::gen::element(uint64_t{7}, uint64_t{7}, uint64_t{6});
    reply.chosen = *rc::gen::element(kVersion, kVersion.Previous());
    reply.recovering = *rc::gen::element(false, false, true);
    reply.pending.accepted = reply.pending.promised = SomeBallot();
    protocol.Receive(group.nodes[from], reply, step);
    if (reply.round != 7 || reply.recovering) continue;
    current[from] = reply.chosen < kVersion || reply.pending.accepted.IsNone();
  }
  if (protocol.log().chosen() > kVersion) return;  // the votes in the answers have decided it
  const bool may_read =
      SomeMajority(group, [&](ReplicaIndex i) { return current[i].value_or(false); }) &&
      !own_pending;
  RC_ASSERT(protocol.MayRead(step) == may_read);
  RC_ASSERT(protocol.reading() == !may_read);
}

// What a forgotten vote may have led to: somebody accepted a value, or promised a ballot.
RC_GTEST_PROP(NaiveRules, WhoHasForgottenVotesAgainOnceThatCanMatterToNobody, ()) {
  const Group group = SomeGroup();
  VoteRecovery recovery;
  for (ReplicaIndex i = 0; i < group.size; ++i) {
    VoteRecovery::Report& report = recovery.reports[i];
    report.here = *rc::gen::element(true, true, true, false);
    report.recovering = *rc::gen::element(false, false, true);
    report.chosen = *rc::gen::element(kVersion, kVersion, kVersion.Previous(), kVersion.Next());
    report.pending.promised = SomeBallot();
    report.pending.accepted = *rc::gen::element(Ballot(), Ballot(), SomeBallot());
  }
  const auto each_other = [&](auto holds) {
    for (ReplicaIndex i = 0; i < group.size; ++i) {
      if (i != group.self && !holds(recovery.reports[i])) return false;
    }
    return true;
  };
  using Report = VoteRecovery::Report;
  const bool all_here = each_other([](const Report& r) { return r.here; });
  const bool none_newer = each_other([](const Report& r) { return r.chosen <= kVersion; });
  const bool none_accepted = each_other(
      [](const Report& r) { return r.chosen < kVersion || r.pending.accepted.IsNone(); });
  // Every majority that decided anything had a member that remembers it. Before a handover, that
  // was any two of the old three.
  const auto forgot = [&](ReplicaIndex i) {
    return i == group.self || recovery.reports[i].recovering;
  };
  bool remembered = !SomeMajority(group, forgot);
  for (ReplicaIndex added = 0; added < group.size; ++added) {
    if (group.handover[added] && group.Where(forgot).reset(added).count() >= 2) remembered = false;
  }
  const std::optional<Ballot> promise = recovery.PromiseToTrust(group, kVersion);
  RC_ASSERT(promise.has_value() == (all_here && none_newer && none_accepted && remembered));
  if (!promise.has_value()) return;
  RC_ASSERT(each_other(
      [&](const Report& r) { return r.chosen < kVersion || r.pending.promised <= *promise; }));
}

}  // namespace
}  // namespace paxosstore
