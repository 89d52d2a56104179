// The settings of a simulated test.
#ifndef PAXSIM_OPTIONS_H_
#define PAXSIM_OPTIONS_H_

#include <paxsim/buggify.h>
#include <paxsim/fault.h>
#include <paxsim/process.h>
#include <paxsim/run_result.h>
#include <paxsim/sim_disk.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace paxsim {

struct Options {
  // GoogleTest runs this many seeds, from `first_seed` on. A campaign has its own number.
  uint64_t seeds = 100;
  uint64_t first_seed = 1;
  // Set this to true in new tests. It is an option because it can fail a test that passes with 1.0.
  // False keeps the behaviour of 1.0, and so does leaving it out, but with a warning. With true:
  // - The seed orders the fibers that are ready at the same time, and pauses fibers at locks.
  // - Partitions and other link faults also hit the links of clients.
  // - Each node must serve, and cease to exit, after the faults have ended (kNodesRecover).
  // - Sim::Inject obeys Fault::at and Fault::when. A fault that never happens fails the test.
  // - The trace hash covers the contents of files and messages, and GoogleTest compares it with
  //   that of a newly started process.
  std::optional<bool> thorough = {};
  // What a power cut may do to unsynced data.
  DiskProfile disk = DiskProfile::kStrict;
  // If true, datagrams are lost but never duplicated or reordered, like messages over TCP
  // connections.
  bool ordered_links = false;
  // The one-way latency of a link, and the duration of a sync, while they have no fault.
  LatencyModel link_latency = {Microseconds(200), Milliseconds(1), {}, {}};
  LatencyModel sync_latency = {Microseconds(200), Milliseconds(1), {}, {}};
  // The chance that each PAXSIM_BUGGIFY point is active in a run.
  Ratio buggify = {1, 4};
  // The clients continue for at least this long after the faults have ended.
  Duration calm_time = Seconds(2);
  // If true, a run with clients fails unless they get an operation acknowledged after the faults
  // have ended.
  bool require_progress = true;
  // A run continues past violations whose text "oracle: what" contains one of these texts. A node
  // that dies in such a way is restarted.
  std::vector<std::string> continue_past = {};
  // If this is not empty, the GoogleTest test passes only if some seed fails with this text in
  // "oracle: what", and fails in the same way when it is run again.
  std::string expect_failure = {};
  // If true, each run has its own forked process, so that it starts with fresh global variables.
  bool fork = true;
  // A forked run that takes more real time than this fails as a hang.
  Duration real_time_limit = Seconds(120);
  // The time that the system has to recover between the end of the faults and the calm phase.
  Duration grace = {};
  // The approximate number of events that a run should take, or 0 for phases of their full lengths.
  // Most bugs show early or not at all, so many short runs find more than few long ones. The faults
  // end after two thirds of the budget, except in one seed in ten. Once the grace period has used a
  // sixth of the budget, the clients pause for the rest of that period. The calm phase ends after
  // three answers for each client.
  uint64_t event_budget = 0;
  // A run with more events than this fails, because some code probably loops.
  uint64_t events_max = 50'000'000;
  // If true, a failed check unwinds the stack, and signals are not caught. A failed run then frees
  // its memory, so that seeds need no `fork`. The run cannot use Sim::Nodes or a Client.
  bool unwind = false;
  // The random choices of these buggify points depend on their index in this list, not their names.
  std::span<const PointInfo> buggify_points = {};
};

}  // namespace paxsim

#endif  // PAXSIM_OPTIONS_H_
