// The corpus of a guided search keeps the seeds of runs that have a rare feature. A feature is an
// order of magnitude of something that runs count: a rare branch, a counter, a kind of fault, or
// the cases that an oracle has judged.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_CORPUS_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_CORPUS_H_

#include <paxsim/run_record.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"

namespace paxsim {

class Corpus {
 public:
  // If `cases_differ` is true, each scenario tests other code and so has features of its own.
  explicit Corpus(bool cases_differ) : cases_differ_(cases_differ) {}

  // Counts the features of `run`. The order of the runs does not matter. A canary is ignored, and
  // so is a failed run, whose variations would only find its failure again.
  void Add(const RunRecord& run);
  // Returns a seed with the rare feature that has had the least effort, and adds the cost of one
  // variation to that effort. `random` selects among such seeds. Returns nullopt if nothing is
  // rare.
  std::optional<uint64_t> Pick(uint64_t random);
  // Writes one seed for each rare feature to corpus.txt in `folder`.
  absl::Status Write(const std::string& folder) const;

 private:
  struct Kept {
    uint64_t seed = 0, events = 0;
  };
  struct Feature {
    uint64_t plain_runs = 0;        // the runs with this feature that the search has not chosen
    uint64_t effort = 0;            // all runs with this feature, plus the cost of its variations
    std::map<uint64_t, Kept> kept;  // a sample of runs, keyed by a hash of their settings
  };
  // The runs of all scenarios that test the same code.
  struct Population {
    bool IsRare(const Feature& feature) const;

    uint64_t plain_runs = 0, plain_events = 0;
    std::map<std::pair<std::string, int>, Feature> features;  // by name and order of magnitude
  };

  bool cases_differ_;
  std::map<std::string, Population> populations_;
};

// Reads a file with one seed in each line, as Corpus::Write makes it. An error names the line.
absl::StatusOr<std::vector<uint64_t>> ReadCorpus(const std::string& path);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_CORPUS_H_
