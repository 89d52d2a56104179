// RESP clients use these records to track the keys that are not in the history.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_LEDGERS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_LEDGERS_H_

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/store/model/history/history.h"
#include "sim/store/oracles/complete_listing.h"

namespace paxosstore::sim::resp {

// The values that keys, or the fields of a hash, may have had at each moment. It judges reads and
// scans of names that only one client at a time writes. An empty value means that a name is absent.
class KeyLedger {
 public:
  // Records that a write of `value` is about to be sent. REQUIRES: no write of `name` is open.
  void BeginWrite(const std::string& name, std::string value);
  // Records the outcome of the open write of `name`. With kUnknown it may take effect at any time.
  void EndWrite(const std::string& name, Fate fate);
  // Returns the present moment. The functions below judge a read that began at the moment `since`
  // and has just ended.
  uint64_t Mark() { return ++moment_; }

  bool MayHold(const std::string& name, const std::string& value, uint64_t since) const;
  bool MayExist(const std::string& name, uint64_t since) const;
  // Lists the values that MayHold allows, for the message of a failure.
  std::string LegalValues(const std::string& name, uint64_t since) const;
  // Returns true if a write of `value` to `name` was answered with "not done".
  bool WasRefused(const std::string& name, const std::string& value) const;
  // Returns the expected result of a scan. The scan must find each name that existed throughout
  // exactly once, and no name that never existed.
  ExpectedNames Expected(uint64_t since) const;
  // Returns all names that have been written, in ascending order.
  std::vector<std::string> Names() const;

 private:
  static constexpr uint64_t kForever = std::numeric_limits<uint64_t>::max();
  struct Write {
    std::string value;
    Fate fate = Fate::kUnknown;
    uint64_t until = kForever;  // the last moment at which the name may have had the value
  };

  std::map<std::string, std::vector<Write>> writes_;
  uint64_t moment_ = 0;
};

// The books of a job queue: each acknowledged job is delivered exactly once, or is still queued.
// All functions that return a text describe a violation, and return nullopt if there is none.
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

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_LEDGERS_H_
