#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

INSTANTIATE_TEST_SUITE_P(
    Elements, PlantedBugCases,
    testing::ValuesIn<PlantedBugCase>({
        {"kGapApplied", "Applier.GivesTheEngineSeveralEntriesInOneWriteAndInTheirOrder"},
        {"kDroppedBeforeMarked", "Applier.TheLogSaysThatAnObjectIsDeletedBeforeItsElementsGo"},
        {"kDeletedElementsStay", "Applier.DropsTheElementsOfADeletedObject"},
        {"kCopyEndsWithOnePass", "ElementCopy.WhatItAppliesIsTheStateOfTheEntry"},
        {"kReleasedEarly", "Applier.KeepsEntriesInTheLogUntilTheEngineIsDurable"},
        {"kLatePieceDiscarded", "Copier.TakesAnAnswerThatComesAfterItHasAskedAgain"},
        {"kCopyRestsOnNothing", "Copier.BeginsAgainIfTheEngineHasLostWhatTheCopyRestsOn"},
        {"kCopyOutlivesObject", "Copier.ACopyEndsIfTheObjectIsDeletedMeanwhile"},
        {"kCopyChasesWrites", "Copier.CorrectsItsPiecesByTheEntriesThatItHasLearntMeanwhile"},
        {"kCopyDropsOldElements", "Copier.KeepsItsElementsUntilALargeCopyIsCompleteAndDurable"},
        {"kCopyWaitsForLostDonor", "Copier.FallsBackToLogEntriesIfNoReplicaCanContinueTheCopy"},
        {"kElementsNotCompared", "Comparer.ElementsThatBothOthersHaveOtherwiseAreReplaced"},
    }),
    PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
