#include "net/server/keyless_scripts.h"

#include <algorithm>
#include <atomic>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/command_table.h"
#include "core/model/whole_state.h"
#include "net/server/core.h"
#include "net/server/publish.h"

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

bool IsScriptCommand(std::string_view name) {
  const model::CommandSpec* const spec = model::FindCommand(name);
  return spec != nullptr && spec->group == model::CommandGroup::kScripting;
}

void BindScriptToDatabase(const ServerCore& core, uint32_t database,
                          std::vector<std::string>& argv) {
  if (!IsKeylessScript(argv) ||
      (database == 0 && !core.node.declarations.routing.Uses(ObjectOfDatabase(0))))
    return;
  argv[2].assign(1, '1');
  argv.emplace(argv.begin() + 3, model::kPlaceholderKey);
}

std::optional<model::Reply> ParseClientCommand(ServerCore& core, std::vector<std::string>& argv,
                                               model::Command& command) {
  if (!IsKeylessScript(argv)) {
    std::optional<model::Reply> error = model::ParseCommandInto(argv, command);
    if (error.has_value() && error->kind == model::Reply::Kind::kError)
      core.command_stats.CountRejected(argv[0]);
    if (error.has_value()) {
      argv.clear();  // The arguments may be large.
    } else if (command.spec->group == model::CommandGroup::kScripting) {
      command.submission = NewSubmission(core);
    }
    return error;
  }
  const model::CommandSpec* const spec = model::FindCommand(argv[0]);
  ++core.command_stats.Of(*spec).calls;
  argv.erase(argv.begin());
  const int64_t time_us =
      MUTATE(kKeylessTimeRepeats, NextKeylessTimeUs(core), core.system->UnixMicroseconds());
  model::WholeState state;
  state.head.stamp_ms = time_us / 1000;
  state.head.script_time_us = time_us - 1;  // TIME returns the next microsecond
  const uint64_t seed = MUTATE(kKeylessSeedRepeats, core.random->Next(Draw::kClient), 0);
  DECISION(kWholeNode, "runs a script without keys at time {} us, with seed {}", time_us, seed);
  model::Reply reply =
      model::Evaluate({spec, std::move(argv), seed, /*submission=*/1}, state).reply;
  if (!model::HasMessages(reply)) model::DetachMessages(reply);
  if (reply.kind == model::Reply::Kind::kError) ++core.command_stats.Of(*spec).failed;
  return reply;
}

}  // namespace paxosstore::net
