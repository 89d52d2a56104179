// The proposer's and the reader's side of bundles. A bundle has one timer and one waiter at the
// log, but its items are decided one by one. A bundle serves one phase of Paxos, and the items that
// need another phase move to a new bundle together:
//
//   unanimous accept --(the third vote is late)--> prepare --(a quorum promises)--> accept
//
// A bundle whose answers are late is sent again. An item that is left behind by most others, or
// that has waited for long, is promoted: an Object continues it at the same entry, with the same
// ballot and value.
//
// A clear bit means nothing. The replica has handed that item to its general path, whose answer
// promotes the item here.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLES_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLES_H_

#include <functional>
#include <map>
#include <string_view>
#include <vector>

#include "core/replica/rows/received_bundles.h"
#include "core/replica/rows/sent_bundle.h"

namespace paxosstore {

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
  // Proposes `value` for the row's next entry: adds the prepare or the accept request to a bundle.
  void Propose(ActiveRow& active, const Row& row, Ballot ballot, const ValueView& previous,
               const ValueView& value);
  // Adds the query whether the row's version is current to a bundle.
  void Read(ActiveRow& active, const Row& row);
  // Sends the bundle that has become full, if any. Call it after each Propose and Read.
  void SendFull();
  // Sends the other bundles. Call it before the task ends.
  void SendAll();

  // Handles promises, votes, or confirmations of reads. A bitmap for an unknown bundle is ignored.
  void Receive(NodeId from, const Bitmap& bitmap, DeliverFn deliver);

  // Returns the moving average of the time from an accept request to its quorum.
  Duration write_time() const { return write_time_; }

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
  bool MayPrepare() const;
  SentBundle* Unsent(const Group& group, Ballot ballot, bool awaits_disk) const;
  SentBundle& NewBundle(const Group& group, Ballot ballot, bool awaits_disk);
  SentBundle& BundleFor(const Group& group, Ballot ballot, bool awaits_disk);
  SentBundle& MoveItems(SentBundle& bundle, ItemSet items, bool prepares);
  void BeginNextPhase(SentBundle& bundle, ItemSet items);
  void Send(SentBundle& bundle);
  void SendAfterSync(SentBundle& bundle);
  void SendTo(SentBundle& bundle, ReplicaSet replicas);
  void OnDurable(uint64_t number);
  void Count(SentBundle& bundle);
  void Decide(SentBundle& bundle, ItemSet decided);

  Duration ResendDelay() const;
  void AwaitThirdVote(SentBundle& bundle);
  void SetTimer(SentBundle& bundle, Instant at);
  void OnTimer(SentBundle& bundle);
  void FallBack(SentBundle& bundle);
  bool Resend(SentBundle& bundle);

  static std::string_view ValueOf(const ActiveRow& active);
  void ForgetIfFinished(SentBundle& bundle);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  BundleSender* sender_;
  const std::function<void(ActiveRow&)> decided_;
  std::map<uint64_t, SentBundle> by_number_;
  std::vector<SentBundle*> unsent_;
  Duration write_time_;
  uint32_t write_bundles_ = 0;  // It counts the bundles other than reads, and may wrap around.
  size_t last_bytes_ = 0;  // The size of the last bundle, which the next one is likely to have too.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLES_H_
