#include "sim/store/run/trace/trace_book.h"

#include <paxsim/evidence.h>

#include <variant>

#include "core/model/object_state.h"

namespace paxosstore::sim {
namespace {

// Returns a text such as "hash of 3". The elements themselves are not in the payload.
std::string OfCollection(const model::KeyEntry& entry) {
  return std::string(ToString(entry.type)) + " of " + std::to_string(entry.elements);
}

}  // namespace

TraceBook::TraceBook(Simulation* simulation, Recorder* recorder, const History* history,
                     const WorldOptions& world, Trace* trace)
    : simulation_(simulation), recorder_(recorder), history_(history), trace_(trace) {
  for (const std::string& object : world.objects) Number(object);
  if (!HasZones(world)) return;
  for (const auto& [node, zone] : ZonesOf(world)) trace->zones.push_back(zone);
}

Moment TraceBook::Now() const { return simulation_->moment(); }

std::string TraceBook::See(const Value& value) {
  std::string id = ToString(value.id);
  if (values_.insert(id).second) trace_->values.push_back({id, PayloadInWords(value.payload)});
  return id;
}

std::string PayloadInWords(std::string_view payload) {
  const absl::StatusOr<model::ObjectState> state = model::DecodeObjectState(payload);
  if (!state.ok()) return std::to_string(payload.size()) + " bytes that hold no state";
  if (const uint64_t keys = state->stored.count; keys > 0) return std::to_string(keys) + " keys";
  std::string text;
  for (const auto& [key, entry] : state->keys) {
    text += (text.empty() ? "" : ", ") + key + " = ";
    text += entry.collection == 0 ? "\"" + entry.value + "\"" : OfCollection(entry);
    if (entry.expires_at_ms != 0) text += " until " + std::to_string(entry.expires_at_ms) + " ms";
    if (text.size() > 8 * kShownMax) break;  // the rest would be cut anyway
  }
  return text.empty() ? "no key" : Shortened(text, kShownMax);
}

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
ReportSubject About(const RangeQuery&) { return {}; }
ReportSubject About(const RangeReply&) { return {}; }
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
