#include <paxsim/detail/guard.h>
#include <paxsim/properties.h>
#include <paxsim/test.h>

#include <algorithm>
#include <string>
#include <utility>

#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"

namespace paxsim {
namespace {

using CaseResult = rc::detail::CaseResult;

constexpr size_t kPropertyStoryLines = 60;

// RapidCheck would not learn of a value that is generated in the forked process, so it could
// neither print nor shrink it.
class GeneratorsFailRun final : public rc::gen::detail::GenerationHandler {
 public:
  rc::detail::Any onGenerate(const rc::Gen<rc::detail::Any>&) override {
    Die("misuse", "a generator is used inside the simulated run; generate all inputs before it");
  }
};

}  // namespace

void CatchAssertions(Sim& sim, absl::FunctionRef<void()> code) {
  try {
    code();
  } catch (const CaseResult& result) {
    if (result.type == CaseResult::Type::Failure) return sim.Fail("assertion", result.description);
    sim.Fail("misuse", "a simulated run cannot discard or pass a case: " + result.description);
  }
}

void CheckRun(uint64_t seed, const FaultPlan& faults, const SimBody& body, const Options& options) {
  Duration fault_time = Seconds(10);
  for (const Fault& fault : faults)
    fault_time = std::max(fault_time, fault.at + fault.lasts - Instant());
  const auto run = [&](Sim& sim) {
    sim.Faults({}, fault_time);
    CatchAssertions(sim, [&] { body(sim); });
  };
  const TestCase test("property", WithAssertions(run), options, {.faults = faults});
  GeneratorsFailRun handler;
  const rc::detail::ImplicitParam<rc::gen::detail::param::CurrentHandler> scope(&handler);
  const RunResult result = test.Run(seed, {});
  if (!result.failure.has_value()) return;
  throw CaseResult(
      CaseResult::Type::Failure,
      absl::StrFormat("seed %d fails at %s\n%s: %s\n\n%s", seed,
                      ToString(result.failure->moment.time), result.failure->oracle,
                      result.failure->what,
                      absl::StrJoin(test.TellStory(seed, {}, kPropertyStoryLines), "\n")));
}

}  // namespace paxsim
