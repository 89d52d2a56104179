#include "sim/store/clients/workload/call_checks.h"

#include <optional>
#include <string>

#include "core/model/object_state.h"
#include "sim/store/oracles/exactly_once.h"
#include "sim/store/oracles/pipeline_order.h"
#include "sim/store/oracles/transactions.h"

namespace paxosstore::sim {
namespace {

std::optional<std::string> FindWrongExec(World& world, const ClientCall& watch,
                                         const ClientCall& exec) {
  const uint32_t object = exec.terms().handle.object;
  const SeenKey& seen = exec.terms().unchanged.at(0);
  const bool has_tag = seen.key != world.options().objects[object];
  if (exec.operation().fate == Fate::kOk) {
    return FindMissedChange(world.history().of(object), watch.operation(), exec.operation(),
                            has_tag);
  }
  const std::optional<model::KeyEntry> key = model::DecodeKeyEntry(seen.content);
  if (!key.has_value() || key->expires_at_ms != 0) return std::nullopt;
  // A key that was written before all nodes had data format 15 has no version of its own.
  if (has_tag && key->version == 0) return std::nullopt;
  return FindNeedlessAbort(world.history().of(object), watch.operation(), exec.operation());
}

// Checks the order of `call` against the other calls of its pipeline. A connection takes new
// requests only while one is open, so these are the client's most recent calls.
std::optional<std::string> FindWrongOrder(const std::deque<ClientCall>& calls,
                                          const ClientCall& call) {
  const uint64_t connection = call.terms().connection;
  for (auto other = calls.rbegin();
       other != calls.rend() && other->terms().connection == connection; ++other) {
    if (&*other == &call) continue;
    const bool is_earlier = other->terms().number < call.terms().number;
    const ClientCall& earlier = is_earlier ? *other : call;
    const ClientCall& later = is_earlier ? call : *other;
    // The requests of all clients in a wave arrive at one time, in the order in which they were
    // sent.
    const bool may_be_apart =
        earlier.is_in_wave() && earlier.operation().started_at != later.operation().started_at;
    const bool are_adjacent = !may_be_apart && earlier.terms().number + 1 == later.terms().number &&
                              earlier.arrives_at() == later.arrives_at();
    auto wrong = FindOvertaking(earlier.operation(), later.operation(), are_adjacent);
    if (wrong.has_value()) return wrong;
  }
  return std::nullopt;
}

}  // namespace

void CheckEndedCall(World& world, const std::deque<ClientCall>& calls, const ClientCall& call) {
  if (call.answer().outcome != Outcome::kOk) return;
  const auto report = [&](const char* oracle, const std::optional<std::string>& wrong) {
    if (wrong.has_value()) world.judge().Fail(oracle, *wrong);
  };
  switch (call.terms().kind) {
    case OperationKind::kExec:
      return report(kWatchIsolatesName, FindWrongExec(world, calls[calls.size() - 2], call));
    case OperationKind::kPipelined:
      return report(kPipelineOrderName, FindWrongOrder(calls, call));
    case OperationKind::kFutureToken:
      return report(ExactlyOnce::kName, "a token from the future, which makes the requests of " +
                                            std::string("others expire, was accepted: ") +
                                            ToString(call.operation()));
    default:
      return;
  }
}

}  // namespace paxosstore::sim
