// The part of a Connection that writes replies to the socket.
#include <spdlog/logger.h>

#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "net/server/connection.h"

namespace paxosstore::net {

Work Connection::HoldOutput() {
  Work release = Hold();
  replies_.HoldPushes();
  return release;
}

// All replies from one iteration of the event loop are sent in one write.
void Connection::ScheduleFlush() {
  if (waiting_writable_) return CloseIfSlow();
  if (flush_scheduled_) return;
  flush_scheduled_ = true;
  core_->executor->Post([self = Ptr(this)] {
    self->flush_scheduled_ = false;
    if (!self->closed_) self->Flush();
  });
}

void Connection::Flush() {
  bool wrote = false;
  while (!waiting_writable_) {
    if (written_ == writing_.size()) {
      if (writing_.capacity() > core_->options.output_pause_bytes) std::string().swap(writing_);
      writing_.clear();
      written_ = 0;
      replies_.Write(out_);
      if (out_.empty()) break;
      if (std::exchange(wrote, true)) return ScheduleFlush();  // yield to other connections
      writing_.swap(out_);
    }
    const absl::StatusOr<size_t> n = stream_->TryWrite(std::string_view(writing_).substr(written_));
    if (!n.ok()) return Close();
    if (*n == 0) return WaitWritable();
    core_->counters.bytes_out += *n;
    written_ = MUTATE(kPartialWriteLosesRest, written_ + *n, writing_.size());
    DECISION_IF(*n < writing_.size(), kWholeNode,
                "writes only {} bytes to connection {}, and continues at {} of {}", *n, session_.id,
                written_, writing_.size());
  }
  const bool barrier_is_due = barrier_ != nullptr && replies_.size() == 0;
  if (barrier_is_due || ((held_back_ || !reading_) && !MustWait())) SchedulePump();
  CloseIfDone();
}

void Connection::WaitWritable() {
  CloseIfSlow();
  if (closed_) return;
  DECISION(kWholeNode, "waits for connection {} to read {} bytes (limit: {})", session_.id,
           output_bytes(), core_->options.output_bytes_max);
  waiting_writable_ = true;
  stream_->WaitWritable([self = Ptr(this)](absl::Status status) {
    self->waiting_writable_ = false;
    if (!status.ok()) return self->Close();
    self->Flush();
  });
  ReadAhead();
}

void Connection::CloseIfSlow() {
  if (closed_ || PLANTED_BUG(kOutputUnbounded) || output_bytes() <= core_->options.output_bytes_max)
    return;
  ++core_->counters.connections_closed_slow;
  core_->log->warn("client {}: closed, it does not read its replies ({} bytes are pending)",
                   session_.address, output_bytes());
  Close();
}

}  // namespace paxosstore::net
