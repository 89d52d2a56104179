#include "sim/store/nodes/mistakes/machine_files.h"

#include <sstream>
#include <utility>

#include "sim/store/nodes/node_cluster.h"

namespace paxosstore::sim {
namespace {

std::string ShardPrefix(uint32_t shard) { return "shard-" + std::to_string(shard) + "/"; }

// Returns the position of the first character of the node's host, or npos.
size_t FindHost(const std::string& text, NodeId node) {
  const std::string before = "nodes { id: " + ToString(node) + " host: \"";
  const size_t at = text.find(before);
  return at == text.npos ? at : at + before.size();
}

}  // namespace

MachineFiles MachineFiles::Of(Computer& computer) {
  FileTree settings = computer.ReadTree(kConfigDirectory);
  MachineFiles files{settings[kConfigFile], std::nullopt, computer.ReadTree(kDataDirectory)};
  if (settings.contains(kSecretFile)) files.secret = settings[kSecretFile];
  return files;
}

void MachineFiles::WriteTo(Computer& computer) const {
  FileTree settings = computer.ReadTree(kConfigDirectory);
  settings[kConfigFile] = config;
  settings.erase(kSecretFile);
  if (secret.has_value()) settings[kSecretFile] = *secret;
  computer.RemoveTree(kConfigDirectory);
  computer.WriteTree(kConfigDirectory, settings);
  computer.RemoveTree(kDataDirectory);
  if (!data.empty()) computer.WriteTree(kDataDirectory, data);
}

FileTree MachineFiles::TakeShard(uint32_t shard) {
  const std::string prefix = ShardPrefix(shard);
  FileTree taken;
  for (auto file = data.lower_bound(prefix); file != data.end() && file->first.starts_with(prefix);
       file = data.erase(file)) {
    taken[file->first.substr(prefix.size())] = std::move(file->second);
  }
  return taken;
}

void MachineFiles::PutShard(uint32_t shard, const FileTree& files) {
  for (const auto& [path, content] : files) data[ShardPrefix(shard) + path] = content;
}

bool MachineFiles::AllOwnersSay(uint32_t shards, const std::string& words) const {
  for (uint32_t shard = 0; shard < shards; ++shard) {
    const auto owner = data.find(ShardPrefix(shard) + "OWNER");
    if (owner == data.end() || owner->second.find(words) == std::string::npos) return false;
  }
  return true;
}

std::optional<std::string> FindChangedFile(const FileTree& before, const FileTree& after) {
  for (const auto& [one, other] : {std::pair(&before, &after), std::pair(&after, &before)}) {
    for (const auto& [path, content] : *one) {
      if (path.ends_with("/") || path.ends_with("/LOCK")) continue;
      const auto found = other->find(path);
      if (found == other->end() || found->second != content) return path;
    }
  }
  return std::nullopt;
}

std::string WithConfigField(const std::string& text, const std::string& name,
                            const std::string& value) {
  std::string edited;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with(name + ":")) edited += line + "\n";
  }
  return edited + name + ": " + value + "\n";
}

std::string HostInConfig(const std::string& text, NodeId node) {
  const size_t at = FindHost(text, node);
  return at == text.npos ? "" : text.substr(at, text.find('"', at) - at);
}

std::string WithConfigHost(std::string text, NodeId node, const std::string& host) {
  const size_t at = FindHost(text, node);
  if (at != text.npos) text.replace(at, text.find('"', at) - at, host);
  return text;
}

}  // namespace paxosstore::sim
