// The row path of a shard, from the arrival of a request to its answer. README.md follows a SET
// through it.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_ROW_REQUESTS_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_ROW_REQUESTS_H_

#include <vector>

#include "core/replica/objects/read_answers.h"
#include "core/replica/requests/requests.h"
#include "core/replica/rows/row_evaluator.h"
#include "core/replica/rows/sent_bundles.h"
#include "core/replica/rows/waiting_rows.h"

namespace paxosstore {

class RowRequests final : public RowPath {
 public:
  RowRequests(ShardCore* core, Members* members, Objects* objects, Requests* requests,
              ReadAnswers* answers);

  bool Admit(const Group& group, Request& request, ResultFn& done) override;
  bool ProposeSkip(const Row& row, const ValueView& chosen, const ValueView& skip) override;
  void SendSkips() override { sent_.SendAll(); }
  bool IsActive(std::string_view name) const override { return active_.Find(name) != nullptr; }
  bool idle() const override { return active_.empty(); }
  Proposal ProposalOf(std::string_view name) const override;
  std::string_view VoteOf(std::string_view name, const StoredRow& row) const override;
  void HandOver(Object& object) override;
  void PromoteBundled() override;
  void PromoteAll() override;

  // Handles the bitmaps and the bundle of another replica. This also works while rows are disabled.
  void Receive(NodeId from, const RowMessage& message, DeliverFn deliver);
  // Promotes each row that is proposing a skip value to an Object, so that these proposals do not
  // keep idle() false.
  void PromoteSkips();
  // Sends the commit notices that are waiting for a message to go with.
  void SendNotices() { sender_.SendQueued(); }

  // Returns whether the row is an open item of the bundle `number`.
  bool IsInBundle(std::string_view name, uint64_t number) const;
  // Returns whether a row has an unanswered request of the same connection for the same object.
  bool HasEarlier(const Request& request) const;
  // Returns whether a row in `slots` has unanswered requests.
  bool HasRequestsIn(const SlotSet& slots) const;
  // Ends all requests because the shard stops. Those that were proposed may still take effect.
  void RefuseAll(const char* why);

  // Checks that a task is posted while rows are scheduled, and the invariants of the bundles.
  void CheckInvariants() const;

 private:
  using Stage = ActiveRow::Stage;

  bool IsColdString(std::string_view name) const;
  void Schedule(ActiveRow& active);
  void PostStart();
  void StartScheduled();
  bool Start(ActiveRow& active);
  bool CacheValue(ActiveRow& active, const Row& row);
  void Load(ActiveRow& active, EntryId entry);
  void TimeOutLoad(ActiveRow& active);
  void Finish(ActiveRow& active);
  void Promote(const ActiveRow& active);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Requests* requests_;
  ReadAnswers* answers_;
  ActiveRows active_;
  RowEvaluator evaluator_;
  BundleSender sender_;
  SentBundles sent_;
  ReceivedBundles received_;
  WaitingRows waiting_;
  // The rows that StartScheduled will look at. Some may have been promoted since.
  std::vector<ActiveRow*> scheduled_;
  // When that task was posted, if it is pending. Requests take this as the time of their arrival.
  std::optional<Instant> posted_at_;
  uint64_t last_load_ = 0, finished_loads_ = 0;
  std::vector<BundleItem> items_;  // All received bundles are parsed into this buffer.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_ROW_REQUESTS_H_
