// A Process with the conveniences that a small test needs: typed messages, remote procedure calls,
// whole files, and remarks for the trace.
#ifndef PAXSIM_NODE_H_
#define PAXSIM_NODE_H_

#include <paxsim/detail/guard.h>
#include <paxsim/process.h>
#include <paxsim/show.h>
#include <paxsim/sim_network.h>
#include <paxsim/trace.h>

#include <any>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <typeindex>
#include <utility>

#include "absl/status/status.h"

namespace paxsim {

// Carries a value of any copyable type as a datagram.
class Envelope final : public DescribedPayload {
 public:
  template <typename T>
  explicit Envelope(T value)
      : body(std::move(value)),
        show_([](const std::any& any) { return Show(std::any_cast<const T&>(any)); }) {}
  // Returns the first word of the text, such as "Vote" for "Vote{3}" or "Vote term 3".
  std::string family() const override;
  std::string text() const override { return (reply_to != nullptr ? "reply " : "") + show_(body); }

  std::any body;
  bool is_call = false;
  std::shared_ptr<const Envelope> reply_to;  // the request, if this is a reply
  // The progress of a call. Its reply is stored when it has reached the caller.
  mutable std::optional<Moment> arrived, replied;
  mutable std::any reply;

 private:
  std::string (*show_)(const std::any&);
};

class Node : public Process {
 public:
  // When the process of a node ends, none of its code runs any more (Ending::kAbandon).
  Node(Simulation* simulation, NodeId id, std::string name, std::function<void()> main)
      : Process(simulation, id, std::move(name), std::move(main), {}, Ending::kAbandon) {}
  ~Node() override;

  // --- Datagrams. They may be lost, and unless Options::ordered_links is set, also duplicated and
  // reordered. A message to the node itself is never lost. ---

  // Sends a copy of `message`, which should not point into the sender's memory.
  template <typename Message>
  void Send(NodeId to, Message message) {
    Transmit(to, std::make_shared<Envelope>(std::move(message)));
  }
  // Calls `handler(NodeId from, const Message&)` on a new fiber for each Message that arrives.
  template <typename Message, typename Function>
  void On(Function handler) {
    SetHandler(typeid(Message), [handler](NodeId from, const Letter& letter) mutable {
      if (letter->is_call)
        Die("misuse",
            "the handler of the call " + letter->text() + " cannot reply; use Serve instead of On");
      handler(from, std::any_cast<const Message&>(letter->body));
    });
  }

  // --- Calls. The request or the reply may be lost, but a request is served at most once. ---

  // Calls `handler(const Request&)` on a new fiber for each Request, and replies with its result.
  // If the handler returns a std::optional, its value is the reply, and nullopt means that there is
  // none.
  template <typename Request, typename Function>
  void Serve(Function handler) {
    SetHandler(typeid(Request), [this, handler](NodeId from, const Letter& request) mutable {
      std::optional reply = handler(std::any_cast<const Request&>(request->body));
      if (reply.has_value()) Reply(from, request, std::make_shared<Envelope>(*std::move(reply)));
    });
  }
  // Sends `request` and blocks until the reply arrives. Returns nullopt after `timeout`; the
  // request may then still be served later.
  template <typename Result, typename Request>
  std::optional<Result> Call(NodeId to, Request request, Duration timeout = Seconds(1)) {
    std::any reply =
        Exchange(to, std::make_shared<Envelope>(std::move(request)), timeout, typeid(Result));
    if (!reply.has_value()) return std::nullopt;
    return std::make_optional<Result>(std::any_cast<Result>(std::move(reply)));
  }

  // --- Files. disk() offers more. ---

  // Returns the contents of a file, or nullopt if it does not exist. After a read error the process
  // exits.
  std::optional<std::string> ReadFile(std::string_view name);
  // Replaces the contents of a file atomically, and blocks until they are durable. Concurrent calls
  // take effect in their order. After a disk error the process exits.
  void WriteFile(std::string_view name, std::string_view contents);
  // Blocks until the earlier writes to `file` are durable, or the sync has failed.
  [[nodiscard]] absl::Status Sync(File& file);
  // Blocks until the earlier creations, renames and removals of files are durable.
  [[nodiscard]] absl::Status SyncDirectory();

  // --- The trace. These functions do not change the run. ---

  // Returns true if a trace is being recorded. Code can skip building its texts otherwise.
  bool tracing() const { return trace_ != nullptr || simulation_->tracing(); }
  // Records what the node has just decided or done, such as "truncates its log". The story and the
  // page show it with the place of the call, or with `file` and `line` if they are given.
  void Log(std::string text, const char* file = __builtin_FILE(), int line = __builtin_LINE()) {
    simulation_->Decide(node_, {file, line, ""}, {}, std::move(text));
  }
  // Describes the node's state from now on, such as "leader, term 3". Repetitions are ignored.
  void SetState(std::string text);
  // Makes the node record into `trace`, which may be null.
  void set_trace(Trace* trace) { trace_ = trace; }

 protected:
  void StartProcess() override;
  void StopProcess() override;
  // Called when a call that began at `sent` has been answered or has timed out.
  virtual void OnCallEnded(NodeId /*to*/, Moment /*sent*/, const Envelope& /*request*/) {}

  Trace* trace_ = nullptr;

 private:
  using Letter = std::shared_ptr<const Envelope>;
  using Handler = std::function<void(NodeId from, const Letter&)>;
  struct Mailbox;
  void SetHandler(std::type_index type, Handler handler);
  void Transmit(NodeId to, Letter letter);
  void Receive(NodeId from, Letter letter);
  void Reply(NodeId to, const Letter& request, std::shared_ptr<Envelope> reply);
  std::any Exchange(NodeId to, std::shared_ptr<Envelope> request, Duration timeout,
                    const std::type_info& result);

  // Envelopes have their own endpoint, so that network() is free for the program.
  std::unique_ptr<SimNetwork> endpoint_;
  Mailbox* mailbox_ = nullptr;
};

}  // namespace paxsim

#endif  // PAXSIM_NODE_H_
