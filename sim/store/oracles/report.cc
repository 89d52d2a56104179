#include "sim/store/oracles/report.h"

#include "sim/store/oracles/oracles.h"

namespace paxosstore::sim {
namespace {

std::string NodeText(NodeId node) { return "n" + ToString(node); }

std::string EntryText(const std::string& object, EntryId entry) {
  return "entry " + ToString(entry) + " of " + object;
}

std::string ValueText(const ValuePtr& value) {
  return value == nullptr ? "-" : ToString(value->id);
}

std::string Text(const AcceptorState& state) {
  if (state == AcceptorState{}) return "nothing";
  return "promised " + ToString(state.promised) + ", accepted " + ToString(state.accepted) +
         ", value " + ValueText(state.value);
}

std::string Text(const StateReport& r) {
  return NodeText(r.node) + " has in memory for " + EntryText(r.object, r.entry) + ": " +
         Text(r.state);
}
std::string Text(const ChosenReport& r) {
  return NodeText(r.node) + " learns that " + EntryText(r.object, r.entry) + " is chosen: value " +
         ToString(r.value.id);
}
std::string Text(const DurableReport& r) {
  const std::string where = EntryText(r.record.object, r.record.entry);
  const std::string who = "the disk of " + NodeText(r.node) + " now holds ";
  if (IsMark(r.record))
    return who + "that " + EntryText(r.record.object, r.record.entry.Previous()) + " is chosen";
  switch (r.record.kind) {
    case EntryRecord::Kind::kPromise:
      return who + "the promise " + ToString(r.record.promised) + " for " + where;
    case EntryRecord::Kind::kAccept:
      return who + "the accept of value " + ValueText(r.record.value) + " at ballot " +
             ToString(r.record.accepted) + " for " + where;
    case EntryRecord::Kind::kRemoved:
      return who + "that " + r.record.object + " is removed";
    case EntryRecord::Kind::kChosen:
      return who + "that " + where + " is chosen: value " + ValueText(r.record.value);
  }
  return who + "a record of " + where;
}
std::string Text(const RecoveredReport& r) {
  return NodeText(r.node) + " restarts with the durable state of " + r.object + ": version " +
         ToString(r.state.chosen) + ", value " + ValueText(r.state.chosen_value) + "; pending " +
         Text(r.state.pending);
}
std::string Text(const SendReport& r) {
  return NodeText(r.from) + " sends to " + NodeText(r.to) + ": " + ToString(r.message);
}
std::string Text(const AnswerReport& r) {
  return NodeText(r.node) + " answers a request on " + r.object + " as of version " +
         ToString(r.version);
}

struct ReportDispatcher {
  Oracles& oracles;

  void operator()(const StateReport& r) { oracles.OnState(r.node, r.object, r.entry, r.state); }
  void operator()(const ChosenReport& r) { oracles.OnChosen(r.node, r.object, r.entry, r.value); }
  void operator()(const DurableReport& r) { oracles.OnDurable(r.node, r.record); }
  void operator()(const RecoveredReport& r) {
    oracles.OnRecovered(r.node, oracles.ledger().Of(r.object), r.state);
  }
  void operator()(const SendReport& r) { oracles.OnSend(r.from, r.to, r.message); }
  void operator()(const AnswerReport& r) { oracles.OnAnswer(r.node, r.object, r.version); }
};

}  // namespace

std::string ToString(const Report& report) {
  return std::visit([](const auto& r) { return Text(r); }, report);
}

void Tell(Oracles& oracles, const Report& report) { std::visit(ReportDispatcher{oracles}, report); }

}  // namespace paxosstore::sim
