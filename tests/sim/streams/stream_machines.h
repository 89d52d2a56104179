// Two machines with byte streams, and helpers that wait for the operations of a stream.
#ifndef PAXOSSTORE_TESTS_SIM_STREAMS_STREAM_MACHINES_H_
#define PAXOSSTORE_TESTS_SIM_STREAMS_STREAM_MACHINES_H_

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "sim/streams/stream_stack.h"

namespace paxosstore::sim {

struct StreamMachine {
  StreamMachine(Simulation* simulation, NodeId id, const StreamOptions& options)
      : queue(&simulation->queue()),
        node(id),
        actor(queue->AddActor("process")),
        stack(simulation, id, options) {
    Start();
  }
  void Start() { streams = &stack.Open(actor); }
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
  Streams* streams = nullptr;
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

struct StreamMachines {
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
  StreamOr Connect(NodeId node, uint16_t port = kPort) {
    Awaited<StreamOr> connected;
    client.streams->Connect(node, port, connected.Done());
    return Wait(connected);
  }
  StreamOr Accept() {
    Awaited<StreamOr> accepted;
    listener->Accept(accepted.Done());
    return Wait(accepted);
  }
  // Connects `near` on the client to `far` on the server.
  void Establish() {
    listener = server.streams->Listen(kPort).value();
    near = Connect(server.node).value();
    far = Accept().value();
  }
  absl::Status Write(Stream& stream, std::string bytes) {
    Awaited<absl::Status> written;
    stream.Write(std::move(bytes), written.Done());
    return Wait(written);
  }
  // Reads until the stream ends or `limit` bytes have been read.
  absl::StatusOr<std::string> Read(Stream& stream, size_t limit = 1 << 30) {
    std::string all;
    while (all.size() < limit) {
      Awaited<absl::StatusOr<std::string>> read;
      stream.Read(limit - all.size(), read.Done());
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
