// After a change of members, each member takes over what the earlier ones have decided.
//
// A majority overlaps with every majority of the configuration before, but not with those of older
// ones: what nodes 1 and 2 of three have chosen, nodes 3, 4 and 5 of five have never seen. A store
// with one log only has to wait for its next entry. Here each object has a log, and most stand
// still. So a member reads every object that a majority names, and makes durable what it finds:
//
// - the newest chosen entry, and the elements;
// - the highest promise at the next entry. Its proposer may have collected a majority of the
//   earlier members, and rely on it that no lower ballot succeeds.
//
// Those who answer count by the new members already. So the earlier ones cannot decide anything
// afterwards. Nothing is written for an object that is up to date, and nothing is read of a group
// that has not changed since the last takeover.
#ifndef PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_TAKEOVER_H_
#define PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_TAKEOVER_H_

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "core/replica/group/members.h"
#include "core/replica/objects.h"
#include "core/replica/requests/requests.h"

namespace paxosstore {

class Takeover {
 public:
  // `ended` runs whenever done() has become true.
  Takeover(ShardCore* core, Members* members, Objects* objects, Requests* requests,
           std::function<void()> ended)
      : core_(core),
        members_(members),
        objects_(objects),
        requests_(requests),
        ended_(std::move(ended)) {}

  // Begins from the first object, unless it is done().
  void Start();
  void Stop() { ++run_; }
  // For the current members, and durably.
  bool done() const { return done_in_ == members_->configuration.id; }
  uint64_t objects_taken() const { return taken_; }

 private:
  // Runs `work` as a turn, unless the takeover has been stopped or begun again.
  template <typename F>
  auto InThisRun(F work);
  void Later(Duration delay, void (Takeover::*next)());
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
  ConfigurationId done_in_ = members_->generations.taken_over;
  uint64_t run_ = 0;
  SlotSet due_;
  ObjectPage page_;                // with the objects that are left of it
  size_t reading_ = 0;             // objects
  Instant read_at_;                // when that began
  std::optional<Duration> least_;  // that they may take; nothing: they are in a hurry
  // New keys lengthen the list. So for each one, an object is read without a rest.
  uint64_t keys_ = UINT64_MAX;  // by the last page
  uint64_t hurry_for_ = 0;
  uint64_t taken_ = 0;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_MEMBERSHIP_TAKEOVER_H_
