// paxsim explore: runs every schedule of a small world.
#include <paxsim/os.h>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <string>

#include "absl/strings/str_format.h"
#include "core/runtime/console.h"
#include "scenarios/schedule_file.h"
#include "sim/lib/reports/units.h"
#include "sim/store/explore/explorer.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::sim {
namespace {

struct ExploreFlags {
  sim::SmallWorldLimits world{.alarms = 0, .crashes = 0};
  std::string bug;
  std::string out = std::string("explored") + scenarios::kScheduleEnding;
  uint64_t states_max = 100'000'000;
};

std::string ProgressText(const sim::Exploration& so_far, double seconds) {
  const auto per_minute = static_cast<uint64_t>(static_cast<double>(so_far.states) * 60 / seconds);
  return absl::StrFormat("%s seen, %d moves deep, %s a minute",
                         reports::Count(so_far.states, "state"), so_far.depth,
                         reports::Count(per_minute, "state"));
}

int Store(const ExploreFlags& flags, sim::Schedule schedule, const std::string& program) {
  schedule = sim::Shorten(std::move(schedule));
  const std::string what = schedule.failure.oracle + ": " + schedule.failure.what;
  const std::string replay = ShellQuoted(program) + " replay " + ShellQuoted(flags.out);
  std::printf("%s\n\n", what.c_str());
  for (size_t i = 0; i < schedule.moves.size(); ++i) {
    std::printf("%3zu  %s\n", i + 1, schedule.moves[i].c_str());
  }
  if (!WriteText(flags.out, scenarios::WriteSchedule(schedule, {what, "", "  " + replay, ""})))
    return Refuse("--out: " + flags.out + ": cannot be written");
  std::printf("\nreplay: %s --trace explored.html\n", replay.c_str());
  return kFailureFound;
}

int Execute(const ExploreFlags& flags, const std::string& program) {
  if (flags.world.writers + flags.world.readers > flags.world.replicas ||
      (flags.world.replicas % 2 == 0 && flags.world.changes() == 0))
    return Refuse("--replicas: 1, 3 or 5, and as many as --writers and --readers at least");
  if (std::max(flags.world.added, flags.world.removed) >= flags.world.replicas)
    return Refuse("--added, --removed: fewer than --replicas");
  if (const char* const fault = flags.world.FaultOfReplacement())
    return Refuse(std::string("--replaced: ") + fault);
  if (flags.world.skips > 0 && (flags.world.changes() > 0 || flags.world.writers == 0))
    return Refuse("--skips: needs a writer, and cannot be used with changes of members");
  if (flags.world.returns && flags.world.removed == 0) return Refuse("--returns: needs --removed");
  if (flags.world.agrees && flags.world.changes() == 0)
    return Refuse("--agrees: needs --added or --removed");
  if (flags.world.agrees && flags.world.lost_disks > 0 && flags.world.MembersIn(0).count() == 1)
    return Refuse(
        "--lost-disks: a single initial member does not start without its disk; lower --added");
  if (const auto code = SwitchBugOn(flags.bug, "--bug")) return *code;
  ProgressLine progress(sim::HostConsole(), sim::HostClock(), Seconds(10));
  const sim::Exploration found = sim::Explore(flags.world, [&](const sim::Exploration& so_far) {
    if (progress.IsDue()) progress.Show(ProgressText(so_far, progress.elapsed()));
    return so_far.states < flags.states_max;
  });
  progress.Clear();
  if (found.failure.has_value()) {
    return Store(flags, {flags.world, flags.bug, found.path, *found.failure}, program);
  }
  const std::string states = reports::Count(found.states, "state");
  if (found.complete) {
    std::printf("All %s seen, up to %u moves deep: no promise can be broken.\n", states.c_str(),
                found.depth);
    return kPassed;
  }
  std::printf(
      "%s seen, up to %u moves deep, and no promise broken. Others are left out: raise "
      "--states-max, or explore a smaller world.\n",
      states.c_str(), found.depth);
  if (found.suspected.has_value()) {
    std::printf("An omitted state may violate this: %s: %s\n", found.suspected->oracle.c_str(),
                found.suspected->what.c_str());
  }
  return kNoVerdict;
}

}  // namespace

int ReplaySchedule(const std::string& path, TraceOutput& trace, const std::string& program) {
  const absl::StatusOr<sim::Schedule> stored = scenarios::LoadSchedule(path);
  if (!stored.ok()) return Refuse(stored.status());
  if (const auto code = SwitchBugOn(stored->bug, path + ": bug")) return *code;
  sim::Trace* recording = nullptr;
  if (!trace.Prepare(&recording)) return kBadUsage;
  std::string impossible;
  const std::optional<sim::Failure> failure = sim::Play(*stored, &impossible, recording);
  if (!trace.Write(ShellQuoted(program) + " replay " + ShellQuoted(path))) {
    return kBadUsage;
  }
  if (failure.has_value()) {
    std::printf("%s: %s\n", failure->oracle.c_str(), failure->what.c_str());
    return kFailureFound;
  }
  std::printf("It does not fail any more%s%s; the stored failure was: %s: %s\n",
              impossible.empty() ? "" : ", because this move is impossible: ", impossible.c_str(),
              stored->failure.oracle.c_str(), stored->failure.what.c_str());
  return kPassed;
}

void AddExplore(const CliCommand& app, const std::string& program) {
  const auto flags = std::make_shared<ExploreFlags>();
  const CliCommand explore =
      app.Add("explore",
              "Try every order of messages, syncs and crashes of a few replicas. Exit code 0: all "
              "orders tried, 1: a promise is broken, 3: some orders not tried.");
  explore.Number("--replicas", &flags->world.replicas,
                 "Number of replicas: 1, 3 or 5. Five replicas with two writers have more than 30 "
                 "million states, too many to try",
                 1, 5);
  explore.Number("--writers", &flags->world.writers, "Number of replicas with a client that writes",
                 0, 5);
  explore.Number("--writes", &flags->world.writes, "Number of writes of each writing client", 1,
                 10);
  explore.Number("--entries", &flags->world.entries,
                 "Number of log entries; a client gives up if its write is chosen in none of them",
                 1, 10);
  explore.Number("--readers", &flags->world.readers,
                 "Number of replicas with a client that reads once", 0, 5);
  explore.Number("--alarms", &flags->world.alarms,
                 "Number of time-outs: a replica sends again, or starts a new proposal", 0, 10);
  explore.Number("--crashes", &flags->world.crashes, "Number of power cuts", 0, 10);
  explore.Number("--lost-disks", &flags->world.lost_disks,
                 "Number of times that a replica restarts with an empty disk", 0, 1);
  explore.Number("--marks", &flags->world.marks,
                 "Number of times that a replica stores that an entry is chosen before it has "
                 "anything else to write",
                 0, 10);
  explore.Number("--added", &flags->world.added,
                 "This many of the replicas become members later, one by one; any number of "
                 "replicas is then allowed",
                 0, 4);
  explore.Number("--removed", &flags->world.removed,
                 "This many members are removed after the additions, one by one", 0, 4);
  explore.Number("--replaced", &flags->world.replaced,
                 "With --replicas 4: replica 4 takes the place of this one, with a joint quorum. "
                 "--added 1 leads to that quorum, and --removed 1 removes this replica from it",
                 0, 3);
  explore.Flag("--given-up", &flags->world.given_up,
               "With --replaced and --removed 1: replica 4 is removed again instead");
  explore.Number("--skips", &flags->world.skips,
                 "Replica 1 proposes this many skip values; with 2 a tombstone is removed", 0, 4);
  explore.Flag(
      "--returns", &flags->world.returns,
      "The replica that was removed last returns with a client, and may have removed the object");
  explore.Flag("--agrees", &flags->world.agrees,
               "The object is the configuration: each write is the next change of members, which "
               "takes effect only by being chosen");
  explore.Flag("--unanimous", &flags->world.unanimous,
               "A replica that does not own an entry tries a unanimous ballot before it prepares");
  explore.Text("--bug", &flags->bug, "Run with this planted bug (`paxsim bugs --list`)");
  explore.Number("--states-max", &flags->states_max, "Stop after about this many states", 1);
  explore.Text("--out", &flags->out, "Write a schedule that breaks a promise to this file");
  explore.Runs([flags, program] { return Execute(*flags, program); });
}

}  // namespace paxosstore::sim
