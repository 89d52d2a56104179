#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

INSTANTIATE_TEST_SUITE_P(
    Group, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kReadRoundReused", "Members.QuestionsHaveNewNumbersInEachGeneration"},
        {"kOthersRoomIgnored", "Members.NewDataNeedsRoomAtAMajority"},
        {"kReturnAwaitsHeartbeat", "Heartbeats.WhoIsHeardAgainIsToldSoAtOnce"},
        {"kOldFolderBelieved", "Heartbeats.WhoRemembersALongerLogIsBelieved"},
        {"kEmptyDiskTakenForNew", "Rejoining.ANewClusterBeginsOnlyWhereAllDisksWereEmpty"},
        {"kFencesForgotten", "Rejoining.OneAnswerThatRemembersFencesAReplacedMachine"},
        {"kStaleAnswerCounts", "Rejoining.TheAnswerOfAReplacedMachineDoesNotCount"},
        {"kStaleDiskRejoinsAsIs", "Rejoining.AReplacedMachineThatRepairsAnObjectStops"},
        {"kEarlierGenerationBelieved", "Rejoining.LateMessagesOfAnEarlierGenerationAreDisregarded"},
        {"kInventoryOfOne", "Inventory.EndsWhenEnoughOthersHaveNamedAllTheirObjects"},
        {"kInventoryEndsUnsynced", "Inventory.EndsOnlyWhenWhatItHasLearntIsDurable"},
        {"kRecoveryIgnoresAccepted", "Recovery.WaitsForAValueThatAForgottenVoteMayHaveChosen"},
        {"kRecoveryIgnoresPromises", "Recovery.AnObjectIsVotedOnOnceAllOthersHaveAnswered"},
        {"kOwnClockDecides", "ClusterTime.IsThatOfTheMiddleClock"},
        {"kAntiEntropyGoesRoundOnce",
         "AntiEntropy.EachStepNamesTheNextFewObjectsAndTheLastOneBeginsAnew"},
        {"kAntiEntropyNeverHurries", "AntiEntropy.HurriesUntilItIsKnownThatLittleDiffers"},
        {"kAntiEntropySilent", "AntiEntropy.GivesWhatTheOtherLacksAndAsksForWhatItHas"},
        {"kBehindUntilAsked", "AntiEntropy.RestoresElementsThatNobodyAsksFor"},
        {"kAntiEntropyChasesNewKeys", "AntiEntropy.ARoundEndsWhileNewKeysComeFasterThanItsSteps"},
        {"kNothingScrubbed", "ScrubberTest.FindsWhatHasRotted"},
        {"kRoundChasesNewKeys", "ScrubberTest.ComesBackToOldObjectsWhileNewOnesComeFaster"},
        {"kUsualLearntInRepair", "RepairPace.NobodyGetsUsedToARepair"},
        {"kRepairSlowForNobody", "RepairPace.WithoutClientsNothingWaits"},
        {"kThirdVoteAwaited", "UnanimityTest.ALateThirdVoteLeadsToAPrepare"},
        {"kAntiEntropyRepeatsLarge", "AntiEntropy.LeavesALargeValueToItsNoticeAtFirst"},
        {"kAntiEntropyFloods", "AntiEntropy.GivesNoValuesToAFullConnection"},
        {"kRushStaysUsual", "RepairPace.NeitherAPastRushNorOneStallIsUsual"},
        {"kSlowedStepsStayLarge", "AntiEntropy.TakesSmallerStepsWhileClientsSuffer"},
        {"kInventoryOvertaken", "AntiEntropy.LeavesALostDiskToTheInventoryUnlessThatLacksAWitness"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
