#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

INSTANTIATE_TEST_SUITE_P(
    Requests, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kFullDiskIgnored", "Requests.AFullDiskTakesOnlyWhatAddsNoData"},
        {"kOthersRoomIgnored", "Requests.NothingIsAddedWhileTheOtherDisksAreFull"},
        {"kRefusedKeepsItsPlace", "Requests.TooManyForOneObjectAreRefusedUntilSomeHaveEnded"},
        {"kFailureTakenForRefusal", "Requests.AFailedStoreLeavesOpenOnlyWhatWasProposed"},
        {"kAnsweredWhenProposed", "Writer.NobodyIsAnsweredBeforeTheEntryIsChosen"},
        {"kEvaluatedOnLostState", "Writer.EvaluatesAgainIfAnotherValueIsChosen"},
        {"kOwnProposalNotCompared", "Writer.RecognisesItsOwnEntryAfterOthersHaveGoneOn"},
        {"kWindowNotReplicated", "Writer.TheAnswerIsPartOfTheEntry"},
        {"kRequestIdsForgottenAtRestart",
         "Evaluator.TheFirstAnswerIsKnownAfterTheObjectHasLeftMemory"},
        {"kObjectsGrowForEver", "Writer.OnlyTheRequestThatMakesTheObjectTooLargeIsRefused"},
        {"kSequenceNotCompared", "Evaluator.ARepeatedRequestGetsItsFirstAnswer"},
        {"kRepeatInBatchActsTwice", "Evaluator.TwoAttemptsThatComeTogetherActOnce"},
        {"kWaitersNotWoken", "Waiting.ServesThoseWhoWaitInTheirOrder"},
        {"kUnchangedNotRemembered", "Evaluator.AnAnswerThatChangedNothingIsRememberedToo"},
        {"kOvertakenActs", "Evaluator.ARequestThatALaterOneHasOvertakenIsNotDone"},
        {"kFloorNotRaised", "Evaluator.ARequestMayExpireThatIsOlderThanWhatIsRemembered"},
        {"kLateFirstAttemptActs", "Evaluator.AFirstAttemptThatComesAfterItsRetryDoesNothing"},
        {"kTokenFloorNotRaised", "Evaluator.AFirstAttemptThatComesAfterItsRetryDoesNothing"},
        {"kFutureTokenAccepted", "Evaluator.ATokenFromTheFutureHarmsNobodyElse"},
        {"kExpiresWhileQueued", "Evaluator.ARequestDoesNotExpireWhileItIsQueued"},
        {"kWritesHoldThread", "LongWrites.OnlyRequestsForTheSameObjectWait"},
        {"kLongWriteOnOldEntry", "LongWrites.AWriteStartsOverIfAnotherEntryIsChosen"},
        {"kReadWithoutMajority", "Reader.AsksAMajorityBeforeItAnswers"},
        {"kTimeoutReportedAsRefusal", "Deadlines.OnlyWhatWasNotProposedIsRefused"},
        {"kDeadlinesAskedOnce", "Deadlines.OnlyWhatWasNotProposedIsRefused"},
        {"kLifeBeginsAtHeardTime", "Expiry.ATimeToLiveIsNotShortenedBySlowHeartbeats"},
        {"kOwnClockDecides", "Expiry.RemovesNothingUntilEnoughClocksAreHeard"},
        {"kExpiredOnlyIfAsked", "Expiry.ThePreferredReplicaRemovesKeysUnasked"},
        {"kNeverDelegates", "Delegation.ABusyOwnerKeepsItsTurn"},
        {"kTakenBackUnderNewId", "Delegation.TheWriteIsProposedUnderItsIdIfTheOwnerIsSilent"},
        {"kDelegatedWriteRefused", "Delegation.AWriteThatTheOwnerMayExecuteIsNotRefused"},
        {"kDelegatedOutOfOrder", "Delegation.AWriteDoesNotPassAReadOfItsConnection"},
        {"kOwnerNeverYields", "Fairness.AClaimEndsWithTheEntryOfItsSender"},
        {"kYieldsForEver", "Fairness.AClaimEndsSoonWhateverItAsksFor"},
        {"kYieldsToYounger", "Fairness.WhoHasWaitedLongerComesFirst"},
        {"kClaimOnlyByCount", "Fairness.SlowEntriesAreClaimedSooner"},
        {"kClaimIgnoresDistance", "Fairness.AClaimFromAfarLastsLonger"},
        {"kReadAwaitsLaterWrites", "Reader.DoesNotWaitForAWriteThatBeganAfterIt"},
        {"kWrittenBehindWatch", "Watching.OfTheWritesThatArriveWithItOnlyTheLaterOnesCount"},
        {"kWatchComparesValue", "Watching.AKeyWithoutATagIsComparedByVersion"},
        {"kFailedExecIsAnEntry", "Watching.ANamedTransactionThatFailsDisturbsNoOther"},
        {"kPiecesOfTwoAnswers",
         "HeldAnswersTest.AnAnswerThatNobodyFetchesGoesAndALaterOneIsAnother"},
        {"kRefusedOnOldState", "Writer.AReplicaThatIsBehindRefusesNothingAsTooLarge"},
        {"kProposalsPileUp", "Deadlines.WritesAreRefusedWhileManyProposalsHang"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
