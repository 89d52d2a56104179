// The clients of the load phase. Each request comes from a client of its own, which tries it once.
// The history does not record these requests.
#ifndef PAXOSSTORE_SIM_STORE_RUN_LOAD_LOAD_CLIENTS_H_
#define PAXOSSTORE_SIM_STORE_RUN_LOAD_LOAD_CLIENTS_H_

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "sim/store/shards/world.h"

namespace paxosstore::sim {

// REQUIRES: the run ends, or Drain has returned, before this object is destroyed.
class LoadClients {
 public:
  using Words = std::vector<std::string>;
  // A callback that gets the reply to a request that has succeeded.
  using ReplyFn = std::function<void(const model::Reply&)>;

  explicit LoadClients(World& world) : world_(world) {}

  // Sends the command `words` for `object` to `node`, where it waits for the thread. The oracle "no
  // request starves" judges the result.
  void Send(NodeId node, const std::string& object, Words words, ReplyFn on_reply = nullptr);
  // Runs until all requests have ended.
  void Drain();

  // Lets the nodes refuse further requests, if they do so promptly.
  void AllowRefusals() { may_refuse_ = true; }
  // Exempts the requests that end from now on, until this function is called with null.
  void set_exemption(const char* reason) { exemption_ = reason; }

  // These functions return the number of requests that have not ended.
  uint64_t open(NodeId node) { return open_by_node_[node]; }
  uint64_t open() const { return open_; }
  uint64_t served() const { return served_; }

 private:
  void JudgeResult(const std::string& request, Duration took, const Result& result);

  World& world_;
  std::map<NodeId, uint64_t> open_by_node_;
  uint64_t open_ = 0, served_ = 0;
  bool may_refuse_ = false;
  const char* exemption_ = nullptr;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_LOAD_LOAD_CLIENTS_H_
