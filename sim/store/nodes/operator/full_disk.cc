#include "sim/store/nodes/operator/full_disk.h"

#include <paxsim/disk_faults.h>

#include <algorithm>
#include <span>
#include <string>

#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {

void FillAndFreeDisk(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  if (cluster.status().settled_members().size() < 3) return;
  const NodeId node = DrawMember(desk);
  const std::string full_disk = "the full disk of node " + ToString(node);
  Computer& computer = cluster.computer(node);
  const size_t old_lines = cluster.LogOf(node).size();
  cluster.status().Disturb();
  DiskOptions fills_at_once = cluster.normal_disk();
  fills_at_once.fills_within_bytes = 0;
  desk.Act([&] {
    cluster.SetDisk(node, fills_at_once);
    SetDiskFull(cluster, node, true);
  });
  if (desk.Draw("operator's restart on a full disk").Below(2) == 1) {
    StopNode(desk, node);
    StartNode(desk, node);
  }
  const uint64_t starts = computer.starts();
  KeyBatch keys;
  Insist(desk, "write new keys beside " + full_disk, [&] {
    keys = KeyBatch::Write(desk);
    return keys.complete() ? absl::OkStatus() : absl::UnavailableError("some were refused");
  });
  Insist(desk, "see " + full_disk + " in `health`", [&] {
    const OperatorDesk::Outcome health = RunHealth(desk);
    // A node whose log has used up its last segment cannot finish its start, and only logs why.
    const auto explains = [](const std::string& line) {
      return line.find("until space is freed") != line.npos;
    };
    const bool is_named =
        cluster.serving(node)
            ? health.output.find("its disk is full") != std::string::npos
            : std::ranges::any_of(std::span(cluster.LogOf(node)).subspan(old_lines), explains);
    return is_named && health.code == 1 ? absl::OkStatus() : absl::UnknownError(Describe(health));
  });
  if (computer.starts() != starts || !computer.busy())
    cluster.judge().Fail("a full disk ends nobody", full_disk + " has ended its process");
  desk.Act([&] { SetDiskFull(cluster, node, false); });
  if (InsistOnHealth(desk)) keys.Verify(desk, kCommandsDoWhatTheySayName, "after " + full_disk);
}

}  // namespace paxosstore::sim
