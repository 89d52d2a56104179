#include "sim/store/run/trace/report_subjects.h"

#include <variant>

namespace paxosstore::sim {
namespace {

ReportSubject About(const PaxosMessage& m) {
  const bool only_chosen = m.entry.value() == 0 && m.chosen.has_value();
  return {m.object, only_chosen ? m.chosen->entry : m.entry};
}
ReportSubject About(const ReadQuery& m) { return {m.object, {}}; }
ReportSubject About(const ReadReply& m) { return {m.object, m.chosen.Next()}; }
ReportSubject About(const std::vector<ReadQuery>& m) {
  return m.size() == 1 ? About(m[0]) : ReportSubject();
}
ReportSubject About(const ReadBundle& m) { return About(m.queries); }
ReportSubject About(const UnchangedBundle& m) { return About(m.queries); }
ReportSubject About(const RowMessage&) { return {}; }
ReportSubject About(const VersionDigest&) { return {}; }
ReportSubject About(const ListQuery&) { return {}; }
ReportSubject About(const ListReply&) { return {}; }
ReportSubject About(const ElementsQuery& m) { return {m.object, {}}; }
ReportSubject About(const ElementsReply& m) { return {m.object, {}}; }
ReportSubject About(const RejoinQuery&) { return {}; }
ReportSubject About(const RejoinReply&) { return {}; }
ReportSubject About(const CompareQuery& m) { return {m.object, {}}; }
ReportSubject About(const CompareReply&) { return {}; }
ReportSubject About(const Heartbeat&) { return {}; }
ReportSubject About(const VersionDigestReply&) { return {}; }
ReportSubject About(const ForwardQuery& m) { return {m.request.object, {}}; }
ReportSubject About(const ForwardReply&) { return {}; }
ReportSubject About(const WaiterNotice& m) { return {m.object, EntryId()}; }
ReportSubject About(const MembersNotice&) { return {}; }

ReportSubject About(const StateReport& r) { return {r.object, r.entry}; }
ReportSubject About(const ChosenReport& r) { return {r.object, r.entry}; }
ReportSubject About(const DurableReport& r) { return {r.record.object, r.record.entry}; }
ReportSubject About(const RecoveredReport& r) { return {r.object, r.state.chosen.Next()}; }
ReportSubject About(const SendReport& r) { return SubjectOf(r.message); }
ReportSubject About(const AnswerReport& r) { return {r.object, r.version}; }

NodeId Doer(const SendReport& r) { return r.from; }
template <typename AnyOther>
NodeId Doer(const AnyOther& r) {
  return r.node;
}

}  // namespace

ReportSubject SubjectOf(const Message& message) {
  return std::visit([](const auto& body) { return About(body); }, message.body);
}

ReportSubject SubjectOf(const Report& report) {
  return std::visit([](const auto& r) { return About(r); }, report);
}

NodeId NodeOf(const Report& report) {
  return std::visit([](const auto& r) { return Doer(r); }, report);
}

}  // namespace paxosstore::sim
