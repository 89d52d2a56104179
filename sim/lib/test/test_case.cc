#include <paxsim/minimise.h>
#include <paxsim/story_text.h>
#include <paxsim/test_case.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "core/base/check.h"

namespace paxsim {
namespace {

// Runs a test in a child process. The child starts with the global variables of its parent, and
// takes the memory and the state that the run leaves behind with it.

constexpr int kOutcomeWritten = 0;

// Copies values to or from a string of bytes. Both processes have the same image, so plain bytes
// will do, even for pointers to string literals.
struct Copier {
  const bool reads;
  std::string bytes = {};
  size_t position = 0;

  template <typename... Values>
  void operator()(Values&... values) {
    (Copy(values), ...);
  }

  void CopyBytes(void* data, size_t size) {
    if (!reads) return static_cast<void>(bytes.append(static_cast<const char*>(data), size));
    std::memcpy(data, bytes.data() + position, size);
    position += size;
  }
  size_t CopySize(size_t size) { return Copy(size), size; }
  template <typename T>
  requires std::is_trivially_copyable_v<T>
  void Copy(T& value) { CopyBytes(&value, sizeof(value)); }
  void Copy(std::string& text) {
    text.resize(CopySize(text.size()));
    CopyBytes(text.data(), text.size());
  }
  template <typename T>
  void Copy(std::vector<T>& list) {
    list.resize(CopySize(list.size()));
    for (T& element : list) Copy(element);
  }
  template <typename T>
  requires(!std::is_trivially_copyable_v<T>) void Copy(std::optional<T>& value) {
    if (CopySize(value.has_value()) == 0) return;
    Copy(reads ? value.emplace() : *value);
  }
  template <typename T, typename Less>
  void Copy(std::map<std::string, T, Less>& map) {
    std::vector<std::pair<std::string, T>> entries(map.begin(), map.end());
    Copy(entries);
    map.insert(entries.begin(), entries.end());
  }
  template <typename T>
  void Copy(std::pair<std::string, T>& pair) {
    (*this)(pair.first, pair.second);
  }

  void Copy(WhyResult&) {}  // A run never sets Trace::why.

// The structured binding fails to compile if a field is missing from the list.
#define PAXSIM_COPY_FIELDS(Type, ...) \
  void Copy(Type& whole) {            \
    auto& [__VA_ARGS__] = whole;      \
    (*this)(__VA_ARGS__);             \
  }
  PAXSIM_COPY_FIELDS(TestOutcome, result, written_out, depends_on_disk, log, trace)
  PAXSIM_COPY_FIELDS(RunResult, failure, allowed, hash, events, ended_at, answered, unknown,
                     not_done, faults, sometimes, counters, conditions, choices, log, latencies,
                     performance, oracles)
  PAXSIM_COPY_FIELDS(Tally, judged, exempt)
  PAXSIM_COPY_FIELDS(Failure, oracle, what, moment, stack)
  PAXSIM_COPY_FIELDS(Restriction, purpose, kept)
  PAXSIM_COPY_FIELDS(Plan, faults, operations, restrictions, calm_time, variation, fault_time)
  PAXSIM_COPY_FIELDS(Fault, at, kind, node, nodes, length, amount, links, least, detail, when,
                     lasts, clients, other_clients)
  PAXSIM_COPY_FIELDS(Condition, milestone, node, object, entry, times, delay, repeats)
  PAXSIM_COPY_FIELDS(Trace, scenario, seed, replay, commit, why, nodes, clients, end, failure,
                     objects, messages, node_states, links, faults, syncs, states, notes, decisions,
                     chosen, values, operations, events, timers, actor_machines, machines, zones)
  PAXSIM_COPY_FIELDS(TracedFailure, failure, node, object, entry, told, explanation, promise)
  PAXSIM_COPY_FIELDS(TracedMessage, sent, ended, end, duplicate, from, to, object, entry, text,
                     family, background, shares_frame)
  PAXSIM_COPY_FIELDS(TracedNode, at, node, state, why)
  PAXSIM_COPY_FIELDS(TracedFault, at, injects, nodes, text)
  PAXSIM_COPY_FIELDS(TracedState, at, node, where, object, chosen, chosen_value, entry, vote, value,
                     what)
  PAXSIM_COPY_FIELDS(TracedNote, at, node, is_state, text, topic, decisions_before)
  PAXSIM_COPY_FIELDS(TracedDecision, at, node, object, text, source)
  PAXSIM_COPY_FIELDS(TracedChosen, at, object, entry, value, round)
  PAXSIM_COPY_FIELDS(TracedValue, id, text)
  PAXSIM_COPY_FIELDS(TracedOperation, client, name, sequence, object, command, reply, version,
                     started, ended, end, attempts, guilty)
  PAXSIM_COPY_FIELDS(TracedOperation::Attempt, sent, node, arrived, replied, answered, reply)
#undef PAXSIM_COPY_FIELDS
};

// Calls `run` in a forked process and returns its outcome. The child gets SIGALRM after `limit` of
// real time. If it ends without an outcome, the result is a failure of the oracle kProcessDied.
TestOutcome RunForked(absl::FunctionRef<TestOutcome()> run, Duration limit) {
  int ends[2];
  CHECK_MSG(pipe(ends) == 0, std::strerror(errno));
  std::fflush(nullptr);  // The child would print the buffered output again.
  const pid_t child = fork();
  CHECK_MSG(child >= 0, std::strerror(errno));
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    close(ends[0]);
    alarm(static_cast<unsigned>(limit.ns / Seconds(1).ns) + 1);
    TestOutcome outcome = run();
    Copier out{/*reads=*/false};
    out(outcome);
    std::fflush(nullptr);
    FILE* const parent = fdopen(ends[1], "w");
    std::fwrite(out.bytes.data(), 1, out.bytes.size(), parent);
    _exit(std::fclose(parent) == 0 ? kOutcomeWritten : 1);
  }
  close(ends[1]);
  Copier in{/*reads=*/true};
  char buffer[1 << 16];
  for (ssize_t count; (count = read(ends[0], buffer, sizeof(buffer))) != 0;) {
    if (count > 0) in.bytes.append(buffer, static_cast<size_t>(count));
    CHECK_MSG(count > 0 || errno == EINTR, std::strerror(errno));
  }
  close(ends[0]);
  int status = 0;
  while (waitpid(child, &status, 0) < 0) CHECK_MSG(errno == EINTR, std::strerror(errno));
  TestOutcome outcome;
  if (WIFEXITED(status) && WEXITSTATUS(status) == kOutcomeWritten && !in.bytes.empty()) {
    in(outcome);
  } else {
    outcome.result.failure = {
        kProcessDied,
        WIFEXITED(status) ? absl::StrCat("the process exited with status ", WEXITSTATUS(status))
                          : absl::StrCat("the process died: ", strsignal(WTERMSIG(status))),
        {}};
  }
  return outcome;
}

// The number of variations (Plan::variation) in which a failure is tried on another disk profile.
constexpr uint32_t kVariations = 24;

}  // namespace

TestOutcome TestCase::ExecuteHere(uint64_t seed, RunSettings settings) const {
  TestOutcome outcome;
  if (settings.trace)
    settings.trace = [&outcome](const std::string& line) { outcome.log.push_back(line); };
  if (settings.recording != nullptr) settings.recording = &outcome.trace;
  Sim sim(seed, options, plan, settings);
  sim.Execute([&] { body_(sim); });
  outcome.result = sim.Result();
  outcome.written_out = sim.WrittenOut();
  const DiskCounters disks = sim.disk_counters();
  outcome.depends_on_disk =
      disks.crashes > 0 && disks.writes + disks.names_kept + disks.names_lost > 0;
  outcome.trace.scenario = name_;
  return outcome;
}

TestOutcome TestCase::Execute(uint64_t seed, const RunSettings& settings) const {
  WarnUnlessThoroughIsSet(options, name_);
  const char* const wanted = std::getenv("PAXSIM_FORK");
  const bool forks = options.fork && (wanted == nullptr || std::string_view(wanted) != "0");
  const auto run = [&] { return ExecuteHere(seed, settings); };
  TestOutcome outcome = forks ? RunForked(run, options.real_time_limit) : run();
  for (const std::string& line : outcome.log) settings.trace(line);
  if (settings.recording != nullptr) *settings.recording = std::move(outcome.trace);
  return outcome;
}

std::unique_ptr<Case> TestCase::WrittenOut(uint64_t seed, const RunSettings& settings) const {
  return std::make_unique<TestCase>(name_, body_, options, Execute(seed, settings).written_out);
}

std::vector<Instant> TestCase::OperationTimes() const {
  std::vector<Instant> times;
  if (!plan.operations.has_value()) return times;
  for (const ListedOperation& operation : *plan.operations) times.push_back(operation.at);
  return times;
}

void TestCase::KeepOperations(const std::vector<size_t>& kept) {
  if (plan.operations.has_value()) plan.operations = Pick(*plan.operations, kept);
}

std::span<const Purpose> TestCase::RemovableChoices() const {
  // Latencies stay random. Removing them one by one takes thousands of runs and explains little.
  static constexpr Purpose kRemovable[] = {
      purposes::kReorder,  purposes::kDuplicate, purposes::kLoss,      purposes::kFailedSync,
      purposes::kDiskRead, purposes::kBuggify,   Purpose(kFiberSwitch)};
  return {kRemovable, std::size(kRemovable) - (options.thorough == true ? 0 : 1)};
}

// The smallest case should also make the weakest assumptions about its environment.
std::vector<Case::Simplification> TestCase::Simplifications(const Failure&) const {
  std::vector<Simplification> changes;
  const auto add = [&changes](auto change) {
    changes.push_back([change](Case& copy) { change(static_cast<TestCase&>(copy)); });
  };
  if (!options.ordered_links) add([](TestCase& test) { test.options.ordered_links = true; });
  for (uint32_t i = 0; options.disk == DiskProfile::kStrict && i < kVariations; ++i) {
    add([i](TestCase& test) {
      if (std::exchange(test.options.disk, DiskProfile::kExt4) == DiskProfile::kStrict)
        test.plan.variation += i;
    });
  }
  return changes;
}

std::string TestCase::NameDiskProfile(uint64_t seed, RunSettings settings,
                                      const Failure& failure) const {
  if (options.disk == DiskProfile::kExt4)
    return "Disk profile: ext4. The failure needs nothing that ext4 does not do.";
  settings.trace = nullptr;
  const auto count_failures = [&](DiskProfile profile) {
    TestCase varied = *this;
    varied.options.disk = profile;
    uint32_t count = 0;
    for (uint32_t i = 0; i < kVariations; ++i, ++varied.plan.variation) {
      count +=
          varied.Run(seed, settings).failure.value_or(Failure()).oracle == failure.oracle ? 1 : 0;
    }
    return count;
  };
  const uint32_t on_ext4 = count_failures(DiskProfile::kExt4);
  return std::string("Disk profile: ") + (on_ext4 > 0 ? "ext4 is enough" : "strict is needed") +
         ". Of " + std::to_string(kVariations) + " variations of this run, " +
         std::to_string(count_failures(DiskProfile::kStrict)) + " fail with strict and " +
         std::to_string(on_ext4) + " with ext4.";
}

std::vector<std::string> TestCase::TellStory(uint64_t seed, const RunSettings& settings,
                                             size_t lines_max) const {
  Trace trace;
  RunSettings recorded = settings;
  recorded.recording = &trace;
  const TestOutcome outcome = Execute(seed, recorded);
  std::vector<std::string> story = StoryText(trace, lines_max);
  if (!outcome.result.failure.has_value()) return story;
  if (outcome.result.failure->oracle == kProcessDied)
    story.push_back("There is no story, because " + outcome.result.failure->what + ".");
  if (outcome.result.failure->oracle == kProgressAfterHealing)
    story.push_back(
        "The operations of the clients are not listed or shrunk, because progress needs them.");
  if (outcome.depends_on_disk)
    story.push_back(NameDiskProfile(seed, settings, *outcome.result.failure));
  if (std::ranges::count(trace.events, EventKind::kFrame, &EventRecord::kind) > 0) {
    story.push_back(options.ordered_links
                        ? "Links: ordered. The failure needs no duplicated or reordered message."
                        : "Links: datagrams, which may be duplicated and reordered.");
  }
  return story;
}

}  // namespace paxsim
