#include "sim/store/real/calibrate/link_trial.h"

#include <paxsim/sim_network.h>

#include <functional>
#include <map>
#include <memory>

#include "sim/store/library.h"

namespace paxosstore::sim::calibrate {
namespace {

using Kind = LinkFault::Kind;

constexpr NodeId kFaulty(1), kOther(2);
constexpr uint64_t kHeaderBytes = 120;  // message, frame and packet headers

struct Numbered : Payload {
  explicit Numbered(size_t n) : number(n) {}
  size_t number;
};

class SimulatedTrial {
 public:
  SimulatedTrial(const LinkFault& fault, uint64_t seed) : fault_(fault), decisions_(seed, &hash_) {
    model_.set_frame_size([](const Frame&) { return kMessageBytes + kHeaderBytes; });
    for (const NodeId node : {kFaulty, kOther})
      actors_[node] = queue_.AddActor("n" + ToString(node));
  }

  Exchange Run(Duration shift) {
    queue_.RunUntil(Instant{} + shift);
    for (const NodeId node : {kFaulty, kOther}) Boot(node);
    const sim::ActorId hand = queue_.AddActor("hand");
    const auto at = [&](Instant time, std::function<void()> work) {
      queue_.Schedule(time, hand, sim::EventKind::kTimer, std::move(work));
    };
    at(kFaultAt, [this] { Begin(); });
    at(kFaultAt + fault_.lasts, [this] { End(); });
    queue_.RunUntil(kFaultAt + fault_.lasts + kAftermath);
    return std::move(exchange_);
  }

 private:
  void Boot(NodeId node) {
    ends_[node] = model_.Attach(node, ShardId(0), actors_[node]);
    ends_[node]->SetHandler([this](NodeId from, const Frame& frame) {
      SentBy(from)[static_cast<const Numbered&>(*frame).number].arrived = queue_.now();
    });
    SendForEver(node);
  }

  void SendForEver(NodeId node) {
    queue_.Schedule(queue_.now() + kSendEvery, actors_[node], sim::EventKind::kTimer, [this, node] {
      std::vector<SentMessage>& sent = SentBy(node);
      sent.push_back({queue_.now(), std::nullopt});
      ends_[node]->Send(node == kFaulty ? kOther : kFaulty,
                        std::make_shared<Numbered>(sent.size() - 1));
      SendForEver(node);
    });
  }

  std::vector<SentMessage>& SentBy(NodeId node) { return exchange_[node == kFaulty ? 0 : 1]; }

  void SetCut(bool cut) {
    model_.SetBlocked(kFaulty, kOther, cut);
    if (fault_.kind != Kind::kCutOneWay) model_.SetBlocked(kOther, kFaulty, cut);
  }

  void Begin() {
    switch (fault_.kind) {
      case Kind::kCut:
      case Kind::kCutOneWay:
        return SetCut(true);
      case Kind::kReset:
        model_.ResetConnection(kFaulty, kOther);
        return model_.ResetConnection(kOther, kFaulty);
      case Kind::kSlow:
        return model_.SetBandwidth(kFaulty, kOther, kSlowBytesPerSecond);
      case Kind::kPause:
        model_.BeginSilence(kFaulty);
        return queue_.Pause(actors_[kFaulty]);
      case Kind::kPowerLoss:
        ends_[kFaulty].reset();
        return queue_.Kill(actors_[kFaulty]);
    }
  }

  void End() {
    switch (fault_.kind) {
      case Kind::kCut:
      case Kind::kCutOneWay:
        return SetCut(false);
      case Kind::kReset:
        return;
      case Kind::kSlow:
        return model_.SetBandwidth(kFaulty, kOther, 0);
      case Kind::kPause:
        if (fault_.lasts > sim::NetworkModel::kHeldMax) model_.EndSilence(kFaulty);
        return queue_.Resume(actors_[kFaulty]);
      case Kind::kPowerLoss:
        return Boot(kFaulty);
    }
  }

  const LinkFault fault_;
  sim::DeterminismHash hash_;
  sim::EventQueue queue_{&hash_};
  sim::Decisions decisions_;
  sim::NetworkModel model_{&queue_, &decisions_};
  std::map<NodeId, sim::ActorId> actors_;
  std::map<NodeId, std::unique_ptr<sim::SimNetwork>> ends_;
  Exchange exchange_;
};

std::string_view NameOf(Kind kind) {
  switch (kind) {
    case Kind::kCut:
      return "a cut";
    case Kind::kCutOneWay:
      return "a one-way partition";
    case Kind::kReset:
      return "a reset";
    case Kind::kSlow:
      return "a link that is too slow";
    case Kind::kPause:
      return "a pause";
    case Kind::kPowerLoss:
      break;
  }
  return "a power loss";
}

}  // namespace

std::string ToString(const LinkFault& fault) {
  std::string text(NameOf(fault.kind));
  if (fault.kind == Kind::kReset) return text;
  return text + " for " + std::to_string(fault.lasts.ns / 1'000'000) + " ms";
}

Exchange SimulateExchange(const LinkFault& fault, uint64_t seed) {
  // Vary the start time so that, for some seeds, messages are in flight when the fault begins.
  const Duration shift = Microseconds(static_cast<int64_t>(seed * 50 % 5000));
  return SimulatedTrial(fault, seed).Run(shift);
}

}  // namespace paxosstore::sim::calibrate
