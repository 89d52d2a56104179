#include "tools/paxsim/check_store.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/status_macros.h"
#include "sim/store/model/history/file/history_file.h"
#include "sim/store/model/history/history_evidence.h"
#include "sim/store/model/history/linearizability.h"

namespace paxosstore::paxsim {
namespace {

reports::CheckedKey Judge(const sim::ObjectHistory& object, const CheckFlags& flags) {
  sim::CheckOptions options;
  options.search_budget = flags.budget;
  options.use_versions = !flags.ignore_versions;
  const sim::HistoryVerdict decided = sim::DecideHistory(object.operations, options);
  reports::CheckedKey key;
  key.name = object.object;
  key.operations = object.operations.size();
  key.verdict = decided.verdict;
  key.layer = std::string(decided.layer);
  if (key.verdict == sim::Verdict::kUndecided) key.evidence.why = decided.why;
  return key;
}

// After its header, the file has one line for each operation, in the order of their starts.
std::string LineOfOperation(const sim::RecordedHistory& history, uint64_t start) {
  ptrdiff_t earlier = 0;
  for (const sim::ObjectHistory& object : history.objects) {
    earlier += std::ranges::lower_bound(object.operations, start, {}, &sim::Operation::start) -
               object.operations.begin();
  }
  return "line " + std::to_string(earlier + 2);
}

}  // namespace

absl::StatusOr<HistoryToCheck> ReadStore(const CheckFlags& flags) {
  ASSIGN_OR_RETURN(const std::string text, ReadWhole(flags.file));
  ASSIGN_OR_RETURN(sim::RecordedHistory read, sim::ReadHistory(text, flags.file));
  const auto recorded = std::make_shared<const sim::RecordedHistory>(std::move(read));
  HistoryToCheck history;
  history.about = "scenario " + recorded->scenario + ", seed " + std::to_string(recorded->seed);
  for (size_t i = 0; i < recorded->objects.size(); ++i) {
    history.keys.push_back(
        {[recorded, i, flags] { return Judge(recorded->objects[i], flags); },
         [recorded, i] {
           return sim::FindEvidence(recorded->objects[i].operations, kEvidenceBudget);
         },
         [recorded](uint64_t start) { return LineOfOperation(*recorded, start); }});
  }
  return history;
}

}  // namespace paxosstore::paxsim
