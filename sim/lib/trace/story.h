// Selects the lines of a recorded run that explain its failure. The text of a story and the list
// "What led here" of the page both come from here.
//
// The candidates are the faults and the causal past of the violation, without background traffic
// and without the objects that the failure does not concern. If they are too many, a heuristic
// ranks them. It prefers direct causes, rare decisions, and lines that are near the violation or
// share words with its message. Each further line of the same pattern counts less.
#ifndef PAXOSSTORE_SIM_LIB_TRACE_STORY_H_
#define PAXOSSTORE_SIM_LIB_TRACE_STORY_H_

#include <optional>
#include <vector>

#include "sim/lib/trace/story_focus.h"

namespace paxsim {

struct StoryLine : TraceLine {
  // How many candidates with the same machine and pattern are left out in favour of this line.
  size_t similar = 0;
};

struct Story {
  std::vector<StoryLine> lines;  // in the order of events
  size_t left_out = 0;           // the number of candidates that are not in `lines`
  StoryFocus focus;
};

// Returns at most `lines_max` lines. For a run without a failure, they explain its end.
Story SelectStory(const Trace& trace, size_t lines_max);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TRACE_STORY_H_
