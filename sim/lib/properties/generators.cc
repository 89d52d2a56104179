#include <paxsim/generators.h>
#include <paxsim/properties.h>

#include <algorithm>
#include <stdexcept>
#include <string>
#include <tuple>

namespace paxsim {
namespace {

constexpr uint32_t kFaultSpaceNodesMax = 31;  // Fault::nodes is a mask of 32 bits.

// Returns why faults of this kind cannot be generated for `nodes` nodes, or "" if they can.
std::string FindObstacle(FaultKind kind, uint32_t nodes) {
  if (!Injects(kind)) return "each generated fault has its own end";
  switch (kind) {
    case faults::kCrashAfterSend:
    case faults::kCrashAfterSync:
    case faults::kCrashBeforeSync:
    case faults::kCrashDuringStart:
      return "nothing would restart the node; use kCrash and FaultSpace::milestones";
    case faults::kRollBackDisk:
    case faults::kLoseFile:
    case faults::kOldFile:
      return "it needs a snapshot or a restart as a second event";
    case faults::kPartition:
    case faults::kBlockOneWay:
    case faults::kCutLink:
    case faults::kBlockLink:
    case faults::kBadLink:
    case faults::kSlowLink:
      return nodes < 2 ? "it needs two nodes" : "";
    default:
      return "";
  }
}

// Sets Fault::nodes from `choice`, which is any number. Choice 0 gives a single node.
void ChooseNodes(Fault& fault, uint32_t nodes, uint32_t choice) {
  const uint32_t all = (1u << nodes) - 1;
  switch (fault.kind) {
    case faults::kCrashZone:
      fault.nodes = 1 + choice % all;
      break;
    case faults::kPartition:
    case faults::kBlockOneWay:
      fault.nodes = 1 + choice % (all - 1);
      break;
    case faults::kCutLink:
    case faults::kBlockLink:
    case faults::kBadLink:
    case faults::kSlowLink:
      fault.nodes = 1u << ((fault.node.value() + choice % (nodes - 1)) % nodes);
      break;
  }
}

// Sets the fields that say how bad the fault is. `severity` is in [1, 100]. The worst values are
// close to the defaults of FaultLimits.
void SetSeverity(Fault& fault, int64_t severity) {
  const int64_t signed_severity = severity % 2 == 0 ? -severity : severity;
  const auto share = static_cast<uint64_t>(severity);
  switch (fault.kind) {
    case faults::kLinks:
    case faults::kBadLink:
      fault.links.loss = {share, 500};
      fault.links.duplicate = {share, 400};
      fault.links.reorder = {share, 200};
      break;
    case faults::kSlowLink:
    case faults::kSlowDisk:
      fault.length = Milliseconds(5 * severity);
      break;
    case faults::kDrift:
    case faults::kJumpWall:
      fault.amount = 1000 * signed_severity;  // parts per million, or milliseconds
      break;
    case faults::kBandwidth:
      fault.amount = 2'000'000 / severity;
      break;
    case faults::kRing:
    case faults::kCorruptFrames:
    case faults::kReadErrors:
    case faults::kMisreads:
      fault.amount = severity;
      break;
    default:
      if (std::ranges::count(BuiltInFaultKinds(), fault.kind) == 0) {
        fault.amount = severity;
      } else if (DamagesStorage(fault.kind) && fault.kind != faults::kWipeDisk) {
        fault.amount = 1 + severity / 25;  // the number of bits, writes or syncs
      }
  }
}

}  // namespace

rc::Gen<uint64_t> AnySeed() {
  return [](rc::Random random, int) {
    const uint64_t seed = 1 + random.next() % 1'000'000'000;
    return rc::shrinkable::just(
        seed, rc::seq::map(rc::seq::range<uint64_t>(1, std::min<uint64_t>(seed, 4)),
                           [](uint64_t small) { return rc::shrinkable::just(small); }));
  };
}

rc::Gen<Duration> AnyDuration(Duration least, Duration bound) {
  const auto round_up = [](Duration time) { return (time.ns + 999'999) / 1'000'000; };
  if (least.ns < 0 || round_up(least) >= round_up(bound)) {
    throw std::invalid_argument("cannot generate a time from " + ToString(least) + " until " +
                                ToString(bound));
  }
  return rc::gen::map(AnyBetween<int64_t>(round_up(least), round_up(bound)),
                      [](int64_t count) { return Milliseconds(count); });
}

rc::Gen<Fault> AnyFault(const FaultSpace& space) {
  if (space.kinds.empty()) throw std::invalid_argument("FaultSpace::kinds is empty");
  if (space.nodes == 0 || space.nodes > kFaultSpaceNodesMax) {
    throw std::invalid_argument("FaultSpace::nodes must be from 1 to " +
                                std::to_string(kFaultSpaceNodesMax));
  }
  for (const FaultKind kind : space.kinds) {
    if (const std::string obstacle = FindObstacle(kind, space.nodes); !obstacle.empty()) {
      throw std::invalid_argument("cannot generate the fault \"" + std::string(kind.name()) +
                                  "\": " + obstacle);
    }
  }
  const rc::Gen<Fault> between_nodes = rc::gen::map(
      rc::gen::tuple(AnyBetween<size_t>(0, space.kinds.size()),
                     AnyBetween<uint32_t>(1, space.nodes + 1),
                     AnyBetween<uint32_t>(0, 1u << space.nodes), AnyBetween<int64_t>(1, 101),
                     AnyDuration(Milliseconds(1), space.lasts_max + Nanoseconds(1))),
      [space](const std::tuple<size_t, uint32_t, uint32_t, int64_t, Duration>& drawn) {
        const auto [kind, node, others, severity, lasts] = drawn;
        Fault fault{.kind = space.kinds[kind]};
        if (ConcernsOneNode(fault.kind)) fault.node = NodeId(node);
        ChooseNodes(fault, space.nodes, others);
        SetSeverity(fault, severity);
        if (CanLast(fault.kind)) fault.lasts = lasts;
        if (fault.kind == faults::kStallDisk) fault.length = lasts;
        return fault;
      });
  if (space.clients == 0) return between_nodes;
  const auto extend = [count = space.clients](Fault fault, uint64_t bits) {
    ExtendToClients(fault, count, bits);
    return fault;
  };
  return rc::gen::apply(extend, between_nodes,
                        rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<uint64_t>()));
}

rc::Gen<FaultPlan> AnyFaultPlan(const FaultSpace& space) {
  const size_t triggers = space.milestones.size();
  return AnyTimeline(
      rc::gen::map(
          rc::gen::tuple(AnyFault(space), AnyBetween<size_t>(0, std::max<size_t>(2 * triggers, 1)),
                         AnyDuration(space.from, space.until)),
          [space, triggers](const std::tuple<Fault, size_t, Duration>& drawn) {
            auto [fault, trigger, start] = drawn;
            fault.at = Instant() + start;
            if (triggers > 0 && trigger >= triggers) {
              fault.when.milestone = space.milestones[trigger - triggers];
              fault.when.node = fault.node;
            }
            return fault;
          }),
      space.count_max);
}

void showValue(const Fault& fault, std::ostream& out) {
  out << (fault.at == Instant() && !fault.when.on() ? Describe(fault) : ToString(fault));
  if (fault.kind != faults::kLinks && fault.kind != faults::kBadLink) return;
  const auto show = [&out](const char* name, Ratio ratio) {
    out << ", " << name << " " << ratio.numerator << "/" << ratio.denominator;
  };
  show("loss", fault.links.loss);
  show("duplicate", fault.links.duplicate);
  show("reorder", fault.links.reorder);
}

void showValue(const FaultPlan& plan, std::ostream& out) {
  if (plan.empty()) out << "no faults\n";
  for (const Fault& fault : plan) out << rc::toString(fault) << "\n";
}

}  // namespace paxsim
