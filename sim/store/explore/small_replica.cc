#include "sim/store/explore/small_replica.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "sim/store/explore/small_collector.h"

namespace paxosstore::sim {
namespace {

// The explorer has no time, so these durations do not matter.
constexpr ObjectProtocol::Pace kPace{Milliseconds(1), Milliseconds(1)};

NodeId NodeOfReplica(ReplicaIndex replica) { return NodeId(static_cast<uint32_t>(replica) + 1); }

std::shared_ptr<const Group> MakeGroup(const SmallWorldLimits& limits, NodeId self,
                                       uint64_t incarnation, uint32_t configuration) {
  auto group = std::make_shared<Group>(limits.GroupIn(configuration));
  group->self = group->Contains(self) ? group->IndexOf(self) : group->size;
  group->incarnation = Incarnation(incarnation);
  group->rounds_before = limits.returns ? configuration * kRoundsOfConfiguration : 0;
  group->configuration = ConfigurationId(configuration);
  return group;
}

// A value contains a mark for each proposal chosen before it, like a real request window.
std::string Mark(ProposalId id) { return ToString(id) + ";"; }

// With SmallWorldLimits::agrees, a value ends with the number of its configuration, as one digit.
uint32_t ConfigurationIn(const ValuePtr& value) {
  return value == nullptr ? 0 : static_cast<uint32_t>(value->payload.back() - '0');
}

void Append(const std::optional<SentChosen>& chosen, StateWords* words) {
  words->Add(uint64_t{chosen.has_value()});
  if (!chosen.has_value()) return;
  words->Add(chosen->entry);
  words->Add(chosen->ballot);
  words->Add(chosen->value);
}

void Append(const Message& message, StateWords* words) {
  words->Add(message.body.index() | (*ObjectOf(message) != kObject) << 8 |
             message.excluded.size() << 9);
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    words->Add(paxos->entry);
    words->Add(paxos->state);
    words->Add(paxos->view);
    words->Add(uint64_t{paxos->accept_request.has_value()});
    if (paxos->accept_request.has_value()) words->Add(*paxos->accept_request);
    Append(paxos->chosen, words);
  } else if (const auto* query = std::get_if<ReadQuery>(&message.body)) {
    words->Add(query->round);
    words->Add(query->chosen);
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    words->Add(reply->round);
    words->Add(reply->chosen);
    words->Add(reply->pending);
    words->Add(uint64_t{reply->recovering});
    Append(reply->newer, words);
  }
}

}  // namespace

const char* SmallWorldLimits::FaultOfReplacement() const {
  if (given_up && (replaced == 0 || removed == 0))
    return "a move can be given up only if a replica is replaced and one is removed";
  if (replaced > 0 && (replicas != 4 || added > 1 || removed > 1 || changes() == 0))
    return "needs four replicas, of which one is added, or one is removed, or both";
  return nullptr;
}

ReplicaSet SmallWorldLimits::MembersIn(uint32_t configuration) const {
  if (replaced > 0 && !given_up && removed > 0 && configuration == added + 1)
    return ReplicaSet(0b1111).reset(replaced - 1);
  const uint32_t absent = configuration > added + removed ? removed - 1
                          : configuration < added         ? added - configuration
                                                          : configuration - added;
  return ReplicaSet((1u << (replicas - absent)) - 1);
}

Group SmallWorldLimits::GroupIn(uint32_t configuration) const {
  const ReplicaSet members = MembersIn(configuration);
  Group group;
  for (ReplicaIndex i = 0; i < replicas; ++i) {
    if (members[i]) group.nodes[group.size++] = NodeOfReplica(i);
  }
  if (replaced > 0 && group.size == replicas) group.handover.set(replaced - 1).set(replicas - 1);
  return group;
}

Configuration SmallWorldLimits::ConfigurationOf(uint32_t id) const {
  const Group group = GroupIn(id);
  Configuration made = Configuration::OfFounders({group.Nodes().begin(), group.Nodes().end()});
  made.id = ConfigurationId(id);
  if (group.handover.any())
    made.groups = {{Slots(), made.Nodes(), made.id, {NodeId(replaced), NodeId(replicas)}}};
  return made;
}

void SentMessage::AppendTo(StateWords* words) const {
  words->Add(NodeId(static_cast<uint32_t>(from) + 1));
  words->Add(NodeId(static_cast<uint32_t>(to) + 1));
  words->Add(uint64_t{message.configuration.value()} << 32 | generation);
  Append(message, words);
}

SmallReplica::SmallReplica(const SmallWorldLimits* limits, ReplicaIndex self)
    : limits_(limits),
      self_(self),
      group_(MakeGroup(*limits, NodeOfReplica(self), 1, 0)),
      protocol_(group_.get(), &kPace, LogState(), NodeId(limits->owned ? 1 : 0)) {
  if (limits->skips > 0) default_.emplace(Default{ObjectProtocol(group_.get(), &kPace, {}, {})});
}

uint32_t SmallReplica::RequestsMax() const {
  if (writes()) return limits_->writes;
  return rank() < limits_->writers + limits_->readers ? 1 : 0;
}

bool SmallReplica::WantsToAsk() const {
  if (client_ != Client::kIdle || asked_ == RequestsMax()) return false;
  if (!writes()) return true;
  if (limits_->agrees) return chosen_configuration() <= configuration_;
  return protocol_.log().chosen().value() < limits_->entries;
}

// --- a minimal host for the protocol

uint64_t SmallReplica::NextRound() {
  return uint64_t{generation_} << 32 | incarnation_ << 16 | ++rounds_;
}

void SmallReplica::Send(NodeId to, Message message, Output* out) {
  message.configuration = ConfigurationId(configuration_);
  out->told.emplace_back(SendReport{node(), to, message});
  out->sent.push_back({self_, to.value() - 1, generation_, std::move(message)});
}

void SmallReplica::Do(ProtocolStep& step, Output* out) {
  for (ProtocolStep::Action& action : step.actions) {
    if (auto* write = std::get_if<Effects::Write>(&action)) {
      if (default_.has_value()) SmallCollector(this, out).BeforeWrite();
      write->record.object = kObject;
      if (write->state.has_value()) {
        out->told.emplace_back(StateReport{node(), kObject, write->record.entry, *write->state});
      }
      unsynced_.push_back(std::move(*write));
      ++out->written;
    } else if (auto* send = std::get_if<ProtocolStep::Send>(&action)) {
      send->message.object = kObject;
      Send(send->to, Message(std::move(send->message)), out);
    } else if (const auto* ask = std::get_if<ProtocolStep::Ask>(&action)) {
      for (ReplicaIndex i = 0; i < group_->size; ++i) {
        if (!ask->whom[i]) continue;
        Send(group_->nodes[i], Message(ReadQuery{kObject, ask->round, protocol_.log().chosen()}),
             out);
      }
    }
  }
}

void SmallReplica::CarryOut(ProtocolStep step, Output* out) {
  Do(step, out);
  if (step.chosen) OnChosen(out);
  if (step.notice) {
    PaxosMessage notice = protocol_.log().MakeNotice(/*with_value=*/false);
    notice.object = kObject;
    for (ReplicaIndex i = 0; i < group_->size; ++i) {
      if (i != group_->self) Send(group_->nodes[i], Message(notice), out);
    }
  }
  if (step.progress) Advance(out);
}

void SmallReplica::OnChosen(Output* out) {
  const ObjectLog& log = protocol_.log();
  out->told.emplace_back(ChosenReport{node(), kObject, log.chosen(), *log.chosen_value()});
  CHECK_MSG(!limits_->agrees || chosen_configuration() == log.chosen().value(),
            "two sets of members are configuration " + std::to_string(chosen_configuration()));
  if (client_ != Client::kUnderWay || !writes()) return;
  const bool won = log.chosen_value()->payload.find(Mark(proposed_)) != std::string::npos;
  if (won) return Answer(proposed_at_, out);
  const bool goes_on = limits_->agrees || log.chosen().value() < limits_->entries;
  client_ = goes_on ? Client::kWaits : Client::kIdle;
}

void SmallReplica::Answer(EntryId version, Output* out) {
  client_ = Client::kIdle;
  proposed_ = {};
  proposed_at_ = {};
  out->told.emplace_back(AnswerReport{node(), kObject, version});
  out->answered = version;
}

// Models Requests::Advance.
void SmallReplica::Advance(Output* out) {
  if (forgets_votes()) return;
  if (protocol_.reading()) {
    ProtocolStep step;
    const bool may_read = protocol_.MayRead(step);
    Do(step, out);
    if (may_read && state_transfer_ == StateTransfer::kReads) {
      state_transfer_ = StateTransfer::kSyncs;
      if (MayMark()) MarkChosen(out);
      EndTakeoverIfDurable();
    }
    if (may_read && client_ == Client::kUnderWay && !writes()) {
      Answer(protocol_.log().chosen(), out);
    }
  }
  if (protocol_.reading() || client_ != Client::kWaits) return;
  if (writes()) return Propose(out);
  client_ = Client::kUnderWay;
  out->read_began = true;
  ProtocolStep step;
  protocol_.StartRead(NextRound(), /*settles=*/false, {}, step);
  Do(step, out);
  Advance(out);
}

void SmallReplica::Propose(Output* out) {
  if (ComesTooLate()) {
    client_ = Client::kIdle;
    return;
  }
  ProtocolStep step;
  const bool may_propose = protocol_.MayPropose(step);
  Do(step, out);
  if (!may_propose) return;
  const ValuePtr& before = protocol_.log().chosen_value();
  auto value = std::make_shared<Value>();
  value->id = {node(), group_->incarnation, ++proposals_};
  value->payload = (before == nullptr ? "" : before->payload) + Mark(value->id);
  if (limits_->agrees) value->payload += std::to_string(wanted_);
  client_ = Client::kUnderWay;
  proposed_ = value->id;
  proposed_at_ = protocol_.log().pending_entry();
  ProtocolStep proposal;
  const ObjectLog& log = protocol_.log();
  protocol_.Propose(std::move(value), proposal,
                    limits_->unanimous && log.MayGoUnanimous() && !log.MayGoFast());
  CarryOut(std::move(proposal), out);
}

// --- events

void SmallReplica::Ask(Output* out) {
  if (default_.has_value()) SmallCollector(this, out).BeforeUse();
  ++asked_;
  if (limits_->agrees && writes()) wanted_ = configuration_ + 1;
  client_ = Client::kWaits;
  out->reads = !writes();
  Advance(out);
}

void SmallReplica::Receive(const SentMessage& sent, Output* out) {
  if (default_.has_value()) {
    SmallCollector collector(this, out);
    if (collector.Receive(sent)) return;
    collector.BeforeUse();
  }
  const NodeId from = NodeOfReplica(sent.from);
  ProtocolStep step;
  if (const auto* paxos = std::get_if<PaxosMessage>(&sent.message.body)) {
    protocol_.Receive(from, *paxos, step);
    CarryOut(std::move(step), out);
  } else if (const auto* query = std::get_if<ReadQuery>(&sent.message.body)) {
    Send(from, Message(protocol_.Answer(*query)), out);
  } else if (const auto* reply = std::get_if<ReadReply>(&sent.message.body)) {
    protocol_.Receive(from, *reply, step);
    CarryOut(std::move(step), out);
    if (protocol_.reading()) Advance(out);
    ProtocolStep trust;
    if (!protocol_.Witness(from, *reply, /*forced=*/false, trust)) return;
    CarryOut(std::move(trust), out);
    Advance(out);
  }
}

void SmallReplica::Sync(Output* out) {
  const Effects::Write write = std::move(unsynced_.front());
  unsynced_.erase(unsynced_.begin());
  if (default_.has_value() && SmallCollector(this, out).Persist(write, /*synced=*/true)) return;
  ApplyRecord(write.record, &disk_);
  out->told.emplace_back(DurableReport{node(), write.record});
  EndTakeoverIfDurable();
  if (!write.state.has_value()) return;
  ProtocolStep step;
  protocol_.MarkDurable(write.record.entry, *write.state, step);
  CarryOut(std::move(step), out);
}

void SmallReplica::MarkChosen(Output* out) {
  Effects::Write mark{protocol_.ChosenMark(), std::nullopt};
  mark.record.object = kObject;
  unsynced_.push_back(std::move(mark));
  ++out->written;
}

// A replica that only votes never starts anything, so that all such replicas stay interchangeable.
bool SmallReplica::MayTimeOut() const {
  if (protocol_.alarm() != Alarm::kNone) return true;
  const ObjectLog& log = protocol_.log();
  return RequestsMax() > 0 && log.HoldsPendingValue() && !log.attempting() && !protocol_.reading();
}

// Fires the alarm. If none is set, settles a value that another replica has left pending.
void SmallReplica::TimeOut(Output* out) {
  if (default_.has_value()) SmallCollector(this, out).BeforeUse();
  ProtocolStep step;
  if (protocol_.alarm() == Alarm::kNone) {
    protocol_.StartRead(NextRound(), /*settles=*/true, {}, step);
    Do(step, out);
    return Advance(out);
  }
  if (protocol_.alarm() == Alarm::kRecovery) {
    protocol_.AskAgain(/*awaited=*/true, step);
    return Do(step, out);
  }
  if (protocol_.OnAlarm(step)) CarryOut(std::move(step), out);
}

void SmallReplica::Crash(size_t kept, Output* out) {
  for (size_t i = 0; i < kept; ++i) {
    if (default_.has_value() && SmallCollector(this, out).Persist(unsynced_[i], false)) continue;
    ApplyRecord(unsynced_[i].record, &disk_);
    out->told.emplace_back(DurableReport{node(), unsynced_[i].record});
  }
  ++incarnation_;
  Start();
  if (default_.has_value()) SmallCollector(this, out).Start(/*disk_lost=*/false);
  out->told.emplace_back(RecoveredReport{node(), kObject, disk_});
}

void SmallReplica::LoseDisk(Output* out) {
  disk_ = {};
  disk_.recovering = true;
  ++generation_;
  configuration_ = taken_over_ = 0;
  incarnation_ = 1;
  Start();
  if (default_.has_value()) SmallCollector(this, out).Start(/*disk_lost=*/true);
  out->told.emplace_back(RecoveredReport{node(), kObject, disk_});
}

// A restart forgets the client's current request, which is not retried.
void SmallReplica::Start() {
  unsynced_.clear();
  rounds_ = proposals_ = 0;
  client_ = Client::kIdle;
  proposed_ = {};
  proposed_at_ = {};
  state_transfer_ = StateTransfer::kIdle;
  RenewGroup();
  protocol_ = ObjectProtocol(group_.get(), &kPace, disk_, OwnerOfFirstEntry());
}

void SmallReplica::RenewGroup() {
  group_ = MakeGroup(*limits_, node(), uint64_t{generation_} << 32 | incarnation_, configuration_);
}

NodeId SmallReplica::OwnerOfFirstEntry() const {
  if (!limits_->owned || generation_ > 0) return NodeId();
  return NodeId(configuration_ == 0 ? 1 : MUTATE(kFirstEntryOwnedAnew, 0, 2));
}

void SmallReplica::PutAside(ReplicaIndex other, uint32_t generation) {
  heard_as_[other] = generation;
  if (default_.has_value()) default_->protocol.Disregard(other);
  protocol_.Disregard(group_->IndexOf(NodeOfReplica(other)));
}

void SmallReplica::Recover(Output* out) {
  out->told.emplace_back(Forgotten{node()});
  if (default_.has_value() && SmallCollector(this, out).Recover()) return;
  ProtocolStep step;
  protocol_.StartRecovery(NextRound(), /*forced=*/false, step);
  Do(step, out);
}

// --- changes of members, as in core/replica/membership

uint32_t SmallReplica::chosen_configuration() const {
  return ConfigurationIn(protocol_.log().chosen_value());
}

bool SmallReplica::ChangeMayBeChosen() const {
  const uint32_t pending = ConfigurationIn(protocol_.log().pending().actual().value);
  return std::max(pending, chosen_configuration()) > configuration_;
}

// Returns true if another change was chosen in place of the wanted one, as ReplaceConfiguration
// checks.
bool SmallReplica::ComesTooLate() const {
  return limits_->agrees && chosen_configuration() >= wanted_ && !PLANTED_BUG(kChangeNotCompared);
}

bool SmallReplica::Hears(const SentMessage& sent) const {
  if (sent.to != self_ || !group_->Contains(NodeOfReplica(sent.from)) ||
      sent.generation != heard_as_[sent.from])
    return false;
  return sent.message.configuration.value() == configuration_;
}

void SmallReplica::Regroup(Output* out) {
  out->told.emplace_back(CountsBy{node(), ++configuration_});
  state_transfer_ = StateTransfer::kIdle;
  ProtocolStep step;
  if (!is_member()) {
    if (!limits_->returns) return;
    client_ = Client::kIdle;
    return protocol_.Retire(step);
  }
  RenewGroup();
  protocol_.Regroup(group_.get(), OwnerOfFirstEntry(), step);
  Do(step, out);
}

// A state transfer after the last change is skipped, because it would enable no further move.
bool SmallReplica::MayTakeOver() const {
  return taken_over_ < configuration_ && configuration_ < limits_->changes() &&
         state_transfer_ == StateTransfer::kIdle && !protocol_.reading() &&
         client_ != Client::kUnderWay && !forgets_votes();
}

void SmallReplica::TakeOver(Output* out) {
  state_transfer_ = StateTransfer::kReads;
  ProtocolStep step;
  protocol_.StartRead(NextRound(), /*settles=*/false, {}, step);
  protocol_.TakeOverWithRead();
  Do(step, out);
  Advance(out);
}

bool SmallReplica::MayRemove() const {
  const bool comes_back = limits_->returns && limits_->MembersIn(limits_->changes())[self_];
  const bool has_some = disk_.chosen != EntryId() || disk_.pending != AcceptorState();
  return comes_back && !is_member() && has_some && unsynced_.empty();
}

void SmallReplica::Remove(Output* out) {
  disk_ = {};
  protocol_ = ObjectProtocol(group_.get(), &kPace, disk_, NodeId());
  out->told.emplace_back(DurableReport{node(), RemovalOf(kObject)});
}

void SmallReplica::EndTakeoverIfDurable() {
  if (state_transfer_ != StateTransfer::kSyncs || !unsynced_.empty()) return;
  state_transfer_ = StateTransfer::kIdle;
  taken_over_ = configuration_;
}

void SmallReplica::AppendTo(StateWords* words) const {
  protocol_.AppendTo(words);
  if (default_.has_value()) SmallCollector::AppendTo(*this, words);
  words->Add(disk_.chosen);
  words->Add(disk_.chosen_value);
  words->Add(disk_.pending);
  words->Add(uint64_t{disk_.recovering});
  words->Add(unsynced_.size());
  for (const Effects::Write& write : unsynced_) {
    words->Add(static_cast<uint64_t>(write.record.kind));
    words->Add(write.record.entry);
    words->Add(uint64_t{write.record.previous_is_chosen} | uint64_t{write.state.has_value()} << 1);
    words->Add(write.record.promised);
    words->Add(write.record.accepted);
    words->Add(write.record.value);
  }
  words->Add(uint64_t{incarnation_} << 32 | generation_);
  words->Add(uint64_t{rounds_} << 32 | proposals_);
  const uint64_t wanted = client_ == Client::kIdle ? 0 : wanted_;
  words->Add(wanted << 32 | asked_ << 8 | static_cast<uint64_t>(client_));
  words->Add(uint64_t{configuration_} << 32 | taken_over_ << 8 |
             static_cast<uint64_t>(state_transfer_));
  words->Add(proposed_);
  words->Add(proposed_at_);
  // `heard_as_` is indexed among all replicas, not among the members.
  Group up_to_last;
  up_to_last.size = group_->Nodes().back().value();
  words->ForEach(up_to_last, [&](ReplicaIndex i) { words->Add(uint64_t{heard_as_[i]}); });
}

}  // namespace paxosstore::sim
