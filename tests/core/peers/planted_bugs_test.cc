#include "tests/core/replica/planted_bug_cases.h"

namespace paxosstore {
namespace {

INSTANTIATE_TEST_SUITE_P(Peers, PlantedBugCases,
                         testing::ValuesIn<PlantedBugCase>({
                             {"kOwnClockDecides", "ClusterTime.IsThatOfTheMiddleClock"},
                         }),
                         PlantedBugCases::NameOf);

}  // namespace
}  // namespace paxosstore
