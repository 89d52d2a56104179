#include "sim/store/shards/disk_verbs.h"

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

void RemoveFile(World& world, NodeId node, std::string_view name) {
  world.Crash(node);
  ForEachHost(world, node, [name](ReplicaHost& host) {
    host.disk().LoseFile(std::string(name), /*old=*/false);
  });
}

void ReturnOldDisk(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.ReturnOldDisk(); });
}

void ReplaceMachine(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.ReplaceMachine(); });
}

void ReturnOldMachine(World& world, NodeId node) {
  world.Crash(node);
  ForEachHost(world, node, [](ReplicaHost& host) { host.ReturnOldMachine(); });
}

}  // namespace paxosstore::sim
