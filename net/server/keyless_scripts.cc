#include "net/server/keyless_scripts.h"

#include <algorithm>
#include <atomic>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/command_table.h"
#include "core/model/whole_state.h"
#include "net/server/core.h"

namespace paxosstore::net {
namespace {

int64_t NextKeylessTimeUs(ServerCore& core) {
  std::atomic<int64_t>& last_us = core.shared->keyless_time_us;
  const int64_t now_us = core.system->UnixMicroseconds();
  int64_t before = last_us.load();
  while (!last_us.compare_exchange_weak(before, std::max(now_us, before + 1))) {
  }
  return std::max(now_us, before + 1);
}

}  // namespace

std::optional<model::Reply> ParseClientCommand(ServerCore& core, std::vector<std::string>& argv,
                                               model::Command& command) {
  const bool no_keys = argv.size() > 2 && std::string_view(argv[2]) == "0";
  const model::CommandSpec* const spec = no_keys ? model::FindCommand(argv[0]) : nullptr;
  if (spec == nullptr || spec->group != model::CommandGroup::kScripting) {
    std::optional<model::Reply> error = model::ParseCommandInto(argv, command);
    if (error.has_value()) argv.clear();  // The arguments may be large.
    return error;
  }
  argv.erase(argv.begin());
  const int64_t time_us =
      MUTATE(kKeylessTimeRepeats, NextKeylessTimeUs(core), core.system->UnixMicroseconds());
  model::WholeState state;
  state.head.stamp_ms = time_us / 1000;
  state.head.script_time_us = time_us - 1;  // TIME returns the next microsecond
  const uint64_t seed = MUTATE(kKeylessSeedRepeats, core.random->Next(Draw::kClient), 0);
  DECISION(kWholeNode, "runs a script without keys at time {} us, with seed {}", time_us, seed);
  return model::Evaluate({spec, std::move(argv), seed}, state).reply;
}

}  // namespace paxosstore::net
