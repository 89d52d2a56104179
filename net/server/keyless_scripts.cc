#include "net/server/keyless_scripts.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <utility>

#include "core/model/command_table.h"
#include "core/model/whole_state.h"
#include "net/asio/system_random.h"

namespace paxosstore::net {
namespace {

int64_t NextKeylessTimeUs() {
  static std::atomic<int64_t> last_us = 0;
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const int64_t now_us = std::chrono::duration_cast<std::chrono::microseconds>(now).count();
  int64_t before = last_us.load();
  while (!last_us.compare_exchange_weak(before, std::max(now_us, before + 1))) {
  }
  return std::max(now_us, before + 1);
}

}  // namespace

std::variant<model::Command, model::Reply> ParseClientCommand(std::vector<std::string> argv) {
  const bool no_keys = argv.size() > 2 && argv[2] == "0";
  const model::CommandSpec* const spec = no_keys ? model::FindCommand(argv[0]) : nullptr;
  if (spec == nullptr || spec->group != model::CommandGroup::kScripting) {
    return model::ParseCommand(std::move(argv));
  }
  static thread_local SystemRandom random;
  argv.erase(argv.begin());
  const int64_t time_us = NextKeylessTimeUs();
  model::WholeState state;
  state.head.stamp_ms = time_us / 1000;
  state.head.script_time_us = time_us - 1;  // TIME returns the next microsecond
  return model::Evaluate({spec, std::move(argv), random.Next(Draw::kClient)}, state).reply;
}

}  // namespace paxosstore::net
