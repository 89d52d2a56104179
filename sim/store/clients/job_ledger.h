// The books of a job queue: each acknowledged job is delivered exactly once, or is still queued.
// All functions that return a text describe a violation, and return nullopt if there is none.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_JOB_LEDGER_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_JOB_LEDGER_H_

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/history/history.h"

namespace paxosstore::sim::resp {

class JobLedger {
 public:
  // Records that a push of `job`, a unique text, is about to be sent.
  void BeginPush(const std::string& job) { jobs_[job]; }
  std::optional<std::string> EndPush(const std::string& job, Fate fate);
  std::optional<std::string> Deliver(const std::string& job);
  // Records a pop whose outcome is unknown. It excuses the loss of one job.
  void AddUnknownPop() { ++unknown_pops_; }
  // Closes the books with the jobs that are still in the queue. REQUIRES: no pop is open.
  std::optional<std::string> Close(const std::vector<std::string>& queued);
  bool empty() const { return jobs_.empty(); }

 private:
  struct Job {
    Fate push = Fate::kUnknown;
    bool is_delivered = false;
  };

  std::map<std::string, Job> jobs_;
  uint64_t unknown_pops_ = 0;
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_JOB_LEDGER_H_
