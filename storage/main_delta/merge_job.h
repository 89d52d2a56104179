// One merge. It writes the runs of an object's next main part, in steps of limited size. Its input
// is the main part and the delta as they were when the merge began.
//
// The job keeps a run that the delta does not touch, with two exceptions: the run's file is being
// emptied, or the run is small compared with what is written anyway. So changes in one place of a
// large table cost only what is stored there. An import, whose names ascend, writes each element
// once.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_MERGE_JOB_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_MERGE_JOB_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/elements/element_view.h"
#include "storage/main_delta/log_record.h"
#include "storage/main_delta/main_store.h"
#include "storage/main_delta/options.h"
#include "storage/main_delta/run.h"
#include "storage/main_delta/table_view.h"

namespace paxosstore::storage::main_delta {

class MergeJob {
 public:
  // `switch_record` describes the object as of now; the job adds the runs. `store` must outlive the
  // job.
  MergeJob(MainPartPtr main, DeltaLayers layers, LogRecord switch_record, MainStore* store,
           const MainDeltaOptions& options);

  // Does about `bytes` of work. Returns errors of reads, for example DataLoss, and of writes.
  absl::Status Step(uint64_t bytes);
  // About how much it writes, at most.
  uint64_t bytes_max() const { return bytes_max_; }
  bool finished() const { return piece_ == plan_.size(); }
  // The runs of the next main part. REQUIRES: finished().
  const std::vector<std::shared_ptr<const Run>>& runs() const { return runs_; }
  // Contains the runs when the job is finished.
  const LogRecord& switch_record() const { return switch_record_; }
  // The runs that this job has written. `store` holds them for the job.
  const std::vector<RunPlace>& written() const { return written_; }
  const DeltaLayers& layers() const { return view_.layers(); }
  // Whether the last error came from writing.
  bool write_failed() const { return write_failed_; }

 private:
  // A run to keep, or a range to write again: all elements with from <= name < to (empty: to the
  // end).
  struct Piece {
    std::shared_ptr<const Run> kept;
    std::string from;
    std::string to;
  };

  void Plan(const MainPartPtr& main);
  absl::Status WriteSome(const Piece& piece, uint64_t& bytes);
  absl::Status FinishRun();
  void Finish();

  const TableView view_;
  LogRecord switch_record_;
  MainStore* const store_;
  const MainDeltaOptions options_;
  std::vector<Piece> plan_;
  uint64_t bytes_max_ = 0;
  size_t piece_ = 0;
  std::unique_ptr<ElementCursor> cursor_;  // in the current piece; null before it begins
  RunBuilder builder_;
  std::vector<std::shared_ptr<const Run>> runs_;
  std::vector<RunPlace> written_;
  bool write_failed_ = false;
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_MERGE_JOB_H_
