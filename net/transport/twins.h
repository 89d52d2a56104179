// Tracks which processes have claimed the id of each other node. Two processes that claim one id at
// the same time are twins, for example a replaced machine that has booted again and its
// replacement.
#ifndef PAXOSSTORE_NET_TRANSPORT_TWINS_H_
#define PAXOSSTORE_NET_TRANSPORT_TWINS_H_

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "core/base/ids.h"
#include "core/wire/codec.h"

namespace paxosstore::net {

class Twins {
 public:
  struct Pair {
    Place connected, other;
    int age_ticks = 0;
  };

  // Returns whether `process` is the most recently admitted process of `node`. A process is
  // identified by the random number in its handshake (Hello::process).
  bool IsNewest(NodeId node, uint64_t process) const {
    const auto known = processes_.find(node);
    return known != processes_.end() && known->second.back() == process;
  }
  bool WasAdmitted(NodeId node, uint64_t process) const {
    const auto known = processes_.find(node);
    return known != processes_.end() && std::ranges::count(known->second, process) > 0;
  }
  // Makes `process` the current process of `node`, superseding the earlier ones.
  void Admit(NodeId node, uint64_t process) {
    std::vector<uint64_t>& known = processes_[node];
    std::erase(known, process);
    if (known.size() >= kProcessesKept) known.erase(known.begin());
    known.push_back(process);
    seen_.erase(node);
  }

  // Records that a process at `other` has claimed the id of `node`, which is connected from
  // `connected`.
  void Note(NodeId node, const Place& connected, const Place& other) {
    seen_[node] = {connected, other};
  }
  // Ages the recorded conflicts (two processes with one node id), and forgets those that Note has
  // not renewed during `ticks_max` calls.
  void Tick(int ticks_max) {
    for (auto& [node, pair] : seen_) ++pair.age_ticks;
    std::erase_if(seen_, [=](const auto& one) { return one.second.age_ticks > ticks_max; });
  }
  const std::map<NodeId, Pair>& seen() const { return seen_; }

 private:
  static constexpr size_t kProcessesKept = 8;

  // The ids of the processes that were accepted as each node, with the current one last. No vector
  // is empty.
  std::map<NodeId, std::vector<uint64_t>> processes_;
  std::map<NodeId, Pair> seen_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_TRANSPORT_TWINS_H_
