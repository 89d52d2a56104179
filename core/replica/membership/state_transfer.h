// After a membership change, each member durably copies what the earlier members have decided.
//
// A majority overlaps with every majority of the previous configuration, but not with those of
// older ones: nodes 3, 4 and 5 of five may never have seen what nodes 1 and 2 of three have chosen.
// A store with a single log only has to wait for its next entry. Here each object has a log, and
// most logs are idle. So a member reads every object that a majority lists, and makes the following
// durable:
//
// - the newest chosen entry, and the object's data in the storage engine (its elements);
// - the highest promise at the next entry. Its proposer may have collected promises from a majority
//   of the earlier members, and may rely on no lower ballot succeeding.
//
// The replicas that answer already use the new configuration, so the earlier members cannot decide
// anything afterwards. Nothing is written for an object that is up to date, and nothing is read for
// a group that has not changed since the last state transfer.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_STATE_TRANSFER_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_STATE_TRANSFER_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "core/replica/context/members.h"
#include "core/replica/objects/objects.h"
#include "core/replica/requests/requests.h"

namespace paxosstore {

class StateTransfer {
 public:
  // Creates an idle state transfer. `ended` runs each time this replica has durably finished
  // copying the state that it needs after a membership change.
  StateTransfer(ShardCore* core, Members* members, Objects* objects, Requests* requests,
                std::function<void()> ended)
      : core_(core),
        members_(members),
        objects_(objects),
        requests_(requests),
        ended_(std::move(ended)) {}

  // Starts to copy the state of all objects whose replicas have changed, from the first object; a
  // running transfer is abandoned. Copies nothing if the current configuration's transfer is done.
  void Start();
  void Stop() { ++run_; }
  // Whether the transfer for the current configuration is complete and durable.
  bool done() const { return done_in_ == members_->configuration.id; }
  uint64_t objects_taken() const { return taken_; }

  // Checks that a transfer counts as done only after that was recorded, and never for a future
  // configuration.
  void CheckInvariants() const;

 private:
  // Returns a callback that runs `work` as one unit of the shard's work (a Turn). The callback does
  // nothing if the transfer has since been stopped or restarted, or the shard has failed.
  template <typename F>
  auto InThisRun(F work);
  void Later(Duration delay, void (StateTransfer::*next)());
  void List();
  void ReadSome();
  void OnRead(std::string name, bool read);
  void Rest();
  void Finish();

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Requests* requests_;
  std::function<void()> ended_;
  ConfigurationId done_in_ = members_->generations->taken_over;
  uint64_t run_ = 0;
  SlotSet due_;
  // The current page of the listing of objects to transfer. A name is removed when its read starts.
  ObjectPage page_;
  // The number of objects whose quorum read is in progress.
  size_t reading_ = 0;
  // When the current batch of object reads began.
  Instant read_at_;
  // The minimum duration of the current batch of object reads, which limits the transfer rate;
  // nullopt if the batch is not throttled.
  std::optional<Duration> least_;
  // The shard's total number of keys as of the last page of the listing; UINT64_MAX before the
  // first.
  uint64_t keys_ = UINT64_MAX;
  // The number of objects that may still be read without throttling. It grows by one for each key
  // that clients add during the transfer, so that the transfer keeps up with them.
  uint64_t hurry_for_ = 0;
  uint64_t taken_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_STATE_TRANSFER_H_
