// Describes a failing run in words: which replica promised and accepted what and when, what reached
// a disk and what did not, which faults happened, and which answers clients received.
#ifndef PAXOSSTORE_SIM_SHRINK_STORY_H_
#define PAXOSSTORE_SIM_SHRINK_STORY_H_

#include <cstddef>
#include <string>
#include <vector>

#include "sim/shrink/failure_case.h"

namespace paxosstore::sim {

// Runs the case again and describes it in words, one line per event, in the order of time. Only the
// last `lines_max` events are kept, and then the first line says so. The final lines list the state
// that a node had in memory but not on its disk.
std::vector<std::string> TellStory(const FailureCase& failing, size_t lines_max = 60);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_SHRINK_STORY_H_
