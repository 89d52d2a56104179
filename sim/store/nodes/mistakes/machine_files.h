// The files of a node's machine as a value that can be saved, edited, and put on any machine.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MACHINE_FILES_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MACHINE_FILES_H_

#include <paxsim/computer.h>

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/ids.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

struct MachineFiles {
  // Returns the files of `computer`. The copy of a running node is what a kill would leave behind.
  static MachineFiles Of(Computer& computer);
  // Replaces the files of `computer`, durably. REQUIRES: no process runs there.
  void WriteTo(Computer& computer) const;

  // Removes the directory of `shard` from `data`, and returns its contents.
  FileTree TakeShard(uint32_t shard);
  // Adds `files` to `data` as the directory of `shard`.
  void PutShard(uint32_t shard, const FileTree& files);
  // Returns true if `data` has the directories of `shards` shards, and each has a file OWNER that
  // contains `words`.
  bool AllOwnersSay(uint32_t shards, const std::string& words) const;

  std::string config;                 // the text of the configuration file
  std::optional<std::string> secret;  // the text of the secret file, if there is one
  FileTree data;                      // the contents of the data directory
};

// Returns the path of a file that is not the same in both trees, or nullopt. Lock files do not
// count, because a process writes its id into one before it looks at the directory.
std::optional<std::string> FindChangedFile(const FileTree& before, const FileTree& after);

// Returns `text` with the line "name: value" in place of the one that sets the field `name`, if
// any.
std::string WithConfigField(const std::string& text, const std::string& name,
                            const std::string& value);

// Returns the host of `node` in `text`, or an empty string if `text` does not list the node.
std::string HostInConfig(const std::string& text, NodeId node);
// Returns `text` with `host` as the host of `node`, or unchanged if it does not list the node.
std::string WithConfigHost(std::string text, NodeId node, const std::string& host);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_MACHINE_FILES_H_
