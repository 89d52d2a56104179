// What the checks of one shard's stores need from their surroundings, and the names under which
// they report failures.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_SHADOW_CONTEXT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_SHADOW_CONTEXT_H_

#include <functional>
#include <string>

namespace paxosstore::sim {

inline constexpr char kEngineShadowName[] = "an engine returns what it was given";
inline constexpr char kLogShadowName[] = "the log returns what it was given";
inline constexpr char kElementsKeptName[] = "log and engine keep the elements";

struct ShadowContext {
  // Reports a failure of the oracle with this name.
  std::function<void(const char* oracle, const std::string& what)> fail;
  // Returns whether the disk has ever lost, damaged or misread data. A store on such a disk may
  // report errors, drop objects and restart in any earlier state. It still must not return data
  // that it was never given. Power cuts, failed syncs and a full disk do not count.
  std::function<bool()> harmed;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_SHADOW_CONTEXT_H_
