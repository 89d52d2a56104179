#include <paxsim/detail/guard.h>
#include <paxsim/node.h>

#include "absl/strings/ascii.h"
#include "core/base/status_macros.h"

namespace paxsim {
namespace {

constexpr ShardNumber kEnvelopeShard(1);

}  // namespace

std::string Envelope::family() const {
  const std::string whole = text();
  const std::string word = whole.substr(0, whole.find_first_of(" {(:"));
  return !word.empty() && absl::ascii_isalpha(static_cast<unsigned char>(word[0]))
             ? word
             : NameOfType(body.type());
}

// The state of a Node that lasts as long as its process.
struct Node::Mailbox {
  std::map<std::type_index, std::shared_ptr<Handler>> handlers;  // never iterated
  Mutex writes;
  std::string state;
};

Node::~Node() = default;

void Node::StartProcess() {
  Process::StartProcess();
  mailbox_ = &Make<Mailbox>();
  endpoint_ = simulation_->network().Attach(node_, kEnvelopeShard, actor_);
  endpoint_->SetHandler([this](NodeId from, Frame frame) {
    Receive(from, std::static_pointer_cast<const Envelope>(frame));
  });
}

void Node::StopProcess() {
  Process::StopProcess();
  endpoint_.reset();
  mailbox_ = nullptr;
}

void Node::SetHandler(std::type_index type, Handler handler) {
  mailbox_->handlers[type] = std::make_shared<Handler>(std::move(handler));
}

void Node::Transmit(NodeId to, Letter letter) {
  if (Current() != this)
    Die("misuse", "a message of " + name() + " was sent by code that does not run on " + name());
  if (to == NodeId())
    Die("misuse", name() + " sends " + letter->text() + " to node 0; ids begin at 1");
  if (to != node_) return endpoint_->Send(to, std::move(letter));
  executor().Post([this, letter] { Receive(node_, letter); });
}

void Node::Receive(NodeId from, Letter letter) {
  if (letter->reply_to != nullptr) {
    letter->reply_to->reply = letter->body;
    return;
  }
  const auto found = mailbox_->handlers.find(letter->body.type());
  if (found == mailbox_->handlers.end()) {
    if (!serves()) return;  // The process may still be recovering.
    Die("misuse", name() + " has no handler for messages of the type " +
                      NameOfType(letter->body.type()) + "; register one with On or Serve");
  }
  if (letter->is_call && letter->arrived.has_value())
    return;  // The network has duplicated the request.
  letter->arrived = simulation_->moment();
  RunOnFiber([handler = found->second, from, letter] { (*handler)(from, letter); });
}

void Node::Reply(NodeId to, const Letter& request, std::shared_ptr<Envelope> reply) {
  if (!request->is_call) return;
  request->replied = simulation_->moment();
  reply->reply_to = request;
  Transmit(to, std::move(reply));
}

std::any Node::Exchange(NodeId to, std::shared_ptr<Envelope> request, Duration timeout,
                        const std::type_info& result) {
  const Moment sent = simulation_->moment();
  request->is_call = true;
  Transmit(to, request);
  const bool answered = WaitUntil([&request] { return request->reply.has_value(); }, timeout);
  OnCallEnded(to, sent, *request);
  if (answered && request->reply.type() != result) {
    Die("misuse", "the reply to " + request->text() + " has the type " +
                      NameOfType(request->reply.type()) + ", but Call expects " +
                      NameOfType(result));
  }
  return request->reply;
}

std::optional<std::string> Node::ReadFile(std::string_view name) {
  const absl::StatusOr<std::unique_ptr<File>> file = disk().Open(name, OpenMode::kExisting);
  if (absl::IsNotFound(file.status())) return std::nullopt;
  std::string contents;
  const absl::Status read =
      file.ok() ? (*file)->ReadAt(0, (*file)->Size().value_or(0), &contents) : file.status();
  if (!read.ok()) Exit(std::string(read.message()));
  return contents;
}

absl::Status Node::Sync(File& file) {
  return Await<absl::Status>([&file](auto done) { file.Sync(done); });
}

absl::Status Node::SyncDirectory() {
  return Await<absl::Status>([this](auto done) { disk().SyncDirectory(done); });
}

void Node::WriteFile(std::string_view name, std::string_view contents) {
  // The caller's strings may change while this fiber is blocked.
  const std::string target(name), temporary = target + ".tmp", bytes(contents);
  mailbox_->writes.Acquire();
  const absl::Status written = [&]() -> absl::Status {
    disk().Remove(temporary).IgnoreError();
    ASSIGN_OR_RETURN(const std::unique_ptr<File> file, disk().Open(temporary, OpenMode::kCreate));
    RETURN_IF_ERROR(file->WriteAt(0, bytes));
    RETURN_IF_ERROR(Sync(*file));
    RETURN_IF_ERROR(disk().Rename(temporary, target));
    return SyncDirectory();
  }();
  if (!written.ok()) Exit(std::string(written.message()));
  mailbox_->writes.Release();
}

void Node::SetState(std::string text) {
  if (mailbox_ == nullptr || !tracing() || mailbox_->state == text) return;
  mailbox_->state = text;
  if (simulation_->tracing()) simulation_->Trace(name() + " is now: " + text);
  if (trace_ != nullptr && node_.value() <= trace_->nodes)
    trace_->notes.push_back({simulation_->moment(),
                             node_,
                             /*is_state=*/true,
                             std::move(text),
                             {},
                             trace_->decisions.size()});
}

}  // namespace paxsim
