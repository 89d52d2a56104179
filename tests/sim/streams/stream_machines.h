// Two machines with byte streams, and helpers that wait for the operations of a stream.
#ifndef PAXOSSTORE_TESTS_SIM_STREAMS_STREAM_MACHINES_H_
#define PAXOSSTORE_TESTS_SIM_STREAMS_STREAM_MACHINES_H_

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "sim/lib/streams/stream_stack.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

struct StreamMachine {
  StreamMachine(Simulation* simulation, NodeId id, const StreamOptions& options)
      : queue(&simulation->queue()),
        node(id),
        actor(queue->AddActor("process")),
        stack(simulation, id, options) {
    Start();
  }
  void Start() {
    stack.Open(actor);
    executor = std::make_unique<SimExecutor>(queue, actor, nullptr);
    streams = stack.NewStreams(executor.get());
  }
  void Kill() {
    queue->Kill(actor);
    stack.OnProcessKilled();
  }
  void CutPower() {
    queue->Kill(actor);
    stack.OnPowerCut();
  }

  EventQueue* queue;
  NodeId node;
  ActorId actor;
  StreamStack stack;
  std::unique_ptr<SimExecutor> executor;
  std::unique_ptr<ProcessStreams> streams;
};

// Receives the result of an asynchronous operation.
template <typename T>
struct Awaited {
  auto Done() {
    return [slot = result](T value) { slot->emplace(std::move(value)); };
  }
  bool ready() const { return result->has_value(); }

  std::shared_ptr<std::optional<T>> result = std::make_shared<std::optional<T>>();
};

// Writes all of `bytes`, waiting for room as often as necessary, and then calls `done`.
inline void WriteWhole(Stream& stream, std::string bytes, Stream::WaitDone done) {
  const absl::StatusOr<size_t> written = stream.TryWrite(bytes);
  if (!written.ok() || *written == bytes.size()) return std::move(done)(written.status());
  stream.WaitWritable(
      [&stream, rest = bytes.substr(*written), done = std::move(done)](absl::Status) mutable {
        WriteWhole(stream, std::move(rest), std::move(done));
      });
}

// Reads up to `limit` bytes, and passes them to `done`.
template <typename Callback>
void ReadSome(Stream& stream, size_t limit, Callback done) {
  const auto buffer = std::make_shared<std::string>(std::min<size_t>(limit, 1 << 16), '\0');
  stream.Read(*buffer, [buffer, done](absl::StatusOr<size_t> bytes) {
    if (!bytes.ok()) return done(bytes.status());
    done(buffer->substr(0, *bytes));
  });
}

struct StreamMachines {
  static constexpr char kAnyAddress[] = "0.0.0.0";
  static constexpr uint16_t kPort = 80;
  using StreamOr = absl::StatusOr<std::unique_ptr<Stream>>;

  explicit StreamMachines(uint64_t seed = 1, const StreamOptions& options = {})
      : simulation(seed, {}, {}),
        server(&simulation, simulation.AddNode(), options),
        client(&simulation, simulation.AddClientMachine(), options) {}

  // Runs until the operation completes. Returns Unknown if it does not.
  template <typename T>
  T Wait(const Awaited<T>& awaited) {
    if (simulation.RunUntil([&] { return awaited.ready(); }, Seconds(100))) {
      return std::move(**awaited.result);
    }
    return absl::UnknownError("the operation did not complete");
  }
  StreamOr Connect(NodeId node) { return Connect({DefaultAddress(node), kPort}); }
  StreamOr Connect(const Endpoint& to) {
    Awaited<StreamOr> connected;
    const auto attempt = client.streams->Connect(to, connected.Done());
    return Wait(connected);
  }
  StreamOr Accept() {
    Awaited<StreamOr> accepted;
    listener->Accept(accepted.Done());
    return Wait(accepted);
  }
  // Connects `near` on the client to `far` on the server.
  void Establish() {
    listener = server.streams->Listen(kAnyAddress, kPort).value();
    near = Connect(server.node).value();
    far = Accept().value();
  }
  absl::Status Write(Stream& stream, std::string bytes) {
    Awaited<absl::Status> written;
    WriteWhole(stream, std::move(bytes), written.Done());
    return Wait(written);
  }
  // Reads until the stream ends or `limit` bytes have been read.
  absl::StatusOr<std::string> Read(Stream& stream, size_t limit = 1 << 30) {
    std::string all;
    while (all.size() < limit) {
      Awaited<absl::StatusOr<std::string>> read;
      ReadSome(stream, limit - all.size(), read.Done());
      const absl::StatusOr<std::string> bytes = Wait(read);
      if (!bytes.ok()) return bytes;
      if (bytes->empty()) break;
      all += *bytes;
    }
    return all;
  }

  Simulation simulation;
  StreamMachine server, client;
  std::unique_ptr<Listener> listener;
  std::unique_ptr<Stream> near, far;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STREAMS_STREAM_MACHINES_H_
