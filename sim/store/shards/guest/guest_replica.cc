#include "sim/store/shards/guest/guest_replica.h"

#include <functional>
#include <utility>

#include "absl/cleanup/cleanup.h"
#include "core/base/buggify.h"
#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/replica/context/shard_stats.h"
#include "net/node/settings/shard_settings.h"
#include "sim/store/shards/guest/rare_points.h"
#include "sim/store/shards/guest/terms.h"

namespace paxosstore::sim {
namespace {

using guest::Question;

bool MakesRareChoice(const std::string& name) {
  for (const RarePoint& known : kRarePoints) {
    if (known.name == name && paxsim::internal_buggify::source != nullptr)
      return paxsim::internal_buggify::source->Fires(known.point);
  }
  return false;
}

guest::Turn MakeTurn(const ReplicaSeam& seam, const storage::StoreOptions& store) {
  guest::Turn turn;
  turn.set_player(seam.self.value() << 8 | seam.shard.value());
  turn.set_now_ns(seam.clock->Now().ns);
  turn.set_wall_ms(seam.clock->WallNow().ms);
  turn.set_free_bytes(seam.disk->FreeBytes());
  turn.set_reads_async(true);
  turn.set_speaks_upto(kProtocolVersion);
  turn.set_data_format(store.format_to_write());
  return turn;
}

guest::Turn WithStep(guest::Turn turn, guest::Step::Kind kind, guest::Step step = {}) {
  step.set_kind(kind);
  *turn.mutable_step() = std::move(step);
  return turn;
}

}  // namespace

GuestReplica::GuestReplica(GuestProcess* guest, std::string planted_bug, const ReplicaSeam& seam,
                           ReplicaEvents* events)
    : guest_(guest), planted_bug_(std::move(planted_bug)), seam_(seam), events_(events) {}

GuestReplica::~GuestReplica() {
  guest::Turn turn = MakeTurn(seam_, store_);
  turn.mutable_end();
  guest::Acts acts;
  if (guest_->abandoned() || !guest_->Write(turn) || !guest_->Read(&acts)) guest_->Abandon();
}

guest::Done GuestReplica::Play(const guest::Turn& turn) {
  absl::Cleanup lose = [this] { guest_->Abandon(); };  // if a check fails meanwhile
  CHECK_MSG(guest_->Write(turn), guest_->program() + " exited unexpectedly");
  guest::Acts acts;
  for (;;) {
    CHECK_MSG(guest_->Read(&acts) && acts.acts_size() > 0,
              guest_->program() + " exited unexpectedly");
    for (const guest::Act& act : acts.acts()) CarryOut(act);
    guest::Act* const last = acts.mutable_acts(acts.acts_size() - 1);
    if (last->has_done()) {
      std::move(lose).Cancel();
      return std::move(*last->mutable_done());
    }
    CHECK(last->has_question());
    guest::Turn reply = MakeTurn(seam_, store_);
    Answer(last->question(), reply.mutable_answer());
    CHECK_MSG(guest_->Write(reply), guest_->program() + " exited unexpectedly");
  }
}

void GuestReplica::Start(const ReplicaOptions& options) {
  store_ = options.store;
  if (!guest_->negotiates()) CHECK(store_.raise_format(guest_->reads_upto()).ok());
  guest::Turn turn = MakeTurn(seam_, store_);
  guest::Begin* const begin = turn.mutable_begin();
  begin->set_node(seam_.self.value());
  begin->set_shard(seam_.shard.value());
  for (const NodeId node : seam_.placement->nodes()) begin->add_nodes(node.value());
  begin->set_shards(seam_.placement->shards());
  for (const auto& [node, zone] : seam_.zones) begin->add_zones(zone);
  ReplicaOptions written = options;
  // Older binaries reject smaller sizes.
  for (uint64_t* bytes : {&written.store.segment_bytes, &written.engines.bitcask.segment_bytes,
                          &written.engines.main_delta.all_deltas_bytes_max}) {
    *bytes = std::max<uint64_t>(*bytes, 8 << 10);
  }
  written.engines.lsm.memtable_bytes =
      std::max<uint64_t>(options.engines.lsm.memtable_bytes, 1 << 10);
  settings::BindShard(settings::FieldWriter(begin), settings::Host{begin->shards(), true},
                      {&*written.shard, &written.store, &written.engines});
  begin->set_repair(options.store.repair);
  begin->set_memory_lost(options.store.memory_lost);
  begin->set_salt(options.store.salt);
  begin->set_planted_bug(planted_bug_);
  for (const RarePoint& rare : kRarePoints) {
    if (paxsim::internal_buggify::source == nullptr ||
        !paxsim::internal_buggify::source->MayFire(rare.point))
      continue;
    begin->add_rare_choices(std::string(rare.name));
  }
  Play(turn);
}

void GuestReplica::Run(uint64_t work, const absl::Status& status, std::string data) {
  guest::Turn turn = MakeTurn(seam_, store_);
  turn.mutable_run()->set_work(work);
  turn.mutable_run()->set_data(std::move(data));
  if (!status.ok()) ToMessage(status, turn.mutable_run()->mutable_status());
  Play(turn);
}

void GuestReplica::Submit(Request request, ResultFn done) {
  guest::Turn turn = MakeTurn(seam_, store_);
  ToMessage(request, turn.mutable_submit());
  turn.mutable_submit()->set_ticket(++last_request_);
  requests_.emplace(last_request_, std::move(done));
  Play(turn);
}

// --- the operator's steps

absl::StatusOr<uint64_t> GuestReplica::Prepare() {
  const guest::Done done = Play(WithStep(MakeTurn(seam_, store_), guest::Step::PREPARE));
  RETURN_IF_ERROR(FromMessage(done.status()));
  return done.number();
}

bool GuestReplica::DrainSlots(const SlotSet& slots) {
  guest::Step step;
  step.set_slots(ToString(slots));
  return Play(WithStep(MakeTurn(seam_, store_), guest::Step::DRAIN_SLOTS, std::move(step)))
             .number() != 0;
}

absl::Status GuestReplica::ChangeMembers(ConfigurationId seen, const MemberChange& change) {
  guest::Step step;
  step.set_seen(seen.value());
  step.set_node(change.member.id.value());
  step.set_blank(change.member.blank);
  step.set_zone(change.member.zone);
  step.set_slots(ToString(change.slots));
  for (const NodeId node : change.same_zone) step.add_same_zone(node.value());
  const auto kind =
      static_cast<guest::Step::Kind>(guest::Step::ADD + static_cast<int>(change.kind));
  return FromMessage(Play(WithStep(MakeTurn(seam_, store_), kind, std::move(step))).status());
}

Replica::Standing GuestReplica::standing() const {
  const guest::Standing told = LookAt(guest::Look::STANDING).standing();
  const Configuration& initial_members = seam_.placement->InitialMembersOf(seam_.shard);
  Standing seen{MembersFrom(told.members(), initial_members), {}, told.has_files()};
  for (const uint32_t node : told.taken_over()) seen.taken_over.emplace_back(node);
  return seen;
}

// --- the guest's acts

void GuestReplica::CarryOut(const guest::Act& act) {
  const auto completion = [this](uint64_t work) {
    return [this, work](const absl::Status& status) { Run(work, status); };
  };
  switch (act.what_case()) {
    case guest::Act::kSend: {
      absl::StatusOr<std::shared_ptr<const Message>> message = bytes_.Decode(act.send().frames());
      CHECK_MSG(message.ok(),
                "cannot decode a message from a guest: " + std::string(message.status().message()));
      return seam_.network->Send(NodeId(act.send().to()), *std::move(message));
    }
    case guest::Act::kListen:
      return seam_.network->SetHandler([this](NodeId from, const Frame& frame) {
        const auto& message = static_cast<const Message&>(*frame);
        // Drop what the guest cannot read, as a real link does (net/transport/outgoing.cc).
        if (!IsReadableBy(message, guest_->reads_upto()) ||
            !IsInProtocol(message, guest_->wire_version()))
          return;
        guest::Turn turn = MakeTurn(seam_, store_);
        turn.mutable_deliver()->set_from(from.value());
        bytes_.EncodeIn(guest_->wire_version(), message, turn.mutable_deliver()->mutable_frames());
        Play(turn);
      });
    case guest::Act::kListenForBreaks:
      return seam_.network->SetBreakHandler([this](NodeId node) {
        guest::Turn turn = MakeTurn(seam_, store_);
        turn.set_broken(node.value());
        Play(turn);
      });
    case guest::Act::kPost:
      return seam_.executor->Post([this, work = act.post()] { Run(work, absl::OkStatus()); });
    case guest::Act::kArm:
      timers_[act.arm().work()] =
          seam_.executor->After(Nanoseconds(act.arm().delay_ns()), [this, work = act.arm().work()] {
            timers_.erase(work);
            Run(work, absl::OkStatus());
          });
      return;
    case guest::Act::kCancel:
      seam_.executor->Cancel(timers_.at(act.cancel()));
      timers_.erase(act.cancel());
      return;
    case guest::Act::kWrite:
      // A guest sends a write as an act only if the disk has room. Otherwise it sends a question.
      CHECK(files_.at(act.write().file())->WriteAt(act.write().offset(), act.write().data()).ok());
      return;
    case guest::Act::kSync:
      return files_.at(act.sync().file())->Sync(completion(act.sync().work()));
    case guest::Act::kRead:
      return files_.at(act.read().file())
          ->ReadAsync(act.read().offset(), act.read().length(),
                      [this, work = act.read().work()](const absl::StatusOr<std::string>& bytes) {
                        Run(work, bytes.status(), bytes.value_or(""));
                      });
    case guest::Act::kSyncDirectory:
      return seam_.disk->SyncDirectory(completion(act.sync_directory()));
    case guest::Act::kClose:
      files_.erase(act.close());
      return;
    default:
      return Tell(act);
  }
}

void GuestReplica::Tell(const guest::Act& act) {
  switch (act.what_case()) {
    case guest::Act::kAnswer: {
      const auto request = requests_.find(act.answer().ticket());
      ResultFn done = std::move(request->second);
      requests_.erase(request);
      return std::move(done)(FromMessage(act.answer()));
    }
    case guest::Act::kState:
      return events_->OnState(act.state().object(), EntryId(act.state().entry()),
                              FromMessage(act.state().state()));
    case guest::Act::kChosen:
      return events_->OnChosen(act.chosen().object(), EntryId(act.chosen().entry()),
                               *ValueFrom(act.chosen().state().value()));
    case guest::Act::kRecovering:
      return events_->OnRecovering(act.recovering().object(), EntryId(act.recovering().entry()));
    case guest::Act::kDiffers:
      return events_->OnElementsDiffer(act.differs().object(), EntryId(act.differs().entry()));
    case guest::Act::kDropped:
      return events_->OnElementsDropped(act.dropped().object());
    case guest::Act::kTold:
      return events_->OnEngineTold(act.told().object(), EntryId(act.told().entry()));
    case guest::Act::kMembers:
      return events_->OnMembers(MembersFrom(act.members()));
    case guest::Act::kServing:
      serves_ = true;
      return events_->OnServing();
    case guest::Act::kStopped:
      return events_->OnStopped(FromMessage(act.stopped().why()), act.stopped().refused());
    case guest::Act::kFailed:
      return paxsim::internal_check::FailWith(act.failed());
    default:
      return;  // `done` and questions end a frame
  }
}

void GuestReplica::Answer(const Question& question, guest::Answer* answer) {
  const auto say = [answer](const absl::Status& status) {
    if (!status.ok()) ToMessage(status, answer->mutable_status());
  };
  const auto file = [&]() -> File& { return *files_.at(question.file()); };
  switch (question.about()) {
    case Question::OPEN: {
      absl::StatusOr<std::unique_ptr<File>> opened =
          seam_.disk->Open(question.name(), static_cast<OpenMode>(question.number()));
      if (!opened.ok()) return say(opened.status());
      answer->set_number(++last_file_);
      files_.emplace(last_file_, *std::move(opened));
      return;
    }
    case Question::READ:
      return say(file().ReadAt(question.offset(), question.number(), answer->mutable_data()));
    case Question::TRY_READ:
      return answer->set_number(
          file().TryReadAt(question.offset(), question.number(), answer->mutable_data()));
    case Question::SIZE: {
      const absl::StatusOr<uint64_t> size = file().Size();
      answer->set_number(size.value_or(0));
      return say(size.status());
    }
    case Question::TRUNCATE:
      return say(file().Truncate(question.number()));
    case Question::WRITE:
      return say(file().WriteAt(question.offset(), question.data()));
    case Question::RENAME:
      return say(seam_.disk->Rename(question.name(), question.to()));
    case Question::REMOVE:
      return say(seam_.disk->Remove(question.name()));
    case Question::LIST: {
      const absl::StatusOr<std::vector<std::string>> names = seam_.disk->List();
      if (!names.ok()) return say(names.status());
      answer->mutable_names()->Assign(names->begin(), names->end());
      return;
    }
    case Question::RANDOM:
      return answer->set_number(seam_.random->Next(static_cast<Draw>(question.number())));
    case Question::UNDERWAY:
      return answer->set_number(
          seam_.network->Underway(NodeId(static_cast<uint32_t>(question.number()))));
    case Question::OPENED: {
      const absl::Status opened = events_->OnOpened();
      is_open_ = opened.ok();
      return say(opened);
    }
    case Question::CLOSING:
      events_->OnClosed();
      is_open_ = false;
      return;
    case Question::RAISE_FORMAT:
      return say(store_.raise_format(static_cast<uint32_t>(question.number())));
    case Question::ANNOUNCED:
      return events_->OnAnnounced();
    case Question::RARE_CHOICE:
      return answer->set_number(MakesRareChoice(question.name()) ? 1 : 0);
    default:
      CHECK_MSG(false, "the simulator does not know this question of a guest");
  }
}

// --- for oracles

guest::Done GuestReplica::LookAt(guest::Look::At at, const std::string& object,
                                 EntryId after) const {
  if (guest_->abandoned() || !guest_->Tells(at)) return {};
  guest::Turn turn = MakeTurn(seam_, store_);
  turn.mutable_look()->set_at(at);
  turn.mutable_look()->set_object(object);
  turn.mutable_look()->set_after(after.value());
  return const_cast<GuestReplica*>(this)->Play(turn);
}

ShardStats GuestReplica::stats() const {
  return serves_ ? StatsFrom(LookAt(guest::Look::COUNTERS)) : ShardStats();
}

Generations GuestReplica::generations() const {
  const guest::Done done = LookAt(guest::Look::GENERATIONS);
  Generations generations;
  generations.own = Generation(done.generations().own());
  generations.announced = done.generations().announced();
  generations.knows_all = done.generations().knows_all();
  generations.configuration = MembersFrom(done.generations().members());
  return generations;
}

absl::StatusOr<LogState> GuestReplica::Load(const std::string& object) const {
  const guest::Done done = LookAt(guest::Look::STORED, object);
  RETURN_IF_ERROR(FromMessage(done.status()));
  return FromMessage(done.object());
}

EntryId GuestReplica::Applied(const std::string& object) const {
  return EntryId(LookAt(guest::Look::APPLIED, object).number());
}

bool GuestReplica::MayBeMadeAnew(const std::string& object, EntryId after) const {
  const bool tells = guest_->Tells(guest::Look::APPLIED) && guest_->Tells(guest::Look::MADE_ANEW);
  return !tells || LookAt(guest::Look::MADE_ANEW, object, after).number() != 0;
}

bool GuestReplica::CanBeCompared() const {
  return guest_->Tells(guest::Look::HELD) && guest_->Tells(guest::Look::ELEMENTS);
}

LogState GuestReplica::Inspect(const std::string& object) const {
  return FromMessage(LookAt(guest::Look::HELD, object).object());
}

Shard::Elements GuestReplica::InspectElements(const std::string& object) const {
  const guest::Done done = LookAt(guest::Look::ELEMENTS, object);
  Shard::Elements held{EntryId(done.number()), {}};
  for (const guest::Element& element : done.elements()) {
    held.elements.push_back({element.name(), element.value()});
  }
  return held;
}

}  // namespace paxosstore::sim
