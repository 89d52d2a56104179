// Memory that the simulator shares with a guest: one box for each direction, which holds one
// message at a time. A pipe costs two system calls and a sleep for each message; here the reader
// usually polls until the message arrives.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_SHARED_BOXES_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_SHARED_BOXES_H_

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "absl/functional/function_ref.h"

namespace paxosstore::sim {

class SharedBoxes {
 public:
  enum class End : uint8_t { kSimulator, kGuest };

  // Creates the shared memory and returns its file descriptor, or a negative number on failure.
  static int MakeMemory();

  // Maps the shared memory `fd` for the side `end`. `fd` comes from MakeMemory in either process,
  // and may be closed afterwards. usable() is false if the mapping failed.
  SharedBoxes(int fd, End end);
  ~SharedBoxes();
  SharedBoxes(const SharedBoxes&) = delete;
  SharedBoxes& operator=(const SharedBoxes&) = delete;

  bool usable() const { return memory_ != nullptr; }

  // Sends a message of `bytes` bytes, which `fill` writes. Returns false if the message is too
  // long; then the other end is notified to read it from the pipe. REQUIRES: the other end has
  // taken the previous message.
  bool Put(size_t bytes, absl::FunctionRef<void(char*)> fill);
  // Waits for the next message, which is valid until the next Put. Its data is null if it must be
  // read from the pipe. During a long wait this calls `gone` periodically, and returns an empty
  // message if `gone` returns true.
  std::string_view Take(absl::FunctionRef<bool()> gone);

 private:
  struct Box;
  struct Memory;

  static void Sleep(Box& box, uint32_t seen);

  Memory* memory_ = nullptr;
  Box* out_ = nullptr;
  Box* in_ = nullptr;
  uint32_t taken_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_SHARED_BOXES_H_
