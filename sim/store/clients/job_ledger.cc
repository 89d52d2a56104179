#include "sim/store/clients/job_ledger.h"

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"

namespace paxosstore::sim::resp {

std::optional<std::string> JobLedger::EndPush(const std::string& job, Fate fate) {
  Job& entry = jobs_.at(job);
  entry.push = fate;
  if (fate != Fate::kNotDone || !entry.is_delivered) return std::nullopt;
  return "job " + job + " was delivered, but its push was reported as not done";
}

std::optional<std::string> JobLedger::Deliver(const std::string& job) {
  const auto found = jobs_.find(job);
  if (found == jobs_.end()) return "job " + job + " was delivered, but never pushed";
  if (found->second.is_delivered) return "job " + job + " came out of the queue twice";
  found->second.is_delivered = true;
  return EndPush(job, found->second.push);
}

std::optional<std::string> JobLedger::Close(const std::vector<std::string>& queued) {
  for (const std::string& job : queued) {
    if (std::optional<std::string> wrong = Deliver(job)) return wrong;
  }
  std::vector<std::string> lost;
  for (const auto& [name, job] : jobs_) {
    if (job.push == Fate::kOk && !job.is_delivered) lost.push_back(name);
  }
  if (lost.size() <= unknown_pops_) return std::nullopt;
  return absl::StrCat("acknowledged jobs were neither delivered nor queued, and only ",
                      unknown_pops_, " pops have an unknown outcome: ", absl::StrJoin(lost, " "));
}

}  // namespace paxosstore::sim::resp
