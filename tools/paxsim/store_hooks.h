// What the store adds to the general commands: planted bugs and canaries, buggify points, guests,
// dumps, histories and schedules.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_STORE_HOOKS_H_
#define PAXOSSTORE_TOOLS_PAXSIM_STORE_HOOKS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/lib/commands/hooks.h"
#include "sim/store/library.h"
#include "sim/store/run/bugs/canary.h"
#include "sim/store/run/planted.h"
#include "tools/paxsim/commands.h"
#include "tools/paxsim/dump_output.h"
#include "tools/paxsim/history_output.h"
#include "tools/paxsim/store_subject.h"

namespace paxosstore::sim {

// A process executes one command, so the commands share the variables of their flags.
class StoreHooks final : public CommandHooks {
 public:
  explicit StoreHooks(std::string program) : program_(std::move(program)) {}

  // Returns the subject, to which Begin passes the flags.
  const StoreSubject& subject() const { return subject_; }

  void AddRunFlags(const CliCommand& run) override;
  void AddCampaignFlags(const CliCommand& campaign) override;
  void AddShrinkFlags(const CliCommand& shrink, const Argument& seed) override;
  void AddReplayFlags(const CliCommand& replay) override { dump_.AddTo(replay); }
  std::vector<std::string> FlagsToRepeat(Command command) const override;
  std::optional<int> Begin(Command command) override;
  std::optional<int> Prepare(const sim::Case& scenario, uint64_t seed,
                             const std::string& source) override;
  std::optional<ShownRun> Show(const sim::Case& scenario, uint64_t seed,
                               const sim::RunSettings& settings,
                               const std::string& replay) override;
  bool WriteRunFiles() override;
  void CompleteTrace(sim::Trace* trace) const override;
  absl::Status CompleteCampaign(CampaignPlan* plan, CampaignHeader* header) override;
  std::optional<int> ReplayOtherFile(const std::string& file, bool in_words,
                                     TraceOutput& trace) override;
  std::optional<int> ShrinkOtherFile(const std::string& file) override;

 private:
  const std::string program_;
  StoreSubject subject_;
  CaseFlags flags_;
  const uint64_t default_canary_one_in_ =
      sim::PlantedBugsAreCompiledIn() ? kCanaryOneInByDefault : 0;
  uint64_t canary_one_in_ = default_canary_one_in_;
  DumpOutput dump_;
  HistoryFlags history_flags_;
  std::optional<sim::RecordedHistory> history_;  // of the run of Show, if --history was given
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_STORE_HOOKS_H_
