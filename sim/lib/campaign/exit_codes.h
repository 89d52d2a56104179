// The exit codes of paxsim. A campaign reads them when it runs a seed in another process.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_EXIT_CODES_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_EXIT_CODES_H_

namespace paxsim {

inline constexpr int kPassed = 0;
inline constexpr int kFailureFound = 1;
inline constexpr int kBadUsage = 2;   // The arguments or a file are invalid.
inline constexpr int kNoVerdict = 3;  // `paxsim check` could not decide linearizability.
// This build cannot run the stored failure. `git bisect run` skips a commit with this code.
inline constexpr int kCannotRun = 125;

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_EXIT_CODES_H_
