#include "scenarios/schedule_file.h"

#include "core/base/status_macros.h"
#include "net/node/settings/text_file.h"
#include "scenarios/loader.h"
#include "scenarios/scenario.pb.h"

namespace paxosstore::scenarios {
namespace {

template <typename Io, typename World>
void BindWorld(const Io& io, World* world) {
  io.Number("replicas", 1, kReplicasMax, &world->replicas);
  io.Number("writers", 0, kReplicasMax, &world->writers);
  io.Number("writes", 0, 100, &world->writes);
  io.Number("entries", 1, 100, &world->entries);
  io.Number("readers", 0, kReplicasMax, &world->readers);
  io.Number("alarms", 0, 100, &world->alarms);
  io.Number("crashes", 0, 100, &world->crashes);
  io.Number("lost_disks", 0, 1, &world->lost_disks);
  if (Io::kReads || world->added > 0) io.Number("added", 0, world->replicas - 1, &world->added);
  if (Io::kReads || world->removed > 0)
    io.Number("removed", 0, world->replicas - 1, &world->removed);
  io.Number("marks", 0, 100, &world->marks);
  io.Flag("owned", &world->owned);
  if (Io::kReads || world->unanimous) io.Flag("unanimous", &world->unanimous);
  if (Io::kReads || world->returns) io.Flag("returns", &world->returns);
  if (Io::kReads || world->agrees) io.Flag("agrees", &world->agrees);
  if (Io::kReads || world->replaced > 0) io.Number("replaced", 0, 3, &world->replaced);
  if (Io::kReads || world->skips > 0) io.Number("skips", 0, 4, &world->skips);
  if (Io::kReads || world->given_up) io.Flag("given_up", &world->given_up);
  if (const char* const fault = world->FaultOfReplacement()) io.Check(false, "replaced", fault);
  io.Check(!world->returns || world->removed > 0, "returns", "needs removed");
  io.Check(!world->agrees || world->changes() > 0, "agrees", "needs added or removed");
  io.Check(world->replicas % 2 == 1 || world->changes() > 0, "replicas", "is 1, 3 or 5");
  io.Check(world->writers + world->readers <= world->replicas, "readers",
           "writers and readers together must not exceed replicas");
}

template <typename Io, typename Schedule>
void BindSchedule(const Io& io, Schedule* schedule) {
  io.Require("world");
  io.Sub("world", true, [schedule](const Io& in) { BindWorld(in, &schedule->world); });
  if (Io::kReads || !schedule->bug.empty()) io.Text("bug", &schedule->bug);
  io.Require("expected");
  io.Sub("expected", true, [schedule](const Io& in) {
    in.Text("oracle", &schedule->failure.oracle);
    in.Text("what", &schedule->failure.what);
  });
  io.Require("move");
  io.Texts("move", &schedule->moves);
}

}  // namespace

std::string WriteSchedule(const sim::Schedule& schedule, const std::vector<std::string>& remarks) {
  std::string text;
  for (const std::string& remark : remarks) text += remark.empty() ? "#\n" : "# " + remark + "\n";
  StoredSchedule message;
  BindSchedule(settings::FieldWriter(&message), &schedule);
  return text + settings::WriteLines(message);
}

absl::StatusOr<sim::Schedule> ParseSchedule(std::string_view text, const std::string& file) {
  StoredSchedule message;
  sim::Schedule schedule;
  RETURN_IF_ERROR(settings::ReadFields(
      text, file, &message, [&](const settings::FieldReader& in) { BindSchedule(in, &schedule); }));
  return schedule;
}

absl::StatusOr<sim::Schedule> LoadSchedule(const std::string& path) {
  ASSIGN_OR_RETURN(const std::string text, ReadText(path));
  return ParseSchedule(text, path);
}

}  // namespace paxosstore::scenarios
