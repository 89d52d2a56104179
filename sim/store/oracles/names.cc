// The promises of the oracles that observe the replicas.
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kOneChosenValuePromise, "one chosen value",
               "Once a majority of disks durably hold a value of an entry, accepted at one ballot, "
               "that value is chosen. No other value is ever chosen there, and no replica treats "
               "the entry as chosen earlier.");
ORACLE_PROMISE(kChosenNeverForgottenPromise, "chosen never forgotten",
               "A chosen value stays on enough disks that every later majority includes one of "
               "them. The nodes that restart without it can never choose another value.");
ORACLE_PROMISE(kOneValuePerBallotPromise, "one value per ballot",
               "A ballot belongs to one proposer, which proposes one value with it. Equal ballots "
               "of an entry carry equal values, on disks and in messages.");
ORACLE_PROMISE(kPromisesMonotonePromise, "promises monotone",
               "A replica's promise, accepted value and chosen version never go back, even across "
               "restarts. It accepts only at the ballot that it has promised.");
ORACLE_PROMISE(
    kDurableBeforeVisiblePromise, "durable before visible",
    "A node reveals only state that is durable on its own disk, and a client gets its answer only "
    "when the entry is durable on a majority. So a power cut revokes nothing.");
ORACLE_PROMISE(
    kViewsWithinActualPromise, "views within actual",
    "A replica's view of another replica is a state that has been durable on that replica's disk.");
ORACLE_PROMISE(kRemovalChangesNothingPromise, "removal changes nothing",
               "A replica removes the record of an object only if its platter has the same state "
               "for the default object of that slot.");
ORACLE_PROMISE(kReadsHaveAQuorumPromise, "reads have a quorum",
               "A read ends only at a version that a quorum has confirmed since the read began.");
ORACLE_PROMISE(kVotesAreRememberedPromise, "votes are remembered",
               "What a replica says about an object includes what it has shown before. After a "
               "loss it says nothing until it has recovered what the others had shown.");
ORACLE_PROMISE(kBallotsAreLegalPromise, "ballots are legal",
               "Only the owner of an entry uses the fast path, and no replica uses a ballot that "
               "it may have used and forgotten.");
ORACLE_PROMISE(kRepairIsCompletePromise, "repair is complete",
               "A replica that has lost data claims to be back only when the others have fenced "
               "its past and a quorum has listed its objects.");
ORACLE_PROMISE(kChangesOfMembersAreSafePromise, "changes of members are safe",
               "Quorums before and after a change overlap. The next change and every deletion wait "
               "until a quorum durably holds what the earlier members decided.");
ORACLE_PROMISE(kExactlyOncePromise, "exactly once",
               "A request takes effect in at most one entry, however often it is sent. The answer "
               "names that entry, and a request that was reported as not done never takes effect.");
ORACLE_PROMISE(kAllRequestsEndPromise, "all requests end",
               "A running node answers each request once, and within its time limit.");
ORACLE_PROMISE(kRequestsStayInTheirRegionPromise, "requests stay in their region",
               "If all replicas of an object are in a node's region, the node serves the object "
               "without a message to another region.");
ORACLE_PROMISE(kNoGapPromise, "no gap",
               "A node keeps answering if it and a majority of an object's replicas have been "
               "healthy for a while, whatever happens to the other nodes.");
ORACLE_PROMISE(
    kNoNeedlessTransfersPromise, "no needless transfers",
    "A replica does not resend a large value to a replica that is silent, is writing the value or "
    "holds it. It does not answer an answer, and it adds no repair data to a full connection.");
ORACLE_PROMISE(kElementsAgreePromise, "elements agree",
               "Replicas whose engines have applied the same entry of an object hold the same "
               "elements of it.");
ORACLE_PROMISE(kTheTimeIsRightPromise, "the time is right",
               "A single wrong clock expires no key early. With correct clocks, a time to live "
               "begins at the true time and ends soon after its deadline.");
ORACLE_PROMISE(kSizeLimitPromise, "size limit",
               "No log entry grows beyond the size limit, and no write is refused as too large for "
               "a state that the object no longer has.");
ORACLE_PROMISE(
    kAFullDiskEndsNobodyPromise, "a full disk ends nobody",
    "A store that cannot write because its disk is full waits until there is free space.");
ORACLE_PROMISE(kStorageRecoversPromise, "storage recovers",
               "After a power cut, a slow disk or a failed sync, the store can be opened again, "
               "and every object in it can be read.");

}  // namespace paxosstore::sim
