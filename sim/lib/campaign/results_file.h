// Stores the results of a campaign when they arrive, so nothing is lost when it ends early. The
// file has a line for each session, which describes the campaign, and a line for each run.
//
// A killed process leaves at most one torn line at the end; a power cut may leave more. The reader
// ignores a torn end, and the next process that adds results cuts it off. Damage before complete
// lines is an error that names the line.
#ifndef PAXOSSTORE_SIM_LIB_CAMPAIGN_RESULTS_FILE_H_
#define PAXOSSTORE_SIM_LIB_CAMPAIGN_RESULTS_FILE_H_

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "sim/lib/campaign/results_lines.h"

namespace paxsim {

inline constexpr char kResultsName[] = "results.jsonl";

// Calls `visit` for each run in the file at `path`, in file order, and returns the last header.
// Returns NotFound if there is no file or no complete line.
absl::StatusOr<CampaignHeader> ReadResults(const std::string& path,
                                           absl::FunctionRef<void(const RunRecord&)> visit);

class ResultsFile {
 public:
  // Opens and locks the results file at `path`, creating it and its directory if necessary. Returns
  // FailedPrecondition if another process has the file open. Does not change an existing file yet.
  static absl::StatusOr<std::unique_ptr<ResultsFile>> Open(const std::string& path);
  ~ResultsFile();
  ResultsFile(const ResultsFile&) = delete;
  ResultsFile& operator=(const ResultsFile&) = delete;

  // Calls `visit` for each run that is already in the file. Returns the last header, or nullopt for
  // a new file.
  absl::StatusOr<std::optional<CampaignHeader>> Read(
      absl::FunctionRef<void(const RunRecord&)> visit);
  // Removes any partly written lines from the end of the file, appends `header`, and syncs.
  // REQUIRES: Read was called.
  [[nodiscard]] absl::Status Begin(const CampaignHeader& header);
  // Appends a line for `run`, without syncing. The line is in the page cache when this returns, so
  // a killed process loses nothing.
  [[nodiscard]] absl::Status Append(const RunRecord& run);
  // Marks the campaign as finished by appending `header` again, with `ended` set.
  [[nodiscard]] absl::Status End(CampaignHeader header);
  // Syncs the file if the last sync was more than a second ago. Call it regularly.
  [[nodiscard]] absl::Status SyncIfDue();
  [[nodiscard]] absl::Status Sync();

 private:
  ResultsFile(std::string path, int fd) : path_(std::move(path)), fd_(fd) {}
  [[nodiscard]] absl::Status AppendLine(std::string line);
  absl::Status Error(const char* what) const;

  const std::string path_;
  const int fd_;
  uint64_t whole_bytes_ = 0;
  bool dirty_ = false;
  std::chrono::steady_clock::time_point synced_ = std::chrono::steady_clock::now();
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CAMPAIGN_RESULTS_FILE_H_
