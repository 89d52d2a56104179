// The one interface between a program under test and the tools that run it many times. Campaigns,
// shrinking and replay know a program only as cases that they can copy, change and run.
#ifndef PAXSIM_CASE_H_
#define PAXSIM_CASE_H_

#include <paxsim/buggify.h>
#include <paxsim/decisions.h>
#include <paxsim/fault.h>
#include <paxsim/run_result.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxsim {

// Everything that defines a run except its seed, such as a scenario of the store or a PAXSIM_TEST.
// The same case and seed give the same result, whatever ran before in this process.
class Case {
 public:
  virtual ~Case() = default;
  virtual std::unique_ptr<Case> Clone() const = 0;
  // Returns a short name that can be part of a file name.
  virtual std::string name() const = 0;
  virtual RunResult Run(uint64_t seed, const RunSettings& settings) const = 0;
  // Returns the number of nodes, or 0 if it is not known before a run.
  virtual uint32_t node_count() const { return 0; }

  // --- Campaigns ---

  // Returns how many seeds a campaign gives this case for each seed that it gives to a case whose
  // weight is 0.
  virtual uint32_t campaign_weight() const { return 0; }
  // Returns the name of an actor of the run with this seed, for FirstDifference.
  virtual std::string NameOfActor(uint64_t /*seed*/, ActorId actor) const {
    return "actor " + std::to_string(actor.value());
  }

  // --- Shrinking ---

  // Returns a version with the settings that this seed draws, whose faults and operations are still
  // random. It is stored for a failure that the result of WrittenOut does not repeat.
  virtual std::unique_ptr<Case> Drawn(uint64_t /*seed*/) const { return Clone(); }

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
  // Like Simplifications, but shrinking tries these changes before it removes anything.
  virtual std::vector<Simplification> Preparations(const Failure& /*failure*/) const { return {}; }
  // Returns true if `failure` is one of liveness, which an earlier end of the run would only hide.
  virtual bool IsCheckedAtTheEnd(const Failure& failure) const = 0;
  // Runs the case again and tells its story (sim/lib/trace/story.h), with at most `lines_max`
  // events. Further lines may say which assumptions the failure needs.
  virtual std::vector<std::string> TellStory(uint64_t seed, const RunSettings& settings,
                                             size_t lines_max) const = 0;
};

// A program under test, as the commands of the simulator see it: its cases and its rare branches.
struct NamedCase {
  std::string path;  // the name or path of the case, as a user would type it
  std::shared_ptr<const Case> scenario;
};

// How well a failure survives changes of timing: it shows in `failed` of `runs` runs whose
// latencies differ by up to 2 %. `runs` is 0 if this has not been measured.
struct Robustness {
  uint32_t failed = 0, runs = 0;
};

// One failure, with everything that is needed to repeat it.
struct FailureCase {
  std::shared_ptr<const Case> scenario;  // normally written out (Case::WrittenOut)
  uint64_t seed = 0;
  std::optional<Instant> until;  // the virtual time at which the run stops; nullopt: no limit
  // A run continues past each violation that contains one of these texts (--continue-past).
  std::vector<std::string> continue_past;
  Failure failure;
  uint64_t trace_hash = 0;
  std::string commit = {};  // the commit of the program that stored the failure; may be empty
  Robustness robustness = {};
};

// A case as the file of a failure holds it. A program leaves out the fields that it does not need.
struct StoredCase {
  std::string name;
  Plan plan = {};
  bool ext4 = false, ordered_links = false;  // see Options
  std::string bug = {};                      // the name of the planted bug that is active
  // The definition of a case that is not compiled into the program, as lines of UTF-8. When it is
  // read, it is padded with white space to its position in the file, so that an error names the
  // right line.
  std::string scenario = {};
};

inline constexpr char kFailureEnding[] = ".failure.json";

class Subject {
 public:
  virtual ~Subject() = default;
  // Returns the cases that `names` select, or all cases if `names` is empty. The error for a name
  // that selects nothing says which names exist.
  virtual absl::StatusOr<std::vector<NamedCase>> Find(
      const std::vector<std::string>& names) const = 0;
  // Returns the code locations that some run of a campaign should reach.
  virtual std::vector<PointInfo> RareBranches() const = 0;
  // Returns a text that changes whenever the case changes without a change of the binary. A
  // campaign is resumed or merged only if the texts of its cases are the same.
  virtual std::string DefinitionOf(const Case& scenario) const { return scenario.name(); }

  // Store converts a case of this program to the form in a failure file, and Restore converts it
  // back. The errors of Restore name `file`.
  virtual StoredCase Store(const Case& scenario) const = 0;
  virtual absl::StatusOr<std::shared_ptr<const Case>> Restore(const StoredCase& stored,
                                                              const std::string& file) const = 0;

  // Returns the text of a stored failure, as JSON. `remarks` are lines for people, which
  // ParseFailure ignores.
  std::string WriteFailure(const FailureCase& failing,
                           const std::vector<std::string>& remarks) const;
  // Reads the text of a stored failure. An error names `file` and the place in it.
  absl::StatusOr<FailureCase> ParseFailure(std::string_view text, const std::string& file) const;
};

}  // namespace paxsim

#endif  // PAXSIM_CASE_H_
