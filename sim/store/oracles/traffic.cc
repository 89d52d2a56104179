// Oracle "no needless transfers": a replica sends values only where they can be of use.
//
// 1. A proposer sends a large value to a replica at most twice, until that replica answers. An
//    answer that the value is still being written does not count.
// 2. The reply to a replica that says that it holds the chosen value does not contain that value.
// 3. A message that only notifies its receiver of a chosen value is not answered with a newer one.
//    Two replicas would otherwise keep answering each other for as long as the object changes.
// 4. Background repair adds no data to a connection in which too much is waiting already.
// 5. A page of a listing or of a range copy ends once it has enough objects, or too many bytes.
//
// These rules hold under all faults. Breaking one never gives a wrong answer, but under load it
// makes a slow replica or a slow link slower still.
#include <algorithm>
#include <map>
#include <span>
#include <tuple>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "core/base/place.h"
#include "core/base/threshold.h"
#include "core/replica/context/shard_options.h"
#include "core/replica/shard.h"
#include "sim/store/oracles/fault_free.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

// A value travels once as an accept request, and may travel once more as the proposer's vote.
constexpr uint32_t kUnansweredCopiesMax = 2;
// The store promises that repair never fills a connection beyond this many bytes.
constexpr uint64_t kRepairQueueBytesMax = 4 << 20;

bool HasChosenValue(const PaxosMessage& message) {
  return message.chosen.has_value() && message.chosen->value != nullptr;
}

// Returns the value that `sender` proposes in the message, with its ballot, or null. A message
// without `chosen` may be a request to catch up, which anti-entropy sends once for each digest.
// A prepare at a higher ballot carries the value that its sender has accepted earlier, as Paxos
// requires. That value is not being proposed, so the result is null for such a message.
const SentState* ProposalIn(const PaxosMessage& message, NodeId sender) {
  if (message.accept_request.has_value()) return &*message.accept_request;
  const bool is_own_vote = message.state.accepted.replica == sender &&
                           message.state.accepted == message.state.promised &&
                           message.chosen.has_value();
  return is_own_vote ? &message.state : nullptr;
}

std::span<const ReadQuery> QueriesIn(const Message& message) {
  if (const auto* query = std::get_if<ReadQuery>(&message.body)) return {query, 1};
  if (const auto* bundle = std::get_if<ReadBundle>(&message.body)) return bundle->queries;
  return {};
}

bool ReturnsHeldValue(const Message& request, const ReadReply& reply) {
  if (!reply.newer.has_value() || reply.newer->value == nullptr) return false;
  bool holds = false;
  for (const ReadQuery& query : QueriesIn(request)) {
    if (query.round != reply.round || query.object != reply.object) continue;
    holds = !query.holds.IsNone() && query.holds == reply.newer->ballot &&
            query.chosen.Next() == reply.newer->entry;
    if (!holds) break;
  }
  return holds;
}

bool ReturnsHeldValue(const PaxosMessage& request, const SentChosen& reply) {
  return request.entry == reply.entry && !reply.ballot.IsNone() &&
         request.state.accepted == reply.ballot;
}

bool OnlyTells(const PaxosMessage& message, NodeId sender) {
  return HasChosenValue(message) && !message.accept_request.has_value() &&
         message.state.promised.replica != sender;
}

bool IsRepairData(const Message& request, const Message& reply) {
  if (std::holds_alternative<ElementsReply>(reply.body)) return true;
  const auto* paxos = std::get_if<PaxosMessage>(&reply.body);
  return std::holds_alternative<VersionDigest>(request.body) && paxos != nullptr &&
         HasChosenValue(*paxos);
}

bool IsOversizedPage(const Message& request, const Message& reply) {
  const auto* query = std::get_if<ListQuery>(&request.body);
  const auto* page = std::get_if<ListReply>(&reply.body);
  if (query == nullptr || page == nullptr || page->round != query->round) return false;
  // The last name may exceed the limits, and so may others that have the same place.
  size_t names = 0, bytes = 0;
  for (const std::string& name : page->objects) {
    if (PlaceOfObject(name) == PlaceOfObject(page->objects.back())) break;
    ++names;
    bytes += name.size();
  }
  return names > (query->limit > 0 ? query->limit : THRESHOLD(kListedNames, size_t{512}).value()) ||
         bytes > THRESHOLD(kListedBytes, size_t{256} << 10).value();
}

class Traffic final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kThisBuild;
  using Oracle::Oracle;

  void OnDeliver(const Hop& hop, const Message& message) override {
    if (&message == cluster().delivered()) queued_back_ = cluster().Underway(hop.Back());
    if (copies_.empty() || std::holds_alternative<Heartbeat>(message.body)) return;
    ++heard_[hop.Key()];
    const auto copies_of = [&](const std::string& object) {
      const auto found = copies_.find(std::pair(hop.Back().Key(), object));
      return found == copies_.end() ? nullptr : &found->second;
    };
    if (const auto* paxos = std::get_if<PaxosMessage>(&message.body)) {
      if (Copies* copies = copies_of(paxos->object)) copies->unanswered = 0;
    } else if (const auto* reply = std::get_if<ReadReply>(&message.body)) {
      if (Copies* copies = copies_of(reply->object)) copies->writing = reply->writing;
    } else if (const auto* bundle = std::get_if<UnchangedBundle>(&message.body)) {
      for (const ReadQuery& query : bundle->queries) {
        if (Copies* copies = copies_of(query.object)) copies->writing = false;
      }
    }
  }

  void OnSend(const Hop& hop, const Message& message) override {
    tally().Judged();
    CountCopy(hop, message);
    if (const auto* page = std::get_if<RangeReply>(&message.body)) CheckPage(hop, message, *page);
    if (const Message* request = cluster().RepliedTo(hop)) CheckReply(hop, *request, message);
  }

 private:
  // Counts how often one replica has sent its newest large proposal for an object to another one.
  struct Copies {
    std::tuple<EntryId, Ballot, ConfigurationId> proposal;
    uint32_t unanswered = 0;
    // The number of messages that had arrived from the receiver when the last copy was sent.
    uint64_t heard = 0;
    // True if the receiver's last answer said that it is still writing a large value to its disk.
    bool writing = false;
  };

  void CountCopy(const Hop& hop, const Message& message) {
    const auto* paxos = std::get_if<PaxosMessage>(&message.body);
    const SentState* sent = paxos == nullptr ? nullptr : ProposalIn(*paxos, hop.from);
    if (sent == nullptr || ValueBytes(sent->value) <= small_bytes_max_) return;
    const std::tuple proposal(paxos->entry, sent->accepted, message.configuration);
    Copies& copies = copies_[std::pair(hop.Key(), paxos->object)];
    if (copies.proposal != proposal) copies = {proposal};
    const uint64_t heard = heard_[hop.Back().Key()];
    if (std::exchange(copies.heard, heard) != heard && !copies.writing) copies.unanswered = 0;
    if (++copies.unanswered <= kUnansweredCopiesMax) return;
    FailSend(hop,
             copies.writing ? "repeats a large value that the receiver is still writing"
                            : "repeats a large value although the receiver has not answered",
             message);
  }

  void CheckPage(const Hop& hop, const Message& message, const RangeReply& page) {
    if (page.entries.empty()) return;
    if (cluster().Underway(hop) > THRESHOLD(kRangeQueueBytes, kRepairQueueBytesMax).value())
      return FailSend(hop, "adds a page to a full connection", message);
    // The last value may exceed the limits, and so may others that have the same place.
    size_t values = 0, bytes = 0;
    std::optional<uint32_t> last_place;
    for (auto entry = page.entries.rbegin(); entry != page.entries.rend(); ++entry) {
      if (entry->value.size() > small_bytes_max_)
        return FailSend(hop, "puts a large value into a page", message);
      if (entry->value.empty()) continue;
      last_place = last_place.value_or(PlaceOfObject(entry->object));
      if (PlaceOfObject(entry->object) == last_place) continue;
      ++values;
      bytes += entry->value.size();
    }
    if (values >= THRESHOLD(kRangePageObjects, size_t{256}).value() ||
        bytes >= THRESHOLD(kRangePageBytes, size_t{48} << 10).value())
      FailSend(hop, "sends too large a page", message);
  }

  void CheckReply(const Hop& hop, const Message& request, const Message& reply) {
    const uint64_t queued_max = std::holds_alternative<ElementsReply>(reply.body)
                                    ? THRESHOLD(kDonorQueueBytes, kRepairQueueBytesMax).value()
                                    : THRESHOLD(kRepairQueueBytes, kRepairQueueBytesMax).value();
    if (queued_back_ > queued_max && IsRepairData(request, reply)) {
      return FailSend(hop, "adds repair data to " + std::to_string(queued_back_) + " queued bytes",
                      reply);
    }
    if (IsOversizedPage(request, reply)) return FailSend(hop, "sends too large a page", reply);
    const auto* read = std::get_if<ReadReply>(&reply.body);
    if (read != nullptr && ReturnsHeldValue(request, *read))
      return FailSend(hop, "sends a value that the receiver holds", reply);
    const auto* asked = std::get_if<PaxosMessage>(&request.body);
    const auto* answer = std::get_if<PaxosMessage>(&reply.body);
    // A message without an entry is a commit notice, which may belong to an earlier request.
    if (asked == nullptr || answer == nullptr || answer->entry == EntryId() ||
        !HasChosenValue(*answer)) {
      return;
    }
    if (ReturnsHeldValue(*asked, *answer->chosen))
      return FailSend(hop, "sends a value that the receiver holds", reply);
    if (OnlyTells(*asked, hop.to)) FailSend(hop, "answers an answer", reply);
  }

  const uint64_t small_bytes_max_ = cluster().options().shard->small_value_bytes_max;
  uint64_t queued_back_ = 0;  // the bytes that were queued towards the sender at the last delivery
  // The number of delivered messages other than heartbeats, by Hop::Key. Never iterated.
  absl::flat_hash_map<uint64_t, uint64_t> heard_;
  // The repetitions of large proposals, by Hop::Key and object name. Never iterated.
  absl::flat_hash_map<std::pair<uint64_t, std::string>, Copies> copies_;
};
STORE_ORACLE(
    Traffic, "no needless transfers",
    "A replica does not resend a large value to a replica that is silent, is writing the value or "
    "holds it. It does not answer an answer, and it adds no repair data to a full connection.");

// A sender assumes that the receiver needs at least this long to write each byte of a value.
constexpr Duration kTimeForEachByte = Nanoseconds(40);

// A replica that was sent a large value a moment ago must not be made to get it again:
//
// 1. The notice that the value is chosen does not overtake the value in the connection. The
//    receiver would ask for the value.
// 2. Anti-entropy does not send the value to a replica that only lacks that notice.
class LargeValues final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnStart(NodeId node) override { sent_.erase(node); }

  // A replica loads its objects anew when the members change.
  void OnMembers(NodeId node, ShardId, const Configuration&) override { sent_.erase(node); }

  void OnSend(const Hop& hop, const Message& message) override {
    const auto* paxos = std::get_if<PaxosMessage>(&message.body);
    if (paxos == nullptr) return;
    auto& sent = sent_[hop.from];
    if (paxos->accept_request.has_value()) {
      const size_t bytes = ValueBytes(paxos->accept_request->value);
      if (bytes > settings_.small_value_bytes_max)
        sent[{hop.to, paxos->object}] = {paxos->entry, paxos->accept_request->accepted, Now(),
                                         bytes};
    }
    if (sent.empty() || paxos->entry != EntryId() || !paxos->chosen.has_value()) return;
    const auto found = sent.find({hop.to, paxos->object});
    if (found == sent.end() || found->second.entry != paxos->chosen->entry ||
        found->second.ballot != paxos->chosen->ballot) {
      return;
    }
    const bool may_be_evicted =
        may_evict_ || MadeRareChoice(cluster(), found->second.at, {RareChoice::kEvictAtOnce});
    if (!Judges(tally("large values"),
                may_be_evicted ? "the object may have been evicted" : nullptr))
      return;
    if (paxos->chosen->value == nullptr) return CheckNotice(hop, message, found->second);
    CheckRepair(hop, message, found->second);
  }

 private:
  // The last large value that a replica has proposed to another one for an object.
  struct Sent {
    EntryId entry;
    Ballot ballot;
    Instant at;
    size_t bytes = 0;
  };

  void CheckNotice(const Hop& hop, const Message& message, const Sent& sent) {
    const bool is_fresh = Now() - sent.at < kTimeForEachByte * static_cast<int64_t>(sent.bytes);
    if (is_fresh && cluster().RepliedTo(hop) == nullptr && cluster().Underway(hop) > 0) {
      FailSend(hop, "sends a notice that may overtake its value", message);
    }
  }

  void CheckRepair(const Hop& hop, const Message& message, const Sent& sent) {
    const Message* const request = cluster().RepliedTo(hop);
    const auto* digest = request == nullptr ? nullptr : std::get_if<VersionDigest>(&request->body);
    if (digest == nullptr || Now() - sent.at > settings_.anti_entropy_every / 2) return;
    const auto item =
        std::ranges::find(digest->items, *ObjectOf(message), &VersionDigest::Item::object);
    if (item != digest->items.end() && item->chosen.Next() == sent.entry)
      FailSend(hop, "repairs with a value that it has just sent", message);
  }

  const ShardOptions& settings_ = *cluster().options().shard;
  // Eviction sends the commit notice at once, and forgets which values were sent.
  const bool may_evict_ = settings_.resident_objects_max < ShardOptions().resident_objects_max ||
                          settings_.resident_bytes_max < ShardOptions().resident_bytes_max;
  std::map<NodeId, std::map<std::pair<NodeId, std::string>, Sent>> sent_;  // by sender
};
STORE_ORACLE_PART(LargeValues, "no needless transfers");

}  // namespace
}  // namespace paxosstore::sim
