// Describes a failing run in words: which replica promised and accepted what and when, what reached
// a disk and what did not, which faults happened, and which answers clients received.
#ifndef PAXOSSTORE_SIM_STORE_SUBJECT_STORY_H_
#define PAXOSSTORE_SIM_STORE_SUBJECT_STORY_H_

#include <cstddef>
#include <string>
#include <vector>

#include "sim/store/subject/store_case.h"

namespace paxosstore::sim {

// Runs `scenario` and describes it in words, one line per event, in the order of time. Only the
// last `lines_max` events are kept, and then the first line says so. The final lines list the state
// that a node had in memory but not on its disk.
std::vector<std::string> StoryOfRun(const StoreCase& scenario, uint64_t seed,
                                    const RunSettings& settings, size_t lines_max);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SUBJECT_STORY_H_
