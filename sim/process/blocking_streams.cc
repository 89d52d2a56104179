#include "sim/process/blocking_streams.h"

#include <utility>

#include "sim/process/guard.h"

namespace paxsim {
namespace {

Process& Caller() {
  if (Process::Current() == nullptr) Die("misuse", "a stream was used outside a process");
  return *Process::Current();
}

template <typename T, typename Start>
T AwaitOrReset(Stream& stream, Duration timeout, Start start) {
  std::optional<T> result;
  start([&result](T value) { result = std::move(value); });
  const auto has_ended = [&result] { return result.has_value(); };
  if (Caller().WaitUntil(has_ended, timeout)) return *std::move(result);
  stream.Reset();
  Caller().WaitUntil(has_ended);  // The completion refers to this frame.
  return absl::DeadlineExceededError("the stream has timed out");
}

}  // namespace

absl::StatusOr<std::unique_ptr<Stream>> Connect(NodeId node, uint16_t port) {
  return Caller().Await<absl::StatusOr<std::unique_ptr<Stream>>>(
      [&](auto done) { Caller().streams().Connect(node, port, done); });
}

absl::StatusOr<std::unique_ptr<Stream>> Accept(Listener& listener) {
  return Caller().Await<absl::StatusOr<std::unique_ptr<Stream>>>(
      [&](auto done) { listener.Accept(done); });
}

absl::StatusOr<std::string> Read(Stream& stream, size_t max_bytes, Duration timeout) {
  return AwaitOrReset<absl::StatusOr<std::string>>(
      stream, timeout, [&](auto done) { stream.Read(max_bytes, done); });
}

absl::Status Write(Stream& stream, std::string bytes, Duration timeout) {
  return AwaitOrReset<absl::Status>(stream, timeout,
                                    [&](auto done) { stream.Write(std::move(bytes), done); });
}

}  // namespace paxsim
