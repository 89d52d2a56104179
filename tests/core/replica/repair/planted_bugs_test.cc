#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

INSTANTIATE_TEST_SUITE_P(
    Repair, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kEmptyDiskTakenForNew", "Rejoining.ANewClusterBeginsOnlyWhereAllDisksWereEmpty"},
        {"kFencesForgotten", "Rejoining.OneAnswerThatRemembersFencesAReplacedMachine"},
        {"kStaleAnswerCounts", "Rejoining.TheAnswerOfAReplacedMachineDoesNotCount"},
        {"kStaleDiskRejoinsAsIs", "Rejoining.AReplacedMachineThatRepairsAnObjectStops"},
        {"kRefillingDiskNotFenced", "Rejoining.AMachineThatWasReplacedWhileItRefilledStops"},
        {"kEmptyDiskRemembersLogs", "Rejoining.ANewDiskIsNotJudgedByTheLogOfOneThatWasNeverMet"},
        {"kEarlierGenerationBelieved", "Rejoining.LateMessagesOfAnEarlierGenerationAreDisregarded"},
        {"kInventoryOfOne", "Inventory.EndsWhenEnoughOthersHaveNamedAllTheirObjects"},
        {"kInventoryEndsUnsynced", "Inventory.EndsOnlyWhenWhatItHasLearntIsDurable"},
        {"kRecoveryIgnoresAccepted", "Recovery.WaitsForAValueThatAForgottenVoteMayHaveChosen"},
        {"kRecoveryIgnoresPromises", "Recovery.AnObjectIsVotedOnOnceAllOthersHaveAnswered"},
        {"kAntiEntropyGoesRoundOnce",
         "AntiEntropy.EachStepNamesTheNextFewObjectsAndTheLastOneBeginsAnew"},
        {"kAntiEntropyNeverHurries", "AntiEntropy.HurriesUntilItIsKnownThatLittleDiffers"},
        {"kAntiEntropySilent", "AntiEntropy.GivesWhatTheOtherLacksAndAsksForWhatItHas"},
        {"kBehindUntilAsked", "AntiEntropy.RestoresElementsThatNobodyAsksFor"},
        {"kAntiEntropyChasesNewKeys", "AntiEntropy.ARoundEndsWhileNewKeysComeFasterThanItsSteps"},
        {"kNothingScrubbed", "ScrubberTest.FindsWhatHasRotted"},
        {"kRoundChasesNewKeys", "ScrubberTest.ComesBackToOldObjectsWhileNewOnesComeFaster"},
        {"kAntiEntropyRepeatsLarge", "AntiEntropy.LeavesALargeValueToItsNoticeAtFirst"},
        {"kAntiEntropyFloods", "AntiEntropy.GivesNoValuesToAFullConnection"},
        {"kInventoryOvertaken", "AntiEntropy.LeavesALostDiskToTheInventoryUnlessThatLacksAWitness"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
