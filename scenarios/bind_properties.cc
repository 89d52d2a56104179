// Binds the latency bounds and the Lua program of a scenario.
#include <filesystem>

#include "scenarios/bind.h"
#include "scenarios/chance.h"
#include "scenarios/loader.h"
#include "sim/store/clients/workload/lua_clients.h"

namespace paxosstore::scenarios {

template <typename Io>
void BindLatencyBound(const Io& io, sim::LatencyBound* bound) {
  for (const auto& [field, time] :
       {std::pair("from", &bound->from), std::pair("until", &bound->until),
        std::pair("within", &bound->within), std::pair("gap_max", &bound->gap_max)}) {
    if (Io::kReads || time->ns > 0)
      io.Time(field, Nanoseconds(time == &bound->from ? 0 : 1), settings::kLongest, time);
  }
  if (bound->within.ns > 0) BindChance(io, "share", &bound->share);
  io.Check(io.Has("within") || (io.Has("gap_max") && !io.Has("share")), "within", "is missing");
  io.Check(bound->share.numerator > 0, "share", "has to be more than 0");
  io.Check(bound->until.ns == 0 || bound->until > bound->from, "until", "has to be after `from`");
}

template <typename Io>
void BindLua(const Io& io, sim::Scenario* scenario) {
  sim::LuaSpec& lua = scenario->workload.lua;
  io.Text("file", &lua.file);
  io.Text("program", &lua.program);
  io.Check(!lua.file.empty() || !lua.program.empty(), "file", "is missing, and so is `program`");
  if (Io::kReads || lua.clients > 0) io.Number("clients", 1, 1000, &lua.clients);
}

void LoadLuaProgram(const FieldReader& in, const std::string& folder, sim::Scenario* scenario) {
  sim::WorkloadSpec& workload = scenario->workload;
  in.Sub("lua", true, [&](const FieldReader& lua) {
    const char* const field = workload.lua.program.empty() ? "file" : "program";
    if (workload.lua.program.empty()) {
      if (workload.lua.file.empty()) return;
      const auto text = ReadText((std::filesystem::path(folder) / workload.lua.file).string());
      if (!text.ok()) return lua.Check(false, field, std::string(text.status().message()));
      workload.lua.program = *text;
    }
    sim::Judge judge([] { return sim::Moment(); });
    const sim::LuaClients trial(workload, scenario->world.nodes, &judge);
    if (judge.failed()) lua.Check(false, field, judge.failure()->what);
  });
}

template void BindLatencyBound(const FieldReader&, sim::LatencyBound*);
template void BindLatencyBound(const FieldWriter&, sim::LatencyBound*);
template void BindLua(const FieldReader&, sim::Scenario*);
template void BindLua(const FieldWriter&, sim::Scenario*);

}  // namespace paxosstore::scenarios
