#include "sim/store/clients/workload/client_link.h"

#include "sim/store/clients/workload/client_cuts.h"

namespace paxosstore::sim {
namespace {

constexpr Duration kLinkStateLasts = Milliseconds(250);

enum class LinkState : uint8_t { kGood, kNoRequests, kNoAnswers, kBlocked, kLossy, kSlow };
constexpr uint64_t kBadLinkStates = 5;

// The state is a function of the client, the node and the time. No operation has the number 0, so
// that number identifies these choices.
LinkState StateOfLink(const ClientSession& session, NodeId node) {
  const ClientCuts* const cuts = session.context.cuts;
  if (cuts != nullptr && cuts->IsCut(session.number, node, session.world().now()))
    return LinkState::kBlocked;
  const auto period = static_cast<uint64_t>(session.world().now().ns / kLinkStateLasts.ns);
  RandomStream random = session.draws().At(purposes::kClientLoss, 0, period << 8 | node.value());
  if (!random.Chance(session.spec().links.bad)) return LinkState::kGood;
  return static_cast<LinkState>(1 + random.Below(kBadLinkStates));
}

// Delays of every order of magnitude up to the maximum are about equally likely.
Duration DrawLinkDelay(const ClientSession& session, RandomStream& random) {
  return random.Between({}, session.spec().links.delay_max / (int64_t{1} << random.Below(8)));
}

}  // namespace

std::optional<Duration> DrawTravel(const ClientSession& session, const ClientMessage& message) {
  const uint64_t ordinal = message.attempt * 2 + (message.is_answer ? 1 : 0);
  const LinkState state = StateOfLink(session, message.node);
  const LinkState one_way = message.is_answer ? LinkState::kNoAnswers : LinkState::kNoRequests;
  if (state == LinkState::kBlocked || state == one_way) return std::nullopt;
  RandomStream loss = session.draws().At(purposes::kClientLoss, message.operation, ordinal);
  if (loss.Chance(state == LinkState::kLossy ? Ratio{1, 2} : session.spec().loss)) {
    return std::nullopt;
  }
  RandomStream delay = session.draws().At(purposes::kClientDelay, message.operation, ordinal);
  const Duration usual = Sample(session.spec().latency, delay);
  return state == LinkState::kSlow ? usual + DrawLinkDelay(session, delay) : usual;
}

std::optional<Duration> DrawDuplicate(const ClientSession& session, const ClientMessage& request) {
  RandomStream random =
      session.draws().At(purposes::kClientLoss, request.operation, uint64_t{request.attempt} << 32);
  if (!random.Chance(session.spec().links.duplicate)) return std::nullopt;
  return session.spec().latency.base + DrawLinkDelay(session, random);
}

}  // namespace paxosstore::sim
