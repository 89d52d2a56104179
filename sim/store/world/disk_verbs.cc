#include "sim/store/world/disk_verbs.h"

namespace paxosstore::sim {

bool RotDisk(World& world, NodeId node, uint32_t bits) {
  bool done = false;
  ForEachHost(world, node, [&](ReplicaHost& host) { done = done || host.RotAttested(bits); });
  return done;
}

bool RotBesideLog(World& world, NodeId node, uint32_t bits) {
  bool done = false;
  ForEachHost(world, node, [&](ReplicaHost& host) { done = done || host.RotBesideLog(bits); });
  return done;
}

void LoseNextWrites(World& world, NodeId node, uint32_t count) {
  ForEachHost(world, node, [count](ReplicaHost& host) { host.disk().LoseNextWrites(count); });
}

void MisdirectNextWrites(World& world, NodeId node, uint32_t count) {
  ForEachHost(world, node, [count](ReplicaHost& host) { host.disk().MisdirectNextWrites(count); });
}

void SetReadErrors(World& world, NodeId node, uint64_t percent) {
  ForEachHost(world, node, [percent](ReplicaHost& host) {
    DiskOptions options = host.disk().options();
    options.read_errors = {percent, 100};
    host.disk().set_options(options);
  });
}

void SetMisreads(World& world, NodeId node, uint64_t percent) {
  ForEachHost(world, node, [percent](ReplicaHost& host) {
    DiskOptions options = host.disk().options();
    options.misreads = {percent, 100};
    host.disk().set_options(options);
  });
}

void SetDiskFull(World& world, NodeId node, bool full) {
  ForEachHost(world, node, [full](ReplicaHost& host) { host.disk().SetFull(full); });
}

void LoseNextTails(World& world, NodeId node, uint32_t count) {
  ForEachHost(world, node, [count](ReplicaHost& host) { host.disk().LoseNextTails(count); });
}

void LieAboutNextSyncs(World& world, NodeId node, uint32_t count) {
  ForEachHost(world, node, [count](ReplicaHost& host) { host.disk().LieAboutNextSyncs(count); });
}

void RemoveFile(World& world, NodeId node, std::string_view name) {
  world.Crash(node);
  ForEachHost(world, node, [name](ReplicaHost& host) {
    host.disk().LoseFile(std::string(name), /*old=*/false);
  });
}

void SnapshotDisk(World& world, NodeId node) {
  ForEachHost(world, node, [](ReplicaHost& host) { host.disk().TakeSnapshot(); });
}

void RollBackDisk(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.RollBackDisk(); });
}

void ReturnOldDisk(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.ReturnOldDisk(); });
}

void WipeDisk(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.WipeDisk(); });
}

void ReplaceMachine(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.ReplaceMachine(); });
}

void ReturnOldMachine(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.ReturnOldMachine(); });
}

void LoseFile(World& world, NodeId node, uint32_t which, bool old) {
  world.Crash(node);
  ForEachHost(world, node, [&](ReplicaHost& host) { host.LoseFile(which, old); });
}

}  // namespace paxosstore::sim
