#include "sim/faults/condition.h"

#include <variant>

#include "core/cluster/members_object.h"

namespace paxosstore::sim {
namespace {

// A report, reduced to the fields that conditions test. An entry of 0 or an empty object means that
// the report names none.
struct MilestoneEvent {
  Milestone milestone = Milestone::kNone;
  NodeId node;
  std::string_view object = {};
  EntryId entry = {};
  Milestone special = Milestone::kNone;  // a more specific milestone that is reached too
};

Milestone IfMembers(std::string_view object, Milestone step) {
  return IsMembersObject(object) ? step : Milestone::kNone;
}

Milestone MilestoneOf(const Message& message) {
  const auto& body = message.body;
  if (std::holds_alternative<ForwardQuery>(body)) return Milestone::kForwards;
  if (std::holds_alternative<ForwardReply>(body)) return Milestone::kAnswersForwarded;
  if (std::holds_alternative<ElementsQuery>(body)) return Milestone::kAsksForElements;
  if (std::holds_alternative<ElementsReply>(body)) return Milestone::kGivesElements;
  if (std::holds_alternative<RejoinQuery>(body)) return Milestone::kAsksToRejoin;
  if (std::holds_alternative<RejoinReply>(body)) return Milestone::kAnswersRejoin;
  if (std::holds_alternative<ListQuery>(body)) return Milestone::kAsksForList;
  if (std::holds_alternative<ListReply>(body)) return Milestone::kGivesList;
  if (std::holds_alternative<VersionDigest>(body)) return Milestone::kComparesVersions;
  return Milestone::kNone;
}

MilestoneEvent Of(const StateReport& report) {
  // If the accepted ballot equals the promised one, the report is about an accept that has just
  // been made.
  const bool accepts =
      !report.state.accepted.IsNone() && report.state.accepted == report.state.promised;
  return {accepts ? Milestone::kAccepts : Milestone::kPromises, report.node, report.object,
          report.entry, IfMembers(report.object, Milestone::kProposesMembers)};
}

MilestoneEvent Of(const DurableReport& report) {
  const EntryRecord& record = report.record;
  if (record.kind == EntryRecord::Kind::kRemoved)
    return {Milestone::kRemovesObject, report.node, record.object};
  if (IsMark(record))
    return {Milestone::kStoresChosen, report.node, record.object, record.entry.Previous()};
  Milestone milestone = Milestone::kStoresPromise;
  if (record.kind == EntryRecord::Kind::kAccept) milestone = Milestone::kStoresAccept;
  if (record.kind == EntryRecord::Kind::kChosen) milestone = Milestone::kStoresChosen;
  return {milestone, report.node, record.object, record.entry,
          IfMembers(record.object, Milestone::kStoresMembers)};
}

MilestoneEvent Of(const ChosenReport& report) {
  return {Milestone::kLearns, report.node, report.object, report.entry,
          IfMembers(report.object, Milestone::kLearnsMembers)};
}

MilestoneEvent Of(const RecoveredReport& report) {
  return {Milestone::kRecovers, report.node, report.object, report.state.chosen};
}

MilestoneEvent Of(const SendReport& report) {
  return {Milestone::kSends, report.from, {}, {}, MilestoneOf(report.message)};
}

MilestoneEvent Of(const AnswerReport& report) {
  return {Milestone::kAnswers, report.node, report.object, report.version};
}

MilestoneEvent EventOf(const Report& report) {
  return std::visit([](const auto& r) { return Of(r); }, report);
}

bool Matches(const MilestoneEvent& event, const Condition& when) {
  return (event.milestone == when.milestone || event.special == when.milestone) &&
         (when.node.value() == 0 || when.node == event.node) &&
         (when.object.empty() || when.object == event.object) &&
         (when.entry.value() == 0 || when.entry == event.entry);
}

}  // namespace

bool Meets(const Report& report, const Condition& when) {
  return when.on() && Matches(EventOf(report), when);
}

bool NeedsReports(const Condition& when) {
  return when.milestone > Milestone::kSends && when.milestone < Milestone::kSwitchesMembers;
}

void WaitingFaults::Hear(const Report& report) {
  if (waiting_.empty()) return;
  const MilestoneEvent event = EventOf(report);
  Count(event.node,
        [&](const Condition& when) { return NeedsReports(when) && Matches(event, when); });
}

void WaitingFaults::Hear(NodeId node, Milestone milestone) {
  Count(node, [&](const Condition& when) { return Matches({milestone, node}, when); });
}

void WaitingFaults::Count(NodeId node, absl::FunctionRef<bool(const Condition&)> is_met) {
  for (auto waiting = waiting_.begin(); waiting != waiting_.end();) {
    if (!is_met(waiting->fault->when) || --waiting->times > 0) {
      ++waiting;
      continue;
    }
    on_met_(waiting->fault, node);
    waiting = waiting_.erase(waiting);
  }
}

}  // namespace paxosstore::sim
