#include <paxsim/fault.h>

namespace paxsim {
namespace {

std::string NamesOf(const char* prefix, uint64_t set) {
  std::string text;
  for (uint32_t i = 0; set >> i != 0; ++i) {
    if (set >> i & 1) text += prefix + std::to_string(i + 1);
  }
  return text;
}

}  // namespace

std::span<const FaultKind> BuiltInFaultKinds() {
  using namespace faults;
  static constexpr FaultKind kAll[] = {
      kCrash,       kCrashAfterSend,  kCrashAfterSync,   kKillProcess,
      kRestart,     kPause,           kResume,           kPartition,
      kBlockOneWay, kIsolate,         kUnblock,          kLinks,
      kDrift,       kJumpWall,        kStallDisk,        kSlowDisk,
      kSyncError,   kCrashBeforeSync, kCrashDuringStart, kCrashZone,
      kRing,        kCutLink,         kRestoreLink,      kSlowLink,
      kBandwidth,   kCorruptFrames,   kResetConnections, kBlockLink,
      kBadLink,     kReadErrors,      kMisreads,         kFullDisk,
      kFreeDisk,    kBitRot,          kLostWrite,        kMisdirectedWrite,
      kLostTail,    kLyingSync,       kSnapshotDisk,     kRollBackDisk,
      kWipeDisk,    kLoseFile,        kOldFile};
  return kAll;
}

bool Injects(FaultKind kind) { return (kind.traits & FaultKind::kEndsFault) == 0; }

bool DamagesStorage(FaultKind kind) {
  return (kind.traits & (FaultKind::kDamages | FaultKind::kUndetectable)) != 0;
}

bool ExceedsPromise(FaultKind kind) { return (kind.traits & FaultKind::kUndetectable) != 0; }

bool ConcernsOneNode(FaultKind kind) { return (kind.traits & FaultKind::kManyNodes) == 0; }

bool CanLast(FaultKind kind) {
  return (kind.traits & FaultKind::kEndsItself) != 0 ||
         !EndsOf({.kind = kind, .nodes = 1}, {}).empty();
}

void ExtendToClients(Fault& fault, uint32_t count, uint64_t bits) {
  const uint32_t all = count < 32 ? (1u << count) - 1 : ~0u;
  switch (fault.kind) {
    case faults::kPartition:
    case faults::kBlockOneWay:
      fault.other_clients = static_cast<uint32_t>(bits >> 32 & ~bits & all);
      [[fallthrough]];
    case faults::kIsolate:
    case faults::kCutLink:
    case faults::kRestoreLink:
    case faults::kBlockLink:
    case faults::kBadLink:
    case faults::kSlowLink:
    case faults::kBandwidth:
    case faults::kResetConnections:
      fault.clients = static_cast<uint32_t>(bits & all);
  }
}

FaultPlan EndsOf(const Fault& fault, const LinkOptions& normal) {
  const auto end = [&](FaultKind kind) {
    return FaultPlan{{.kind = kind,
                      .node = fault.node,
                      .nodes = fault.nodes,
                      .links = normal,
                      .clients = fault.clients}};
  };
  if ((fault.kind.traits & FaultKind::kEndedByRestart) != 0) return end(faults::kRestart);
  switch (fault.kind) {
    case faults::kCrashZone: {
      FaultPlan restarts;
      for (uint32_t i = 0; fault.nodes >> i != 0; ++i) {
        if (fault.nodes >> i & 1)
          restarts.push_back({.kind = faults::kRestart, .node = NodeId(i + 1)});
      }
      return restarts;
    }
    case faults::kPause:
      return end(faults::kResume);
    case faults::kPartition:
    case faults::kBlockOneWay:
    case faults::kIsolate:
    case faults::kRing:
      return {Fault{.kind = faults::kUnblock}};
    case faults::kCutLink:
    case faults::kBlockLink:
      return end(faults::kRestoreLink);
    case faults::kFullDisk:
      return end(faults::kFreeDisk);
    case faults::kLinks:
    case faults::kBadLink:
    case faults::kSlowLink:
    case faults::kBandwidth:
    case faults::kCorruptFrames:
    case faults::kDrift:
    case faults::kReadErrors:
    case faults::kMisreads:
    case faults::kSlowDisk:
      return end(fault.kind);  // The same kind with the normal values ends it.
    default:
      return {};
  }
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

std::string Describe(const Fault& fault) {
  std::string text(ToString(fault.kind));
  if (fault.node.value() != 0) text += " n" + ToString(fault.node);
  text += NamesOf(" n", fault.nodes) + NamesOf(" c", fault.clients);
  if (fault.other_clients != 0)
    text += " from the other nodes and" + NamesOf(" c", fault.other_clients);
  if (!fault.detail.empty()) text += " " + fault.detail;
  if (fault.length.ns != 0) text += " " + ToString(fault.length);
  if (fault.amount != 0) text += " " + std::to_string(fault.amount);
  if (fault.lasts.ns != 0) text += " for " + ToString(fault.lasts);
  return text;
}

std::string ToString(const Fault& fault) {
  return ToString(fault.at) + " " + Describe(fault) +
         (fault.when.on() ? " " + ToString(fault.when) : "");
}

}  // namespace paxsim
