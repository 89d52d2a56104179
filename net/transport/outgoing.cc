#include "net/transport/outgoing.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/runtime/runtime.h"
#include "net/tls/node_tls.h"

namespace paxosstore::net {

Outgoing::Outgoing(Context context, const Identity& me, PeerAddress peer, OutgoingOptions options)
    : context_(context),
      me_(me),
      node_(peer.node),
      places_(std::move(peer.host), peer.port),
      options_(options),
      wait_(options.redial_min) {}

void Outgoing::Stop() {
  context_.loop->Cancel(timer_);
  if (up()) context_.peers_up->fetch_sub(1, std::memory_order_relaxed);
  state_ = State::kStopped;
  lookup_.reset();
  dialling_.reset();
  if (link_ != nullptr) std::exchange(link_, nullptr)->Close();
}

void Outgoing::CountIn(std::atomic<uint32_t>* peers_up) {
  if (up()) {
    peers_up->fetch_add(1, std::memory_order_relaxed);
    context_.peers_up->fetch_sub(1, std::memory_order_relaxed);
  }
  context_.peers_up = peers_up;
}

void Outgoing::Dial() {
  state_ = State::kDialling;
  DECISION_IF(wait_ < options_.redial_max, kWholeNode, "dials node {} for shard {}", node_,
              me_.shard);
  timer_ = context_.loop->After(options_.attempt_timeout,
                                [this] { GiveUp("timed out waiting for an answer"); });
  if (IsNumericAddress(places_.now().host)) {
    addresses_ = {Endpoint{places_.now().host, port()}};
  } else {
    LookUp();
  }
  if (!addresses_.empty()) Connect(addresses_);
}

void Outgoing::LookUp() {
  if (lookup_ != nullptr) return;
  auto done = [this, peer_port = port()](const absl::StatusOr<std::vector<std::string>>& found) {
    lookup_.reset();
    const bool waited_for = addresses_.empty();
    if (found.ok()) {
      std::vector<Endpoint> endpoints;
      for (const std::string& address : *found) endpoints.push_back({address, peer_port});
      if (!std::ranges::is_permutation(endpoints, addresses_)) addresses_ = std::move(endpoints);
    }
    if (!waited_for) return;
    if (!found.ok()) {
      return GiveUp("cannot resolve " + places_.now().host + ": " +
                    std::string(found.status().message()));
    }
    if (state_ == State::kDialling) return Connect(addresses_);
    DialSoon();
  };
  lookup_ = context_.loop->streams().LookUp(places_.now().host, std::move(done));
}

void Outgoing::Connect(std::vector<Endpoint> untried) {
  const Endpoint first = std::move(untried.front());
  untried.erase(untried.begin());
  dialling_ = context_.loop->streams().Connect(
      first, [this, rest = std::move(untried)](absl::StatusOr<std::unique_ptr<Stream>> stream) {
        if (stream.ok()) return Greet(*std::move(stream));
        if (rest.empty()) return GiveUp(std::string(stream.status().message()));
        Connect(rest);
      });
}

void Outgoing::Greet(std::unique_ptr<Stream> stream) {
  state_ = State::kGreeting;
  dialling_.reset();
  if (me_.tls == nullptr || std::exchange(falls_back_, false)) {
    link_ = std::make_shared<Link>(std::move(stream), context_.loop, context_.stats, this);
  } else {
    link_ = std::make_shared<Link>(me_.tls->DialPeer(std::move(stream), context_.loop),
                                   context_.loop, context_.stats, this);
  }
  greetings_.dialler = me_.ToChallenge(*context_.system);
  link_->SendHello(greetings_.dialler);
  link_->Start();
}

void Outgoing::OnPacket(Link& link, DecodedPacket& packet) {
  if (state_ == State::kUp) return;  // a heartbeat
  if (!packet.hello.has_value()) return GiveUp("it sent data before its hello message");
  const Hello& hello = *packet.hello;
  std::string fault = HelloFault(hello, me_, {node_});
  if (fault.empty() && link.tls() != nullptr && !PLANTED_BUG(kDiallerIgnoresCertifiedId))
    fault = me_.tls->PeerFault(*link.tls(), node_);
  if (fault.empty() && state_ == State::kProving) {
    fault = me_.secret.ProofFault(Role::kListener, greetings_, hello.proofs);
  } else if (fault.empty()) {
    greetings_.listener = hello;
    if (!hello.challenge.empty()) {
      state_ = State::kProving;
      return link.SendHello(me_.ToProof(Role::kDialler, greetings_));
    }
    fault = me_.secret.UnprovenFault(link.OnLoopback());
  }
  if (fault.empty()) fault = me_.Meet(greetings_.listener);
  if (fault.empty() && context_.twin_fault) fault = context_.twin_fault(greetings_.listener);
  if (fault.empty()) return ComeUp();
  ++context_.stats->refusals;
  if (hello.refusal.empty()) link.SendHello(me_.ToRefusal("it says about this node: " + fault));
  GiveUp(fault);
}

void Outgoing::ComeUp() {
  const Hello& hello = greetings_.listener;
  context_.loop->Cancel(timer_);
  state_ = State::kUp;
  DECISION(kWholeNode, "is connected to node {} for shard {}", node_, me_.shard);
  link_->Trust();
  wait_ = options_.redial_min;
  reasons_logged_.clear();
  ++context_.stats->connects;
  context_.peers_up->fetch_add(1, std::memory_order_relaxed);
  context_.log->info("shard {}: node {} is up at {} (incarnation {}){}", me_.shard.value(),
                     node_.value(), link_->remote(), hello.incarnation.value(),
                     me_.tls == nullptr        ? ""
                     : link_->tls() != nullptr ? ", with TLS"
                                               : ", without TLS");
  if (places_.IsAt(hello.place) && context_.moved) context_.moved(node_, hello.place);
  if (context_.connected) context_.connected(node_, hello.speaks_upto);
}

void Outgoing::OnClosed(Link& link, std::string_view reason) {
  if (link.tls() == nullptr || !me_.tls->FallsBackAfter(*link.tls())) return GiveUp(reason);
  // The same attempt continues, at the same address and within the same time limit.
  DECISION(kWholeNode, "dials node {} again without TLS", node_);
  falls_back_ = true;
  state_ = State::kDialling;
  Connect({link.tls()->remote()});
  std::exchange(link_, nullptr)->Close();
}

void Outgoing::GiveUp(std::string_view reason) {
  context_.loop->Cancel(timer_);
  const bool was_up = up();
  state_ = State::kWaiting;
  falls_back_ = false;
  if (was_up) context_.peers_up->fetch_sub(1, std::memory_order_relaxed);
  const bool is_new = reasons_logged_.emplace(reason).second;
  DECISION_IF(was_up || is_new, kWholeNode,
              "gives up its connection to node {} for shard {} (was up: {}): {}", node_, me_.shard,
              was_up, reason);
  if (was_up || is_new) {
    context_.log->warn("shard {}: node {} at {}:{} is {}: {}; trying again", me_.shard.value(),
                       node_.value(), places_.now().host, port(), was_up ? "down" : "not reachable",
                       reason);
  }
  dialling_.reset();
  if (link_ != nullptr) std::exchange(link_, nullptr)->Close();
  if (!was_up && places_.TryOther()) addresses_.clear();
  // An unresponsive address uses up the whole timeout of an attempt, so rotate the addresses.
  if (!was_up && !addresses_.empty()) std::ranges::rotate(addresses_, addresses_.begin() + 1);
  if (!was_up || !PLANTED_BUG(kNoRedialAfterBreak))
    timer_ = context_.loop->After(NextWait(), [this] { Dial(); });
  if (was_up && context_.broken) context_.broken(node_);
}

// Returns between half and all of the current delay, so that nodes that lost each other at the same
// moment do not redial in lockstep.
Duration Outgoing::NextWait() {
  const Duration half = wait_ / 2;
  const uint64_t jitter =
      context_.random->Below(Draw::kBackoff, static_cast<uint64_t>(half.ns) + 1);
  wait_ = ExponentialBackoff{options_.redial_min, options_.redial_max}.After(wait_);
  return half + Nanoseconds(static_cast<int64_t>(jitter));
}

void Outgoing::Nudge(const Hello& hello) {
  if (up() && hello.process == greetings_.listener.process) return;
  const bool is_news = places_.Receive(hello.place);
  if (up() && (is_news || AreApart(place(), hello.place)))
    GiveUp("another process has replaced it");
  DialSoon();
}

void Outgoing::Nudge(const Sighting& sighting) {
  if (state_ == State::kWaiting && places_.Receive({sighting.host, sighting.peer_port})) DialSoon();
}

void Outgoing::DialSoon() {
  if (state_ != State::kWaiting) return;
  context_.loop->Cancel(timer_);
  wait_ = options_.redial_min;
  Dial();
}

void Outgoing::Send(const Message& message) {
  if (state_ != State::kUp || !IsReadableBy(message, reads_upto())) {
    ++context_.stats->dropped_unconnected;
    return;
  }
  link_->Send(message, options_.queue_bytes_max);
}

void Outgoing::Tick(int silent_ticks_max) {
  if (up() && me_.bootstrap != nullptr &&
      (me_.bootstrap->id() != greetings_.dialler.bootstrap || me_.bootstrap->IsLackedBy(node()))) {
    greetings_.dialler.bootstrap = me_.bootstrap->id();  // the id settled after the handshake
    link_->SendHello(me_.ToHello());
  }
  if (std::shared_ptr<Link> link = link_) link->Tick(silent_ticks_max);
}

}  // namespace paxosstore::net
