// Mistakes by which one node loses its data, or gets older data.
#include <algorithm>

#include "core/replica/context/shard_options.h"
#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/nodes/node_replicas.h"

namespace paxosstore::sim {
namespace {

// Starts the victim on the older directory `snapshot` without telling it. Another node must tell
// it.
void ExpectSnapshotRecognised(Mistake& mistake, const FileTree& snapshot) {
  mistake.Reboot(mistake.victim(), [&](MachineFiles& files) { files.data = snapshot; });
  mistake.Probe(mistake.victim());
  mistake.ExpectLog(mistake.victim(), "the data directory is stale");
  mistake.ExpectLog(mistake.victim(), "has lost data on disk");
  mistake.Probe(mistake.victim());
  mistake.ExpectWhole();
}

}  // namespace

bool LoseDataDirectory(Mistake& mistake) {
  if (!mistake.cluster().ClaimDataLoss()) return false;
  RandomStream random = mistake.desk().Draw("lost directory");
  const bool only_one_shard = random.Below(3) == 1;
  const auto shard = static_cast<uint32_t>(random.Below(mistake.cluster().world().shards));
  mistake.Reboot(mistake.victim(), [&](MachineFiles& files) {
    if (only_one_shard) {
      files.TakeShard(shard);
    } else {
      files.data.clear();
    }
  });
  mistake.Probe(mistake.victim());
  mistake.ExpectWhole();
  return true;
}

bool RestoreDeclaredSnapshot(Mistake& mistake) {
  if (!mistake.cluster().ClaimDataLoss()) return false;
  const FileTree snapshot = mistake.FilesOf(mistake.victim()).data;
  mistake.desk().Sleep(Milliseconds(1 << mistake.Choose(10)));
  mistake.WriteCounter();
  // The flag stays until the node has recovered, since a fault may end the first start before the
  // node has recorded its loss.
  Computer& computer = mistake.cluster().computer(mistake.victim());
  const Computer::Command usual = computer.command();
  mistake.Reboot(mistake.victim(), [&](MachineFiles& files) {
    files.data = snapshot;
    Computer::Command declaring = usual;
    declaring.arguments.emplace_back("--disk-restored");
    computer.set_command(declaring);
  });
  mistake.Probe(mistake.victim());
  mistake.ExpectWhole();
  computer.set_command(usual);
  return true;
}

// The other nodes recognise an old directory in two ways. They record each loss of data durably, so
// they always recognise a directory from before one. They also learn the length of each log from
// heartbeats, but may forget its last records at a restart, so that way needs a time without
// faults.
bool RestoreUndeclaredSnapshot(Mistake& mistake) {
  constexpr int kWritesAfterSnapshot = 16;
  NodeCluster& cluster = mistake.cluster();
  const NodeId victim = mistake.victim();
  // Only with one shard and without zones does the counter lengthen every log of the victim.
  const bool by_log_length =
      mistake.Choose(2) == 0 && cluster.world().shards == 1 && !HasZones(cluster.world());
  if (!mistake.TryAwaitFounded() || !cluster.ClaimDataLoss()) return false;
  const FileTree snapshot = mistake.FilesOf(victim).data;
  if (!by_log_length) {
    // The node runs for a while without its disk, as if that were not mounted.
    mistake.Reboot(victim, [](MachineFiles& files) { files.data.clear(); });
    mistake.ExpectWhole();
    ExpectSnapshotRecognised(mistake, snapshot);
    return true;
  }
  mistake.AwaitEndOfFaults();
  for (int i = 0; i < kWritesAfterSnapshot; ++i) {
    if (!mistake.WriteCounter()) return false;
  }
  mistake.desk().Sleep(cluster.world().shard->heartbeat_every * 2);
  // The node stays down until the others have finished the writes on which it has voted last.
  mistake.Kill(victim);
  mistake.desk().Sleep(Milliseconds(500));
  ExpectSnapshotRecognised(mistake, snapshot);
  return true;
}

// Until two nodes have met, any of them may lose its disk. After that, only the victim does.
bool InterruptFounding(Mistake& mistake) {
  NodeCluster& cluster = mistake.cluster();
  std::vector<NodeId> members = mistake.others();
  members.push_back(mistake.victim());
  const auto has_met_another = [&](NodeId node) {
    return std::ranges::any_of(cluster.LogOf(node), [](const std::string& line) {
      return line.find(" is up at ") != line.npos;
    });
  };
  if (std::ranges::any_of(members, has_met_another)) return false;
  cluster.damage().Forbid();
  RandomStream random = mistake.desk().Draw("interrupted founding");
  const auto draw_member = [&] { return members[random.Below(members.size())]; };
  // Two nodes that do not reach each other cannot bootstrap, but the other nodes can. So a link
  // that comes up late prolongs the time in which only a part of the cluster is founded.
  const bool has_late_links = random.Below(3) != 0;
  NodeId one, other;
  const auto set_blocked = [&](bool blocked) {
    if (one == other) return;
    mistake.desk().Act([&] {
      cluster.network().SetBlocked(one, other, blocked);
      cluster.network().SetBlocked(other, one, blocked);
    });
  };
  // The steps of a founding take from microseconds to a second.
  const auto draw_pause = [&] {
    const uint64_t doublings = has_late_links ? 10 + random.Below(5) : random.Below(13);
    const Duration longest = Microseconds(int64_t{100} << doublings);
    return random.Between(longest / 2, longest);
  };
  cluster.status().Disturb();
  for (uint32_t cuts = 1 + mistake.Choose(6); cuts > 0; --cuts) {
    if (has_late_links && (one == other || random.Below(2) == 0)) {
      set_blocked(false);
      one = draw_member();
      other = draw_member();
      set_blocked(true);
    }
    mistake.desk().Sleep(draw_pause());
    const NodeId node = random.Below(3) == 0 ? mistake.victim() : draw_member();
    const bool wants_loss = random.Below(3) != 0 && members.size() >= 3;
    mistake.desk().Act([&] {
      cluster.Crash(node);
      if (wants_loss &&
          (node == mistake.victim() || std::ranges::none_of(members, has_met_another))) {
        cluster.replicas().BeforeReplacing(node, {});
        cluster.computer(node).RemoveTree(kDataDirectory);
      }
    });
    if (random.Below(2) == 0) mistake.desk().Sleep(draw_pause());
    mistake.desk().Act([&] { cluster.Start(node); });
  }
  set_blocked(false);
  mistake.ExpectWhole();
  for (const NodeId node : members) {
    if (!mistake.HasLogged(node, "the data directory is stale")) continue;
    mistake.Fail(kMistakeHarmlessName,
                 "node " + ToString(node) +
                     " takes its data directory for stale, although no older one was restored");
  }
  return true;
}

}  // namespace paxosstore::sim
