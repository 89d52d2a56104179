#include "sim/store/run/trace/state_recorder.h"

#include <utility>
#include <variant>

namespace paxosstore::sim {
namespace {

std::string Text(Ballot ballot) { return ballot.IsNone() ? "" : ToString(ballot); }

// Describes what a disk does when it stores `record`, such as "stores the promise 2.1".
std::string WordsOf(const EntryRecord& record, const std::string& value) {
  if (IsMark(record))
    return "stores that entry " + ToString(record.entry.Previous()) + " is chosen";
  switch (record.kind) {
    case EntryRecord::Kind::kPromise:
      return "stores the promise " + ToString(record.promised);
    case EntryRecord::Kind::kAccept:
      return "stores the accept of " + value + " at " + ToString(record.accepted);
    case EntryRecord::Kind::kRemoved:
      return "removes the object";
    case EntryRecord::Kind::kChosen:
      return "stores that " + value + " is chosen at entry " + ToString(record.entry);
  }
  return "stores a record";
}

}  // namespace

StateRecorder::StateRecorder(TraceBook* book, Oracles* oracles) : book_(book), oracles_(oracles) {
  oracles_->set_on_chosen([this](const ObjectTrack& object, EntryId entry,
                                 const EntryTrack& track) { OnEntryChosen(object, entry, track); });
}

StateRecorder::~StateRecorder() { oracles_->set_on_chosen(nullptr); }

StateRecorder::Held& StateRecorder::At(ObjectIndex object, NodeId node, Where where) {
  if (held_.size() <= object) held_.resize(object + 1);
  return held_[object][IndexOf(node)][static_cast<size_t>(where)];
}

void StateRecorder::Become(ObjectIndex object, NodeId node, Where where, Held held,
                           std::string what) {
  Held& before = At(object, node, where);
  if (before == held) return;
  before = std::move(held);
  book_->trace().states.push_back(
      {book_->Now(),
       node,
       where,
       object,
       before.chosen,
       before.chosen_value,
       before.entry,
       {{"promised", Text(before.promised)}, {"accepted", Text(before.accepted)}},
       before.value,
       std::move(what)});
}

void StateRecorder::Hear(const Report& report) {
  std::visit(
      [this](const auto& r) {
        if constexpr (!std::is_same_v<std::decay_t<decltype(r)>, AnswerReport>) Hear(r);
      },
      report);
}

void StateRecorder::Hear(const StateReport& report) {
  const ObjectIndex object = book_->Number(report.object);
  Held held = At(object, report.node, Where::kMemory);
  const bool same_entry = held.entry == report.entry;
  const bool accepts =
      report.state.value != nullptr && !(same_entry && held.accepted == report.state.accepted);
  held.entry = report.entry;
  held.promised = report.state.promised;
  held.accepted = report.state.accepted;
  held.value = book_->See(report.state.value);
  std::string what = accepts ? "accepts " + held.value + " at " + ToString(held.accepted)
                             : "promises " + ToString(held.promised);
  Become(object, report.node, Where::kMemory, std::move(held), std::move(what));
}

void StateRecorder::Hear(const ChosenReport& report) {
  const ObjectIndex object = book_->Number(report.object);
  Held held = At(object, report.node, Where::kMemory);
  const std::string value = book_->See(report.value);
  if (report.entry >= held.chosen) {
    held.chosen = report.entry;
    held.chosen_value = value;
  }
  if (held.entry <= held.chosen) {
    held.entry = {};
    held.promised = held.accepted = {};
    held.value.clear();
  }
  Become(object, report.node, Where::kMemory, std::move(held),
         "learns that " + value + " is chosen at entry " + ToString(report.entry));
}

StateRecorder::Held StateRecorder::After(Held held, const EntryRecord& record) {
  if (record.kind == EntryRecord::Kind::kRemoved) return {};
  const std::string value = book_->See(record.value);
  if (record.kind == EntryRecord::Kind::kChosen) {
    // A record of an entry that is already known to be chosen does not affect the pending entry.
    if (record.entry <= held.chosen) return held;
    return {record.entry, value, {}, {}, {}, ""};
  }
  if (record.entry <= held.chosen || record.entry < held.entry) return held;
  if (record.entry != held.entry) {
    // A replica that writes a record for an entry knows that the previous entry is chosen.
    const EntryId before = record.entry.Previous();
    if (before > held.chosen) {
      const std::string accepted = held.entry == before ? held.value : "";
      held.chosen = before;
      held.chosen_value = accepted;
    }
    held.entry = record.entry;
    held.accepted = {};
    held.value.clear();
  }
  held.promised = record.promised;
  if (record.kind == EntryRecord::Kind::kAccept) {
    held.accepted = record.accepted;
    held.value = value;
  }
  return held;
}

void StateRecorder::Hear(const DurableReport& report) {
  const EntryRecord& record = report.record;
  const ObjectIndex object = book_->Number(record.object);
  Become(object, report.node, Where::kPlatter,
         After(At(object, report.node, Where::kPlatter), record),
         WordsOf(record, book_->See(record.value)));
}

StateRecorder::Held StateRecorder::Of(const LogState& state) {
  Held held{state.chosen, book_->See(state.chosen_value), {}, {}, {}, ""};
  if (state.pending == AcceptorState{}) return held;
  held.entry = state.chosen.Next();
  held.promised = state.pending.promised;
  held.accepted = state.pending.accepted;
  held.value = book_->See(state.pending.value);
  return held;
}

void StateRecorder::Hear(const RecoveredReport& report) {
  const ObjectIndex object = book_->Number(report.object);
  const Held held = Of(report.state);
  Become(object, report.node, Where::kPlatter, held, "is found to hold this state at a restart");
  Become(object, report.node, Where::kMemory, held, "starts with what its disk holds");
}

void StateRecorder::Hear(const SendReport& report) {
  if (const auto* paxos = std::get_if<PaxosMessage>(&report.message.body)) {
    book_->See(paxos->state.value);
    if (paxos->accept_request.has_value()) book_->See(paxos->accept_request->value);
    if (paxos->chosen.has_value()) book_->See(paxos->chosen->value);
  } else if (const auto* reply = std::get_if<ReadReply>(&report.message.body)) {
    if (reply->newer.has_value()) book_->See(reply->newer->value);
  }
}

void StateRecorder::Forget(NodeId node) {
  for (ObjectIndex object = 0; object < held_.size(); ++object) {
    Become(object, node, Where::kMemory, {}, "is gone with its process");
  }
}

void StateRecorder::OnEntryChosen(const ObjectTrack& object, EntryId entry,
                                  const EntryTrack& track) {
  book_->trace().chosen.push_back({book_->Now(), book_->Number(object.name), entry,
                                   ToString(track.chosen_id), ToString(track.chosen_at)});
  // A skip value, which moves the log on to a later entry, is also the value of that later entry.
  for (const AcceptTrack& accept : track.accepts) {
    if (accept.ballot != track.chosen_at || accept.skip_to <= entry) continue;
    TracedChosen later = book_->trace().chosen.back();
    later.entry = accept.skip_to;
    book_->trace().chosen.push_back(std::move(later));
  }
}

}  // namespace paxosstore::sim
