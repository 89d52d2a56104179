#include "sim/store/oracles/observed_replica.h"

#include <algorithm>
#include <utility>

#include "core/paxoslog/default_object.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/context/shard_stats.h"
#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/shadow/store_shadow.h"
#include "sim/store/shards/attested.h"
#include "storage/entries/memory_file.h"

namespace paxosstore::sim {

namespace {

// Erases the votes that `node` has shown of the object, because it knows that it has lost them.
void ForgetShown(NodeId node, ObjectClaims& object) {
  object.replicas[node].shown = {};
  object.replicas[node].unanimous_vote = {};
  for (auto& [other, replica] : object.replicas) {
    if (replica.to_recover.has_value()) replica.to_recover->erase(node);
  }
}

// Records the votes of the other replicas, which `node` has to recover after a start without its
// own.
void NoteVotesToRecover(NodeId node, ObjectClaims& object) {
  ForgetShown(node, object);
  ReplicaClaims::Votes votes;
  for (const auto& [other, replica] : object.replicas) {
    if (replica.shown.entry != EntryId()) votes[other] = replica.shown;
  }
  object.replicas[node].to_recover = std::move(votes);
}

// Returns true if a value was proposed for the object after all that its replicas' disks hold now.
bool HasLostAccept(const ObjectTrack& object) {
  std::pair<uint64_t, Ballot> held;
  for (const NodeId node : object.members.newest()) {
    const NodeTrack& one = object.nodes[IndexOf(node)];
    held = std::max(held, {one.held_chosen, one.held_accept});
  }
  for (uint64_t index = held.first; index < object.entries.size(); ++index) {
    for (const AcceptTrack& accept : object.entries[index].accepts) {
      if (index > held.first || accept.ballot != held.second) return true;
    }
  }
  return false;
}

// Moves `reader` back if it is already past the first commit group in `bytes`, which were written
// at `offset` of a log file.
void RewindToWrite(storage::LogMark mark, uint64_t offset, std::string_view bytes,
                   storage::GroupReader* reader) {
  const uint64_t at = std::max<uint64_t>(offset, storage::kFirstGroupAt);
  if (at + storage::kHeaderBytes > offset + bytes.size()) return;
  const auto group = storage::DecodeGroupHeader(bytes.substr(at - offset), mark);
  if (!group.has_value() || group->offset != at) return;
  if (std::pair(group->incarnation, group->first) <=
      std::pair(reader->incarnation(), reader->last()))
    reader->Resume(group->incarnation, group->first.Previous());
}

}  // namespace

ObservedReplica::ObservedReplica(ObservedCluster* cluster, NodeId node, ShardId shard,
                                 DiskModel* disk, std::string folder, uint64_t salt)
    : cluster_(*cluster),
      folder_(std::move(folder)),
      oracles_(cluster->oracles()),
      book_(cluster->books_[shard.value()]),
      node_(node),
      shard_(shard),
      index_(cluster->IndexOfReplica(node, shard)),
      disk_(disk) {
  cluster->replicas_[index_] = this;
  FollowLog(salt);
  const auto on_discard = [this](std::string_view object) {
    oracles_.Notify<&Oracle::OnDiscard>(node_, object);
  };
  const auto has_moved = [this](std::string_view object) {
    return !std::ranges::all_of(book_.configurations(),
                                [&](const Configuration& one) { return one.Holds(node_, object); });
  };
  shadow_ = std::make_unique<StoreShadow>(
      StoreShadow::Options{.name = name(),
                           .judge = &oracles_.judge(),
                           .disk = disk,
                           .digests = &cluster->element_digests_,
                           .read_one_batch_in = cluster->options().read_one_batch_in,
                           .seed = salt,
                           .on_discard = on_discard,
                           .has_moved = has_moved});
  if (cluster->options().engines_differ) shadow_->OnFalsified();
}

ObservedReplica::~ObservedReplica() = default;

// --- The disk

std::optional<Generations> ObservedReplica::StoredGenerations() const {
  if (!KeepsWrites()) return std::nullopt;
  const std::string file = folder_ + std::string(storage::MemoryFile::kName);
  const auto bytes = disk_->DurableContents(file, 0, disk_->DurableSize(file).value_or(0));
  if (!bytes.ok()) return Generations();
  absl::StatusOr<storage::StoredMemory> memory = storage::DecodeMemory(*bytes);
  if (!memory.ok()) return std::nullopt;  // The oracle "storage recovers" checks this case.
  return std::move(memory->generations);
}

uint64_t ObservedReplica::StoredLogEnd() const { return platter_->last().value(); }

EntryId ObservedReplica::FlushedElements(std::string_view object) const {
  return shadow_ == nullptr ? EntryId() : shadow_->DurableElements(object);
}

bool ObservedReplica::KeepsWrites() const {
  const DiskCounters& faults = disk_->counters();
  return faults.lying_syncs + faults.lost_writes + faults.misdirected_writes + faults.flipped_bits +
             faults.lost_files ==
         0;
}

bool ObservedReplica::ReportsMissingData() const {
  return shard() == nullptr || shard()->stats().objects_behind > 0;
}

bool ObservedReplica::IsUnharmed() const {
  return DiskIsSound() && cluster_.options().suspect_disk != node_.value();
}

bool ObservedReplica::HasLostData() const {
  return damaged() || (cluster_.options().nodes == 1 && disk_->counters().failed_reads > 0);
}

void ObservedReplica::OnDurableBytes(std::string_view file, uint64_t offset,
                                     std::string_view bytes) {
  // A guest cannot be asked where its log continues after a loss. FollowNewLog has gone too far if
  // the platter holds records that the guest could not read, and the guest's next write shows that.
  if (is_guest() && process_->serves() && !claims().generations.announced &&
      storage::ParseSlotName(file).has_value())
    RewindToWrite(storage::MarkFromSalt(salt_), offset, bytes, &*platter_);
  platter_->OnDurable(
      file, offset, bytes,
      [this](const EntryRecord& record, const storage::GroupReader::Origin& origin) {
        if (shadow_ != nullptr) shadow_->OnLogDurable(record, origin.sequence.value());
        oracles_.OnDurable(node_, record);
      });
}

void ObservedReplica::FollowLog(uint64_t salt) {
  salt_ = salt;
  platter_.emplace(salt).set_on_empty(
      [this](std::string_view object) { oracles_.OnDurableEmpty(node_, object); });
}

// A log that has lost records continues after a gap in their numbers.
void ObservedReplica::FollowNewLog() {
  // Ask the store where the log continues. The platter does not show that if the store has misread
  // it, or if a header was not written.
  if (native_ != nullptr && native_->is_open()) {
    return platter_->Resume(entries().incarnation(), storage::Sequence(entries().durable_upto()));
  }
  const Attested now(*disk_, storage::MarkFromSalt(salt_), folder_);
  platter_->Resume(now.incarnation(), now.last());
}

void ObservedReplica::OnWiped() {
  emptied_ = true;
  disk_number_ = ++disks_;
  platter_->Resume(Incarnation(), storage::Sequence());
}

void ObservedReplica::OnFencedDisk(uint32_t number) {
  disk_number_ = number;
  emptied_ = false;
  old_disk_ = true;
  for (ObjectTrack& object : oracles_.ledger().objects()) {
    if (object.members.shard == shard_) object.nodes[IndexOf(node_)].fenced = true;
  }
}

void ObservedReplica::OnReplaced() {
  was_replaced_ = true;
  shadow_->OnDeleted();
}

void ObservedReplica::OnFalsified(const std::string& object) {
  falsified_ = object;
  if (shadow_ != nullptr) shadow_->OnFalsified();
  OnElementsDropped(object);
}

// --- The process and its store

void ObservedReplica::OnProcessStart(Replica* process) {
  errors_before_ = disk_->errors_given();
  process_ = process;
  native_ = dynamic_cast<NativeReplica*>(process);
  if (is_guest()) shadow_.reset();
}

void ObservedReplica::OnProcessEnd() {
  process_ = native_ = nullptr;
  stopping_ = false;
  open_calls_ = 0;
  oracles_.Notify<&Oracle::OnProcessEnd>(*this);
}

void ObservedReplica::OnTick(bool paused) {
  if (running() && !paused) oracles_.Notify<&Oracle::OnTick>(*this);
  if (!holds()) return;
  const ShardStats stats = process().stats();
  // A disk may count as lost after a crash. Its node is healthy again when it votes on all objects.
  if (cluster_.health().HealthyFrom(node_).has_value() &&
      (stats.objects_recovering > 0 || !generations().knows_all)) {
    cluster_.health().BeginFault(node_, NodeFault::kDamagedDisk, cluster_.Now() + kTickEvery);
  }
  const uint64_t may_stay = uint64_t{cluster_.options().shard->resident_objects_max} + stats.queued;
  if (stats.resident_objects <= may_stay) return;
  cluster_.resident_beyond_ =
      std::max(cluster_.resident_beyond_, stats.resident_objects - may_stay);
}

absl::Status ObservedReplica::OnOpened() {
  if (given_away_ && !generations().configuration.changed()) ForgetDeleted();
  // The simulator checks that a node with a wiped disk does not join as a new member. A crash can
  // hide a join from the simulator after the node has made it durable, so the check is repeated at
  // each start.
  if (generations().own != Generation()) CheckJoinAfterLoss(generations().configuration);
  if (!generations().announced) FollowNewLog();
  RecordOpened(generations());
  return LoadAll();
}

void ObservedReplica::RecordOpened(const Generations& generations) {
  ++claims().life;
  const uint64_t lies = disk_->counters().bytes_lied_away + disk_->counters().lost_writes;
  const bool was_lied_to = std::exchange(lies_before_, lies) != lies;
  claims().may_have_forgotten = old_disk_ || is_guest() || (was_lied_to && generations.announced);
  claims().counts_by = {};  // OnMembers follows if the members have changed.
  claims().generations = generations;
  claims().has_rejoined = generations.announced;
  claims().has_learnt_while_empty = false;
  claims().listed = {};
  for (ObjectClaims& object : book_.objects()) {
    if (claims().may_have_forgotten) ForgetShown(node_, object);
    ReplicaClaims& replica = object.replicas[node_];
    replica.read.reset();
    replica.attempted = replica.unanimous_vote = replica.durable_elements = {};
  }
  oracles_.Notify<&Oracle::OnOpened>(*this);
}

// Reports what the store has recovered, which the oracles compare with what the platter has held.
absl::Status ObservedReplica::LoadAll() {
  const DiskModel::QuietReads quiet(disk_);
  std::vector<ObjectTrack>& objects = oracles_.ledger().objects();
  for (ObjectTrack& object : objects) {
    if (object.members.shard != shard_) continue;
    const absl::StatusOr<LogState> state = process_->Load(object.name);
    if (old_disk_) oracles_.OnOldDisk(node_, object, state.ok() ? &*state : nullptr);
    if (absl::IsDataLoss(state.status()) && cluster_.options().store.repair) {
      // A record is damaged. The shard detects that by itself, and discards the object's state. The
      // record may be that of the default object, whose state this object only inherits.
      object.nodes[IndexOf(node_)].recorded =
          native_ == nullptr || entries().SummaryOf(object.name).has_value();
      continue;
    }
    if (!state.ok()) return state.status();
    // Once a node has notified its peers that it lost its votes, the oracles stop counting those
    // votes. A crash can hide that step from the simulator after the node has made it durable, so
    // the oracles are updated again at each start.
    if (state->recovering && generations().announced) oracles_.OnForgotten(node_, object);
    oracles_.OnRecovered(node_, object, *state);
    if (native_ != nullptr) RecordLoaded(object, *state, native_->Applied(object.name));
    oracles_.Notify<&Oracle::OnLoaded>(*this, object);
  }
  old_disk_ = false;
  return absl::OkStatus();
}

void ObservedReplica::RecordLoaded(const ObjectTrack& track, const LogState& state,
                                   EntryId elements) {
  ObjectClaims& object = book_.Of(track);
  if (state.recovering) NoteVotesToRecover(node_, object);
  ReplicaClaims& replica = object.replicas[node_];
  if (!state.recovering) replica.to_recover.reset();
  if (state.pending.accepted.IsUnanimous()) replica.unanimous_vote = state.chosen.Next();
  replica.durable_elements = elements;
}

void ObservedReplica::OnServing() { oracles_.Notify<&Oracle::OnServing>(*this); }

void ObservedReplica::OnStopped(const absl::Status& status, bool refused) {
  oracles_.Notify<&Oracle::OnStopped>(*this, status, refused);
}

// --- Requests and messages

// The callback cannot outlive the process, because a destroyed shard drops it without calling it.
ResultFn ObservedReplica::OnRequest(const Request& request, ResultFn done, Duration extra) {
  ServedCall call{this, ++cluster_.last_ticket_, request.object, cluster_.Now(), extra};
  ++open_calls_;
  oracles_.Notify<&Oracle::OnRequest>(call, request);
  return [this, call = std::move(call), done = std::move(done)](Result result) mutable {
    --open_calls_;
    oracles_.Notify<&Oracle::OnResult>(call, result);
    std::move(done)(std::move(result));
  };
}

ObjectPageFn ObservedReplica::OnListing(ObjectPageFn done) {
  const ServedCall call{this, ++cluster_.last_ticket_, "", cluster_.Now(), {}};
  ++open_calls_;
  oracles_.Notify<&Oracle::OnListing>(call);
  return [this, call, done = std::move(done)](ObjectPage page) mutable {
    --open_calls_;
    oracles_.Notify<&Oracle::OnListed>(call);
    std::move(done)(std::move(page));
  };
}

void ObservedReplica::OnSend(NodeId to, const Message& message) {
  oracles_.OnSend(node_, to, message);
  const ConfigurationId in = message.configuration;
  const auto answers = [&](const ReadReply& reply) {
    if (reply.recovering) return;
    RecordShown(to, reply.object,
                {reply.chosen.Next(), reply.pending.promised, reply.pending.accepted, in},
                reply.round);
  };
  const auto& body = message.body;
  if (const auto* paxos = std::get_if<PaxosMessage>(&body)) {
    // An empty state asserts nothing about votes, because a recovering replica sends one too.
    const SentState& state = paxos->state;
    if (paxos->entry != EntryId() && !state.promised.IsNone())
      RecordShown(to, paxos->object, {paxos->entry, state.promised, state.accepted, in}, {});
  } else if (const auto* reply = std::get_if<ReadReply>(&body)) {
    answers(*reply);
  } else if (const auto* bundle = std::get_if<UnchangedBundle>(&body)) {
    for (const ReadQuery& query : bundle->queries) answers(Unchanged(query));
  } else if (const auto* beat = std::get_if<Heartbeat>(&body)) {
    if (beat->votes) book_.Of(to).told_voting_by.set(IndexOf(node_));
  }
  claims().listed.OnSent(message);
  book_.Of(to).listed.OnSentBy(node_, message);
  oracles_.Notify<&Oracle::OnSend>(Hop{node_, shard_, to}, message);
  if (const auto* notice = std::get_if<MembersNotice>(&body); notice && notice->taken_over)
    claims().taken_over = std::max(claims().taken_over, notice->configuration.id);
}

void ObservedReplica::RecordShown(NodeId to, std::string_view object, const ShownVote& state,
                                  std::optional<uint64_t> round) {
  oracles_.Notify<&Oracle::OnShownVote>(Hop{node_, shard_, to}, book_.Of(object), state, round);
}

// --- Objects

void ObservedReplica::OnState(std::string_view object, EntryId entry, const AcceptorState& state) {
  oracles_.OnState(node_, object, entry, state);
}

void ObservedReplica::OnChosen(std::string_view name, EntryId entry, const Value& value) {
  oracles_.OnChosen(node_, name, entry, value);
  cluster_.requests().OnChosen(name, entry, value);
  ObjectClaims& object = book_.Of(name);
  claims().has_learnt_while_empty |= claims().generations.blank != 0;
  if (entry <= object.learnt) return;
  object.learnt = object.learnt_in[claims().counts_by] = entry;
  object.has_elements = value.elements != Value::Elements::kNone;
}

void ObservedReplica::OnEvaluating(std::string_view object, const model::ObjectState& state) {
  cluster_.requests().OnEvaluating(object, state, cluster_.Now());
  oracles_.Notify<&Oracle::OnEvaluating>(node_, object, state);
}

void ObservedReplica::OnProposing(const Value& value, const Request& request,
                                  const std::vector<model::Reply>& replies) {
  oracles_.Notify<&Oracle::OnProposing>(value, request, replies);
  cluster_.requests().OnProposing(value, request, replies, cluster_.Now());
}

void ObservedReplica::OnBallot(std::string_view object, EntryId entry, Ballot ballot,
                               const Value* previous) {
  oracles_.Notify<&Oracle::OnBallot>(*this, book_.Of(object), entry, ballot, previous);
}

void ObservedReplica::OnReadBegun(std::string_view object, uint64_t round) {
  oracles_.Notify<&Oracle::OnReadBegun>(*this, book_.Of(object), round);
}

void ObservedReplica::OnReadEnded(std::string_view object, EntryId version) {
  oracles_.Notify<&Oracle::OnReadEnded>(*this, book_.Of(object), version);
}

void ObservedReplica::OnEngineTold(std::string_view object, EntryId entry) {
  book_.Of(object).replicas[node_].durable_elements = entry;
  oracles_.Notify<&Oracle::OnEngineDurable>(*this, object, entry);
}

void ObservedReplica::OnElementsDropped(std::string_view object) {
  book_.Of(object).replicas[node_].durable_elements = {};
  oracles_.Notify<&Oracle::OnElementsDropped>(*this, object);
}

// The store repairs such a difference, but it is a bug unless a test has injected it.
void ObservedReplica::OnElementsDiffer(std::string_view object, EntryId entry) {
  if (cluster_.options().engines_differ || falsified_ == object) return;
  oracles_.judge().Fail(kElementsAgreeName, name() + " holds other elements of " +
                                                std::string(object) + " as of entry " +
                                                ToString(entry) + " than a majority");
}

// --- Losses of data

void ObservedReplica::OnRecovering(std::string_view name, EntryId chosen) {
  oracles_.OnRecovering(node_, name, chosen);
  ObjectClaims& object = book_.Of(name);
  if (!IsDefaultObject(name)) return ForgetShown(node_, object);
  // The other objects of the slot may have inherited the forgotten votes.
  for (ObjectClaims* other : book_.SlotOf(object)) ForgetShown(node_, *other);
}

void ObservedReplica::OnGenerations(const Generations& now) {
  const Generations before = std::exchange(claims().generations, now);
  const bool knows_all_now = now.knows_all && !before.knows_all;
  if (knows_all_now && before.blank != 0) {
    claims().has_rejoined = true;
    for (ObjectClaims& object : book_.objects()) object.replicas[node_].to_recover.reset();
    return oracles_.Notify<&Oracle::OnNewReplica>(*this);
  }
  if (now.own > before.own) {
    claims().has_rejoined = true;
    oracles_.Notify<&Oracle::OnRejoined>(*this, now);
  }
  if (knows_all_now) oracles_.Notify<&Oracle::OnKnowsAll>(*this);
  if (now.taken_over > before.taken_over)
    oracles_.Notify<&Oracle::OnTakenOver>(*this, before.taken_over);
}

void ObservedReplica::OnAnnounced() {
  emptied_ = false;
  oracles_.Notify<&Oracle::OnAnnounced>(*this);
  const DiskModel::QuietReads quiet(disk_);
  for (ObjectTrack& object : oracles_.ledger().objects()) {
    if (object.members.shard != shard_) continue;
    object.nodes[IndexOf(node_)].fenced = false;
    const absl::StatusOr<LogState> state = process_->Load(object.name);
    bool is_forgotten = state.ok() && state->recovering;
    // If the record has been damaged since, the store's directory still has its mark.
    if (!state.ok() && native_ != nullptr) {
      const auto summary = entries().SummaryOf(object.name);
      is_forgotten = summary.has_value() && summary->recovering;
    }
    if (is_forgotten) oracles_.OnForgotten(node_, object);
  }
}

// The operator gives up only what no disk holds any more. Everything else is still judged.
void ObservedReplica::OnLossAccepted() {
  for (ObjectTrack& object : oracles_.ledger().objects()) {
    const MembersTrack& members = object.members;
    const auto votes = [&object](NodeId node) { return !object.nodes[IndexOf(node)].recovering; };
    if (members.shard != shard_ || members.IsQuorum(members.configurations.size() - 1, votes))
      continue;
    if (HasLostAccept(object)) oracles_.ExemptObject(object, "the operator has accepted its loss");
    // Without a quorum, no pending value can be decided before a replica votes again.
    std::optional<ReplicaClaims::Votes>& to_recover = book_.Of(object).replicas[node_].to_recover;
    if (!to_recover.has_value()) continue;
    for (auto& [other, vote] : *to_recover) vote.accepted = {};
  }
}

// A node with an empty disk may vote without rejoining only if it was added after the disk was
// emptied. It had left the group before that, so its earlier votes do not matter any more.
void ObservedReplica::CheckJoinAfterLoss(const Configuration& configuration) {
  const Member* const own = configuration.Find(node_);
  if (own == nullptr) return;
  const bool was_member = std::exchange(joined_with_, own->blank) == own->blank;
  if (!emptied_ || own->blank == 0 || !generations().announced) return;
  emptied_ = false;
  // A replica that does not know all objects has rejoined after its loss, which is correct.
  if (!generations().knows_all) return;
  if (!was_member) return ForgetDeleted();
  oracles_.judge().Fail("votes are remembered",
                        name() + " has lost its disk, but joins as a new member");
}

// --- Changes of members

void ObservedReplica::OnChangeProposed(const Configuration& next) {
  oracles_.Notify<&Oracle::OnChangeProposed>(*this, next);
}

void ObservedReplica::OnMembers(const Configuration& configuration) {
  CheckJoinAfterLoss(configuration);
  book_.CountBy(node_, configuration);
  for (ObjectTrack& object : oracles_.ledger().objects()) {
    if (object.members.shard == shard_) oracles_.OnMembers(node_, object, configuration);
  }
  oracles_.Notify<&Oracle::OnMembers>(node_, shard_, configuration);
}

void ObservedReplica::OnLeftoverRemoved(std::string_view name) {
  ObjectClaims& object = book_.Of(name);
  oracles_.Notify<&Oracle::OnDeletes>(*this, book_.TrackOf(object).members, std::string(name));
  object.replicas[node_].attempted = {};
  // The default object of the slot is removed too, and with it the state that the other objects
  // inherit.
  for (ObjectClaims* other : book_.SlotOf(object)) {
    ForgetShown(node_, *other);
    other->replicas[node_].to_recover.reset();
  }
}

// A power cut may still undo the deletion of the replica, and then all checks apply to it as
// before.
void ObservedReplica::OnClosed() {
  for (const MembersTrack& members : book_.HistoriesUpTo(book_.newest()))
    oracles_.Notify<&Oracle::OnDeletes>(*this, members, "its replica");
  given_away_ = true;
  left_with_ = joined_with_;
}

void ObservedReplica::ForgetDeleted() {
  given_away_ = false;
  oracles_.Notify<&Oracle::OnDeleted>(*this);
  for (ObjectTrack& object : oracles_.ledger().objects()) {
    if (object.members.shard == shard_) oracles_.OnDeleted(node_, object);
  }
}

}  // namespace paxosstore::sim
