#include "sim/store/nodes/mistakes/mistakes.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "core/base/check.h"
#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {
namespace {

struct MistakeCase {
  std::string_view name;
  bool (*make)(Mistake&);
};

constexpr MistakeCase kMistakeCases[] = {
    {"wrong certificate", UseWrongCertificate},  // GeneralMistakeNames omits this first entry.
    {"replaced machine", BootReplacedMachine},
    {"replaced machine and empty disk", BootReplacedMachineAndWipeAnother},
    {kRemovedMachine, BootRemovedMachine},
    {"cloned machine", BootClone},
    {"swapped disks", SwapDisks},
    {"swapped shards", SwapShardDirectories},
    {"foreign directory", UseForeignDirectory},
    {"declared snapshot", RestoreDeclaredSnapshot},
    {"undeclared snapshot", RestoreUndeclaredSnapshot},
    {"wrong configuration", UseWrongConfiguration},
    {"stale address", UseStaleAddress},
    {"reused address", ReuseAddress},
    {"wrong secret", UseWrongSecret},
    {"wrong declarations", UseWrongDeclarations},
    {"late declaration", DeclareLate},
    {kInterruptedFounding, InterruptFounding},
};
constexpr MistakeCase kWipedDiskCase = {"wiped disk", LoseDataDirectory};

constexpr auto kMistakeNames = [] {
  std::array<std::string_view, std::size(kMistakeCases)> names;
  std::ranges::transform(kMistakeCases, names.begin(), &MistakeCase::name);
  return names;
}();

void MakeMistake(OperatorDesk* desk, const MistakeCase& chosen, const Fault& fault) {
  NodeCluster& cluster = desk->cluster();
  if (cluster.status().settled_members().empty()) return;
  Mistake mistake(desk, std::string(chosen.name), fault);
  if (chosen.name != kInterruptedFounding) {
    const auto has_started = [&] {
      return mistake.FilesOf(mistake.victim()).AllOwnersSay(cluster.world().shards, "shard");
    };
    if (mistake.others().size() < 2 || !mistake.AwaitPrecondition(has_started)) return;
    mistake.WriteCounter();
  }
  if (chosen.make(mistake)) cluster.status().CountCompleted("mistake: " + std::string(chosen.name));
}

}  // namespace

std::span<const std::string_view> MistakeNames() { return kMistakeNames; }

std::span<const std::string_view> GeneralMistakeNames() { return MistakeNames().subspan(1); }

void Mistakes::Begin(const Fault& fault) {
  const MistakeCase* const chosen =
      fault.kind == faults::kWipeDisk
          ? &kWipedDiskCase
          : std::ranges::find(kMistakeCases, std::string_view(fault.detail), &MistakeCase::name);
  CHECK_MSG(fault.kind == faults::kWipeDisk || chosen != std::end(kMistakeCases),
            "there is no mistake of this name");
  const bool may_be_late = fault.kind == faults::kMistake && chosen->name != kInterruptedFounding;
  if (may_be_late && !first_.has_value()) first_ = fault;
  desk_->Begin(std::string(chosen->name), /*exclusive=*/true, [this, chosen, fault, may_be_late] {
    has_had_turn_ |= may_be_late;
    MakeMistake(desk_, *chosen, fault);
  });
}

void Mistakes::OnHealed() {
  if (first_.has_value() && !has_had_turn_) Begin(*first_);
}

}  // namespace paxosstore::sim
