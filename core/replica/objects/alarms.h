// Runs the timer of each object's protocol. The protocol says what it waits for; this class decides
// how long that takes with the current peers, and resumes the protocol when the time has passed.
#ifndef PAXOSSTORE_CORE_REPLICA_OBJECTS_ALARMS_H_
#define PAXOSSTORE_CORE_REPLICA_OBJECTS_ALARMS_H_

#include "core/replica/context/members.h"
#include "core/replica/context/shard_core.h"
#include "core/replica/context/unanimity.h"
#include "core/replica/objects/object.h"
#include "core/replica/objects/resend_budget.h"

namespace paxosstore {

class Objects;

class Alarms {
 public:
  Alarms(ShardCore* core, Members* members, Objects* objects, Unanimity* unanimity)
      : core_(core),
        members_(members),
        objects_(objects),
        unanimity_(unanimity),
        budget_(core, &members->health, [this](Object& object) { OnAlarm(object); }) {}

  // Starts the object's protocol timer with the purpose and the delay that `set` specifies. Cancels
  // the previous timer, if any.
  void Set(Object& object, const ProtocolStep::SetAlarm& set);
  // Cancels the object's timer.
  void Stop(Object& object);
  // Lets the object's timer expire now.
  void Expire(Object& object) {
    Stop(object);
    OnAlarm(object);
  }

 private:
  void AwaitAnswers(Object& object, Duration waited, Duration wait);
  void BackOff(Object& object, const ProtocolStep::SetAlarm& set);
  void AskHowFar(Object& object);
  void OnAlarm(Object& object);
  void AskWitnessesAgain(Object& object);
  void AskRival(Object& object);
  bool RivalIsSilent(const Object& object, const ProtocolStep::SetAlarm& set) const;
  Duration TimeFor(const Object& object, const ProtocolStep::SetAlarm& set) const;

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  Unanimity* unanimity_;
  ResendBudget budget_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_OBJECTS_ALARMS_H_
