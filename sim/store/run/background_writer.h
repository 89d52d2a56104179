// Generates write load for the repair phase (end_phases.h). It sends one request at a time,
// directly to one node. It writes other objects than the clients do, and its writes are not
// recorded in the history.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BACKGROUND_WRITER_H_
#define PAXOSSTORE_SIM_STORE_RUN_BACKGROUND_WRITER_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/store/shards/world.h"

namespace paxosstore::sim {

class BackgroundWriter {
 public:
  // One write command as a list of words, such as {"SET", key, value}. The key must not contain a
  // `{tag}`.
  using Write = std::vector<std::string>;
  // A generator that returns the write with the given number, counted from 0. An empty write ends
  // the sequence.
  using Writes = std::function<Write(uint64_t number)>;

  // Starts to send the writes to `node`, which must not crash meanwhile. A write is repeated until
  // it succeeds. The writer waits for `pause` after each answer, and stops when it is destroyed.
  BackgroundWriter(World* world, NodeId node, Duration pause, Writes writes);

  // Returns true once all writes have succeeded.
  bool finished() const { return state_->finished; }

 private:
  struct State {
    World* world;
    NodeId node;
    Duration pause;
    Writes writes;
    uint64_t succeeded = 0;
    bool finished = false;
  };

  static void SendAfter(Duration delay, const std::shared_ptr<State>& state);
  static void Send(const std::shared_ptr<State>& state);

  // The writer's state. Events and callbacks hold weak pointers to it, so they do nothing after the
  // writer is destroyed.
  const std::shared_ptr<State> state_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BACKGROUND_WRITER_H_
