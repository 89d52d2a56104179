// The one interface between a program under test and the tools that run it many times. Campaigns,
// shrinking and replay know a program only as cases that they can copy, change and run.
#ifndef PAXOSSTORE_SIM_RUN_CASE_H_
#define PAXOSSTORE_SIM_RUN_CASE_H_

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/faults/fault.h"
#include "sim/kernel/decisions.h"
#include "sim/run/run_result.h"

namespace paxosstore::sim {

// Everything that defines a run except its seed, such as a scenario of the store or a PAXSIM_TEST.
// The same case and seed give the same result, whatever ran before in this process.
class Case {
 public:
  virtual ~Case() = default;
  virtual std::unique_ptr<Case> Clone() const = 0;
  // Returns a short name that can be part of a file name.
  virtual std::string name() const = 0;
  virtual RunResult Run(uint64_t seed, const RunSettings& settings) const = 0;

  // --- Shrinking ---

  // Runs the case, and returns a version that lists the faults and client operations of that run
  // explicitly, each operation with the time at which it began. With the same seed it runs in the
  // same way, and it may pass without acknowledging anything. The functions below concern such a
  // case.
  virtual std::unique_ptr<Case> WrittenOut(uint64_t seed, const RunSettings& settings) const = 0;
  // Returns the listed faults.
  virtual FaultPlan& faults() = 0;
  // Returns the limits on the random choices (Decisions::Restrict).
  virtual std::vector<Restriction>& restrictions() = 0;
  // Returns the start times of the listed operations.
  virtual std::vector<Instant> OperationTimes() const = 0;
  // Removes all listed operations except those at these ascending indexes. REQUIRES: `kept` is not
  // empty.
  virtual void KeepOperations(const std::vector<size_t>& kept) = 0;
  // Returns the purposes whose random choices shrinking tries to remove, in the order of trying.
  virtual std::span<const Purpose> RemovableChoices() const = 0;
  // A function that makes a copy of this case simpler, for example by resetting a setting.
  using Simplification = std::function<void(Case&)>;
  // Returns the changes that shrinking tries once, one after the other, for a run that ends in
  // `failure`.
  virtual std::vector<Simplification> Simplifications(const Failure& failure) const = 0;
  // Returns true if `failure` is one of liveness, which an earlier end of the run would only hide.
  virtual bool IsCheckedAtTheEnd(const Failure& failure) const = 0;
  // Runs the case again and describes it in words, one line per event, with at most the last
  // `lines_max` events. Further lines may say which assumptions the failure needs.
  virtual std::vector<std::string> TellStory(uint64_t seed, const RunSettings& settings,
                                             size_t lines_max) const = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_RUN_CASE_H_
