#include "sim/store/clients/caller.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/purposes.h"

namespace paxosstore::sim::resp {
namespace {

// A patient client waits longer than a node works on a request by default.
constexpr Duration kPatientTimeout = Seconds(4);
constexpr uint64_t kCutsMax = 8;

}  // namespace

NodeId SettledFrom(const ClusterFacts& cluster, NodeId node) {
  const std::vector<NodeId>& nodes = cluster.Nodes();
  for (size_t i = 0; i < nodes.size(); ++i) {
    const NodeId next = nodes[(node.value() - 1 + i) % nodes.size()];
    if (cluster.IsSettledMember(next)) return next;
  }
  return node;
}

Caller::Caller(SharedState* shared, uint32_t number, std::function<void()> on_end)
    : shared_(shared),
      number_(number),
      on_end_(std::move(on_end)),
      draws_(shared->context.decisions, shared->context.spec, shared->context.actors.at(number - 1),
             static_cast<uint32_t>(shared->cluster().Nodes().size())) {}

Caller::~Caller() {
  for (const TimerId timer : timers_) shared_->context.loop->Cancel(timer);
}

void Caller::Begin(uint64_t operation) {
  operation_ = operation;
  details_ = manners_ = 0;
}

void Caller::End() {
  for (const TimerId timer : std::exchange(timers_, {})) shared_->context.loop->Cancel(timer);
  own_.clear();
  on_end_();
}

Greeting Caller::DrawGreeting() {
  RandomStream random = draws_.At(purposes::kClientManner, operation_, manners_++);
  return random.Chance(shared_->spec().resp.resp2) ? Greeting::kResp2 : Greeting::kResp3;
}

Connection& Caller::Usual(NodeId node) {
  std::unique_ptr<Connection>& usual = usual_[node];
  if (usual == nullptr || usual->closed()) {
    usual = std::make_unique<Connection>(shared_, number_, node, DrawGreeting());
  }
  return *usual;
}

Connection& Caller::Own(NodeId node, Greeting greeting) {
  return *own_.emplace_back(std::make_unique<Connection>(shared_, number_, node, greeting));
}

void Caller::Ask(NodeId node, Queries queries, AnswersFn done) {
  Connection& connection = Usual(node);
  connection.Exchange(std::move(queries), AnyManner(), std::move(done));
}

void Caller::After(Duration delay, Work work) {
  timers_.push_back(shared_->context.loop->After(delay, std::move(work)));
}

Manner Caller::GoodManner() {
  const WorkloadSpec& spec = shared_->spec();
  RandomStream random = draws_.At(purposes::kClientManner, operation_, manners_++);
  Manner manner;
  manner.timeout = spec.attempt_timeout;
  if (spec.patient || shared_->answers_expected) {
    manner.timeout = std::max(manner.timeout, kPatientTimeout);
  }
  manner.is_inline = random.Chance(spec.resp.inline_commands);
  if (!random.Chance(spec.resp.split_bytes)) return manner;
  for (uint64_t i = 1 + random.Below(kCutsMax); i > 0; --i) {
    manner.cuts.push_back(random.Below(Manner::kWhole));
  }
  manner.gap = random.Between({}, Milliseconds(2));
  return manner;
}

Manner Caller::AnyManner() {
  Manner manner = GoodManner();
  if (shared_->answers_expected) return manner;
  const RespUse& use = shared_->spec().resp;
  RandomStream random = draws_.At(purposes::kClientManner, operation_, manners_++);
  if (random.Chance(use.late_reads)) manner.read_after = random.Between({}, Milliseconds(400));
  if (!random.Chance(use.hangups)) return manner;
  constexpr Hangup kHangups[] = {Hangup::kClose, Hangup::kHalfClose, Hangup::kReset};
  manner.hangup = kHangups[random.Below(std::size(kHangups))];
  if (random.Below(2) == 1) manner.hangup_at = random.Below(Manner::kWhole);
  const Duration gap_max = Microseconds(int64_t{100} << random.Below(9));
  manner.gap = random.Between({}, gap_max);
  return manner;
}

RandomStream Caller::Details() {
  return draws_.At(purposes::kOperationDetails, operation_, details_++);
}

NodeId Caller::DrawNode() {
  const std::vector<NodeId>& nodes = shared_->cluster().Nodes();
  const NodeId node = nodes[Details().Below(nodes.size())];
  return shared_->answers_expected ? SettledFrom(shared_->cluster(), node) : node;
}

std::string Caller::Unique() const { return absl::StrCat(number_, ".", operation_); }

}  // namespace paxosstore::sim::resp
