#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

INSTANTIATE_TEST_SUITE_P(
    Shard, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kPendingNotLoaded", "Objects.OneThatComesBackIntoMemoryHasItsPendingEntry"},
        {"kUnchangedDespitePending", "ReadAnswers.AVoteAtTheNextEntryIsAChange"},
        {"kUnchangedThoughForgotten", "ReadAnswers.WhoMayHaveForgottenAVoteVouchesForNothing"},
        {"kNoticeOvertakesValue", "Objects.TheNoticeOfALargeValueWaitsUntilThatHasLeft"},
        {"kLargeSentAgain", "Objects.ALargeValueIsNotSentAgainWhileItIsUnderWay"},
        {"kResendStarvesCatchUp", "Objects.ALostLargeValueIsSentAgainAlthoughTheNextOneIsToo"},
        {"kAnswerCountsUnlearned", "Objects.AnAnswerWithoutItsValueCountsOnlyIfThatIsStillHeld"},
        {"kDeafRivalAwaited", "Objects.ARivalThatDoesNotHearGetsTimeOnlyWhenItWinsAgain"},
        {"kNewRivalNotAwaited", "Objects.FarFromAMajorityEachNewRivalGetsItsTime"},
        {"kMarkedOnlyWhenFull", "Objects.TheStoreHearsAtOnceWhatIsChosenIfThatGivesItRoom"},
        {"kEngineBacklogUncounted", "Backlog.WhatAnEngineHasGotCountsUntilItIsDurable"},
        {"kReadRoundReused", "Members.QuestionsHaveNewNumbersInEachGeneration"},
        {"kOthersRoomIgnored", "Members.NewDataNeedsRoomAtAMajority"},
        {"kReturnAwaitsHeartbeat", "Heartbeats.WhoIsHeardAgainIsToldSoAtOnce"},
        {"kOldFolderBelieved", "Heartbeats.WhoRemembersALongerLogIsBelieved"},
        {"kThirdVoteAwaited", "UnanimityTest.ALateThirdVoteLeadsToAPrepare"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
