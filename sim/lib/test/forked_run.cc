#include "sim/lib/test/forked_run.h"

#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "absl/strings/str_cat.h"
#include "core/base/check.h"

namespace paxsim {
namespace {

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
                     performance)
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

}  // namespace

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

}  // namespace paxsim
