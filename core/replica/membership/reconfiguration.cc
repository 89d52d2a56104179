#include "core/replica/membership/reconfiguration.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <variant>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"

namespace paxosstore {
namespace {

// Limits on the messages that are buffered while a configuration is adopted, because the disk may
// stall for long. Messages that are dropped meanwhile are resent by their senders.
constexpr size_t kEarlyMax = 4096;
constexpr auto kEarlyValueBytesMax = THRESHOLD(kEarlyValueBytes, size_t{16} << 10);
constexpr Duration kTellAgainAfter = Milliseconds(5);

}  // namespace

Reconfiguration::Reconfiguration(ShardCore* core, Members* members, Objects* objects,
                                 Requests* requests, RangeCopies* copies, Hooks hooks)
    : core_(core),
      members_(members),
      objects_(objects),
      requests_(requests),
      hooks_(std::move(hooks)),
      state_transfer_(core, members, objects, requests, copies,
                      [this] {
                        NotifyAll();
                        RemoveMovedSlots();
                      }),
      cleaner_(core, members, objects) {}

void Reconfiguration::Start() {
  NotifyPeriodically();
  if (core_->failed) return;
  if (is_member()) {
    state_transfer_.Start();
    // This call loads the members object, which may hold a newer configuration.
    ChangeMayBeChosen();
    return;
  }
  members_->generations.NumberEmptyDisk();
  members_->generations.Write([this, blank = members_->generations->blank] {
    if (!adopting()) blank_ = blank;
  });
}

std::string Reconfiguration::ObjectName() const {
  return MembersObjectOf(*core_->seam.placement, core_->seam.shard);
}

Membership Reconfiguration::membership() const {
  const Configuration& now = members_->configuration;
  Membership told{now,
                  is_member() || now.changed() ? 0 : blank_,
                  {},
                  state_transfer_.objects_taken(),
                  core_->seam.store->counts().objects};
  for (const NodeId node : now.Nodes()) {
    const auto said = taken_over_.find(node);
    const bool has_said = said == taken_over_.end() ? !now.changed() : said->second >= now.id;
    if (node == core_->seam.self ? state_transfer_.done() : has_said)
      told.taken_over.push_back(node);
  }
  told.keepers = KeepersOf(*core_->seam.placement, core_->seam.shard, now);
  told.objects_fetched = state_transfer_.objects_fetched();
  return told;
}

// --- requesting a change

absl::Status Reconfiguration::Change(MemberChange change) {
  // An older version does not support joint quorums, so all four nodes count equally while such a
  // version may be running.
  if (core_->seam.store->data_format() < kDataFormatOfHandovers && !change.same_zone.empty()) {
    // An empty disk starts with an old data format, whatever versions the other nodes run.
    if (!members_->generations->knows_all)
      return absl::UnavailableError("this node has lost its disk, and does not vote yet");
    change.same_zone.clear();
  }
  const Configuration& now = members_->configuration;
  ASSIGN_OR_RETURN(Configuration next, AfterChange(now, change));
  if (next.id == now.id) return absl::OkStatus();
  const absl::Status allowed = MayChangeNow(change, next);
  DECISION(kWholeNode, "checks the change to {}, with the last state transfer done on {}: {}", next,
           membership().taken_over, allowed);
  RETURN_IF_ERROR(allowed);
  if (change.member.blank == Generations::kBlankWithoutNumber) {
    return absl::UnavailableError("the new node had not finished starting");
  }
  if (change.member.blank != 0 && !core_->seam.network->Connected(change.member.id)) {
    return absl::UnavailableError("the members cannot reach the new node; see their logs");
  }
  const Generations& known = *members_->generations;
  for (Member& member : next.members) {
    const Generation newest = member.id == core_->seam.self ? known.own : known.Of(member.id);
    member.generation = std::max(member.generation, newest);
  }
  if (!adopting() && !std::exchange(proposing_, true)) {
    DECISION(kWholeNode, "proposes {}", next);
    if (core_->seam.observer != nullptr) core_->seam.observer->OnChangeProposed(next);
    requests_->Queue(ReplaceConfiguration(ObjectName(), now, next),
                     [this, alive = core_->alive](const Result&) {
                       if (*alive) proposing_ = false;
                     });
  }
  return absl::UnavailableError("the members have not agreed on the change yet");
}

absl::Status Reconfiguration::MayChangeNow(const MemberChange& change,
                                           const Configuration& next) const {
  const Group* const keepers = members_->groups.Of(ObjectName());
  if (keepers == nullptr)
    return absl::UnavailableError("this node does not store the configuration");
  if (core_->seam.store->data_format() < next.data_format) {
    return absl::UnavailableError(
        "this change needs a newer version; upgrade and connect all nodes");
  }
  if (!core_->seam.store->HasRoom() || members_->health.TooFewHaveRoom(*keepers)) {
    return absl::UnavailableError("disks are full");
  }
  const std::vector<NodeId> taken_over = membership().taken_over;
  for (const SlotGroup& group : members_->configuration.AllGroups()) {
    const bool may = MUTATE(kKeepersSpeakForAll, IsQuorum(taken_over, group),
                            IsQuorum(taken_over, SlotGroup{{}, membership().keepers}));
    if (change.Alters(group) && !may && !PLANTED_BUG(kChangeBeforeTakeover))
      return absl::UnavailableError(
          "the state transfer after the last change has not finished on a quorum");
  }
  return CheckNextCanVote(change, next);
}

// Returns an error unless each changed group of `next` has a quorum of voting nodes. This is not
// needed for safety, but a group without a quorum could not even undo the change. A node that is
// not a member yet does not count, because it has never reported that it votes.
absl::Status Reconfiguration::CheckNextCanVote(const MemberChange& change,
                                               const Configuration& next) const {
  std::vector<SlotGroup> changed = next.AllGroups();
  std::erase_if(changed, [&](const SlotGroup& group) { return group.since != next.id; });
  for (const SlotGroup& group : changed) std::ranges::for_each(group.nodes, hooks_.poll);
  const NodeId gets = change.member.id;
  if (change.kind == MemberChange::Kind::kAdd && members_->configuration.Find(gets) != nullptr) {
    hooks_.poll(gets);  // The step may only end a handover, and leave this node out.
    if (!members_->health.SurelyVotes(gets)) {
      return absl::UnavailableError("node " + ToString(gets) +
                                    " would receive slots, but is not known to be voting");
    }
  }
  for (const SlotGroup& group : changed) {
    std::vector<NodeId> voters;
    std::string others;
    for (const NodeId node : group.nodes) {
      if (members_->health.SurelyVotes(node)) {
        voters.push_back(node);
      } else {
        others += (others.empty() ? "" : ",") + ToString(node);
      }
    }
    DECISION(kWholeNode, "counts {} of the future group {} as voting", voters, group.nodes);
    if (IsQuorum(voters, group)) continue;
    return absl::UnavailableError(
        "the members that are up would not form a quorum after the change; not known to be "
        "voting: " +
        others);
  }
  return absl::OkStatus();
}

// --- learning of a change

bool Reconfiguration::Admits(NodeId from, const Frame& frame) {
  const auto& message = static_cast<const Message&>(*frame);
  const ConfigurationId own = members_->configuration.id;
  if (message.configuration < own && core_->Now() >= quiet_until_[from]) {
    SOMETIMES(kOlderConfigurationRefused);
    DECISION(kWholeNode, "tells node {}, which is in configuration {}, of {}", from,
             message.configuration, own);
    quiet_until_[from] = core_->Now() + kTellAgainAfter;
    Notify(from);
  }
  if (const auto* notice = std::get_if<MembersNotice>(&message.body)) {
    Receive(from, *notice);
    return false;
  }
  if (message.configuration > own && !PLANTED_BUG(kOlderConfigurationHeard)) {
    // The message is buffered, because its sender would otherwise wait for a timeout. The message
    // may have overtaken the notice of the new configuration.
    const auto* paxos = std::get_if<PaxosMessage>(&message.body);
    const auto* rows = std::get_if<RowMessage>(&message.body);
    const bool is_small = paxos == nullptr || ValueBytes(*paxos) <= kEarlyValueBytesMax;
    // A bundle can be three times as large as the largest value that is buffered.
    const size_t limit = rows != nullptr && rows->bundle.has_value() ? kEarlyMax / 3 : kEarlyMax;
    if (is_small && early_.size() < THRESHOLD(kEarlyMessages, limit) &&
        !PLANTED_BUG(kEarlyMessagesDropped))
      early_.emplace_back(from, frame);
    DECISION(kWholeNode,
             "cannot handle a message of node {} from configuration {} in {} yet; {} messages are "
             "buffered",
             from, message.configuration, own, early_.size());
    return false;
  }
  if (message.configuration < own && !PLANTED_BUG(kOlderConfigurationHeard)) {
    DECISION(kWholeNode, "drops a message of node {} from configuration {}: it is in {}", from,
             message.configuration, own);
    return false;
  }
  if (members_->groups.all().empty()) return false;
  // A replica that lost its disk may have known of a change. Then the new member has received its
  // votes, and has to be among the replicas that discard them.
  const bool rejoins = std::holds_alternative<RejoinQuery>(message.body);
  if (!rejoins) return true;
  const bool may_change = ChangeMayBeChosen();
  const bool admits =
      !may_change || hooks_.forces_recovery() || PLANTED_BUG(kRejoinsAmongFormerMembers);
  DECISION_IF(may_change, kWholeNode, "{} the rejoining node {} while a change may be chosen",
              admits ? "answers" : "ignores", from);
  // No timer runs for a pending change that was loaded from disk, and no client uses its object. So
  // the rejoining replica would have to wait for anti-entropy.
  Object* const object = admits ? nullptr : objects_->Find(ObjectName());
  if (object != nullptr && object->log().HoldsPendingValue() && !IsLinked<SettleTag>(*object))
    objects_->pending.Watch(*object);
  return admits;
}

bool Reconfiguration::ChangeMayBeChosen() {
  const std::string name = ObjectName();
  bool stored = false;
  core_->seam.store->Visit(kMembersObjectPrefix, 1,
                           [&](const EntryStore::Summary& s) { stored |= s.object == name; });
  if (!stored || members_->groups.Of(name) == nullptr) return adopting();
  const Object* object = objects_->Get(name);
  if (object == nullptr || adopting()) return true;
  const std::optional<Configuration> pending =
      ConfigurationIn(object->log().pending().actual().value);
  return pending.has_value() && pending->id > members_->configuration.id;
}

void Reconfiguration::Inspect(const Object& object) {
  if (!IsMembersObject(object.name)) return;
  if (const auto chosen = ConfigurationIn(object.log().chosen_value())) Adopt(*chosen);
}

void Reconfiguration::Receive(NodeId from, const MembersNotice& notice) {
  DECISION_IF(notice.taken_over &&
                  (!taken_over_.contains(from) || taken_over_.at(from) != notice.configuration.id),
              kWholeNode, "learns that node {} has finished the state transfer of configuration {}",
              from, notice.configuration.id);
  // A replica that lost its disk withdraws its report that it has finished the state transfer.
  taken_over_[from] = notice.taken_over ? notice.configuration.id : ConfigurationId();
  Adopt(notice.configuration);
  RemoveMovedSlots();
}

void Reconfiguration::RemoveMovedSlots() {
  const Configuration& now = members_->configuration;
  if (core_->failed || now.groups.empty() || !is_member()) return;
  if (IsQuorum(membership().taken_over, now) || PLANTED_BUG(kRemovedBeforeTakeover))
    cleaner_.Remove();
}

void Reconfiguration::Adopt(const Configuration& newer) {
  const Generations& generations = *members_->generations;
  const NodeId self = core_->seam.self;
  if (newer.id == generations.configuration.id) {
    CHECK_MSG(
        newer == generations.configuration,
        "two sets of members: " + ToString(newer) + ", and " + ToString(generations.configuration));
  }
  const Member* const own = newer.Find(self);
  const bool concerns_it = own != nullptr || is_member() || adopting();
  if (newer.id <= generations.configuration.id || !concerns_it) return;
  if (EntryStore& store = *core_->seam.store; store.data_format() < newer.data_format) {
    absl::Status raised = store.RaiseDataFormat(newer.data_format);
    // With a full disk, the configuration is adopted when a peer sends it again.
    if (absl::IsResourceExhausted(raised)) return;
    if (!raised.ok()) return core_->Fail(std::move(raised));
  }
  // The number that identifies this empty disk must not be used to join again.
  blank_ = Generations::kBlankWithoutNumber;
  const bool waits_with_empty_disk = own != nullptr && !is_member() && generations.blank != 0;
  // A member is added with its first generation. A later one means that its disk was replaced.
  const auto is_first = [](Generation generation) {
    return generation.value() % FirstGeneration(ConfigurationId(1)).value() == 0;
  };
  if (waits_with_empty_disk && is_first(own->generation) &&
      (own->blank == generations.blank || PLANTED_BUG(kAnyEmptyDiskJoins))) {
    SOMETIMES(kJoinedAsNew);
    DECISION(kWholeNode, "joins as a new member: disk {} was added, and it has disk {}", own->blank,
             generations.blank);
    members_->generations.JoinAsNew(own->generation);
  }
  for (const Member& member : newer.members) {
    const bool is_news = member.id != self && member.generation > generations.Of(member.id);
    if (is_news && !PLANTED_BUG(kGenerationsNotHandedOn))
      members_->generations.LearnGeneration(member.id, member.generation);
  }
  DECISION(kWholeNode, "adopts {}, and writes it to disk", newer);
  members_->generations.Adopt(newer);
  const auto count_by = [this, newer] { CountBy(newer); };
  members_->generations.Write(count_by);
  if (PLANTED_BUG(kConfigurationNotSynced)) core_->seam.executor->Post(core_->Guarded(count_by));
}

void Reconfiguration::CountBy(const Configuration& durable) {
  if (durable.id <= members_->configuration.id) return;
  if (cleaner_.in_flight()) {
    return core_->seam.store->Barrier(core_->IfDurable([this, durable] { CountBy(durable); }));
  }
  if (core_->row_path != nullptr && !PLANTED_BUG(kBundlesKeptOverChange))
    core_->row_path->PromoteAll();
  if (core_->failed) return;
  DECISION(kWholeNode, "counts quorums by {} from now on", durable);
  const std::vector<NodeId> before = members_->configuration.Nodes();
  if (!is_member()) members_->BeginGeneration();
  members_->Regroup(durable);
  for (const NodeId node : before) {
    if (durable.Find(node) == nullptr) Notify(node);
  }
  hooks_.regrouped();
  NotifyPeriodically();
  if (core_->failed) return;
  state_transfer_.Start();
  for (const auto& [from, frame] : std::exchange(early_, {})) hooks_.receive(from, frame);
}

// --- announcing a change

// Sends the configuration periodically, because a member that was down or has lost its disk may
// know none of the other members.
void Reconfiguration::NotifyPeriodically() {
  if (!members_->configuration.changed()) return;
  NotifyAll();
  core_->seam.executor->After(core_->options.heartbeat_every, [this, alive = core_->alive,
                                                               id = members_->configuration.id] {
    if (*alive && id == members_->configuration.id && !(core_->failed && is_member()))
      NotifyPeriodically();
  });
}

void Reconfiguration::NotifyAll() {
  for (const Member& member : members_->configuration.members) Notify(member.id);
}

void Reconfiguration::Notify(NodeId node) {
  if (node == core_->seam.self) return;
  auto notice =
      std::make_shared<Message>(MembersNotice{members_->configuration, state_transfer_.done()});
  notice->configuration = members_->configuration.id;
  ++core_->stats.messages_sent;
  core_->seam.network->Send(node, std::move(notice));
}

}  // namespace paxosstore
