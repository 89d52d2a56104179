#include "sim/store/shards/guest/guest_node.h"

#include <algorithm>
#include <utility>

#include "absl/cleanup/cleanup.h"
#include "core/base/check.h"
#include "core/base/planted_bug.h"
#include "core/paxos/group.h"
#include "core/replica/context/shard_stats.h"
#include "net/node/settings/shard_settings.h"
#include "sim/store/shards/guest/rare_points.h"
#include "sim/store/shards/guest/terms.h"
#include "sim/store/shards/small_engines.h"

namespace paxosstore::sim {
namespace {

// The node whose turn is running in this process. Failed CHECKs and buggify decisions are
// attributed to this node.
struct Actor {
  SimulatorLink* link = nullptr;
  BuggifySource* choices = nullptr;
};
Actor acting;

void Act(const Actor& actor) {
  acting = actor;
  paxsim::internal_buggify::source = actor.choices;
}

// Activates the planted bug. This does nothing in a build without planted bugs.
void Plant([[maybe_unused]] const std::string& bug) {
#ifdef PAXOSSTORE_PLANTED_BUGS
  internal_planted_bug::active = bug.empty() ? PlantedBug::kNone : PlantedBug{HashOfName(bug)};
#endif
}

[[noreturn]] void FailAndEnd(const std::string& message) {
  acting.link->Add()->set_failed(message);
  acting.link->Flush();
  std::_Exit(1);
}

ReplicaOptions OptionsFrom(const guest::Begin& begin) {
  ReplicaOptions options;
  options.engines = SmallEngines();
  settings::Errors errors("settings");
  const settings::LocationTree nowhere;
  const settings::FieldReader reader(&begin, &nowhere, "", {}, &errors);
  settings::BindShard(reader, settings::Host{begin.shards(), true},
                      {&*options.shard, &options.store, &options.engines});
  CHECK_MSG(errors.empty(), errors.Text());
  options.store.repair = begin.repair();
  options.store.memory_lost = begin.memory_lost();
  options.store.salt = options.engines.bitcask.salt = options.engines.main_delta.salt =
      begin.salt();
  return options;
}

Placement PlacementOf(const guest::Begin& begin) {
  Placement::Nodes initial_members(begin.nodes().begin(), begin.nodes().end());
  if (initial_members.size() > kReplicasMax) {
    std::ranges::stable_sort(initial_members, {},
                             [](NodeId node) { return (node.value() - 1) % Placement::kZones; });
  }
  return Placement::Of(initial_members, begin.shards());
}

std::map<NodeId, std::string> ZonesOf(const guest::Begin& begin) {
  std::map<NodeId, std::string> zones;
  NodeId node;
  for (const std::string& zone : begin.zones()) zones[node = node.Next()] = zone;
  return zones;
}

}  // namespace

// Members are destroyed in reverse order, so the replica is destroyed before its dependencies.
struct GuestNode::Life {
  Life(const guest::Begin& begin, GuestNode* node, SimulatorLink* link)
      : placement(PlacementOf(begin)),
        clock(link),
        executor(link),
        disk(link),
        network(link),
        draws(link),
        replica({NodeId(begin.node()), ShardId(begin.shard()), &placement, &clock, &executor, &disk,
                 &network, &draws, ZonesOf(begin)},
                node) {}

  const Placement placement;
  RemoteClock clock;
  RemoteExecutor executor;
  RemoteDisk disk;
  RemoteNetwork network;
  RemoteRandom draws;
  NativeReplica replica;
};

GuestNode::GuestNode(Pipe* pipe, OthersFn others)
    : link_(
          pipe, [this](const guest::Turn& turn, guest::Done* done) { OnTurn(turn, done); },
          std::move(others)) {}

GuestNode::~GuestNode() = default;

void GuestNode::OnTurn(const guest::Turn& turn, guest::Done* done) {
  // Another node may be waiting for an answer in the middle of its turn.
  const absl::Cleanup give_back = [before = acting] { Act(before); };
  Act({&link_, this});
  switch (turn.what_case()) {
    case guest::Turn::kBegin:
      return Begin(turn.begin());
    case guest::Turn::kEnd:
      return End();
    case guest::Turn::kRun:
      return link_.Run(turn.run().work(), FromMessage(turn.run().status()));
    case guest::Turn::kDeliver:
      return life_->network.Deliver(NodeId(turn.deliver().from()), turn.deliver().frames());
    case guest::Turn::kSubmit:
      return Submit(turn.submit());
    case guest::Turn::kBroken:
      return life_->network.OnBroken(NodeId(turn.broken()));
    case guest::Turn::kStep:
      return TakeStep(turn.step(), done);
    case guest::Turn::kLook:
      return Look(turn.look(), done);
    default:
      CHECK_MSG(false, "the guest does not know this kind of turn");
  }
}

void GuestNode::Begin(const guest::Begin& begin) {
  rare_choices_.clear();
  for (const std::string& name : begin.rare_choices()) {
    for (const RarePoint& known : kRarePoints) {
      if (known.name == name) rare_choices_.push_back(known);
    }
  }
  Plant(begin.planted_bug());
  link_.SetMute(false);
  life_ = std::make_unique<Life>(begin, this, &link_);
  ReplicaOptions options = OptionsFrom(begin);
  if (link_.data_format() != 0) {
    options.store.format_to_write = [this] { return link_.data_format(); };
    options.store.raise_format = [this](uint32_t format) {
      return FromMessage(link_.Ask(guest::Question::RAISE_FORMAT, format).status());
    };
  }
  life_->replica.Start(options);
}

void GuestNode::End() {
  link_.SetMute(true);
  link_.ForgetWork();
  life_.reset();
}

void GuestNode::Submit(const guest::Submit& submit) {
  life_->replica.Submit(FromMessage(submit),
                        [this, ticket = submit.ticket()](const Result& result) {
                          guest::Result* const answer = link_.Add()->mutable_answer();
                          ToMessage(result, answer);
                          answer->set_ticket(ticket);
                        });
}

void GuestNode::TakeStep(const guest::Step& step, guest::Done* done) {
  Replica& replica = life_->replica;
  const SlotSet slots = SlotSet::Parse(step.slots()).value_or(SlotSet());
  if (step.kind() == guest::Step::DRAIN_SLOTS)
    return done->set_number(replica.DrainSlots(slots) ? 1 : 0);
  if (step.kind() == guest::Step::PREPARE) {
    const absl::StatusOr<uint64_t> blank = replica.Prepare();
    done->set_number(blank.value_or(0));
    return ToMessage(blank.status(), done->mutable_status());
  }
  MemberChange change{static_cast<MemberChange::Kind>(step.kind() - guest::Step::ADD),
                      {.id = NodeId(step.node()), .blank = step.blank(), .zone = step.zone()},
                      slots};
  for (const uint32_t node : step.same_zone()) change.same_zone.emplace_back(node);
  ToMessage(replica.ChangeMembers(ConfigurationId(step.seen()), change), done->mutable_status());
}

void GuestNode::Look(const guest::Look& look, guest::Done* done) const {
  const Replica& replica = life_->replica;
  switch (look.at()) {
    case guest::Look::GENERATIONS: {
      const Generations generations = replica.generations();
      done->mutable_generations()->set_own(generations.own.value());
      done->mutable_generations()->set_announced(generations.announced);
      done->mutable_generations()->set_knows_all(generations.knows_all);
      return done->mutable_generations()->set_members(BytesOf(generations.configuration));
    }
    case guest::Look::STANDING: {
      const Replica::Standing seen = replica.standing();
      guest::Standing* const out = done->mutable_standing();
      out->set_members(BytesOf(seen.members));
      for (const NodeId node : seen.taken_over) out->add_taken_over(node.value());
      return out->set_has_files(seen.has_files);
    }
    case guest::Look::COUNTERS:
      return ToMessage(replica.stats(), done);
    case guest::Look::STORED: {
      const absl::StatusOr<LogState> state = replica.Load(look.object());
      ToMessage(state.status(), done->mutable_status());
      if (state.ok()) ToMessage(*state, done->mutable_object());
      return;
    }
    case guest::Look::APPLIED:
      return done->set_number(replica.Applied(look.object()).value());
    case guest::Look::MADE_ANEW:
      return done->set_number(replica.MayBeMadeAnew(look.object(), EntryId(look.after())) ? 1 : 0);
    case guest::Look::HELD:
      return ToMessage(replica.Inspect(look.object()), done->mutable_object());
    case guest::Look::ELEMENTS: {
      const Shard::Elements held = replica.InspectElements(look.object());
      done->set_number(held.applied.value());
      for (const StorageEngine::Change& element : held.elements) {
        guest::Element* const out = done->add_elements();
        out->set_name(element.name);
        out->set_value(element.value.value_or(std::string()));
      }
      return;
    }
    default:
      CHECK_MSG(false, "the guest does not know this question of an oracle");
  }
}

// --- events of the replica

namespace {

void Fill(std::string_view object, EntryId entry, guest::Seen* seen) {
  seen->set_object(object.data(), object.size());
  seen->set_entry(entry.value());
}

}  // namespace

void GuestNode::OnState(std::string_view object, EntryId entry, const AcceptorState& state) {
  guest::Seen* const seen = link_.Add()->mutable_state();
  Fill(object, entry, seen);
  ToMessage(state, seen->mutable_state());
}

void GuestNode::OnChosen(std::string_view object, EntryId entry, const Value& value) {
  guest::Seen* const seen = link_.Add()->mutable_chosen();
  Fill(object, entry, seen);
  EncodeValue(value, *seen->mutable_state()->mutable_value());
}

void GuestNode::OnRecovering(std::string_view object, EntryId chosen) {
  Fill(object, chosen, link_.Add()->mutable_recovering());
}

void GuestNode::OnAnnounced() { link_.Ask(guest::Question::ANNOUNCED); }

void GuestNode::OnElementsDiffer(std::string_view object, EntryId entry) {
  Fill(object, entry, link_.Add()->mutable_differs());
}

void GuestNode::OnElementsDropped(std::string_view object) {
  Fill(object, EntryId(), link_.Add()->mutable_dropped());
}

absl::Status GuestNode::OnOpened() {
  return FromMessage(link_.Ask(guest::Question::OPENED).status());
}

void GuestNode::OnServing() { link_.Add()->set_serving(true); }

void GuestNode::OnStopped(const absl::Status& why, bool refused) {
  guest::Stopped* const stopped = link_.Add()->mutable_stopped();
  ToMessage(why, stopped->mutable_why());
  stopped->set_refused(refused);
}

void GuestNode::OnEngineTold(std::string_view object, EntryId entry) {
  Fill(object, entry, link_.Add()->mutable_told());
}

void GuestNode::OnMembers(const Configuration& configuration) {
  link_.Add()->set_members(BytesOf(configuration));
}

void GuestNode::OnClosed() { link_.Ask(guest::Question::CLOSING); }

bool GuestNode::Fires(BuggifyPoint point) {
  const auto enabled = std::ranges::find(rare_choices_, point, &RarePoint::point);
  if (enabled == rare_choices_.end()) return false;
  guest::Question question;
  question.set_about(guest::Question::RARE_CHOICE);
  question.set_name(std::string(enabled->name));
  return link_.Ask(std::move(question)).number() != 0;
}

// --- serving several nodes

void Guest::Serve() {
  SetCheckFailureHandler(FailAndEnd);
  guest::Turn turn;
  while (pipe_.Read(&turn)) Take(turn);
}

void Guest::Take(const guest::Turn& turn) {
  if (turn.has_hello()) return Greet(turn.hello());
  CHECK_EQ(std::ranges::count(role_.cannot_tell, turn.look().at()), 0);
  std::unique_ptr<GuestNode>& player = players_[turn.player()];
  if (player == nullptr) {
    player = std::make_unique<GuestNode>(&pipe_, [this](const guest::Turn& other) { Take(other); });
  }
  player->Take(turn);
}

void Guest::Greet(const guest::Hello& simulator) {
  const auto fd = static_cast<int>(simulator.shared_memory());
  auto boxes = fd == 0 ? nullptr : std::make_unique<SharedBoxes>(fd, SharedBoxes::End::kGuest);
  const bool shares = boxes != nullptr && boxes->usable();
  guest::Acts acts;
  guest::Hello* const hello = acts.add_acts()->mutable_done()->mutable_hello();
  hello->set_protocol(kGuestProtocol);
  hello->set_build(build_);
  hello->set_plays_many(true);
  hello->set_moves(true);
  hello->set_holds_parts(true);
  hello->set_unanimous(true);
  hello->set_reads_upto(role_.reads_upto);
  hello->set_speaks_upto(role_.speaks_upto);
  hello->mutable_cannot_tell()->Assign(role_.cannot_tell.begin(), role_.cannot_tell.end());
  hello->set_shared_memory(shares ? simulator.shared_memory() : 0);
  if (!pipe_.Write(acts)) std::_Exit(0);  // the simulator is gone
  if (shares) pipe_.Share(std::move(boxes));
}

}  // namespace paxosstore::sim
