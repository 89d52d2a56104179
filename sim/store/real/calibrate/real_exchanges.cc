// The real side of link_trial.h: the transport of the nodes, each end on a thread in a network
// namespace of its own.
#include <sched.h>
#include <spdlog/logger.h>
#include <spdlog/sinks/null_sink.h>

#include <memory>
#include <mutex>
#include <thread>

#include "core/base/check.h"
#include "core/base/status_macros.h"
#include "core/messages/message.h"
#include "net/asio/asio_executor.h"
#include "net/asio/system_random.h"
#include "net/system/real_system.h"
#include "net/transport/tcp_network.h"
#include "sim/store/real/calibrate/link_trial.h"
#include "sim/store/real/links.h"
#include "sim/store/real/machines.h"
#include "sim/store/real/stopwatch.h"

namespace paxosstore::sim::calibrate {
namespace {

using Kind = LinkFault::Kind;
using real::Links;
using real::Stopwatch;

constexpr uint16_t kPort = 7000;

// An Exchange that the threads of both ends update.
class SharedExchange {
 public:
  size_t Send(uint32_t end, Instant now) {
    const std::lock_guard lock(mutex_);
    exchange_[end].push_back({now, std::nullopt});
    return exchange_[end].size() - 1;
  }
  void Arrive(uint32_t sender, size_t number, Instant now) {
    const std::lock_guard lock(mutex_);
    SentMessage& message = exchange_[sender].at(number);
    CHECK_MSG(!message.arrived.has_value(), "TCP has delivered a message twice");
    message.arrived = now;
  }
  Exchange Take() { return std::move(exchange_); }

 private:
  std::mutex mutex_;
  Exchange exchange_;
};

struct NetworkEndpoint {
  int network;  // the namespace
  net::PeerAddress address;
};

// One node of a trial. Faults that affect a process are injected into end 0.
class RealEnd {
 public:
  RealEnd(uint32_t end, std::array<NetworkEndpoint, 2> places, const LinkFault& fault,
          const Stopwatch* clock, SharedExchange* exchange)
      : end_(end),
        places_(std::move(places)),
        fault_(fault),
        clock_(*clock),
        exchange_(*exchange),
        thread_([this] { Run(); }) {}
  ~RealEnd() { thread_.join(); }

 private:
  void Run() {
    CHECK(::setns(places_[end_].network, CLONE_NEWNET) == 0);
    Boot();
    if (end_ == 0 && fault_.kind == Kind::kPause) {
      At(kFaultAt,
         [this] { std::this_thread::sleep_for(std::chrono::nanoseconds(fault_.lasts.ns)); });
    }
    if (end_ == 0 && fault_.kind == Kind::kPowerLoss) {
      At(kFaultAt, [this] { network_.reset(); });
      // Restart after the links have been restored.
      At(kFaultAt + fault_.lasts + Milliseconds(50), [this] { Boot(); });
    }
    At(kFaultAt + fault_.lasts + kAftermath, [this] { loop_.Stop(); });
    SendForEver();
    loop_.Run();
    network_.reset();
  }

  void At(Instant time, Work work) { loop_.After(time - clock_.now(), std::move(work)); }

  void Boot() {
    network_ = std::make_unique<net::TcpNetwork>(&net::RealSystem(), &loop_, &random_, log_,
                                                 net::TcpNetworkOptions());
    const net::PeerAddress& me = places_[end_].address;
    const absl::Status listens = network_->Listen(me.host, me.port);
    CHECK_MSG(listens.ok(), std::string(listens.message()));
    network_->SetHandler([this](NodeId, const Frame& frame) {
      const auto& query = std::get<ReadQuery>(static_cast<const Message&>(*frame).body);
      exchange_.Arrive(1 - end_, query.round, clock_.now());
    });
    incarnation_ = incarnation_.Next();
    net::Identity identity{1, me.node, ShardId(0), incarnation_};
    identity.secret.keys = {"the two ends are not on loopback"};
    network_->Start(identity, {places_[1 - end_].address});
  }

  void SendForEver() {
    // The kernel survives this power loss, so stop sending early enough for its buffers to drain.
    const bool loses_power = end_ == 0 && fault_.kind == Kind::kPowerLoss;
    const Duration before = kFaultAt - clock_.now();
    const bool silent = loses_power && before > Duration{} && before < Milliseconds(100);
    if (network_ != nullptr && !silent) {
      const size_t number = exchange_.Send(end_, clock_.now());
      network_->Send(places_[1 - end_].address.node,
                     std::make_shared<Message>(
                         ReadQuery{std::string(kMessageBytes, 'x'), number, EntryId(1)}));
    }
    loop_.After(kSendEvery, [this] { SendForEver(); });
  }

  const uint32_t end_;
  const std::array<NetworkEndpoint, 2> places_;
  const LinkFault fault_;
  const Stopwatch& clock_;
  SharedExchange& exchange_;
  const std::shared_ptr<spdlog::logger> log_ =
      std::make_shared<spdlog::logger>("links", std::make_shared<spdlog::sinks::null_sink_st>());
  net::AsioExecutor loop_;
  net::SystemRandom random_;
  Incarnation incarnation_;
  std::unique_ptr<net::TcpNetwork> network_;
  std::thread thread_;  // last: it uses all of the above
};

// Begins or ends the part of the fault that affects links. `node` is the faulty node, and `node` +
// 1 is its peer.
void Inject(Links& links, const LinkFault& fault, uint32_t node, bool begins) {
  const uint32_t other = 1u << node;  // node + 1, as a bit
  switch (fault.kind) {
    case Kind::kCutOneWay:
      if (begins) return links.BlockOneWay(1u << (node - 1));
      return links.SetCut(NodeId(node), other, false);
    case Kind::kCut:
    case Kind::kPowerLoss:  // the kernel must not be able to close the connection
      return links.SetCut(NodeId(node), other, begins);
    case Kind::kReset:
      return begins ? links.ResetConnections(NodeId(node)) : void();
    case Kind::kSlow:
      return links.SetBandwidth(NodeId(node), begins ? kSlowBytesPerSecond : 0);
    case Kind::kPause:
      return;
  }
}

}  // namespace

absl::StatusOr<std::vector<Exchange>> RealExchanges(const std::vector<LinkFault>& faults) {
  const auto pairs = static_cast<uint32_t>(faults.size());
  CHECK_LE(pairs, 16u);  // Links takes 32-bit masks of nodes
  ASSIGN_OR_RETURN(const real::Machines machines, real::MakeMachines(2 * pairs));
  const sim::LinkOptions options;
  Links links(machines.interfaces, real::LinkTable(1, 2 * pairs, options, options));
  const Stopwatch clock;
  std::vector<SharedExchange> exchanges(pairs);
  std::multimap<Instant, std::function<void()>> injections;
  {
    std::vector<std::unique_ptr<RealEnd>> ends;
    for (uint32_t pair = 0; pair < pairs; ++pair) {
      const auto place = [&](uint32_t machine) {
        return NetworkEndpoint{machines.networks[machine],
                               {NodeId(machine + 1), machines.hosts[machine], kPort}};
      };
      const std::array<NetworkEndpoint, 2> places = {place(2 * pair), place(2 * pair + 1)};
      const LinkFault& fault = faults[pair];
      for (const uint32_t end : {0u, 1u}) {
        ends.push_back(std::make_unique<RealEnd>(end, places, fault, &clock, &exchanges[pair]));
      }
      for (const bool begins : {true, false}) {
        injections.emplace(
            begins ? kFaultAt : kFaultAt + fault.lasts,
            [&links, &fault, pair, begins] { Inject(links, fault, 2 * pair + 1, begins); });
      }
    }
    for (const auto& [at, inject] : injections) {
      std::this_thread::sleep_for(std::chrono::nanoseconds((at - clock.now()).ns));
      inject();
    }
  }
  std::vector<Exchange> taken;
  for (SharedExchange& exchange : exchanges) taken.push_back(exchange.Take());
  return taken;
}

}  // namespace paxosstore::sim::calibrate
