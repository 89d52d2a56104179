#include "net/tls/tls_stream.h"

#include <optional>
#include <utility>

#include "absl/strings/escaping.h"
#include "core/base/check.h"
#include "core/base/threshold.h"

namespace paxosstore::net {
namespace {

// The buffer for encrypted input doubles whenever a read fills it.
constexpr size_t kTlsInputMin = 2 << 10, kTlsInputMax = 64 << 10;
// One TryWrite encrypts at most this much, so that a fast peer cannot occupy the loop.
constexpr auto kEncryptedAtOnce = THRESHOLD(kEncryptedBytes, size_t{256} << 10);

// A server that has too many clients says so in plaintext, before any handshake.
std::string PlaintextAnswerText(std::string_view answer) {
  if (!answer.starts_with('-')) return "it does not use TLS";
  answer = answer.substr(1, 40);
  return "it answers without TLS: " +
         absl::CHexEscape(std::string(answer.substr(0, answer.find('\r'))));
}

}  // namespace

struct TlsStream::State : std::enable_shared_from_this<State> {
  enum class Phase : uint8_t { kFirstByte, kHandshake, kEncrypted, kPlaintext };
  // The progress of ShutdownWrite: it was called, the closing message is queued, all is sent.
  enum class Ending : uint8_t { kNo, kRequested, kAnnounced, kDone };

  State(std::unique_ptr<Stream> stream, Executor* loop, OnRefused refused)
      : executor(loop), on_refused(std::move(refused)), lower(std::move(stream)) {}
  ~State() {
    if (is_counted) --*server.lingering;
  }

  // Returns whether the lower stream may stay open after the TlsStream is destroyed.
  bool BeginLingering() {
    is_counted = server.lingering != nullptr;
    return !is_counted || ++*server.lingering <= kLingeringStreamsMax;
  }

  bool is_open() const { return phase == Phase::kEncrypted || phase == Phase::kPlaintext; }
  bool is_passed_through() const { return phase == Phase::kPlaintext && failure.ok(); }
  bool is_readable() const { return !plaintext.empty() || input_end.has_value() || !failure.ok(); }
  bool is_writable() const { return (is_open() && output.empty()) || !failure.ok(); }
  const absl::Status& write_status() const { return failure.ok() ? write_failure : failure; }

  void StartDeadline() {
    if (deadline != TimerId()) return;
    deadline = executor->After(kHandshakeMax, [this] {
      Fail(absl::DeadlineExceededError("it has not completed the TLS handshake in time"));
      Deliver();
    });
  }

  void CancelTimers() {
    executor->Cancel(std::exchange(deadline, {}));
    executor->Cancel(std::exchange(delivery, {}));
  }

  // After the handshake the lower stream is read only on demand, which preserves back-pressure.
  void ReadLower() {
    if (is_reading || is_readable() || (is_open() && read_done == nullptr)) return;
    is_reading = true;
    CHECK_LE(input.size(), kTlsInputMax);
    lower->Read(input, [this](absl::StatusOr<size_t> size) {
      const bool is_handshake = phase == Phase::kHandshake ||
                                (phase == Phase::kFirstByte && input[0] == kTlsHandshakeRecord);
      if (is_handshake && size.value_or(0) > 0 && server.schedule_handshake)
        return ScheduleHandshake(*size);
      if (OnLowerRead(size)) Deliver();
    });
  }

  // The completions run separately, so that their work does not count as part of the handshake.
  void ScheduleHandshake(size_t size) {
    const bool is_first = phase == Phase::kFirstByte;
    // The client's time begins again when its first message is processed.
    if (is_first) executor->Cancel(std::exchange(deadline, {}));
    server.schedule_handshake(is_first, [weak = weak_from_this(), size] {
      const std::shared_ptr<State> self = weak.lock();
      if (self != nullptr && self->OnLowerRead(size)) self->DeliverLater();
    });
  }

  // Returns false if the stream had already ended.
  bool OnLowerRead(const absl::StatusOr<size_t>& size) {
    is_reading = false;
    if (is_abandoned || !failure.ok()) return false;
    if (size.value_or(0) > 0) {
      OnInput({input.data(), *size});
      if (*size == input.size() && *size < kTlsInputMax) input.resize(2 * *size);
    } else {
      input_end = size.ok() ? absl::UnavailableError("closed by the peer") : size.status();
      if (!is_open()) failure = *input_end;
    }
    ReadLower();
    return true;
  }

  void OnInput(std::string_view bytes) {
    if (phase == Phase::kFirstByte) {
      const bool is_client = session != nullptr;
      peer_is_plaintext =
          bytes[0] != kTlsHandshakeRecord && !(is_client && bytes[0] == kTlsAlertRecord);
      if (peer_is_plaintext) return OnPlaintext(bytes);
      phase = Phase::kHandshake;
      if (!is_client) session = server.new_session();
      StartDeadline();
    }
    const absl::Status received = session->Receive(bytes, plaintext, output);
    if (!received.ok()) return Fail(received);
    // The other end can provoke replies of TLS itself, and so make `output` grow by not reading.
    overhead = plaintext.empty() ? overhead + bytes.size() : 0;
    if (overhead > kOverheadBytesMax || output.size() > kOverheadBytesMax)
      return Fail(absl::UnavailableError("it has sent too many TLS records without data"));
    if (phase == Phase::kHandshake && session->established()) {
      phase = Phase::kEncrypted;
      overhead = 0;
      executor->Cancel(std::exchange(deadline, {}));
    }
    if (session->input_ended()) input_end = absl::OkStatus();
    Flush();
  }

  void OnPlaintext(std::string_view bytes) {
    if (session != nullptr) {
      failure = absl::UnavailableError(PlaintextAnswerText(bytes));
    } else if (!server.plaintext_refusal.empty()) {
      output = server.plaintext_refusal;
      Fail(absl::UnavailableError("it does not use TLS, which this node requires"));
    } else {
      phase = Phase::kPlaintext;
      plaintext = bytes;
      Flush();
    }
  }

  // Ends the session. `output` may hold an alert, which tells the other end why.
  void Fail(const absl::Status& status) {
    if (!failure.ok()) return;
    failure = status;
    if (!output.empty()) lower->TryWrite(output).IgnoreError();
    lower->ShutdownWrite();
    if (!is_open() && on_refused) on_refused(std::string(status.message()));
  }

  void Flush() {
    if (!failure.ok()) return;
    if (ending == Ending::kRequested && is_open()) {
      if (phase == Phase::kEncrypted) session->EndOutput(output);
      ending = Ending::kAnnounced;
    }
    if (is_flushing) return;
    if (!output.empty()) {
      const absl::StatusOr<size_t> written = lower->TryWrite(output);
      write_failure.Update(written.status());
      output.erase(0, written.value_or(output.size()));
    }
    if (!output.empty()) return FlushLater();
    if (ending != Ending::kAnnounced) return;
    ending = Ending::kDone;
    lower->ShutdownWrite();
  }

  void FlushLater() {
    is_flushing = true;
    lower->WaitWritable([self = shared_from_this()](absl::Status) {
      self->is_flushing = false;
      self->Flush();  // If the wait has failed, this write reports it.
      self->Deliver();
    });
  }

  // Runs the completions that are due. Each of them may destroy the stream.
  void Deliver() {
    if (wait_done != nullptr && is_writable()) {
      if (read_done != nullptr && is_readable()) DeliverLater();
      std::exchange(wait_done, nullptr)(write_status());
    } else if (read_done != nullptr && is_readable()) {
      std::exchange(read_done, nullptr)(TakePlaintext());
    }
  }

  void DeliverLater() {
    if (delivery != TimerId()) return;
    delivery = executor->After({}, [this] {
      delivery = {};
      Deliver();
    });
  }

  absl::StatusOr<size_t> TakePlaintext() {
    if (plaintext.empty() && !failure.ok()) return failure;
    if (plaintext.empty() && !input_end->ok()) return *input_end;
    const size_t size = plaintext.copy(destination.data(), destination.size());
    plaintext.erase(0, size);
    return size;
  }

  Executor* executor;
  const OnRefused on_refused;
  ServerRole server;
  std::unique_ptr<TlsSession> session;
  Phase phase = Phase::kFirstByte;
  bool peer_is_plaintext = false;
  bool is_abandoned = false;  // whether the TlsStream was destroyed
  bool is_counted = false;    // whether `server.lingering` includes this stream
  absl::Status failure;       // an error that ends both directions
  TimerId deadline, delivery;

  std::vector<char> input = std::vector<char>(kTlsInputMin);
  bool is_reading = false;
  size_t overhead = 0;                    // the bytes received since the last data
  std::string plaintext;                  // received data that no Read has taken
  std::optional<absl::Status> input_end;  // how the input has ended, after `plaintext`
  std::span<char> destination;
  ReadDone read_done;

  std::string output;  // encrypted bytes that the lower stream has not accepted
  bool is_flushing = false;
  Ending ending = Ending::kNo;
  absl::Status write_failure;  // After this error, the data that has arrived can still be read.
  WaitDone wait_done;

  // This is destroyed before the buffer that it fills. It is null after a failed move.
  std::unique_ptr<Stream> lower;
};

TlsStream::TlsStream(std::unique_ptr<Stream> lower, Executor* executor,
                     std::unique_ptr<TlsSession> session, OnRefused on_refused)
    : local_(lower->local()),
      remote_(lower->remote()),
      state_(std::make_shared<State>(std::move(lower), executor, std::move(on_refused))) {
  state_->session = std::move(session);
  state_->failure = state_->session->Receive({}, state_->plaintext, state_->output);
  state_->StartDeadline();
  state_->Flush();
  state_->ReadLower();
}

TlsStream::TlsStream(std::unique_ptr<Stream> lower, Executor* executor, ServerRole role,
                     OnRefused on_refused)
    : local_(lower->local()),
      remote_(lower->remote()),
      state_(std::make_shared<State>(std::move(lower), executor, std::move(on_refused))) {
  state_->server = std::move(role);
  if (!state_->server.plaintext_refusal.empty()) state_->StartDeadline();
  state_->ReadLower();
}

TlsStream::~TlsStream() {
  State& state = *state_;
  state.is_abandoned = true;
  state.CancelTimers();
  const ReadDone read = std::exchange(state.read_done, nullptr);
  const WaitDone wait = std::exchange(state.wait_done, nullptr);
  const bool is_encrypted = state.phase == State::Phase::kEncrypted && state.failure.ok();
  if (is_encrypted) ShutdownWrite();
  if (!is_encrypted || !state.is_flushing || !state.BeginLingering()) {
    state.lower.reset();
    return;
  }
  state.executor->After(kLingerMax, [weak = std::weak_ptr(state_)] {
    if (const std::shared_ptr<State> lingering = weak.lock()) lingering->lower.reset();
  });
}

void TlsStream::Read(std::span<char> buffer, ReadDone done) {
  State& state = *state_;
  if (state.is_passed_through() && state.plaintext.empty())
    return state.lower->Read(buffer, std::move(done));
  state.destination = buffer;
  state.read_done = std::move(done);
  if (state.is_readable()) return state.DeliverLater();
  state.ReadLower();
}

absl::StatusOr<size_t> TlsStream::TryWrite(std::string_view bytes) {
  State& state = *state_;
  if (state.is_passed_through()) return state.lower->TryWrite(bytes);
  if (state.ending != State::Ending::kNo) return absl::UnavailableError("Broken pipe");
  bytes = bytes.substr(0, kEncryptedAtOnce.Cap(bytes.size()));
  size_t taken = 0;
  while (taken < bytes.size() && state.write_status().ok() && state.is_writable()) {
    const std::string_view record = bytes.substr(taken, kTlsRecordBytesMax);
    state.write_failure = state.session->Send(record, state.output);
    state.Flush();
    if (state.write_failure.ok()) taken += record.size();
  }
  if (taken == 0 && !state.write_status().ok()) return state.write_status();
  return taken;
}

void TlsStream::WaitWritable(WaitDone done) {
  if (state_->is_passed_through()) return state_->lower->WaitWritable(std::move(done));
  state_->wait_done = std::move(done);
  if (state_->is_writable()) state_->DeliverLater();
}

void TlsStream::ShutdownWrite() {
  if (state_->ending != State::Ending::kNo) return;
  state_->ending = State::Ending::kRequested;
  state_->Flush();
}

void TlsStream::Reset() {
  state_->failure.Update(absl::UnavailableError("Connection reset"));
  state_->plaintext.clear();
  if (state_->lower != nullptr) state_->lower->Reset();
  state_->DeliverLater();
}

void TlsStream::LimitUnsent(size_t bytes) {
  if (state_->failure.ok()) state_->lower->LimitUnsent(bytes);
}

size_t TlsStream::unread_bytes() const {
  return state_->plaintext.size() + (state_->failure.ok() ? state_->lower->unread_bytes() : 0);
}

size_t TlsStream::unacknowledged_bytes() const {
  if (!state_->failure.ok()) return 0;
  const size_t end = state_->ending == State::Ending::kAnnounced ? 1 : 0;
  return state_->lower->unacknowledged_bytes() + state_->output.size() + end;
}

bool TlsStream::broken() const { return !state_->failure.ok() || state_->lower->broken(); }

bool TlsStream::MoveLayerTo(Streams& streams, Executor& executor) {
  State& state = *state_;
  state.CancelTimers();
  state.executor = &executor;
  if (state.is_reading || state.is_flushing)
    state.failure.Update(absl::UnavailableError("the TLS connection was moved while it was busy"));
  state.lower = state.failure.ok() ? streams.Adopt(std::move(state.lower)) : nullptr;
  return true;
}

bool TlsStream::peer_is_plaintext() const { return state_->peer_is_plaintext; }

std::vector<std::string> TlsStream::PeerUris() const {
  const TlsSession* const session = state_->session.get();
  return session != nullptr && session->established() ? session->PeerUris()
                                                      : std::vector<std::string>();
}

}  // namespace paxosstore::net
