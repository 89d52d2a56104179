// A writer for the repair phase (end_phases.h). It sends one request at a time, directly to one
// node. Its objects are not those of the clients, and they have no history.
#ifndef PAXOSSTORE_SIM_RUN_BACKGROUND_WRITER_H_
#define PAXOSSTORE_SIM_RUN_BACKGROUND_WRITER_H_

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/store/world/world.h"

namespace paxosstore::sim {

class BackgroundWriter {
 public:
  // A command with its arguments. The first argument is a key without a tag.
  using Write = std::vector<std::string>;
  // Returns the write with this number, from 0 on. An empty write ends the sequence.
  using Writes = std::function<Write(uint64_t number)>;

  // Starts to send the writes to `node`, which must not crash meanwhile. A write is repeated until
  // it succeeds. The writer waits for `pause` after each answer, and stops when it is destroyed.
  BackgroundWriter(World* world, NodeId node, Duration pause, Writes writes);

  // Returns true once the sequence has ended.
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

  const std::shared_ptr<State> state_;  // Events and callbacks hold weak pointers to the state.
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_BACKGROUND_WRITER_H_
