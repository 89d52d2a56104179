// Finds what the failure of a recorded run concerns: its events, nodes, objects and operations.
#ifndef PAXOSSTORE_SIM_LIB_TRACE_STORY_FOCUS_H_
#define PAXOSSTORE_SIM_LIB_TRACE_STORY_FOCUS_H_

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/lib/trace/causes.h"
#include "sim/lib/trace/trace_lines.h"

namespace paxsim {

// A request that hangs.
struct Stall {
  size_t operation = 0;  // the index in Trace::operations
  // The last step before the longest time in which only earlier steps were repeated.
  TraceLine last_progress;
};

struct StoryFocus {
  // The events that the story explains: the violation, or the ends of the operations that show it.
  std::vector<uint64_t> anchors;
  Moment end;  // Nothing after this moment has contributed to the failure.
  CausalPast past;
  // The events that led to an anchor through cause links alone.
  std::set<uint64_t> chain;
  // What the failure concerns. An empty set means that this is not known.
  std::set<NodeId> nodes;
  std::set<ObjectIndex> objects;
  std::set<size_t> operations;
  std::set<std::string> words;  // the words of the failure's message
  std::optional<Stall> stall;
};

// `lines` is LinesOf(trace). The focus of a run without a failure is its end.
StoryFocus FocusOf(const Trace& trace, const std::vector<TraceLine>& lines);

// Splits `text` into words. Names such as "c1#7", "2.1" and "log-000001" stay whole.
std::vector<std::string_view> SplitIntoWords(std::string_view text);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_TRACE_STORY_FOCUS_H_
