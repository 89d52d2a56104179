#include "sim/lib/streams/process_streams.h"

#include <paxsim/runtime/executor.h>

#include <algorithm>
#include <list>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/check.h"

namespace paxsim {

// A function that an executor runs on request. Destroying the object cancels the request.
class Wakeup {
 public:
  // `work` may destroy this object. The object may outlive the executors that it has used.
  explicit Wakeup(absl::AnyInvocable<void()> work)
      : state_(std::make_shared<State>(State{std::move(work)})) {}
  Wakeup(const Wakeup&) = delete;
  Wakeup& operator=(const Wakeup&) = delete;

  // Makes `executor` run the work after `delay`, unless a request is already waiting.
  void Request(Executor& executor, Duration delay = {}) {
    if (std::exchange(state_->requested, true)) return;
    Work run = [weak = std::weak_ptr(state_)] {
      const std::shared_ptr<State> state = weak.lock();
      if (state == nullptr) return;
      state->requested = false;
      state->work();
    };
    if (delay == Duration()) return executor.Post(std::move(run));
    executor.After(delay, std::move(run));
  }

 private:
  struct State {
    absl::AnyInvocable<void()> work;
    bool requested = false;
  };

  const std::shared_ptr<State> state_;
};

namespace {

absl::Status OutOfDescriptors() { return absl::UnavailableError("Too many open files"); }
absl::Status StreamsEnded() { return absl::UnavailableError("The process has ended"); }

}  // namespace

struct ProcessStreams::Loop {
  // Returns true until the process ends or its streams are closed.
  bool open() const {
    return executor != nullptr && process->sockets != nullptr &&
           process->simulation->queue().life(process->actor) == process->life;
  }
  RandomStream Choose(const Purpose& purpose) const {
    Simulation& simulation = *process->simulation;
    const Occasion occasion = process->choices->Next(process->actor.value(), simulation.now());
    return simulation.decisions().At(purpose, occasion, process->actor);
  }
  bool Fails(IoCall call) const { return process->io_errors->Fails(call); }

  const std::shared_ptr<const StreamProcess> process;
  Executor* executor;  // null after Close
  std::list<Waiter*> waiters = {};
};

// An object that holds completions, and that may own a socket.
class ProcessStreams::Waiter {
 public:
  explicit Waiter(std::shared_ptr<Loop> loop)
      : loop_(std::move(loop)), position_(loop_->waiters.insert(loop_->waiters.end(), this)) {}
  virtual ~Waiter() {
    Unlist();
    if (loop_->process->sockets != nullptr) loop_->process->sockets->Close(id_);
  }
  Waiter(const Waiter&) = delete;
  Waiter& operator=(const Waiter&) = delete;

  void Unlist() {
    if (position_.has_value()) loop_->waiters.erase(*std::exchange(position_, std::nullopt));
  }
  // Destroys the outstanding completions, which may destroy this object.
  virtual void DropCompletions() = 0;
  SocketId ReleaseSocket() { return std::exchange(id_, {}); }

 protected:
  // Returns the connection of the socket, or null if the process can no longer use it.
  Connection* connection() const {
    return loop_->open() ? loop_->process->sockets->Find(id_) : nullptr;
  }

  const std::shared_ptr<Loop> loop_;
  SocketId id_;

 private:
  // This object's position in its event loop's list of waiters, or nullopt if it is not listed.
  std::optional<std::list<Waiter*>::iterator> position_;
};

class ProcessStreams::SimStream : public Stream, public Waiter {
 public:
  SimStream(std::shared_ptr<Loop> loop, SocketId id) : Waiter(std::move(loop)) {
    id_ = id;
    Connection* const socket = connection();
    if (socket == nullptr) return;
    ends_ = socket->ends();
    socket->set_on_change([this] { WakeIfReady(); });
  }

  void Read(std::span<char> buffer, ReadDone done) override {
    if (!loop_->open()) return;
    CHECK_MSG(!buffer.empty(), "Stream::Read needs a buffer that is not empty");
    CHECK_MSG(read_done_ == nullptr, "Stream::Read was called while another Read is outstanding");
    buffer_ = buffer;
    read_done_ = std::move(done);
    WakeIfReady();
  }

  absl::StatusOr<size_t> TryWrite(std::string_view bytes) override {
    Connection* const socket = connection();
    if (socket == nullptr) return StreamsEnded();
    CHECK_MSG(!bytes.empty(), "Stream::TryWrite needs at least one byte");
    return socket->Put(bytes);
  }

  void WaitWritable(WaitDone done) override {
    if (!loop_->open()) return;
    CHECK_MSG(wait_done_ == nullptr,
              "Stream::WaitWritable was called while another one is outstanding");
    wait_done_ = std::move(done);
    WakeIfReady();
  }

  void ShutdownWrite() override {
    if (Connection* const socket = connection()) socket->ShutdownWrite();
  }
  void Reset() override {
    if (Connection* const socket = connection())
      socket->Abort(absl::UnavailableError("Software caused connection abort"));
  }
  void LimitUnsent(size_t bytes) override {
    if (Connection* const socket = connection()) socket->LimitUnsent(bytes);
  }

  size_t unread_bytes() const override {
    const Connection* const socket = connection();
    return socket == nullptr ? 0 : socket->received().readable();
  }
  size_t unacknowledged_bytes() const override {
    const Connection* const socket = connection();
    return socket == nullptr ? 0 : socket->unacknowledged_bytes();
  }
  bool broken() const override {
    const Connection* const socket = connection();
    return socket == nullptr || !socket->error().ok();
  }
  const Endpoint& local() const override { return ends_.local; }
  const Endpoint& remote() const override { return ends_.remote; }

  void DropCompletions() override {
    const ReadDone read = std::exchange(read_done_, nullptr);
    const WaitDone wait = std::exchange(wait_done_, nullptr);
  }
  // Gives up the socket, for a stream of another loop.
  SocketId Detach() {
    CHECK_MSG(!loop_->open() || (read_done_ == nullptr && wait_done_ == nullptr),
              "Streams::Adopt was called while an operation of the stream is outstanding");
    SocketTable* const sockets = loop_->process->sockets;
    if (Connection* const socket = sockets == nullptr ? nullptr : sockets->Find(id_))
      socket->set_on_change(nullptr);
    return ReleaseSocket();
  }

 private:
  void WakeIfReady() {
    if (read_done_ == nullptr && wait_done_ == nullptr) return;
    if (!loop_->open()) return;
    const Connection* const socket = connection();
    const bool failed = socket == nullptr || !socket->error().ok();
    if (read_done_ &&
        (failed || socket->received().readable() > 0 || socket->received().complete())) {
      reader_.Request(*loop_->executor);
    }
    if (wait_done_ && (failed || socket->writable() > 0)) writer_.Request(*loop_->executor);
  }

  void FinishRead() {
    if (!loop_->open()) return;
    Connection* const socket = connection();
    ReadDone done = std::exchange(read_done_, nullptr);
    if (socket == nullptr) return std::move(done)(StreamsEnded());
    if (!socket->error().ok() && !socket->received().complete())
      return std::move(done)(socket->error());
    const size_t bytes = Split(std::min(buffer_.size(), socket->received().readable()));
    socket->Take(buffer_.first(bytes));
    std::move(done)(bytes);
  }

  // Returns how many of `bytes` available bytes a Read gets.
  size_t Split(size_t bytes) {
    if (bytes <= 1) return bytes;
    RandomStream random = loop_->Choose(purposes::kStreamSplit);
    if (!random.Chance(loop_->process->sockets->options().split)) return bytes;
    return bytes - random.Below(bytes);
  }

  void FinishWait() {
    if (!loop_->open()) return;
    const Connection* const socket = connection();
    std::exchange(wait_done_, nullptr)(socket == nullptr ? StreamsEnded() : socket->error());
  }

  Connection::Ends ends_;
  std::span<char> buffer_;
  ReadDone read_done_;
  WaitDone wait_done_;
  Wakeup reader_{[this] { FinishRead(); }};
  Wakeup writer_{[this] { FinishWait(); }};
};

class ProcessStreams::SimListener : public Listener, public Waiter {
 public:
  using Waiter::Waiter;

  absl::Status Bind(Endpoint at) {
    const absl::StatusOr<SocketId> id = loop_->process->sockets->Listen(&at, [this] { Wake(); });
    if (id.ok()) id_ = *id;
    port_ = at.port;
    return id.status();
  }

  void Accept(StreamDone done) override {
    if (!loop_->open()) return;
    CHECK_MSG(done_ == nullptr, "Listener::Accept was called while another Accept is outstanding");
    done_ = std::move(done);
    Wake();
  }
  std::unique_ptr<Stream> TryAccept() override {
    if (!loop_->open()) return nullptr;
    const std::optional<SocketId> accepted = loop_->process->sockets->Accept(id_);
    if (!accepted.has_value()) return nullptr;
    return std::make_unique<SimStream>(loop_, *accepted);
  }
  uint16_t port() const override { return port_; }
  void DropCompletions() override { const StreamDone done = std::exchange(done_, nullptr); }

 private:
  void Wake() {
    if (done_ != nullptr && loop_->open()) wakeup_.Request(*loop_->executor);
  }
  void FinishAccept() {
    if (loop_->open() && loop_->Fails(IoCall::kAccept))
      return std::exchange(done_, nullptr)(OutOfDescriptors());
    if (std::unique_ptr<Stream> stream = TryAccept())
      std::exchange(done_, nullptr)(std::move(stream));
  }

  uint16_t port_ = 0;
  StreamDone done_;
  Wakeup wakeup_{[this] { FinishAccept(); }};
};

// An outstanding Connect.
class ProcessStreams::Attempt : public Pending, public Waiter {
 public:
  Attempt(std::shared_ptr<Loop> loop, const Endpoint& to, StreamDone done)
      : Waiter(std::move(loop)) {
    if (!loop_->open()) return;
    done_ = std::move(done);
    id_ = loop_->process->sockets->Connect(to);
    connection()->set_on_change([this] { Wake(); });
    if (!connection()->error().ok()) Wake();
  }
  void DropCompletions() override { const StreamDone done = std::exchange(done_, nullptr); }

 private:
  void Wake() {
    if (loop_->open()) wakeup_.Request(*loop_->executor);
  }
  void Finish() {
    const Connection* const socket = connection();
    if (socket == nullptr) return;
    StreamDone done = std::exchange(done_, nullptr);
    const bool fails = loop_->Fails(IoCall::kConnect);
    if (socket->established() && !fails)
      return std::move(done)(std::make_unique<SimStream>(loop_, ReleaseSocket()));
    const absl::Status error = fails ? OutOfDescriptors() : socket->error();
    loop_->process->sockets->Close(ReleaseSocket());
    std::move(done)(error);
  }

  StreamDone done_;
  Wakeup wakeup_{[this] { Finish(); }};
};

// An outstanding LookUp.
class ProcessStreams::Query : public Pending, public Waiter {
 public:
  Query(std::shared_ptr<Loop> loop, std::string host, LookUpDone done)
      : Waiter(std::move(loop)), host_(std::move(host)) {
    if (!loop_->open()) return;
    done_ = std::move(done);
    const Duration longest = loop_->process->simulation->addresses().look_up_max;
    wakeup_.Request(*loop_->executor, loop_->Choose(purposes::kLookUpTime).Between({}, longest));
  }
  void DropCompletions() override { const LookUpDone done = std::exchange(done_, nullptr); }

 private:
  void Finish() {
    if (!loop_->open()) return;
    LookUpDone done = std::exchange(done_, nullptr);
    if (loop_->Fails(IoCall::kLookUp)) return std::move(done)(OutOfDescriptors());
    std::vector<std::string> addresses = loop_->process->sockets->Resolve(host_);
    if (addresses.empty()) return std::move(done)(absl::UnavailableError("Host not found"));
    std::move(done)(std::move(addresses));
  }

  const std::string host_;
  LookUpDone done_;
  Wakeup wakeup_{[this] { Finish(); }};
};

ProcessStreams::ProcessStreams(std::shared_ptr<const StreamProcess> process, Executor* executor)
    : loop_(new Loop{std::move(process), executor}) {}

absl::StatusOr<std::unique_ptr<Listener>> ProcessStreams::Listen(const std::string& host,
                                                                 uint16_t port) {
  if (!loop_->open()) return StreamsEnded();
  const std::vector<std::string> addresses = loop_->process->sockets->Resolve(host);
  auto listener = std::make_unique<SimListener>(loop_);
  const absl::Status bound = addresses.empty() ? absl::UnavailableError("Host not found")
                             : loop_->Fails(IoCall::kListen)
                                 ? OutOfDescriptors()
                                 : listener->Bind({addresses.front(), port});
  if (bound.ok()) return listener;
  return absl::Status(bound.code(), "cannot listen on " + host + ":" + std::to_string(port) + ": " +
                                        std::string(bound.message()));
}

std::unique_ptr<Pending> ProcessStreams::Connect(const Endpoint& to, StreamDone done) {
  return std::make_unique<Attempt>(loop_, to, std::move(done));
}

std::unique_ptr<Pending> ProcessStreams::LookUp(const std::string& host, LookUpDone done) {
  return std::make_unique<Query>(loop_, host, std::move(done));
}

std::unique_ptr<Stream> ProcessStreams::Adopt(std::unique_ptr<Stream> stream) {
  if (loop_->executor == nullptr || stream->MoveLayerTo(*this, *loop_->executor)) return stream;
  return std::make_unique<SimStream>(loop_, static_cast<SimStream&>(*stream).Detach());
}

void ProcessStreams::Close() {
  const std::shared_ptr<Loop> loop = loop_;  // A completion may own this object.
  loop->executor = nullptr;
  while (!loop->waiters.empty()) {
    Waiter* const waiter = loop->waiters.front();
    waiter->Unlist();
    waiter->DropCompletions();
  }
}

}  // namespace paxsim
