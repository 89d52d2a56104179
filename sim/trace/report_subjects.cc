#include "sim/trace/report_subjects.h"

#include <variant>

namespace paxosstore::sim {
namespace {

Subject About(const PaxosMessage& m) {
  const bool only_chosen = m.entry.value() == 0 && m.chosen.has_value();
  return {m.object, only_chosen ? m.chosen->entry : m.entry};
}
Subject About(const ReadQuery& m) { return {m.object, {}}; }
Subject About(const ReadReply& m) { return {m.object, m.chosen.Next()}; }
Subject About(const std::vector<ReadQuery>& m) { return m.size() == 1 ? About(m[0]) : Subject(); }
Subject About(const ReadBundle& m) { return About(m.queries); }
Subject About(const UnchangedBundle& m) { return About(m.queries); }
Subject About(const VersionDigest&) { return {}; }
Subject About(const ListQuery&) { return {}; }
Subject About(const ListReply&) { return {}; }
Subject About(const ElementsQuery& m) { return {m.object, {}}; }
Subject About(const ElementsReply& m) { return {m.object, {}}; }
Subject About(const RejoinQuery&) { return {}; }
Subject About(const RejoinReply&) { return {}; }
Subject About(const CompareQuery& m) { return {m.object, {}}; }
Subject About(const CompareReply&) { return {}; }
Subject About(const Heartbeat&) { return {}; }
Subject About(const VersionDigestReply&) { return {}; }
Subject About(const ForwardQuery& m) { return {m.request.object, {}}; }
Subject About(const ForwardReply&) { return {}; }
Subject About(const MembersNotice&) { return {}; }

Subject About(const StateReport& r) { return {r.object, r.entry}; }
Subject About(const ChosenReport& r) { return {r.object, r.entry}; }
Subject About(const DurableReport& r) { return {r.record.object, r.record.entry}; }
Subject About(const RecoveredReport& r) { return {r.object, r.state.chosen.Next()}; }
Subject About(const SendReport& r) { return SubjectOf(r.message); }
Subject About(const AnswerReport& r) { return {r.object, r.version}; }

NodeId Doer(const SendReport& r) { return r.from; }
template <typename AnyOther>
NodeId Doer(const AnyOther& r) {
  return r.node;
}

}  // namespace

Subject SubjectOf(const Message& message) {
  return std::visit([](const auto& body) { return About(body); }, message.body);
}

Subject SubjectOf(const Report& report) {
  return std::visit([](const auto& r) { return About(r); }, report);
}

NodeId NodeOf(const Report& report) {
  return std::visit([](const auto& r) { return Doer(r); }, report);
}

}  // namespace paxosstore::sim
