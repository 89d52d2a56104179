#include "sim/store/explore/small_collector.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"

namespace paxosstore::sim {
namespace {

constexpr char kDefault[] = "default";
// The name in an unsynced write that holds the whole state of the object.
constexpr char kWholeState[] = "whole x";
constexpr ObjectProtocol::Pace kDefaultPace{Milliseconds(1), Milliseconds(1)};

std::string PayloadOf(const ObjectLog& log) {
  return log.chosen_value() == nullptr ? "" : log.chosen_value()->payload;
}

// A payload names all proposals so far, as the request window of a real value does.
bool Covers(const ObjectLog& default_log, const ObjectLog& log) {
  return default_log.chosen() > log.chosen() && PayloadOf(default_log).starts_with(PayloadOf(log));
}

bool IsQuiet(const ObjectProtocol& protocol) {
  const ObjectLog& log = protocol.log();
  const auto has_promised = [&](ReplicaIndex i) {
    return !log.pending().view(i).promised.IsNone();
  };
  return protocol.idle() && !log.recovering() && log.pending().actual().promised.IsNone() &&
         log.group().Where(has_promised).none();
}

}  // namespace

bool SmallCollector::MaySkip(const SmallReplica& replica) {
  const SmallReplica::Default& with = *replica.default_;
  const ObjectLog& log = replica.protocol_.log();
  if (replica.self_ != 0 || with.skips == replica.limits_->skips) return false;
  if (!with.recorded || !Covers(with.protocol.log(), log))
    return with.protocol.idle() && !with.protocol.log().recovering();
  return replica.protocol_.idle() && !log.recovering() && !log.HoldsPendingValue();
}

void SmallCollector::Skip() {
  ++default_.skips;
  const ObjectLog &log = replica_.protocol_.log(), &default_log = default_.protocol.log();
  const bool of_object = default_.recorded && Covers(default_log, log);
  ValuePtr value = default_log.chosen_value();
  if (!of_object) {
    auto made = std::make_shared<Value>();
    made->id = {replica_.node(), replica_.group_->incarnation, ++replica_.proposals_};
    made->payload = std::max(PayloadOf(log), PayloadOf(default_log));
    made->skip_to = std::max(log.chosen(), default_log.chosen()).Next().Next();
    value = std::move(made);
  }
  ObjectProtocol& protocol = of_object ? replica_.protocol_ : default_.protocol;
  ProtocolStep step;
  protocol.Propose(std::move(value), step,
                   replica_.limits_->unanimous && protocol.log().MayGoUnanimous() &&
                       !protocol.log().MayGoFast());
  of_object ? replica_.CarryOut(std::move(step), out_) : CarryOut(std::move(step));
}

bool SmallCollector::MayRemove(const SmallReplica& replica) {
  const SmallReplica::Default& with = *replica.default_;
  const ObjectLog &log = replica.protocol_.log(), &default_log = with.protocol.log();
  if (!with.recorded || !replica.unsynced_.empty()) return false;
  if (!IsQuiet(replica.protocol_) || !IsQuiet(with.protocol)) return false;
  if (PLANTED_BUG(kRemovedWithoutSkip) && Covers(default_log, log)) return true;
  return log.chosen_value() != nullptr && SameValue(log.chosen_value(), default_log.chosen_value());
}

void SmallCollector::Remove() {
  replica_.unsynced_.push_back({RemovalOf(kObject), std::nullopt});
  ++out_->written;
  default_.recorded = false;
  Inherit();
}

// --- the default object

bool SmallCollector::Receive(const SentMessage& sent) {
  if (*ObjectOf(sent.message) != kDefault) return false;
  if (!sent.message.excluded.empty() && !PLANTED_BUG(kExcludedNotRecorded)) Record();
  const NodeId from = replica_.group_->nodes[sent.from];
  ProtocolStep step;
  if (const auto* paxos = std::get_if<PaxosMessage>(&sent.message.body)) {
    default_.protocol.Receive(from, *paxos, step);
  } else if (const auto* query = std::get_if<ReadQuery>(&sent.message.body)) {
    Send(from, Message(default_.protocol.Answer(*query)));
  } else {
    const auto& reply = std::get<ReadReply>(sent.message.body);
    default_.protocol.Receive(from, reply, step);
    CarryOut(std::exchange(step, {}));
    default_.protocol.Witness(from, reply, /*forced=*/false, step);
  }
  CarryOut(std::move(step));
  return true;
}

// An object without a record recovers with the default object.
bool SmallCollector::Recover() {
  if (default_.protocol.log().recovering() && !default_.protocol.asks_witnesses()) {
    ProtocolStep step;
    default_.protocol.StartRecovery(replica_.NextRound(), /*forced=*/false, step);
    CarryOut(std::move(step));
  }
  return !default_.recorded;
}

void SmallCollector::CarryOut(ProtocolStep step) {
  const bool in_use = !replica_.protocol_.idle() || replica_.client_ != SmallReplica::Client::kIdle;
  for (ProtocolStep::Action& action : step.actions) {
    if (auto* write = std::get_if<Effects::Write>(&action)) {
      if (in_use) Record();
      write->record.object = kDefault;
      replica_.unsynced_.push_back(std::move(*write));
      ++out_->written;
    } else if (auto* send = std::get_if<ProtocolStep::Send>(&action)) {
      send->message.object = kDefault;
      Send(send->to, Message(std::move(send->message)));
    } else if (const auto* ask = std::get_if<ProtocolStep::Ask>(&action)) {
      for (ReplicaIndex i = 0; i < replica_.group_->size; ++i) {
        const ReadQuery query{kDefault, ask->round, default_.protocol.log().chosen()};
        if (ask->whom[i]) Send(replica_.group_->nodes[i], Message(query));
      }
    }
  }
  for (const NodeId node : replica_.group_->Nodes()) {
    if (!step.notice || node == replica_.node()) continue;
    PaxosMessage notice = default_.protocol.log().MakeNotice(/*with_value=*/false);
    notice.object = kDefault;
    Send(node, Message(std::move(notice)));
  }
  if (!default_.recorded && !in_use) Inherit();
}

void SmallCollector::Send(NodeId to, Message message) {
  if (default_.recorded && !std::holds_alternative<ReadQuery>(message.body))
    message.excluded = {kObject};
  out_->sent.push_back({replica_.self_, to.value() - 1, replica_.generation_, std::move(message)});
}

// --- the object

void SmallCollector::Inherit() {
  const ObjectLog& from = default_.protocol.log();
  replica_.protocol_ = ObjectProtocol(replica_.group_.get(), &kDefaultPace, StateOf(from),
                                      replica_.OwnerOfFirstEntry());
  replica_.protocol_.SetDurable(from.pending().durable());
}

void SmallCollector::BeforeUse() {
  const Instance& pending = replica_.protocol_.log().pending();
  if (!(pending.durable() == pending.actual())) Record();
}

void SmallCollector::BeforeWrite() {
  if (!default_.recorded) WriteState(StateOf(default_.protocol.log()));
}

void SmallCollector::Record() {
  if (default_.recorded) return;
  const LogState state = StateOf(replica_.protocol_.log());
  WriteState(state);
  if (state.chosen != EntryId() || !state.pending.promised.IsNone() || state.recovering) return;
  ProtocolStep step;
  replica_.protocol_.Promise({Ballot::kUnanimous, NodeId(1)}, step);
  replica_.Do(step, out_);
}

void SmallCollector::WriteState(const LogState& state) {
  default_.recorded = true;
  if (state.chosen == EntryId() && state.pending.promised.IsNone() && !state.recovering) return;
  EntryRecord record;
  record.kind = EntryRecord::Kind::kChosen;
  record.object = kWholeState;
  record.entry = state.chosen;
  record.value = state.chosen_value;
  record.recovering = state.recovering;
  replica_.unsynced_.push_back({std::move(record), state.pending});
  ++out_->written;
}

// --- the disk

void SmallCollector::Report(EntryRecord record) {
  record.object = kObject;
  out_->told.emplace_back(DurableReport{replica_.node(), std::move(record)});
}

bool SmallCollector::Persist(const Effects::Write& write, bool synced) {
  const EntryRecord& record = write.record;
  ProtocolStep step;
  if (record.object == kDefault) {
    ApplyRecord(record, &default_.disk);
    if (!default_.recorded_on_disk) {
      replica_.disk_ = default_.disk;
      Report(record);
    }
    if (!synced || !write.state.has_value()) return true;
    default_.protocol.MarkDurable(record.entry, *write.state, step);
    CarryOut(std::move(step));
    return true;
  }
  default_.recorded_on_disk = record.kind != EntryRecord::Kind::kRemoved;
  if (!default_.recorded_on_disk) {
    CHECK_MSG(replica_.disk_.chosen == default_.disk.chosen &&
                  replica_.disk_.pending == default_.disk.pending,
              "a removal changes the state of the object");
    return true;
  }
  if (record.object != kWholeState) return false;
  replica_.disk_ = {record.entry, record.value, *write.state, record.recovering};
  const Instance& pending = replica_.protocol_.log().pending();
  if (!synced || pending.durable() == pending.actual()) return true;
  replica_.protocol_.MarkDurable(record.entry.Next(), *write.state, step);
  replica_.CarryOut(std::move(step), out_);
  return true;
}

void SmallCollector::Start(bool disk_lost) {
  if (disk_lost) {
    default_.disk = replica_.disk_;
    default_.recorded_on_disk = false;
  }
  default_.recorded = default_.recorded_on_disk;
  default_.protocol = ObjectProtocol(replica_.group_.get(), &kDefaultPace, default_.disk, NodeId());
}

void SmallCollector::AppendTo(const SmallReplica& replica, StateWords* words) {
  const SmallReplica::Default& with = *replica.default_;
  with.protocol.AppendTo(words);
  words->Add(with.disk.chosen);
  words->Add(with.disk.chosen_value);
  words->Add(with.disk.pending);
  words->Add(uint64_t{with.skips} << 3 | uint64_t{with.disk.recovering} << 2 |
             uint64_t{with.recorded} << 1 | uint64_t{with.recorded_on_disk});
  for (const Effects::Write& write : replica.unsynced_) {
    words->Add(write.record.object.size());
    if (write.record.object == kWholeState) words->Add(*write.state);
  }
}

}  // namespace paxosstore::sim
