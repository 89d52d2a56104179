// A TCP connection with blocking calls, by which the operator sends arbitrary bytes to a node.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_RAW_CONNECTION_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_RAW_CONNECTION_H_

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/runtime/system.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

// This time is shorter than each time-out after which a node closes a connection anyway.
inline constexpr Duration kReactsWithin = Seconds(1);

class RawConnection {
 public:
  RawConnection(EventLoop* loop, const Endpoint& to) : loop_(*loop) {
    connecting_ = loop_.streams().Connect(to, std::bind_front(&RawConnection::OnOpen, this));
  }
  // Accepts one connection.
  RawConnection(EventLoop* loop, uint16_t port)
      : loop_(*loop), listener_(loop->streams().Listen("0.0.0.0", port).value()) {
    listener_->Accept(std::bind_front(&RawConnection::OnOpen, this));
  }

  void Send(std::string_view bytes) {
    Await([this] { return stream_ != nullptr; });
    while (stream_ != nullptr && !is_closed && !is_blocked_) {
      bytes.remove_prefix(stream_->TryWrite(bytes).value_or(bytes.size()));
      if (bytes.empty()) return;
      is_blocked_ = true;
      stream_->WaitWritable([this](absl::Status) {
        is_blocked_ = false;
        loop_.Stop();
      });
      Await([this] { return !is_blocked_; });
    }
  }

  // Blocks until `condition` holds, the connection has ended or the time is up. Returns
  // `condition`.
  bool Await(absl::FunctionRef<bool()> condition, Duration timeout = kReactsWithin) {
    bool is_late = false;
    const TimerId timer = loop_.After(timeout, [&] {
      is_late = true;
      loop_.Stop();
    });
    while (!condition() && !is_closed && !is_late) loop_.Run();
    loop_.Cancel(timer);
    return condition();
  }
  bool AwaitEnd(Duration timeout = kReactsWithin) {
    return Await([this] { return is_closed; }, timeout);
  }

  std::string received;
  bool is_closed = false;

 private:
  void OnOpen(absl::StatusOr<std::unique_ptr<Stream>> stream) {
    is_closed = !stream.ok();
    loop_.Stop();
    if (is_closed) return;
    stream_ = *std::move(stream);
    Read();
  }

  void Read() {
    stream_->Read(buffer_, [this](absl::StatusOr<size_t> size) {
      received.append(buffer_.data(), size.value_or(0));
      is_closed = size.value_or(0) == 0;
      if (!is_closed) Read();
      loop_.Stop();
    });
  }

  EventLoop& loop_;
  std::vector<char> buffer_ = std::vector<char>(4096);
  bool is_blocked_ = false;
  std::unique_ptr<Pending> connecting_;
  std::unique_ptr<Listener> listener_;
  std::unique_ptr<Stream> stream_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_RAW_CONNECTION_H_
