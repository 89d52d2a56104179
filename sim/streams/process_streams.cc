#include "sim/streams/process_streams.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/check.h"
#include "sim/streams/wakeup.h"

namespace paxosstore::sim {
namespace {

// The socket of a stream is gone only if its process has died. The stream then does nothing.
class SimStream : public Stream {
 public:
  SimStream(const StreamProcess& process, SocketId id)
      : process_(process), id_(id), peer_(connection()->peer()) {
    connection()->set_on_change([this] { WakeIfReady(); });
  }
  ~SimStream() override { process_.sockets->Close(id_); }

  void Read(size_t max_bytes, ReadDone done) override {
    CHECK_MSG(max_bytes > 0, "Stream::Read needs max_bytes > 0");
    CHECK_MSG(read_done_ == nullptr, "Stream::Read was called while another Read is outstanding");
    max_bytes_ = max_bytes;
    read_done_ = std::move(done);
    WakeIfReady();
  }

  void Write(std::string bytes, WriteDone done) override {
    CHECK_MSG(write_.done == nullptr,
              "Stream::Write was called while another Write is outstanding");
    write_ = {std::move(done), std::move(bytes), 0, shut_down_};
    CopyToSendBuffer();
    WakeIfReady();
  }

  void ShutdownWrite() override {
    shut_down_ = true;
    CopyToSendBuffer();
  }

  void Reset() override {
    if (connection() == nullptr) return;
    connection()->Abort(absl::CancelledError("connection reset by this end"));
  }

  NodeId peer() const override { return peer_; }

 private:
  struct OutstandingWrite {
    WriteDone done;
    std::string bytes;
    size_t copied = 0;     // how many of `bytes` have entered the send buffer
    bool refused = false;  // whether the Write came after ShutdownWrite
  };

  Connection* connection() const { return process_.sockets->Find(id_); }
  bool AllCopied() const { return write_.refused || write_.copied == write_.bytes.size(); }

  void CopyToSendBuffer() {
    Connection* const socket = connection();
    if (socket == nullptr || !socket->error().ok()) return;
    if (!AllCopied()) {
      write_.copied += socket->Put(std::string_view(write_.bytes).substr(write_.copied));
    }
    if (shut_down_ && AllCopied()) socket->ShutdownWrite();
  }

  void WakeIfReady() {
    const Connection* const socket = connection();
    if (socket == nullptr) return;
    const bool failed = !socket->error().ok();
    if (read_done_ &&
        (failed || socket->received().readable() > 0 || socket->received().complete())) {
      reader_.Post([this] { FinishRead(); });
    }
    if (write_.done && (failed || AllCopied() || socket->writable() > 0)) {
      writer_.Post([this] { ContinueWrite(); });
    }
  }

  void FinishRead() {
    Connection* const socket = connection();
    if (socket == nullptr) return;
    ReadDone done = std::exchange(read_done_, nullptr);
    if (!socket->error().ok() && !socket->received().complete())
      return std::move(done)(socket->error());
    std::move(done)(socket->Take(Split(std::min(max_bytes_, socket->received().readable()))));
  }

  // Returns how many of `bytes` available bytes a Read gets.
  size_t Split(size_t bytes) {
    if (bytes <= 1) return bytes;
    Simulation& simulation = *process_.simulation;
    const Occasion occasion = process_.splits->Next(process_.actor.value(), simulation.now());
    RandomStream random =
        simulation.decisions().At(purposes::kStreamSplit, occasion, process_.actor);
    if (!random.Chance(process_.sockets->options().split)) return bytes;
    return bytes - random.Below(bytes);
  }

  void ContinueWrite() {
    if (connection() == nullptr) return;
    CopyToSendBuffer();
    absl::Status status = connection()->error();
    if (write_.refused) status.Update(absl::FailedPreconditionError("Write after ShutdownWrite"));
    if (status.ok() && !AllCopied()) return;
    std::exchange(write_, {}).done(std::move(status));
  }

  const StreamProcess process_;
  const SocketId id_;
  const NodeId peer_;
  size_t max_bytes_ = 0;
  ReadDone read_done_;
  OutstandingWrite write_;
  bool shut_down_ = false;
  Wakeup reader_{&process_.simulation->queue(), process_.actor};
  Wakeup writer_{&process_.simulation->queue(), process_.actor};
};

class SimListener : public Listener {
 public:
  explicit SimListener(const StreamProcess& process) : process_(process) {}
  ~SimListener() override { process_.sockets->Close(id_); }

  absl::Status Bind(uint16_t port) {
    const absl::StatusOr<SocketId> id = process_.sockets->Listen(port, [this] { Wake(); });
    if (id.ok()) id_ = *id;
    return id.status();
  }

  void Accept(StreamDone done) override {
    CHECK_MSG(done_ == nullptr, "Listener::Accept was called while another Accept is outstanding");
    done_ = std::move(done);
    Wake();
  }

 private:
  void Wake() {
    if (done_ == nullptr) return;
    wakeup_.Post([this] {
      const std::optional<SocketId> accepted = process_.sockets->Accept(id_);
      if (!accepted.has_value()) return;
      std::exchange(done_, nullptr)(std::make_unique<SimStream>(process_, *accepted));
    });
  }

  const StreamProcess process_;
  SocketId id_;
  StreamDone done_;
  Wakeup wakeup_{&process_.simulation->queue(), process_.actor};
};

}  // namespace

struct ProcessStreams::Attempt {
  Attempt(const StreamProcess& process, StreamDone completion)
      : done(std::move(completion)), wakeup(&process.simulation->queue(), process.actor) {}

  StreamDone done;
  Wakeup wakeup;
};

ProcessStreams::ProcessStreams(const StreamProcess& process) : process_(process) {}

ProcessStreams::~ProcessStreams() = default;

absl::StatusOr<std::unique_ptr<Listener>> ProcessStreams::Listen(uint16_t port) {
  auto listener = std::make_unique<SimListener>(process_);
  if (absl::Status status = listener->Bind(port); !status.ok()) return status;
  return listener;
}

void ProcessStreams::Connect(NodeId node, uint16_t port, StreamDone done) {
  const SocketId id = process_.sockets->Connect(node, port);
  attempts_[id] = std::make_unique<Attempt>(process_, std::move(done));
  const auto wake = [this, id] {
    attempts_.at(id)->wakeup.Post([this, id] { FinishConnect(id); });
  };
  Connection* const connection = process_.sockets->Find(id);
  connection->set_on_change(wake);
  if (!connection->error().ok()) wake();
}

void ProcessStreams::FinishConnect(SocketId id) {
  StreamDone done = std::move(attempts_.extract(id).mapped()->done);
  const Connection* const connection = process_.sockets->Find(id);
  if (connection->established()) return std::move(done)(std::make_unique<SimStream>(process_, id));
  const absl::Status error = connection->error();
  process_.sockets->Close(id);
  std::move(done)(error);
}

void ProcessStreams::Abandon() {
  // The completions stay reachable, so that a leak checker does not report them.
  static auto* const abandoned = new std::vector<StreamDone>;
  for (const auto& [id, attempt] : std::exchange(attempts_, {})) {
    abandoned->push_back(std::move(attempt->done));
  }
}

}  // namespace paxosstore::sim
