#include "sim/store/run/faults/report_milestones.h"

#include <algorithm>
#include <variant>

#include "core/cluster/members_object.h"

namespace paxosstore::sim {
namespace {

Milestone IfMembers(std::string_view object, Milestone step) {
  return IsMembersObject(object) ? step : Milestone();
}

Milestone MilestoneOf(const Message& message) {
  const auto& body = message.body;
  if (std::holds_alternative<ForwardQuery>(body)) return milestones::kForwards;
  if (std::holds_alternative<ForwardReply>(body)) return milestones::kAnswersForwarded;
  if (std::holds_alternative<ElementsQuery>(body)) return milestones::kAsksForElements;
  if (std::holds_alternative<ElementsReply>(body)) return milestones::kGivesElements;
  if (std::holds_alternative<RejoinQuery>(body)) return milestones::kAsksToRejoin;
  if (std::holds_alternative<RejoinReply>(body)) return milestones::kAnswersRejoin;
  if (std::holds_alternative<ListQuery>(body)) return milestones::kAsksForList;
  if (std::holds_alternative<ListReply>(body)) return milestones::kGivesList;
  if (const auto* query = std::get_if<RangeQuery>(&body); query != nullptr && query->confirms)
    return milestones::kAsksForList;
  if (const auto* page = std::get_if<RangeReply>(&body); page != nullptr && !page->entries.empty())
    return milestones::kGivesList;
  if (std::holds_alternative<VersionDigest>(body)) return milestones::kComparesVersions;
  return Milestone();
}

MilestoneEvent Of(const StateReport& report) {
  // If the accepted ballot equals the promised one, the report is about an accept that has just
  // been made.
  const bool accepts =
      !report.state.accepted.IsNone() && report.state.accepted == report.state.promised;
  return {accepts ? milestones::kAccepts : milestones::kPromises, report.node, report.object,
          report.entry, IfMembers(report.object, milestones::kProposesMembers)};
}

MilestoneEvent Of(const DurableReport& report) {
  const EntryRecord& record = report.record;
  if (record.kind == EntryRecord::Kind::kRemoved)
    return {milestones::kRemovesObject, report.node, record.object};
  if (IsMark(record))
    return {milestones::kStoresChosen, report.node, record.object, record.entry.Previous()};
  Milestone milestone = milestones::kStoresPromise;
  if (record.kind == EntryRecord::Kind::kAccept) milestone = milestones::kStoresAccept;
  if (record.kind == EntryRecord::Kind::kChosen) milestone = milestones::kStoresChosen;
  return {milestone, report.node, record.object, record.entry,
          IfMembers(record.object, milestones::kStoresMembers)};
}

MilestoneEvent Of(const ChosenReport& report) {
  return {milestones::kLearns, report.node, report.object, report.entry,
          IfMembers(report.object, milestones::kLearnsMembers)};
}

MilestoneEvent Of(const RecoveredReport& report) {
  return {milestones::kRecovers, report.node, report.object, report.state.chosen};
}

MilestoneEvent Of(const SendReport& report) {
  return {milestones::kSends, report.from, {}, {}, MilestoneOf(report.message)};
}

MilestoneEvent Of(const AnswerReport& report) {
  return {milestones::kAnswers, report.node, report.object, report.version};
}

}  // namespace

MilestoneEvent EventOf(const Report& report) {
  return std::visit([](const auto& r) { return Of(r); }, report);
}

bool NeedsReports(const Condition& when) {
  const auto position = [](Milestone milestone) {
    return std::ranges::find(kStoreMilestones, milestone);
  };
  return position(when.milestone) > position(milestones::kSends) &&
         position(when.milestone) < position(milestones::kSwitchesMembers);
}

bool Meets(const Report& report, const Condition& when) {
  return when.on() && Matches(EventOf(report), when);
}

}  // namespace paxosstore::sim
