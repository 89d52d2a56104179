#include "tools/paxsim/history_output.h"

#include <cstdio>

#include "core/base/status_macros.h"
#include "sim/store/model/history/export/export.h"
#include "sim/store/model/history/file/history_file.h"
#include "tools/paxsim/commands.h"

namespace paxosstore::sim {
namespace {

absl::StatusOr<sim::Exported> InFormat(const std::string& format,
                                       const sim::RecordedHistory& history) {
  if (format == "store") return sim::Exported{sim::WriteHistory(history), {}};
  using enum sim::ForeignFormat;
  return sim::Export(history, format == "etcd" ? kEtcd : format == "jepsen" ? kJepsen : kKv);
}

absl::Status Write(const HistoryFlags& flags, const sim::RecordedHistory& history) {
  ASSIGN_OR_RETURN(const sim::Exported exported, InFormat(flags.format, history));
  if (!WriteText(flags.path, exported.text))
    return absl::UnavailableError("cannot write " + flags.path);
  std::printf("history: %zu operations, in %s; see paxsim check %s --format %s\n",
              history.operations(), flags.path.c_str(), flags.path.c_str(), flags.format.c_str());
  for (const std::string& note : exported.notes) std::printf("  %s\n", note.c_str());
  return absl::OkStatus();
}

absl::Status WriteSelected(const HistoryFlags& flags, const sim::RecordedHistory& history) {
  if (flags.key.empty()) return Write(flags, history);
  ASSIGN_OR_RETURN(const sim::RecordedHistory only, sim::OnlyKey(history, flags.key));
  return Write(flags, only);
}

}  // namespace

void AddHistoryFlags(const CliCommand& run, HistoryFlags* flags) {
  const Argument history =
      run.Text("--history", &flags->path,
               "Write what the clients saw to this file, also if the run fails: each operation "
               "with its commands, answers, start and end. `paxsim check` can check it again");
  run.Text("--history-format", &flags->format,
           "store: everything. The others are for other checkers, and only for these commands: kv: "
           "GET, SET, APPEND; etcd: GET, SET, SETNX, DEL of one key; jepsen: the same of any "
           "number of keys")
      .OneOf({"store", "kv", "etcd", "jepsen"})
      .Needs(history);
  run.Text("--history-key", &flags->key,
           "Write only operations on this Redis key, such as k0 or {t1}a")
      .Needs(history);
}

bool WriteHistoryTo(const HistoryFlags& flags, const sim::RecordedHistory& history) {
  const absl::Status written = WriteSelected(flags, history);
  if (written.ok()) return true;
  std::fprintf(stderr, "--history: %s\n", std::string(written.message()).c_str());
  return false;
}

}  // namespace paxosstore::sim
