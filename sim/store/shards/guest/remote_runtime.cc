#include "sim/store/shards/guest/remote_runtime.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "sim/store/shards/guest/terms.h"
#include "sim/store/shards/wire_size.h"

namespace paxosstore::sim {
namespace {

using guest::Question;

Question About(Question::About about, std::string_view name) {
  Question question;
  question.set_about(about);
  question.set_name(std::string(name));
  return question;
}

class RemoteFile final : public File {
 public:
  RemoteFile(SimulatorLink* link, uint64_t number) : link_(link), number_(number) {}

  ~RemoteFile() override {
    for (const uint64_t work : completions_) link_->Drop(work);
    link_->Add()->set_close(number_);
  }

  absl::Status WriteAt(uint64_t offset, std::string_view bytes) override {
    if (link_->free_bytes() == 0) {
      Question question = MakeQuestion(Question::WRITE);
      question.set_offset(offset);
      question.set_data(std::string(bytes));
      return FromMessage(link_->Ask(std::move(question)).status());
    }
    guest::Write* const write = link_->Add()->mutable_write();
    write->set_file(number_);
    write->set_offset(offset);
    write->set_data(bytes.data(), bytes.size());
    return absl::OkStatus();
  }

  absl::Status ReadAt(uint64_t offset, uint64_t length, std::string* out) const override {
    Question question = MakeQuestion(Question::READ);
    question.set_offset(offset);
    question.set_number(length);
    guest::Answer answer = link_->Ask(std::move(question));
    *out = std::move(*answer.mutable_data());
    return FromMessage(answer.status());
  }

  bool TryReadAt(uint64_t offset, uint64_t length, std::string* out) override {
    if (!link_->reads_async()) return File::TryReadAt(offset, length, out);
    Question question = MakeQuestion(Question::TRY_READ);
    question.set_offset(offset);
    question.set_number(length);
    guest::Answer answer = link_->Ask(std::move(question));
    *out = std::move(*answer.mutable_data());
    return answer.number() == 1;
  }

  void ReadAsync(uint64_t offset, uint64_t length, ReadDone done) override {
    const uint64_t work =
        Keep([this, offset, length, done = std::move(done)](absl::Status status) mutable {
          std::string bytes = link_->read_data();
          if (!link_->reads_async()) status = ReadAt(offset, length, &bytes);
          if (!status.ok()) return std::move(done)(status);
          std::move(done)(std::move(bytes));
        });
    if (!link_->reads_async()) return link_->Add()->set_post(work);
    guest::Read* const read = link_->Add()->mutable_read();
    read->set_file(number_);
    read->set_offset(offset);
    read->set_length(length);
    read->set_work(work);
  }

  absl::StatusOr<uint64_t> Size() const override {
    const guest::Answer answer = link_->Ask(MakeQuestion(Question::SIZE));
    RETURN_IF_ERROR(FromMessage(answer.status()));
    return answer.number();
  }

  absl::Status Truncate(uint64_t size) override {
    Question question = MakeQuestion(Question::TRUNCATE);
    question.set_number(size);
    return FromMessage(link_->Ask(std::move(question)).status());
  }

  void Sync(Done done) override {
    guest::FileWork* const sync = link_->Add()->mutable_sync();
    sync->set_file(number_);
    sync->set_work(Keep(std::move(done)));
  }

 private:
  // Registers a completion that is dropped when the file is closed, and returns its number.
  uint64_t Keep(Done done) {
    std::erase_if(completions_, [this](uint64_t work) { return !link_->Keeps(work); });
    return completions_.emplace_back(link_->Keep(std::move(done)));
  }

  Question MakeQuestion(Question::About about) const {
    Question question;
    question.set_about(about);
    question.set_file(number_);
    return question;
  }

  SimulatorLink* const link_;
  const uint64_t number_;
  std::vector<uint64_t> completions_;
};

}  // namespace

void RemoteExecutor::Post(Work work) {
  link_->Add()->set_post(
      link_->Keep([work = std::move(work)](const absl::Status&) mutable { std::move(work)(); }));
}

TimerId RemoteExecutor::After(Duration delay, Work work) {
  const uint64_t number =
      link_->Keep([work = std::move(work)](const absl::Status&) mutable { std::move(work)(); });
  guest::Arm* const arm = link_->Add()->mutable_arm();
  arm->set_work(number);
  arm->set_delay_ns(delay.ns);
  return TimerId(number);
}

void RemoteExecutor::Cancel(TimerId timer) {
  if (link_->Drop(timer.value())) link_->Add()->set_cancel(timer.value());
}

absl::StatusOr<std::unique_ptr<File>> RemoteDisk::Open(std::string_view name, OpenMode mode) {
  Question question = About(Question::OPEN, name);
  question.set_number(static_cast<uint64_t>(mode));
  const guest::Answer answer = link_->Ask(std::move(question));
  RETURN_IF_ERROR(FromMessage(answer.status()));
  return std::make_unique<RemoteFile>(link_, answer.number());
}

absl::Status RemoteDisk::Rename(std::string_view from, std::string_view to) {
  Question question = About(Question::RENAME, from);
  question.set_to(std::string(to));
  return FromMessage(link_->Ask(std::move(question)).status());
}

absl::Status RemoteDisk::Remove(std::string_view name) {
  return FromMessage(link_->Ask(About(Question::REMOVE, name)).status());
}

absl::StatusOr<std::vector<std::string>> RemoteDisk::List() const {
  const guest::Answer answer = link_->Ask(Question::LIST);
  RETURN_IF_ERROR(FromMessage(answer.status()));
  return std::vector<std::string>(answer.names().begin(), answer.names().end());
}

void RemoteDisk::SyncDirectory(Done done) {
  link_->Add()->set_sync_directory(link_->Keep(std::move(done)));
}

void RemoteNetwork::Send(NodeId to, Frame frame) {
  const auto& message = static_cast<const Message&>(*frame);
  SpendOnMessage(message);  // The share of repair must see the same costs as without guests.
  if (!IsInProtocol(message, link_->wire_version())) return;
  guest::Send* const send = link_->Add()->mutable_send();
  send->set_to(to.value());
  bytes_.EncodeIn(link_->wire_version(), message, send->mutable_frames());
}

uint64_t RemoteNetwork::Underway(NodeId to) const {
  return link_->Ask(Question::UNDERWAY, to.value()).number();
}

void RemoteNetwork::SetHandler(Handler handler) {
  handler_ = std::move(handler);
  link_->Add()->set_listen(true);
}

void RemoteNetwork::SetBreakHandler(BreakHandler handler) {
  on_break_ = std::move(handler);
  link_->Add()->set_listen_for_breaks(true);
}

void RemoteNetwork::Deliver(NodeId from, std::string_view frames) {
  absl::StatusOr<std::shared_ptr<const Message>> message = bytes_.Decode(frames);
  CHECK_MSG(message.ok(), "cannot decode a message from node " + ToString(from) + ": " +
                              std::string(message.status().message()));
  handler_(from, *std::move(message));
}

uint64_t RemoteRandom::Next(Draw purpose) {
  return link_->Ask(Question::RANDOM, static_cast<uint64_t>(purpose)).number();
}

}  // namespace paxosstore::sim
