// The proposer's and the reader's side of bundles. A bundle has one timer and one waiter at the
// log, but its items are decided one by one. An item without a quorum at the bundle's deadline is
// promoted: an Object continues it at the same entry, with the same ballot and value.
//
// A clear bit means nothing. The replica has handed that item to its general path, whose answer
// promotes the item here.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLES_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLES_H_

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/replica/rows/received_bundles.h"

namespace paxosstore {

struct SentBundle {
  Bundle message;
  std::string* items = nullptr;  // Bundle::items, which grows until the bundle is sent.
  const Group* group = nullptr;
  ConfigurationId configuration;
  std::vector<ActiveRow*> rows;  // The row of each item. It is valid while the item is open.
  ItemSet open = 0;              // These items are undecided rows.
  ItemSet promoted = 0;          // Objects may still wait for the answers to these items.
  // Another replica wrote the previous entry of these items, so it is likely to wait for their
  // notice.
  ItemSet contested = 0;
  AnswerBits answers = {};  // The durable votes, or the confirmations of reads.
  std::array<Generation, kReplicasMax> generations = {};  // In which the replicas have answered.
  ReplicaSet asked;                                       // The receivers, and this replica.
  Instant sent_at;
  Instant two_voted_at;  // When an item first lacked only its third vote; zero if none has.
  Instant resend_at;     // When the general path would repeat an item's message.
  TimerId timer;
};

class SentBundles {
 public:
  // `decided` is called for each row whose value is chosen, or whose read is confirmed.
  SentBundles(ShardCore* core, Members* members, Objects* objects, BundleSender* sender,
              std::function<void(ActiveRow&)> decided)
      : core_(core),
        members_(members),
        objects_(objects),
        sender_(sender),
        decided_(std::move(decided)) {}

  // Returns the ballot at which the quiet `row` should propose now; none if it needs an Object.
  // `previous` is its chosen value.
  Ballot BallotFor(const Row& row, const ValueView& previous, const Group& group) const;
  // Votes for `value` at the row's next entry, and adds the accept request to a bundle.
  void Propose(ActiveRow& active, const Row& row, Ballot ballot, const ValueView& previous,
               const ValueView& value);
  // Adds the query whether the row's version is current to a bundle.
  void Read(ActiveRow& active, const Row& row);
  // Sends the bundle that has become full, if any. Call it after each Propose and Read.
  void SendFull();
  // Sends the other bundles. Call it before the task ends.
  void SendAll();

  // Handles votes, or confirmations of reads. A bitmap for an unknown bundle is ignored.
  void Receive(NodeId from, const Bitmap& bitmap, DeliverFn deliver);

  // REQUIRES: the row is an open item.
  static RowPath::Proposal ProposalOf(const ActiveRow& active);
  // Lets `object` continue the item of `active`, with the answers that have arrived so far.
  void HandOver(const ActiveRow& active, Object& object);
  // Forgets all bundles. REQUIRES: no item is open, unless the shard has failed.
  void Clear();

  // Checks that every bundle was sent in this configuration and has a timer, and that its open
  // items are rows without a quorum, which count no vote of an earlier generation.
  void CheckInvariants() const;

 private:
  SentBundle* Unsent(const Group& group, Ballot ballot) const;
  SentBundle& AddItem(ActiveRow& active, Ballot ballot);
  void Send(SentBundle& bundle);
  void SendTo(SentBundle& bundle, ReplicaSet replicas);
  void OnDurable(uint64_t number);
  void Count(SentBundle& bundle);
  void AwaitThirdVote(SentBundle& bundle);
  void SetTimer(SentBundle& bundle, Instant at);
  void OnTimer(SentBundle& bundle);
  static std::string_view ValueOf(const ActiveRow& active);
  void ForgetIfFinished(SentBundle& bundle);
  Duration ResendDelay() const;

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  BundleSender* sender_;
  const std::function<void(ActiveRow&)> decided_;
  std::map<uint64_t, SentBundle> by_number_;
  std::vector<SentBundle*> unsent_;
  uint32_t accept_bundles_ = 0;  // It counts the bundles of accept requests, and may wrap around.
  size_t last_bytes_ = 0;  // The size of the last bundle, which the next one is likely to have too.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLES_H_
