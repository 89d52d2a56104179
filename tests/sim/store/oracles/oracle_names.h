// The oracles that reject the lies of the tables, by short names.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_ORACLES_ORACLE_NAMES_H_
#define PAXOSSTORE_TESTS_SIM_STORE_ORACLES_ORACLE_NAMES_H_

#include "sim/store/oracles/chosen_agreement.h"
#include "sim/store/oracles/durable_before_visible.h"
#include "sim/store/oracles/one_value_per_ballot.h"
#include "sim/store/oracles/promises_monotone.h"
#include "sim/store/oracles/views_within_actual.h"

namespace paxosstore::sim {

inline constexpr const char* kVisible = DurableBeforeVisible::kName;
inline constexpr const char* kAgreement = ChosenAgreement::kName;
inline constexpr const char* kMonotone = PromisesMonotone::kName;
inline constexpr const char* kViews = ViewsWithinActual::kName;
inline constexpr const char* kOneValue = OneValuePerBallot::kName;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STORE_ORACLES_ORACLE_NAMES_H_
