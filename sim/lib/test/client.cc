#include <paxsim/client.h>
#include <paxsim/runtime/hash.h>

#include <utility>

namespace paxsim {
namespace {

constexpr Purpose kOperation = Purpose("operation").DefiningOperations();

}  // namespace

Client::Client(Simulation* simulation, NodeId id, uint32_t index, ClientTotals* totals)
    : Node(simulation, id, "c" + std::to_string(index), [] {}), index_(index), totals_(totals) {}

void Client::Perform(uint64_t number, absl::FunctionRef<void(Client&)> operation) {
  number_ = number;
  choices_ =
      simulation_->decisions().At(kOperation, {index_, static_cast<int64_t>(number)}, actor_);
  totals_->operations.push_back({index_, number, simulation_->now()});
  busy_ = true;
  operation(*this);
  busy_ = false;
}

void Client::Visit(Node& node, absl::FunctionRef<void()> work) {
  // A request may have had an effect as soon as one of its attempts has reached a node.
  refused_ = !node.serves() && !attempted_;
  if (!node.serves()) return;
  attempted_ = true;
  TracedOperation::Attempt attempt;
  attempt.sent = simulation_->moment();
  attempt.node = node.id();
  node.Spawn([&] {
    attempt.arrived = simulation_->moment();
    work();
    attempt.replied = simulation_->moment();
  });
  WaitUntil([&, life = node.starts()] {
    return attempt.replied || !node.running() || node.starts() != life;
  });
  attempt.answered = attempt.replied;
  if (traced() != nullptr) traced()->attempts.push_back(attempt);
}

void Client::OnCallEnded(NodeId to, Moment sent, const Envelope& request) {
  attempted_ = true;
  if (traced() == nullptr) return;
  const auto answered =
      request.reply.has_value() ? std::optional(simulation_->moment()) : std::nullopt;
  traced()->attempts.push_back({sent, to, request.arrived, request.replied, answered, ""});
}

void Client::BeginRequest(std::string command) {
  ++totals_->begun;
  refused_ = attempted_ = false;
  request_ = totals_->requests.size();
  totals_->requests.push_back({simulation_->now()});
  if (simulation_->tracing()) simulation_->Trace(name() + " begins " + command);
  if (trace_ == nullptr) return;
  traced_ = trace_->operations.size();
  TracedOperation& operation = trace_->operations.emplace_back();
  operation.client = index_;
  operation.name = name() + "#" + std::to_string(number_);
  operation.sequence = number_;
  operation.command = std::move(command);
  operation.started = simulation_->moment();
}

void Client::EndRequest(std::optional<std::string> reply) {
  using End = TracedOperation::End;
  refused_ = refused_ && !reply.has_value();
  const End end = reply.has_value() ? End::kOk : refused_ ? End::kNotDone : End::kUnknown;
  RequestTime& time = totals_->requests[request_];
  time = {time.began, simulation_->now(), reply.has_value()};
  totals_->not_done += refused_ ? 1 : 0;
  if (reply.has_value()) {
    ++totals_->answered;
    totals_->newest_answered = std::max(totals_->newest_answered, std::optional(time.began));
    // Code that is not deterministic may differ only in its answers.
    simulation_->hash().MixNote(actor_, HashOfName(*reply));
  }
  if (simulation_->tracing())
    simulation_->Trace(name() + (reply      ? " gets " + *reply
                                 : refused_ ? " is refused (not done)"
                                            : " gets no answer"));
  if (traced() == nullptr) return;
  traced()->ended = simulation_->moment();
  traced()->end = end;
  traced()->reply = reply.value_or("");
  traced_.reset();
}

}  // namespace paxsim
