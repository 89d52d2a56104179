// Writes the story of a recorded run, or the recent past of one node, for a terminal.
#ifndef PAXSIM_STORY_TEXT_H_
#define PAXSIM_STORY_TEXT_H_

#include <paxsim/trace.h>

#include <string>
#include <vector>

namespace paxsim {

// Returns the lines of SelectStory(trace, lines_max) with their times and event numbers, such as
//
//   0.012345s e123 n1 [k0] rejects ballot 2.1  (core/paxos/instance.cc:57)
//
// Further lines say what is left out, name the zones, and list what is unfinished at the end.
std::vector<std::string> StoryText(const Trace& trace, size_t lines_max);

// Returns indented lines about `node` at the end of the run: its zone, configuration, waiting
// requests and pending timers, and its last decisions, remarks and file operations.
std::string NodeActivityText(const Trace& trace, NodeId node);

}  // namespace paxsim

#endif  // PAXSIM_STORY_TEXT_H_
