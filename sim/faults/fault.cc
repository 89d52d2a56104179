#include "sim/faults/fault.h"

namespace paxosstore::sim {
namespace {

enum class Harm : uint8_t { kBearable, kDamage, kBeyondPromise };

struct KindInfo {
  std::string_view name;
  bool injects;
  Harm harm = Harm::kBearable;
};

constexpr KindInfo kKinds[kFaultKinds] = {
    {"crash", true},
    {"crash after send", true},
    {"crash after sync", true},
    {"kill process", true},
    {"stop process", true},
    {"restart", false},
    {"pause", true},
    {"resume", false},
    {"partition", true},
    {"block one way", true},
    {"isolate", true},
    {"unblock", false},
    {"bad links", true},
    {"clock drift", true},
    {"wall clock jump", true},
    {"disk stall", true},
    {"slow disk", true},
    {"sync error", true},
    {"crash before sync", true},
    {"crash during start", true},
    {"crash zone", true},
    {"ring", true},
    {"cut link", true},
    {"mend link", false},
    {"slow link", true},
    {"bandwidth", true},
    {"corrupt frames", true},
    {"reset connections", true},
    {"block link", true},
    {"bad link", true},
    {"read errors", true},
    {"misdirected reads", true},
    {"full disk", true},
    {"free disk", false},
    {"bit rot", true, Harm::kDamage},
    {"lost write", true, Harm::kDamage},
    {"misdirected write", true, Harm::kDamage},
    {"lost tail", true, Harm::kBeyondPromise},
    {"lying sync", true, Harm::kBeyondPromise},
    {"snapshot disk", false},
    {"roll back disk", true, Harm::kBeyondPromise},
    {"wipe disk", true, Harm::kBeyondPromise},
    {"lose file", true, Harm::kDamage},
    {"old file", true, Harm::kDamage},
    {"replace machine", true, Harm::kBeyondPromise},
    {"return old machine", true, Harm::kBeyondPromise},
    {"exchange build", true},
    {"add member", true},
    {"remove member", true},
    {"move slots", true},
    {"ask for a change", true},
};

constexpr std::string_view kMilestoneNames[] = {"",
                                                "sends",
                                                "promises",
                                                "accepts",
                                                "stores promise",
                                                "stores accept",
                                                "stores chosen",
                                                "learns",
                                                "recovers",
                                                "answers",
                                                "removes an object",
                                                "forwards",
                                                "answers a forwarded request",
                                                "asks for elements",
                                                "gives elements",
                                                "asks to rejoin",
                                                "answers a rejoin",
                                                "asks for a list",
                                                "gives a list",
                                                "compares versions",
                                                "proposes members",
                                                "stores members",
                                                "learns members",
                                                "switches members",
                                                "takes over",
                                                "closes its replica",
                                                "starts",
                                                "reads",
                                                "asks for a sync",
                                                "syncs",
                                                "changes files"};
static_assert(std::size(kMilestoneNames) == kMilestones);

std::string Nodes(uint32_t nodes) {
  std::string text;
  for (uint32_t i = 0; nodes >> i != 0; ++i) {
    if (nodes >> i & 1) text += " n" + std::to_string(i + 1);
  }
  return text;
}

}  // namespace

std::string_view ToString(FaultKind kind) { return kKinds[static_cast<size_t>(kind)].name; }

bool Injects(FaultKind kind) { return kKinds[static_cast<size_t>(kind)].injects; }

bool DamagesStorage(FaultKind kind) {
  return kKinds[static_cast<size_t>(kind)].harm != Harm::kBearable;
}

bool ExceedsPromise(FaultKind kind) {
  return kKinds[static_cast<size_t>(kind)].harm == Harm::kBeyondPromise;
}

bool ConcernsOneNode(FaultKind kind) {
  return kind != FaultKind::kPartition && kind != FaultKind::kBlockOneWay &&
         kind != FaultKind::kUnblock && kind != FaultKind::kLinks && kind != FaultKind::kRing &&
         kind != FaultKind::kCrashZone && kind != FaultKind::kCorruptFrames;
}

bool ChangesMembers(FaultKind kind) {
  return kind == FaultKind::kAddMember || kind == FaultKind::kRemoveMember ||
         kind == FaultKind::kMoveSlots || kind == FaultKind::kAskChange;
}

bool CanLast(FaultKind kind) {
  return ChangesMembers(kind) || !EndsOf({.kind = kind, .nodes = 1}, {}).empty();
}

FaultPlan EndsOf(const Fault& fault, const LinkOptions& normal) {
  const auto end = [&](FaultKind kind) {
    return FaultPlan{{.kind = kind, .node = fault.node, .nodes = fault.nodes, .links = normal}};
  };
  switch (fault.kind) {
    case FaultKind::kCrash:
    case FaultKind::kKillProcess:
    case FaultKind::kStopProcess:
    case FaultKind::kRollBackDisk:
    case FaultKind::kWipeDisk:
      return end(FaultKind::kRestart);
    case FaultKind::kCrashZone: {
      FaultPlan restarts;
      for (uint32_t i = 0; fault.nodes >> i != 0; ++i) {
        if (fault.nodes >> i & 1)
          restarts.push_back({.kind = FaultKind::kRestart, .node = NodeId(i + 1)});
      }
      return restarts;
    }
    case FaultKind::kPause:
      return end(FaultKind::kResume);
    case FaultKind::kPartition:
    case FaultKind::kBlockOneWay:
    case FaultKind::kIsolate:
      return {Fault{.kind = FaultKind::kUnblock}};
    case FaultKind::kCutLink:
    case FaultKind::kBlockLink:
      return end(FaultKind::kRestoreLink);
    case FaultKind::kFullDisk:
      return end(FaultKind::kFreeDisk);
    case FaultKind::kBadLink:
    case FaultKind::kSlowLink:
    case FaultKind::kSlowDisk:
      return end(fault.kind);  // The same kind with the normal values ends it.
    default:
      return {};
  }
}

std::string_view ToString(Milestone milestone) {
  return kMilestoneNames[static_cast<size_t>(milestone)];
}

std::optional<Milestone> FindMilestone(std::string_view name) {
  for (size_t i = 1; i < kMilestones; ++i) {
    if (kMilestoneNames[i] == name) return static_cast<Milestone>(i);
  }
  return std::nullopt;
}

std::string ToString(const Condition& when) {
  std::string text = "when ";
  text += when.node.value() == 0 ? "a node" : "n" + ToString(when.node);
  text += " " + std::string(ToString(when.milestone));
  if (when.entry.value() != 0) text += ", entry " + ToString(when.entry);
  if (!when.object.empty()) text += " of " + when.object;
  if (when.times > 1) text += ", " + std::to_string(when.times) + " times";
  if (when.delay.ns > 0) text += ", " + ToString(when.delay) + " later";
  if (when.repeats > 0) text += ", and " + std::to_string(when.repeats) + " more";
  return text;
}

std::string_view NameOfStep(MemberChange::Kind change) {
  if (change == MemberChange::Kind::kAdd) return "add";
  return change == MemberChange::Kind::kRemove ? "remove" : "release";
}

std::string Describe(const Fault& fault) {
  std::string text(ToString(fault.kind));
  if (fault.node.value() != 0) text += " n" + ToString(fault.node);
  text += Nodes(fault.nodes);
  if (fault.kind == FaultKind::kAskChange) text += " " + std::string(NameOfStep(fault.change));
  if (fault.length.ns != 0) text += " " + ToString(fault.length);
  if (fault.amount != 0) text += " " + std::to_string(fault.amount);
  if (fault.lasts.ns != 0) text += " for " + ToString(fault.lasts);
  return text;
}

std::string ToString(const Fault& fault) {
  return ToString(fault.at) + " " + Describe(fault) +
         (fault.when.on() ? " " + ToString(fault.when) : "");
}

}  // namespace paxosstore::sim
