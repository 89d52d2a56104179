// Oracle "no gap": if a node and a majority of an object's replicas have been healthy for a while,
// the node keeps answering, whatever happens to the other replicas. There are no leases and no
// elections, so a fault elsewhere is no reason to wait.
//
// It checks these promises, with the bounds of gap_bounds.h:
//
//   - While a node has requests for a group of a shard, some answer comes within a bound. Each
//     single request has a wider bound, since it may wait behind others.
//   - No request waits for more than a few round trips while nothing happens to its object
//     (see Waits). This tight bound also holds right after a fault, once a majority is back.
//   - No request is refused while there is room for it. If there is no room on the disks of a
//     majority, a request that adds data is refused at once.
//   - Where clients rarely compete, a scenario can demand that most answers take no longer than
//     their round trips and syncs.
#include <algorithm>
#include <bitset>
#include <map>
#include <set>
#include <utility>

#include "absl/container/node_hash_map.h"
#include "core/base/threshold.h"
#include "core/cluster/declared_objects.h"
#include "core/cluster/placement.h"
#include "core/paxos/group.h"
#include "core/replica/context/shard_options.h"
#include "core/runtime/runtime.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

struct WaitSummary {
  // The longest time for which the request waited while no message showed progress on its object.
  Duration idle;
  // The most syncs for which a record of the object has waited in a log while the request was open.
  int64_t syncs_awaited = 0;
  // The number of open requests in the cluster at the start or at the end of this request,
  // whichever is larger.
  size_t crowd = 0;
  // True if no other request for the same object was open at the same time.
  bool alone = true;
  // True if the request's node had a forwarded request for the object while this one was open.
  bool forwarded = false;
  // The last time before the request at which a read of its object was repeated, or a piece of a
  // copy was requested. The timer for the next repetition may be long.
  std::optional<Instant> repeated_at;
};

// Measures how long each request waits without a reason.
//
// Under contention a request has no fixed bound in round trips, because proposers back off for
// random times. But the contention shows in the messages about its object: a new ballot, a claim of
// the next entry, a piece of a copy. The time in which none of these occurs is *idle*. It is long
// only if the store has forgotten the request, or leaves it to a time-out. Waiting for a
// retransmission counts as idle, unless the store itself may have dropped the first message.
class Waits {
 public:
  // The number of consecutive entries that other nodes may propose while a request waits. Further
  // entries of other nodes no longer count as progress for that request.
  static constexpr uint32_t kOvertakenMax = 8;

  explicit Waits(const Timing& timing) : timing_(timing) {}

  // Reports that `node` has received a request. Returns the ticket of the request.
  uint64_t Begin(const std::string& object, NodeId node, Instant now);
  // Reports that the request with this ticket was answered. Returns how it has waited.
  WaitSummary End(uint64_t ticket, Instant now);
  // Forgets the request with this ticket, for example because its process has ended.
  void Drop(uint64_t ticket);
  // Reports a sent message, which may show progress for the requests on its object.
  void OnSend(NodeId from, const Message& message, Instant now);
  // Report that `node` has begun to write a promise or vote, and that a record has become durable.
  void OnWrite(NodeId node, const std::string& object);
  void OnDurable(NodeId node, const std::string& object, bool is_vote, Instant now);
  // The number of open requests in the cluster.
  size_t open() const { return waits_.size(); }
  // Returns the last time that any node asked for a further piece of a large transfer (an answer or
  // an object's data), or zero if none has.
  Instant last_piece_at() const { return last_piece_at_; }
  // The number of objects that requests or messages have named.
  size_t objects() const { return objects_.size(); }

 private:
  struct Activity;
  struct Wait {
    Activity* object;
    NodeId node;
    // The time from which the request's wait counts as idle. It may lie in the future.
    Instant idle_from;
    uint32_t overtaken = 0;
    WaitSummary summary;
  };
  struct Log {
    int64_t syncs = 0;
    Instant synced_at;
  };
  struct Activity {
    std::vector<Wait*> open;
    // The ballots that proposers have sent for the object's last few entries.
    std::vector<std::pair<EntryId, Ballot>> ballots;
    EntryId entry;      // The highest entry for which a ballot was sent.
    Instant opened_at;  // The time of the first ballot of `entry`.
    Instant exempt_until;
    // The round of each node's last read query, and when it was first sent.
    std::map<NodeId, std::pair<uint64_t, Instant>> reads;
    // Each node's Log::syncs when it last began to write a promise or vote for the object.
    std::map<NodeId, int64_t> written_after;
    std::optional<Instant> repeated_at;
  };

  void OnPaxos(NodeId from, const PaxosMessage& message, Instant now);
  // Counts as progress on `object` that `node` has proposed `entries` new entries, or has ended a
  // request if `entries` is 0. NodeId() stands for an unknown node.
  void OnTurn(Activity& object, NodeId node, uint32_t entries, Instant now);
  // Reports a message with `bytes` bytes of the object's values. A large value justifies a wait.
  void OnValues(Activity& object, size_t bytes, Instant now);
  void OnRead(NodeId from, const ReadQuery& query, Instant now);
  void OnForward(NodeId from, const ForwardQuery& query, Instant now);
  // Allows the object's requests to wait for a retransmission without that counting as idle time.
  void AllowResend(Activity& object, Instant now);
  // Excludes the time from `from` to `until` from the idle time of the object's requests, or of one
  // request.
  static void Exempt(Activity& object, Instant from, Instant until);
  static void Exempt(Wait& wait, Instant from, Instant until);

  const Timing timing_;
  absl::node_hash_map<std::string, Activity> objects_;
  // The open requests, by the ticket that Begin has returned.
  std::map<uint64_t, Wait> waits_;
  std::map<NodeId, Log> logs_;
  uint64_t last_ticket_ = 0;
  Instant last_piece_at_;
};

uint64_t Waits::Begin(const std::string& name, NodeId node, Instant now) {
  Activity& object = objects_[name];
  Wait& wait = waits_[++last_ticket_];
  wait = {&object, node, std::max(now, object.exempt_until), 0, {}};
  wait.summary.crowd = waits_.size();
  wait.summary.repeated_at = object.repeated_at;
  object.open.push_back(&wait);
  for (Wait* one : object.open) {
    one->summary.alone &= object.open.size() == 1;
    wait.summary.forwarded |= one->node == node && one->summary.forwarded;
  }
  return last_ticket_;
}

WaitSummary Waits::End(uint64_t ticket, Instant now) {
  Wait wait = waits_.at(ticket);
  Exempt(wait, now, now);
  wait.summary.crowd = std::max(wait.summary.crowd, waits_.size());
  Drop(ticket);
  OnTurn(*wait.object, wait.summary.forwarded ? NodeId() : wait.node, /*entries=*/0, now);
  return wait.summary;
}

void Waits::Drop(uint64_t ticket) {
  Wait& wait = waits_.at(ticket);
  std::erase(wait.object->open, &wait);
  waits_.erase(ticket);
}

void Waits::OnSend(NodeId from, const Message& message, Instant now) {
  const Duration resend = timing_.settings->resend_after;
  if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
    OnPaxos(from, *paxos, now);
  } else if (const auto* copy = std::get_if<ElementsQuery>(&message.body)) {
    // The copy of an object may pause for `resend` before and after each piece.
    Exempt(objects_[copy->object], now - resend, now + resend);
    objects_[copy->object].repeated_at = now;
    if (!copy->after.empty()) last_piece_at_ = now;
    if (HasSmallBacklog(*timing_.settings)) AllowResend(objects_[copy->object], now);
  } else if (const auto* query = std::get_if<ForwardQuery>(&message.body)) {
    OnForward(from, *query, now);
    if (AsksForNextPiece(message)) last_piece_at_ = now;
  } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
    if (reply->newer.has_value())
      OnValues(objects_[reply->object], ValueBytes(reply->newer->value), now);
  } else if (const auto* read = std::get_if<ReadQuery>(&message.body)) {
    OnRead(from, *read, now);
  } else if (const auto* bundle = std::get_if<ReadBundle>(&message.body)) {
    for (const ReadQuery& one : bundle->queries) OnRead(from, one, now);
  }
}

void Waits::OnWrite(NodeId node, const std::string& name) {
  if (const auto object = objects_.find(name); object != objects_.end())
    object->second.written_after[node] = logs_[node].syncs;
}

void Waits::OnDurable(NodeId node, const std::string& name, bool is_vote, Instant now) {
  Log& log = logs_[node];
  if (std::exchange(log.synced_at, now) != now) ++log.syncs;
  const auto object = is_vote ? objects_.find(name) : objects_.end();
  if (object == objects_.end() || !object->second.written_after.contains(node)) return;
  const int64_t syncs = log.syncs - object->second.written_after[node];
  for (Wait* wait : object->second.open)
    wait->summary.syncs_awaited = std::max(wait->summary.syncs_awaited, syncs);
}

void Waits::OnRead(NodeId from, const ReadQuery& query, Instant now) {
  const auto object = objects_.find(query.object);
  if (object == objects_.end()) return;
  auto& [round, sent_at] = object->second.reads[from];
  if (std::exchange(round, query.round) != query.round) sent_at = now;
  if (now - sent_at >= timing_.settings->resend_after / 2) object->second.repeated_at = now;
}

void Waits::OnPaxos(NodeId from, const PaxosMessage& message, Instant now) {
  const ShardOptions& settings = *timing_.settings;
  Activity& object = objects_[message.object];
  // The other replicas pause for a claim. If the claim fails, its sender also waits for twice that
  // pause.
  if (message.claim.has_value())
    return Exempt(object, now, now + Microseconds(message.claim->pause_us) * 4);
  OnValues(object, ValueBytes(message), now);
  const Ballot ballot = message.accept_request.value_or(message.state).promised;
  if (ballot.replica != from) return;
  if (message.entry > object.entry) {
    object.entry = message.entry;
    object.opened_at = now;
    std::erase_if(object.ballots,
                  [&](const auto& old) { return old.first.Next().Next() < message.entry; });
  }
  // The wait for the first time-out has been measured by now. An entry that outlasts it, for
  // example in an outage, has slower timers from then on.
  if (now - object.opened_at >= settings.resend_after * 3 / 4) AllowResend(object, now);
  if (std::ranges::count(object.ballots, std::pair(message.entry, ballot)) > 0) return;
  const auto losses =
      std::ranges::count(object.ballots, message.entry, &std::pair<EntryId, Ballot>::first);
  object.ballots.emplace_back(message.entry, ballot);
  if (losses == 0) return OnTurn(object, from, /*entries=*/1, now);
  // Each lost ballot doubles the backoff. From the second loss on, a proposer that had to send a
  // message again backs off for at least as long as it waited for that one.
  Duration backoff = settings.backoff * (int64_t{1} << std::min<int64_t>(losses, 5));
  if (losses > 1) {
    backoff = std::max(backoff, settings.resend_after * (1 << std::min<int64_t>(losses, 4)));
  }
  Exempt(object, now, now + backoff * 2);
}

// A large value that was sent before, however long ago, is sent again only after a time-out.
void Waits::OnValues(Activity& object, size_t bytes, Instant now) {
  const bool is_large = bytes > timing_.settings->small_value_bytes_max;
  if (is_large) Exempt(object, now - timing_.settings->resend_after * 4, now);
  if (is_large || HasSmallBacklog(*timing_.settings)) AllowResend(object, now);
}

void Waits::OnForward(NodeId from, const ForwardQuery& query, Instant now) {
  if (query.request.forward_id == 0) return;  // A probe or a watch belongs to no request.
  if (!query.fetch.has_value()) {
    for (Wait* wait : objects_[query.request.object].open)
      wait->summary.forwarded |= wait->node == from;
    return;
  }
  // A fetch names no object, and the fetches of a node may wait for each other.
  for (auto& [ticket, wait] : waits_) {
    if (wait.node == from && wait.summary.forwarded) Exempt(wait, now, now);
  }
}

void Waits::OnTurn(Activity& object, NodeId node, uint32_t entries, Instant now) {
  for (Wait* wait : object.open) {
    // A replica with a long backlog does not ask the others to leave the next entry to it.
    const bool may_be_own = node == wait->node || node == NodeId() || wait->summary.forwarded ||
                            HasSmallBacklog(*timing_.settings);
    wait->overtaken = may_be_own ? 0 : wait->overtaken + entries;
    if (wait->overtaken <= kOvertakenMax) Exempt(*wait, now, now);
  }
}

// The resend interval doubles each time, so it is no longer than all earlier ones together plus the
// first. A backoff may be one and a half times as long.
void Waits::AllowResend(Activity& object, Instant now) {
  const Duration first = timing_.settings->resend_after;
  const Duration interval = std::min(now - object.opened_at + first * 2, first * 16);
  Exempt(object, now, now + interval * 2);
}

void Waits::Exempt(Activity& object, Instant from, Instant until) {
  object.exempt_until = std::max(object.exempt_until, until);
  for (Wait* wait : object.open) {
    wait->overtaken = 0;
    Exempt(*wait, from, until);
  }
}

void Waits::Exempt(Wait& wait, Instant from, Instant until) {
  wait.summary.idle = std::max(wait.summary.idle, from - wait.idle_from);
  wait.idle_from = std::max(wait.idle_from, until);
}

class Answers;

class NoGap final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  explicit NoGap(const Context& context);

  // A change of members does not justify a gap.
  void OnMembers(NodeId, ShardId shard, const Configuration& members) override;
  void OnSend(const Hop& hop, const Message& message) override;
  void OnState(NodeId node, const ObjectTrack& object, EntryId, const AcceptorState&) override {
    waits_.OnWrite(node, object.name);
  }
  void OnDurable(NodeId node, const ObjectTrack& object, const EntryRecord& record) override {
    using enum EntryRecord::Kind;
    waits_.OnDurable(node, object.name, record.kind == kPromise || record.kind == kAccept, Now());
  }
  void OnRequest(const ServedCall& call, const Request& request) override;
  void OnResult(const ServedCall& call, const Result& result) override;
  void OnServing(ObservedReplica& self) override { NoteDataFormat(self); }
  void OnTick(ObservedReplica& self) override;
  void OnProcessEnd(ObservedReplica& self) override;

 private:
  friend class Answers;

  struct Holders {
    SlotGroup group;
    // The replica group need not serve before this time, because the nodes that had its slots
    // before a change of members may have lacked a healthy majority.
    Instant not_before;
    // The time of the shard's last change of members, or zero if there was none.
    Instant since;
  };
  const Holders& HoldersOf(ShardId shard, uint32_t slot) const;
  // Returns the time from which a quorum of the replica group counts as healthy.
  Instant MajorityFrom(const Holders& holders) const;
  // For a replica group of four in which two nodes share a zone, returns the time from which both
  // other nodes count as healthy. Returns Health::kForEver for any other group.
  Instant OtherZonesFrom(const std::vector<NodeId>& members) const;
  Instant FitFrom(NodeId node) const;
  // Returns the time from which `node` must answer requests for the hash slot, because it and a
  // quorum of the slot's replicas count as healthy. The time may lie in the future.
  Instant OwesFrom(NodeId node, ShardId shard, uint32_t slot) const;
  // Returns the time from which all nodes of the replica group count as healthy.
  Instant AllFrom(const Holders& holders) const;
  // Returns how many nodes of the group have all their votes now, and have been up and connected
  // from just before `since`. Returns 0 if `node` has not been. Wrong clocks do not matter.
  size_t CountBack(NodeId node, ShardId shard, const Holders& holders, Instant since) const;
  // Returns true if `node` must know by `now` that a majority of the replica group has full disks.
  bool KnowsOfFullDisks(NodeId node, const Holders& holders, Instant now) const;
  void NoteDataFormat(const ObservedReplica& self);
  void Note(const Holders& holders, Instant since, const Latencies& more);

  const Health* const health_ = &cluster().health();
  const GapBounds bounds_ = cluster().bounds();
  std::map<ShardId, ConfigurationId> newest_;
  // The current replica groups of each shard, indexed by shard and then sorted by hash slot.
  std::vector<std::vector<Holders>> holders_;
  const std::map<NodeId, std::string>& zones_ = cluster().joint_zones();
  Waits waits_{bounds_.timing};
  Instant timed_out_at_;  // The last time that any request timed out, or zero if none has.
  // Until this time, a message between healthy nodes may wait long behind others in its connection.
  Instant congested_until_;
  Instant turned_away_at_;  // when a replica last refused a forwarded request
  // When any node first served a declared prefix, which shows that the cluster has adopted them.
  std::optional<Instant> adopted_at_;
  // From this time on, all replicas have a data format that allows every database.
  Instant upgraded_at_;
  paxsim::Tally& tight_bound_ = tally("tight bound");
  paxsim::Tally& refusals_ = tally("refusals");
  PerReplica<std::unique_ptr<Answers>> answers_;
};

// Checks that one shard of one node answers its requests in time. An instance lives from one start
// of the node's process to its end.
class Answers {
 public:
  // The size of the window for GapBounds::full_pace: at most half of this many consecutive reads,
  // or writes, may take longer than their round trips and syncs explain.
  static constexpr size_t kInARow = 32;
  struct Asked {
    Instant at;
    bool writes = false;
    // Why the request may wait for any length of time, or null.
    Exemption waits = nullptr;
    // NoGap::CountBack when the request arrived.
    size_t back = 0;
    // True if the request must be refused because a majority of the replicas has full disks.
    bool lacks_room = false;
    uint32_t slot = 0;
    // The key in `streams_` of the request's replica group, which is the group's first hash slot.
    uint32_t stream = 0;
    // The number that identifies the request in Waits.
    uint64_t ticket = 0;
    RequestId id;
    std::string object;
    uint64_t connection = 0;
  };

  // Creates the checker for `shard` on `node`. `no_gap` must outlive it.
  Answers(NoGap* no_gap, NodeId node, ShardId shard)
      : no_gap_(no_gap), node_(node), shard_(shard) {}
  ~Answers();
  Answers(const Answers&) = delete;
  Answers& operator=(const Answers&) = delete;

  void Begin(const ServedCall& call, const Request& request);
  void End(const ServedCall& call, const Result& result, Instant now);
  // Fails if the node has open requests and has answered none for too long.
  void Check(Instant now);

 private:
  // The state of this node's requests for one replica group.
  struct Stream {
    // The hash slot of each unanswered request.
    std::multiset<uint32_t> open;
    Instant silent_since;
    // Whether the node has answered a request for the group. Nothing is checked before that,
    // because a new cluster serves only after all of its nodes have connected.
    bool has_answered = false;
    // The time by which the nodes of a new cluster know that all of them vote. Refusals
    // of earlier requests are not checked.
    Instant started;
    // Element 0 has a bit for each of the last kInARow reads, and element 1 for the writes. A bit
    // is set if the request took longer than its round trips and syncs explain.
    std::array<std::bitset<kInARow>, 2> slow;
  };
  void Check(const Stream& stream, Instant now);
  void CheckWait(const Asked& asked, Instant now);
  Exemption FindReasonToWait(const Request& request, const NoGap::Holders& holders) const;
  // Returns the exemption that applies to the tight bound and to refusals, whatever the health.
  Exemption FindDisturbance(const Asked& asked) const;
  // Returns true if the cluster had started, and the node and a majority had long been healthy.
  bool IsSettled(const Asked& asked) const;
  bool WereAllSettled(const Asked& asked) const;
  Exemption FindReasonToIdle(const Asked& asked, const WaitSummary& wait, bool done) const;
  Exemption FindReasonToRefuse(const Asked& asked, const WaitSummary& wait, Instant now) const;
  // Returns true if the members of the shard changed shortly before the request, or during it.
  bool MetChange(const Asked& asked) const;
  void CheckIdle(const Asked& asked, const WaitSummary& wait);
  void Fail(const Asked& asked, const std::string& what);
  void CheckPace(const Asked& asked, Duration took);

  NoGap* const no_gap_;
  const NodeId node_;
  const ShardId shard_;
  std::map<uint32_t, Stream> streams_;
  std::map<uint64_t, Asked> open_;  // by ServedCall::ticket
  Instant failed_at_;               // when a request last timed out, or was forwarded in vain
};

constexpr char kBlocks[] = "the request blocks, or is behind one that does";
constexpr char kPipelined[] = "the request waits for an earlier one of its connection";
constexpr Exemption kQueuesFull = "the queues may be full";
constexpr Exemption kNotHealthy = "the node or a majority has a fault, or has just had one";

// Returns true if a queue may be full while `requests` are open in the cluster. A forwarded request
// may be queued several times, and the store queues work of its own for each object.
bool MayBeOverloaded(const ShardOptions& settings, size_t requests, size_t objects) {
  return requests * 4 + objects * 2 >=
         std::min(settings.queue_per_object_max, settings.queue_total_max);
}

// Returns the time by which a node that is healthy from `fit` on has certainly run all its timers,
// even if its clock is slow. The world polls only once a second whether a node has lost its votes.
Instant SettledFrom(Instant fit, const GapBounds& bounds) {
  const Duration margin = std::max(bounds.healthy_for / 4, Seconds(1) - bounds.healthy_for);
  return fit == Instant() ? fit : fit + margin + bounds.timing.round_trip * 2;
}

// Returns true if a transfer in pieces may explain a wait of `bound` that ends `now`. With tiny
// pieces a transfer takes any number of round trips. This allowance does not apply to a scenario
// that has lowered the bound, because such a scenario knows the sizes of its transfers.
bool MayBeTransferring(const Waits& waits, const GapBounds& bounds, Duration bound, Instant now) {
  return waits.last_piece_at() + bound >= now && waits.last_piece_at() != Instant() &&
         bounds.silence >= BoundsOf(bounds.timing).silence;
}

NoGap::NoGap(const Context& context) : Oracle(context), holders_(cluster().placement().shards()) {
  for (const ShardId shard : cluster().shards())
    OnMembers(NodeId(), shard, cluster().NewestOf(shard));
}

void NoGap::OnSend(const Hop& hop, const Message& message) {
  if (!cluster().faults_are_known()) return;
  waits_.OnSend(hop.from, message, Now());
  const auto* reply = std::get_if<ForwardReply>(&message.body);
  if (reply != nullptr && !reply->piece.has_value() && !reply->ticket.has_value() &&
      reply->result.outcome == Outcome::kRefused)
    turned_away_at_ = Now();
  if (!bounds_.has_narrow_connections || !bounds_.idle.has_value()) return;
  if (std::max(health_->UpFrom(hop.from), health_->UpFrom(hop.to)) > Now()) return;
  // A connection with a full queue drops the message, which is sent again after a time-out.
  if (cluster().Underway(hop) >= THRESHOLD(kLinkQueueBytes, UINT64_MAX).value())
    congested_until_ = std::max(congested_until_, Now() + bounds_.timing.settings->resend_after);
  cluster().AfterEvent([this, hop] {
    const Duration queued = Microseconds(static_cast<int64_t>(cluster().Underway(hop)));
    if (queued > *bounds_.idle / 2) congested_until_ = std::max(congested_until_, Now() + queued);
  });
}

void NoGap::OnRequest(const ServedCall& call, const Request& request) {
  const ObservedReplica& self = *call.replica;
  NoteDataFormat(self);
  if (answers_[self] == nullptr)
    answers_[self] = std::make_unique<Answers>(this, self.node(), self.shard_id());
  answers_[self]->Begin(call, request);
}

void NoGap::OnResult(const ServedCall& call, const Result& result) {
  answers_[*call.replica]->End(call, result, Now());
}

void NoGap::NoteDataFormat(const ObservedReplica& self) {
  if (cluster().options().old_data_format == 0 || self.shard() == nullptr) return;
  if (self.entries().data_format() < kDataFormatOfAllDatabases)
    upgraded_at_ = Now() + ObservedReplica::kTickEvery * 3;
}

void NoGap::OnTick(ObservedReplica& self) {
  NoteDataFormat(self);
  if (answers_[self] != nullptr) answers_[self]->Check(Now());
}

void NoGap::OnProcessEnd(ObservedReplica& self) { answers_[self].reset(); }

void NoGap::OnMembers(NodeId, ShardId shard, const Configuration& members) {
  if (newest_.contains(shard) && members.id <= newest_[shard]) return;
  newest_[shard] = members.id;
  const Instant now = Now();
  std::vector<Holders> next;
  for (const SlotGroup& group : members.AllGroups()) {
    Instant fit;
    for (const Holders& earlier : holders_[shard.value()]) {
      if (!(earlier.group.slots & SlotSet(group.slots)).empty())
        fit = std::max(fit, MajorityFrom(earlier));
    }
    next.push_back({group, std::min(fit, now + bounds_.healthy_for), now});
  }
  holders_[shard.value()] = std::move(next);
}

const NoGap::Holders& NoGap::HoldersOf(ShardId shard, uint32_t slot) const {
  return *std::ranges::lower_bound(holders_[shard.value()], slot, {},
                                   [](const Holders& one) { return one.group.slots.last; });
}

Instant NoGap::FitFrom(NodeId node) const {
  const std::optional<Instant> healthy_from = health_->HealthyFrom(node);
  return healthy_from.has_value() ? *healthy_from + bounds_.healthy_for : Instant();
}

Instant NoGap::MajorityFrom(const Holders& holders) const {
  const std::vector<NodeId>& members = holders.group.nodes;
  std::array<Instant, kReplicasMax> fit;
  fit.fill(Health::kForEver);
  std::ranges::transform(members, fit.begin(), [this](NodeId node) { return FitFrom(node); });
  std::ranges::sort(fit);
  return std::max(std::min(fit[members.size() / 2], OtherZonesFrom(members)), holders.not_before);
}

Instant NoGap::OtherZonesFrom(const std::vector<NodeId>& members) const {
  if (zones_.empty() || members.size() != 4) return Health::kForEver;
  Instant fit;
  size_t alone = 0;
  for (const NodeId node : members) {
    const auto in_its_zone = [&](NodeId other) { return zones_.at(other) == zones_.at(node); };
    if (std::ranges::count_if(members, in_its_zone) > 1) continue;
    ++alone;
    fit = std::max(fit, FitFrom(node));
  }
  return alone == 2 ? fit : Health::kForEver;
}

Instant NoGap::OwesFrom(NodeId node, ShardId shard, uint32_t slot) const {
  if (!cluster().faults_are_known()) return Health::kForEver;
  return std::max(FitFrom(node), MajorityFrom(HoldersOf(shard, slot)));
}

Instant NoGap::AllFrom(const Holders& holders) const {
  Instant fit = holders.not_before;
  for (const NodeId node : holders.group.nodes) fit = std::max(fit, FitFrom(node));
  return fit;
}

size_t NoGap::CountBack(NodeId node, ShardId shard, const Holders& holders, Instant since) const {
  const Instant from = std::max(Instant(), since - bounds_.timing.settings->resend_after);
  if (!cluster().faults_are_known() || std::max(holders.not_before, health_->UpFrom(node)) > from)
    return 0;
  size_t back = 0;
  bool is_damaged = false;
  for (const NodeId member : holders.group.nodes) {
    const ObservedReplica& replica = cluster().replica(member, shard);
    if (health_->UpFrom(member) <= from && !replica.HasSeenDiskError() && HasAllVotes(replica) &&
        cluster().undamaged(member)) {
      ++back;
    } else if (member == node) {
      return 0;
    }
    is_damaged |= !replica.DiskIsSound();
  }
  // A replica that finds damage needs all others to recover.
  if (is_damaged && (back < holders.group.nodes.size() || !cluster().majority_undamaged()))
    return 0;
  return back;
}

// Each node checks its free disk space before a heartbeat, and reports the result in the heartbeat.
bool NoGap::KnowsOfFullDisks(NodeId node, const Holders& holders, Instant now) const {
  const std::vector<NodeId>& members = holders.group.nodes;
  if (holders.since != Instant() || members.size() == 1 || !holders.group.Has(node)) return false;
  const Timing& timing = bounds_.timing;
  const Instant heard = now - timing.settings->heartbeat_every * 5 / 4 - timing.round_trip;
  size_t full = 0;
  for (const NodeId member : members) {
    if (health_->FullSince(member) <= heard) {
      ++full;
    } else if (FitFrom(member) > now) {
      return false;
    }
  }
  return full > members.size() / 2;
}

void NoGap::Note(const Holders& holders, Instant since, const Latencies& more) {
  cluster().latencies()[static_cast<size_t>(health_->Among(holders.group.nodes, since))].Add(more);
}

Answers::~Answers() {
  for (const auto& [ticket, asked] : open_) no_gap_->waits_.Drop(asked.ticket);
}

Exemption Answers::FindReasonToWait(const Request& request, const NoGap::Holders& holders) const {
  if (MayWait(request)) return kBlocks;
  bool is_pipelined = false;
  for (const auto& [ticket, earlier] : open_) {
    if (request.connection == 0 || earlier.connection != request.connection) continue;
    if (earlier.waits == kBlocks) return kBlocks;
    is_pipelined = true;
  }
  // A node forwards a request again and again while the queues of all replicas are full.
  const size_t requests = no_gap_->waits_.open();
  if ((!holders.group.Has(node_) || holders.since != Instant()) && requests > 0 &&
      MayBeOverloaded(*no_gap_->bounds_.timing.settings, requests, /*objects=*/0)) {
    return kQueuesFull;
  }
  return is_pipelined ? kPipelined : nullptr;
}

void Answers::Begin(const ServedCall& call, const Request& request) {
  const Instant now = call.at;
  const uint32_t slot = SlotOfObject(request.object);
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, slot);
  const SlotGroup& group = holders.group;
  const Asked& asked = open_[call.ticket] = {
      .at = now,
      .writes = std::ranges::any_of(request.commands, &model::Command::MayWrite),
      .waits = FindReasonToWait(request, holders),
      .back = no_gap_->CountBack(node_, shard_, holders, now),
      .lacks_room = std::ranges::any_of(request.commands, &model::Command::MayGrow) &&
                    no_gap_->KnowsOfFullDisks(node_, holders, now),
      .slot = slot,
      .stream = group.slots.first,
      .ticket = no_gap_->waits_.Begin(request.object, node_, now),
      .id = request.id,
      .object = request.object,
      .connection = request.connection};
  // A group that results from a change of members has to serve if the cluster has served before.
  // Its earlier members may still have been bootstrapping, so their silence does not count.
  const bool has_served =
      group.since != ConfigurationId() &&
      std::ranges::any_of(streams_, [](const auto& one) { return one.second.has_answered; });
  Stream& stream = streams_[asked.stream];
  if (has_served && !std::exchange(stream.has_answered, true)) stream.silent_since = now;
  if (asked.waits) return;
  if (stream.open.empty()) stream.silent_since = now;
  stream.open.insert(slot);
}

void Answers::End(const ServedCall& call, const Result& result, Instant now) {
  // The oracle "all requests end" reports a second answer, so it is ignored here.
  const auto open = open_.extract(call.ticket);
  if (open.empty()) return;
  const Asked& asked = open.mapped();
  Stream& stream = streams_.at(asked.stream);
  const bool done = result.outcome == Outcome::kOk;
  if (done) Check(stream, now);
  const bool is_judged = stream.has_answered && !asked.waits;
  Exemption exemption = stream.has_answered ? asked.waits : kClusterStarts;
  if (is_judged && no_gap_->OwesFrom(node_, shard_, asked.slot) > now) exemption = kNotHealthy;
  if (Judges(no_gap_->tally(), exemption)) CheckWait(asked, now);
  const WaitSummary wait = no_gap_->waits_.End(asked.ticket, now);
  const bool timed_out =
      !done && now - asked.at >= no_gap_->bounds_.timing.settings->request_timeout / 2;
  if (timed_out) no_gap_->timed_out_at_ = now;
  if (asked.lacks_room && is_judged && asked.at >= stream.started && !wait.forwarded &&
      Judges(no_gap_->tally("full disks"), FindDisturbance(asked)) && (done || timed_out)) {
    no_gap_->Fail("node " + ToString(node_) +
                  " has not refused more data at once, although the disks of a majority are full"
                  "\n  the request is " +
                  RequestInWords(asked.id, asked.object));
  }
  if (Judges(no_gap_->tight_bound_, FindReasonToIdle(asked, wait, done))) CheckIdle(asked, wait);
  // A failed store refuses requests a few events before its process exits and counts as down.
  const bool has_failed =
      (result.reason == "the store has failed" || result.reason == "this shard has stopped") &&
      call.replica->HasSeenDiskError();
  if (!timed_out &&
      Judges(no_gap_->refusals_, has_failed ? kNotHealthy : FindReasonToRefuse(asked, wait, now)) &&
      result.outcome == Outcome::kRefused && !result.for_good) {
    Fail(asked, "was refused (" + result.reason + ")");
  }
  if (timed_out || (!done && wait.forwarded)) failed_at_ = now;
  if (!asked.waits) stream.open.extract(asked.slot);
  if (!done) return;
  if (result.version != EntryId() && asked.object.starts_with(kPrefixMarker))
    no_gap_->adopted_at_ = no_gap_->adopted_at_.value_or(now);
  if (is_judged && no_gap_->OwesFrom(node_, shard_, asked.slot) <= asked.at) {
    const Duration took = now - asked.at;
    no_gap_->Note(no_gap_->HoldersOf(shard_, asked.slot), asked.at,
                  {.answers = 1, .sum = took, .slowest = took});
    CheckPace(asked, took);
  }
  // A node ends a cancelled wait by itself, which does not show that the replicas serve.
  if (!stream.has_answered && asked.waits && result.version == EntryId()) return;
  stream.silent_since = now;
  // The first heartbeats come at doubling intervals.
  if (!stream.has_answered)
    stream.started = now + std::min(now - Instant(), no_gap_->bounds_.healthy_for) +
                     no_gap_->bounds_.timing.settings->resend_after;
  stream.has_answered = true;
}

void Answers::Check(Instant now) {
  for (const auto& [first, stream] : streams_) Check(stream, now);
}

void Answers::Check(const Stream& stream, Instant now) {
  if (stream.open.empty() || !stream.has_answered) return;
  Instant since = stream.silent_since;
  for (const uint32_t slot : stream.open)
    since = std::max(since, no_gap_->OwesFrom(node_, shard_, slot));
  if (since >= now) return;
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, *stream.open.begin());
  no_gap_->Note(holders, since, {.longest_gap = now - since});
  const GapBounds& bounds = no_gap_->bounds_;
  if (now - since <= bounds.silence) return;
  // A forwarder cannot retry some writes at another replica, so it waits for half of the request
  // time-out. Such a write may have been lost in the fault that has just ended.
  const Duration for_lost_write = bounds.timing.settings->request_timeout / 2 + bounds.silence / 4;
  if (!holders.group.Has(node_) && stream.silent_since < since &&
      now - stream.silent_since <= for_lost_write)
    return;
  if (MayBeTransferring(no_gap_->waits_, bounds, bounds.silence, now)) return;
  no_gap_->Fail("node " + ToString(node_) + " has answered no client for " + ToString(now - since) +
                ", although it is healthy, and so is a majority of the "
                "replicas of the requested objects"
                "\n  expected: an answer within " +
                ToString(bounds.silence));
}

void Answers::CheckWait(const Asked& asked, Instant now) {
  const Instant since = std::max(asked.at, no_gap_->OwesFrom(node_, shard_, asked.slot));
  // If an entry holds only a few requests, the requests ahead of this one may need several entries.
  const GapBounds& bounds = no_gap_->bounds_;
  const ShardOptions& settings = *bounds.timing.settings;
  const size_t per_entry = std::clamp(settings.request_window / 2, 1u, settings.batch_commands_max);
  const auto entries_ahead = static_cast<int64_t>((no_gap_->waits_.open() - 1) / per_entry);
  const Duration bound = bounds.request + bounds.silence / 4 * entries_ahead;
  if (since >= now || now - since <= bound) return;
  if (MayBeTransferring(no_gap_->waits_, bounds, bounds.request, now)) return;
  Fail(asked, "has waited for " + ToString(now - since) + " (" + ToString(bound) + " are allowed)");
}

Exemption Answers::FindDisturbance(const Asked& asked) const {
  const GapBounds& bounds = no_gap_->bounds_;
  if (!bounds.idle.has_value()) return bounds.timing.loses_messages ? kLossyLinks : kOtherBuild;
  if (!streams_.at(asked.stream).has_answered) return kClusterStarts;
  if (asked.waits == kBlocks) return kBlocks;
  if (asked.at < no_gap_->upgraded_at_ && asked.object.starts_with(kDatabaseMarker))
    return "the database is refused until an upgrade is complete";
  // A pipeline or a queue explains an idle time only if some request was refused or has timed out.
  if (asked.waits != nullptr && std::max(failed_at_, no_gap_->turned_away_at_) >= asked.at)
    return asked.waits;
  using enum RareChoice;
  const bool is_delayed = MadeRareChoice(no_gap_->cluster(), asked.at - bounds.healthy_for,
                                         {kNoticeIgnored, kRefuseEarly, kEarlyTimeout,
                                          kResendAtOnce, kTinyGroup, kWriteLater, kSegmentEarly});
  return is_delayed ? kRareChoiceMade : nullptr;
}

bool Answers::IsSettled(const Asked& asked) const {
  return asked.at >= streams_.at(asked.stream).started &&
         asked.at >= SettledFrom(no_gap_->OwesFrom(node_, shard_, asked.slot), no_gap_->bounds_);
}

bool Answers::WereAllSettled(const Asked& asked) const {
  const Instant all_from = no_gap_->AllFrom(no_gap_->HoldersOf(shard_, asked.slot));
  return IsSettled(asked) && asked.at >= SettledFrom(all_from, no_gap_->bounds_);
}

bool Answers::MetChange(const Asked& asked) const {
  const Instant since = no_gap_->HoldersOf(shard_, asked.slot).since;
  return since != Instant() && asked.at < since + no_gap_->bounds_.healthy_for;
}

Exemption Answers::FindReasonToIdle(const Asked& asked, const WaitSummary& wait, bool done) const {
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, asked.slot);
  const size_t replicas = holders.group.nodes.size();
  const size_t back = std::min(asked.back, no_gap_->CountBack(node_, shard_, holders, asked.at));
  if (!IsSettled(asked)) {
    if (back * 2 <= replicas) return kNotHealthy;
    if (MetChange(asked)) return kMembersChanged;
    if (wait.repeated_at > asked.at - no_gap_->bounds_.healthy_for * 2)
      return "a timer of the key may still be long after a fault";
  }
  if (const Exemption disturbance = FindDisturbance(asked)) return disturbance;
  if (no_gap_->congested_until_ > asked.at) return "much data waits in a connection";
  // A write passes three logs in sequence, and each may have a queue of small commit groups.
  const Duration in_log = no_gap_->bounds_.timing.sync * wait.syncs_awaited;
  if (in_log * 3 >= wait.idle && wait.syncs_awaited >= 16) return "many records wait in a log";
  const bool all_serve =
      WereAllSettled(asked) || (back == replicas && no_gap_->turned_away_at_ < asked.at);
  // After a change of members, the replica that has failed may be a former member.
  if (wait.forwarded && (!done || !all_serve || MetChange(asked)))
    return "a forwarder needs a time-out to skip a failed replica";
  return nullptr;
}

void Answers::CheckIdle(const Asked& asked, const WaitSummary& wait) {
  const GapBounds& bounds = no_gap_->bounds_;
  const ShardOptions& settings = *bounds.timing.settings;
  const bool all_are_healthy = WereAllSettled(asked);
  // The log may sync the records of all requests one after another.
  Duration bound = *bounds.idle + bounds.timing.sync * static_cast<int64_t>(wait.crowd * 2);
  // With a small backlog, writes wait while an engine flushes what was applied together. Each small
  // segment of that flush needs several syncs.
  if (HasSmallBacklog(settings)) bound = bound + bounds.timing.sync * 96;
  // A read that begins during a trial round may ask only a failed replica at first. A replica keeps
  // only a few messages of a configuration that it does not know yet.
  if (!all_are_healthy ||
      (MetChange(asked) && (IS_LOWERED(kEarlyMessages) || IS_LOWERED(kEarlyValueBytes))))
    bound = bound + settings.resend_after * 2;
  if (wait.idle <= bound) return;
  Fail(asked, "has waited for " + ToString(wait.idle) +
                  " in which nothing happened to its object (" + ToString(bound) + " are allowed)");
}

Exemption Answers::FindReasonToRefuse(const Asked& asked, const WaitSummary& wait,
                                      Instant now) const {
  if (!IsSettled(asked)) return kNotHealthy;
  if (const Exemption disturbance = FindDisturbance(asked)) return disturbance;
  const GapBounds& bounds = no_gap_->bounds_;
  const ShardOptions& settings = *bounds.timing.settings;
  // A new cluster refuses the keys of its declared prefixes until all members have agreed on them,
  // and the node has read the result (docs/SINGLE_OBJECTS.md).
  if (asked.object.starts_with(kPrefixMarker) &&
      asked.at < no_gap_->adopted_at_.value_or(now) + bounds.silence)
    return "the cluster is adopting the declaration of the key";
  if (MayBeOverloaded(settings, wait.crowd, no_gap_->waits_.objects())) return kQueuesFull;
  // Proposals that have timed out take room in the backlog, which matters only if that is small.
  const Instant owes_from = no_gap_->OwesFrom(node_, shard_, asked.slot);
  const Instant trouble = std::max(owes_from, no_gap_->timed_out_at_);
  if (HasSmallBacklog(settings) && trouble != Instant() && asked.at < trouble + bounds.request)
    return "proposals that have timed out may fill the backlog";
  // A read of many elements is refused if its object changes and one of its keys expires.
  if (!asked.writes && !wait.alone && now > asked.at)
    return "a long read may have met a write and an expiry";
  // A node refuses the requests that it still has when it gives their slot away. A new member has
  // not yet learnt which of the others have free disk space.
  const NoGap::Holders& holders = no_gap_->HoldersOf(shard_, asked.slot);
  if (MetChange(asked) &&
      (!holders.group.Has(node_) || wait.forwarded || no_gap_->AllFrom(holders) > asked.at))
    return kMembersChanged;
  return nullptr;
}

void Answers::Fail(const Asked& asked, const std::string& what) {
  no_gap_->Fail(std::string(asked.writes ? "a write" : "a read") + " at node " + ToString(node_) +
                " " + what +
                ", although the node is healthy, and so is a majority"
                "\n  the request is " +
                RequestInWords(asked.id, asked.object));
}

// A read takes one round trip. A write takes two, and three consecutive syncs: for the proposer's
// promise, for another replica's promise, and for the accepts. Each sync may have to wait for one
// that has just begun.
void Answers::CheckPace(const Asked& asked, Duration took) {
  const bool writes = asked.writes;
  if (!no_gap_->bounds_.full_pace) return;
  const Timing& timing = no_gap_->bounds_.timing;
  Duration bound = writes ? timing.round_trip * 2 + timing.sync * 6 : timing.round_trip;
  if (!no_gap_->HoldersOf(shard_, asked.slot).group.Has(node_)) bound = bound + timing.round_trip;
  std::bitset<kInARow>& slow = streams_.at(asked.stream).slow[writes ? 1 : 0];
  slow <<= 1;
  slow[0] = took > bound;
  if (slow.count() <= kInARow / 2) return;
  no_gap_->Fail(std::string("most ") + (writes ? "writes" : "reads") + " at node " +
                ToString(node_) + " take longer than " + ToString(bound) + ", the last one " +
                ToString(took) +
                ", although the node is healthy, and so is a majority"
                "\n  the request is " +
                RequestInWords(asked.id, asked.object));
}

STORE_ORACLE(NoGap, "no gap",
             "A node keeps answering if it and a majority of an object's replicas have been "
             "healthy for a while, whatever happens to the other nodes.");

}  // namespace
}  // namespace paxosstore::sim
