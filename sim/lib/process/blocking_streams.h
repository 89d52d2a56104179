// The operations of byte streams (core/runtime/stream.h) as functions that block the calling fiber.
#ifndef PAXOSSTORE_SIM_LIB_PROCESS_BLOCKING_STREAMS_H_
#define PAXOSSTORE_SIM_LIB_PROCESS_BLOCKING_STREAMS_H_

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "sim/lib/process/process.h"

namespace paxsim {

// Connects to a port of `node`. Gives up after 30 s.
absl::StatusOr<std::unique_ptr<Stream>> Connect(NodeId node, uint16_t port);
absl::StatusOr<std::unique_ptr<Stream>> Accept(Listener& listener);
// Returns 1 to `max_bytes` bytes, or "" at the end of the stream. After `timeout`, resets
// the stream and returns DeadlineExceeded.
absl::StatusOr<std::string> Read(Stream& stream, size_t max_bytes, Duration timeout = kForever);
// Returns when all bytes are in the send buffer. After `timeout`, resets the stream and returns
// DeadlineExceeded.
[[nodiscard]] absl::Status Write(Stream& stream, std::string bytes, Duration timeout = kForever);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_PROCESS_BLOCKING_STREAMS_H_
