// Limits the size of the delta log, of the deltas in memory, and of the main files. It finds the
// objects that must be merged or written again for this.
#ifndef PAXOSSTORE_STORAGE_MAIN_DELTA_RECLAIMER_H_
#define PAXOSSTORE_STORAGE_MAIN_DELTA_RECLAIMER_H_

#include <cstdint>
#include <utility>

#include "storage/main_delta/delta_log.h"
#include "storage/main_delta/main_store.h"
#include "storage/main_delta/merger.h"
#include "storage/main_delta/options.h"
#include "storage/main_delta/tables.h"

namespace paxosstore::storage::main_delta {

class Reclaimer {
 public:
  Reclaimer(const MainDeltaOptions& options, Tables* tables, MainStore* mains, DeltaLog* log,
            Merger* merger)
      : options_(options), tables_(tables), mains_(mains), log_(log), merger_(merger) {}

  // Each function looks at some objects. True if there is more to do now.
  bool ReclaimLog();
  bool ReclaimMemory();
  bool ReclaimMainFile();

 private:
  bool LogTooLong() const;
  void MergeOrCarry(ObjectTable& table, uint64_t& bytes);
  void Carry(ObjectTable& table);

  const MainDeltaOptions options_;
  Tables* const tables_;
  MainStore* const mains_;
  DeltaLog* const log_;
  Merger* const merger_;
  std::pair<uint64_t, uint64_t>
      log_cursor_;  // the position of ReclaimLog in tables_->by_log_file()
};

}  // namespace paxosstore::storage::main_delta

#endif  // PAXOSSTORE_STORAGE_MAIN_DELTA_RECLAIMER_H_
