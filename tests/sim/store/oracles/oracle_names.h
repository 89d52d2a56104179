// The oracles that reject the lies of the tables, by short names.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_ORACLES_ORACLE_NAMES_H_
#define PAXOSSTORE_TESTS_SIM_STORE_ORACLES_ORACLE_NAMES_H_

namespace paxosstore::sim {

inline constexpr const char* kVisible = "durable before visible";
inline constexpr const char* kAgreement = "one chosen value";
inline constexpr const char* kMonotone = "promises monotone";
inline constexpr const char* kViews = "views within actual";
inline constexpr const char* kOneValue = "one value per ballot";

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STORE_ORACLES_ORACLE_NAMES_H_
