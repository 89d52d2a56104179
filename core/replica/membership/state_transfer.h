// After a membership change, each member durably copies what the earlier members have decided.
//
// A majority overlaps with every majority of the previous configuration, but not with those of
// older ones: nodes 3, 4 and 5 of five may never have seen what nodes 1 and 2 of three have chosen.
// A store with a single log only has to wait for its next entry. Here each object has a log, and
// most logs are idle. So a member makes the following durable for every object of a majority:
//
// - the newest chosen entry, and the object's data in the storage engine (its elements);
// - the highest promise at the next entry. Its proposer may have collected promises from a majority
//   of the earlier members, and may rely on no lower ballot succeeding.
//
// The replicas that answer already use the new configuration, so the earlier members cannot decide
// anything afterwards. Whole ranges are copied and confirmed at once
// (ranges/range_confirmation.h), and only the exceptions take a consistent read each. Nothing is
// done for a group that has not changed since the last state transfer.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_STATE_TRANSFER_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_STATE_TRANSFER_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"
#include "core/replica/ranges/range_confirmation.h"
#include "core/replica/requests/requests.h"

namespace paxosstore {

class StateTransfer final : private RangeConfirmation::Handler {
 public:
  // Creates an idle state transfer. `ended` runs each time this replica has durably finished
  // copying the state that it needs after a membership change.
  StateTransfer(ShardCore* core, Members* members, Objects* objects, Requests* requests,
                RangeCopies* copies, std::function<void()> ended)
      : core_(core),
        members_(members),
        objects_(objects),
        requests_(requests),
        copies_(copies),
        ended_(std::move(ended)) {}

  // Starts to copy the state of all objects whose replicas have changed, from the first object; a
  // running transfer is abandoned. Copies nothing if the current configuration's transfer is done.
  void Start();
  void Stop();
  // Whether the transfer for the current configuration is complete and durable.
  bool done() const { return done_in_ == members_->configuration.id; }
  // These return Membership::objects_taken and Membership::objects_fetched.
  uint64_t objects_taken() const { return ranges_.has_value() ? ranges_->objects() : 0; }
  uint64_t objects_fetched() const { return ranges_.has_value() ? ranges_->fetched() : 0; }

  // Checks that a transfer counts as done only after that was recorded, and never for a future
  // configuration.
  void CheckInvariants() const;

 private:
  // Returns a callback that runs `work` as one unit of the shard's work (a Turn). The callback does
  // nothing if the transfer has since been stopped or restarted, or the shard has failed.
  template <typename F>
  auto InThisRun(F work);
  bool NeedsWork(const EntryStore::Summary& record) const override;
  bool Confirm(const std::string& name) override;
  void Resolve(const std::string& name) override;
  void OnConfirmed() override;
  void ResolveLater(const std::string& name);
  void MarkChosen(const std::string& name);
  void Finish();

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Requests* requests_;
  RangeCopies* copies_;
  std::function<void()> ended_;
  ConfigurationId done_in_ = members_->generations->taken_over;
  uint64_t run_ = 0;
  std::optional<RangeConfirmation> ranges_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_STATE_TRANSFER_H_
