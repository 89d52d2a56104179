// A failure that the explorer has found, with everything needed to repeat it: the cluster and its
// moves, one by one.
#ifndef PAXOSSTORE_SIM_STORE_EXPLORE_SCHEDULE_H_
#define PAXOSSTORE_SIM_STORE_EXPLORE_SCHEDULE_H_

#include <paxsim/judge.h>
#include <paxsim/trace.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/store/explore/small_replica.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

struct Schedule {
  SmallWorldLimits world;
  std::string bug;                 // the name of the planted bug that was active, or empty
  std::vector<std::string> moves;  // the events in order, in the format of StateSpace::Text
  Failure failure;
};

// Replays the moves (events) of `schedule` until an oracle fails, and returns that failure. Returns
// nullopt if no oracle fails, or if a move is not possible; in the latter case `*impossible` gets
// the text of the move. If `recording` is not null, it gets a trace for visualization.
std::optional<Failure> Play(const Schedule& schedule, std::string* impossible = nullptr,
                            Trace* recording = nullptr);

// Returns `schedule` without the moves (events) that are not needed to make the same oracle fail.
Schedule Shorten(Schedule schedule);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_EXPLORE_SCHEDULE_H_
