#include "sim/lib/process/blocking_streams.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "core/base/status_macros.h"
#include "sim/lib/process/guard.h"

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
  std::string address = Caller().simulation().addresses().AddressOf(node);
  if (address.empty()) address = DefaultAddress(node);
  std::unique_ptr<Pending> attempt;
  return Caller().Await<absl::StatusOr<std::unique_ptr<Stream>>>([&](auto done) {
    attempt = Caller().streams().Connect({address, port}, done);
  });
}

absl::StatusOr<std::unique_ptr<Stream>> Accept(Listener& listener) {
  return Caller().Await<absl::StatusOr<std::unique_ptr<Stream>>>(
      [&](auto done) { listener.Accept(done); });
}

absl::StatusOr<std::string> Read(Stream& stream, size_t max_bytes, Duration timeout) {
  constexpr size_t kBufferBytesMax = 64 << 10;
  std::string buffer(std::min(max_bytes, kBufferBytesMax), '\0');
  const auto bytes = AwaitOrReset<absl::StatusOr<size_t>>(
      stream, timeout, [&](auto done) { stream.Read(buffer, done); });
  if (!bytes.ok()) return bytes.status();
  return buffer.substr(0, *bytes);
}

absl::Status Write(Stream& stream, std::string bytes, Duration timeout) {
  Process& caller = Caller();
  const Instant begin = caller.clock().Now();
  for (std::string_view rest = bytes; !rest.empty();) {
    ASSIGN_OR_RETURN(const size_t written, stream.TryWrite(rest));
    rest.remove_prefix(written);
    if (written > 0) continue;
    const Duration left = timeout == kForever ? kForever : timeout - (caller.clock().Now() - begin);
    RETURN_IF_ERROR(
        AwaitOrReset<absl::Status>(stream, left, [&](auto done) { stream.WaitWritable(done); }));
  }
  return absl::OkStatus();
}

}  // namespace paxsim
