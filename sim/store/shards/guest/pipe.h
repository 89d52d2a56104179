// Transfers length-prefixed Protocol Buffers over two file descriptors, or through shared memory.
// Both the simulator and the guest use this class.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_PIPE_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_PIPE_H_

#include <cstddef>
#include <memory>
#include <string>
#include <utility>

#include "google/protobuf/message_lite.h"
#include "sim/store/shards/guest/shared_boxes.h"

namespace paxosstore::sim {

class Pipe {
 public:
  // Creates a pipe that reads from the file descriptor `in` and writes to `out`. It closes neither.
  Pipe(int in, int out) : in_(in), out_(out) {}

  // Switches to the shared memory `boxes` for all later messages that fit into it.
  void Share(std::unique_ptr<SharedBoxes> boxes) { boxes_ = std::move(boxes); }

  // Sends `message`. Returns false if the other process has exited.
  [[nodiscard]] bool Write(const google::protobuf::MessageLite& message);
  // Waits for the next message. Returns false if the other process has exited, or if the message is
  // invalid.
  [[nodiscard]] bool Read(google::protobuf::MessageLite* message);

 private:
  bool Fill(size_t bytes);
  bool gone() const;

  const int in_;
  const int out_;
  std::string sent_;
  std::string buffer_;  // bytes that were read but not yet consumed are in [begin_, end_)
  size_t begin_ = 0;
  size_t end_ = 0;
  std::unique_ptr<SharedBoxes> boxes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_PIPE_H_
