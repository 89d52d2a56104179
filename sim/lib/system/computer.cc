#include <paxsim/computer.h>

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "core/base/check.h"
#include "sim/lib/system/sim_system.h"

namespace paxsim {

Computer::Computer(Simulation* simulation, NodeId id, std::string name, uint32_t processors,
                   const StreamOptions& streams)
    : Process(simulation, id, std::move(name), nullptr, streams), processors_(processors) {
  stream_stack().OnPowerCut();
  loses_power_while_stopped_ = true;
}

Computer::~Computer() {
  started_.on_end = nullptr;
  Discard();
}

void Computer::set_command(Command command) {
  command_ = std::move(command);
  simulation_->ReplaceAtStart(node_, running() && !busy() && command_.program != nullptr);
}

const Computer::Command& Computer::command() const { return command_; }

bool Computer::busy() const { return running() && system_ != nullptr; }

bool Computer::serves() const { return busy() && serving_; }

System& Computer::system() {
  CHECK_MSG(system_ != nullptr, name() + " runs no program");
  return *system_;
}

void Computer::MarkServing() {
  if (busy() && !std::exchange(serving_, true)) simulation_->Notify(node_, NodeChange::kServes);
}

void Computer::Send(Signal signal) {
  if (!busy()) return;
  // A paused process gets the signal when it continues.
  executor().Post([this, signal] {
    if (!system_->Deliver(signal) && signal != Signal::kHangup) End(std::nullopt);
  });
}

void Computer::StartProcess() {
  Process::StartProcess();
  serving_ = false;
  code_.reset();
  if (command_.program == nullptr) return;
  started_ = command_;
  system_ = std::make_unique<SimSystem>(this, &stream_stack(), processors_, started_.environment,
                                        started_.on_log);
  system_->console().set_input(started_.input);
  if (simulation_->observed()) {
    simulation_->Remark(
        node_, absl::StrCat("runs ", started_.name, " ", absl::StrJoin(started_.arguments, " ")));
  }
  Spawn([this] {
    const int code = started_.program(*system_, started_.arguments);
    if (!ended()) End(code);
  });
}

void Computer::End(std::optional<int> code) {
  code_ = code;
  const bool restarts = code.has_value() && started_.restarts && started_.restarts(*code);
  const bool in_cluster = node_.value() <= simulation_->nodes().size();
  const bool refused = code.value_or(0) != 0 && !serving_ && (in_cluster || restarts);
  const std::string why = started_.name + (code.has_value() ? absl::StrCat(" exits with ", *code)
                                                            : " is ended by a signal");
  if (!in_cluster) simulation_->Remark(node_, why);
  simulation_->Exit(node_, why, refused, restarts);
  simulation_->queue().Pause(actor_);  // No other event of the process may run before its end.
}

void Computer::StopProcess() {
  if (system_ == nullptr) return Process::StopProcess();
  stream_stack().OnProcessKilled();
  system_->CloseLoops();
  Process::StopProcess();
  const std::unique_ptr<SimSystem> gone = std::move(system_);
  Command command = std::exchange(started_, {});
  if (command.on_end == nullptr) return;
  ProcessEnd end{code_, gone->console().output(), gone->console().errors()};
  simulation_->queue().Schedule(
      simulation_->now(), kWorld, EventKind::kWorld,
      [on_end = std::move(command.on_end), end = std::move(end)] { on_end(end); });
}

FileTree Computer::ReadTree(const std::string& directory) {
  disk_.DropOrphans();
  const std::string folder = FolderNameOf(directory);
  FileTree tree;
  for (const auto& [path, file] : disk_.directory().cached()) {
    if (path.starts_with(folder) && path != folder)
      file->Read(0, file->size(), &tree[path.substr(folder.size())]);
  }
  return tree;
}

void Computer::WriteTree(const std::string& directory, const FileTree& files) {
  disk_.DropOrphans();
  const auto install = [this](const std::string& path, std::string_view bytes) {
    for (size_t end = path.find('/'); end != std::string::npos; end = path.find('/', end + 1))
      disk_.Install(path.substr(0, end + 1), "");
    if (!path.empty() && !path.ends_with('/')) disk_.Install(path, bytes);
  };
  const std::string folder = FolderNameOf(directory);
  install(folder, "");
  for (const auto& [path, bytes] : files) install(folder + path, bytes);
}

void Computer::RemoveTree(const std::string& directory) {
  const std::string folder = FolderNameOf(directory);
  std::vector<std::string> paths;
  for (const auto& [path, file] : disk_.directory().cached()) {
    if (path.starts_with(folder)) paths.push_back(path);
  }
  // A folder sorts before its contents.
  for (auto path = paths.rbegin(); path != paths.rend(); ++path) disk_.Uninstall(*path);
}

}  // namespace paxsim
