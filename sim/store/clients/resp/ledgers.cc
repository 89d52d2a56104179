#include "sim/store/clients/resp/ledgers.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"

namespace paxosstore::sim::resp {

void KeyLedger::BeginWrite(const std::string& name, std::string value) {
  std::vector<Write>& writes = writes_[name];
  if (writes.empty()) writes.push_back({"", Fate::kOk});
  writes.push_back({std::move(value)});
}

void KeyLedger::EndWrite(const std::string& name, Fate fate) {
  std::vector<Write>& writes = writes_.at(name);
  if (fate == Fate::kNotDone) writes.back().until = 0;
  for (Write& earlier : writes) {
    if (fate == Fate::kOk && earlier.fate == Fate::kOk) {
      earlier.until = std::min(earlier.until, moment_);
    }
  }
  writes.back().fate = fate;
}

bool KeyLedger::MayHold(const std::string& name, const std::string& value, uint64_t since) const {
  const auto found = writes_.find(name);
  if (found == writes_.end()) return value.empty();
  return std::ranges::any_of(found->second, [&](const Write& write) {
    return write.until >= since && write.value == value;
  });
}

bool KeyLedger::MayExist(const std::string& name, uint64_t since) const {
  const auto found = writes_.find(name);
  return found != writes_.end() && std::ranges::any_of(found->second, [&](const Write& write) {
           return write.until >= since && !write.value.empty();
         });
}

std::string KeyLedger::LegalValues(const std::string& name, uint64_t since) const {
  std::string text = MayHold(name, "", since) ? "(nil)" : "";
  if (!writes_.contains(name)) return text;
  for (const Write& write : writes_.at(name)) {
    if (write.until >= since && !write.value.empty())
      text += (text.empty() ? "\"" : " or \"") + write.value + "\"";
  }
  return text;
}

bool KeyLedger::WasRefused(const std::string& name, const std::string& value) const {
  const auto found = writes_.find(name);
  return found != writes_.end() && std::ranges::any_of(found->second, [&](const Write& write) {
           return write.fate == Fate::kNotDone && write.value == value;
         });
}

ExpectedNames KeyLedger::Expected(uint64_t since) const {
  ExpectedNames expected;
  for (const auto& [name, writes] : writes_) {
    const bool has_lasted = !MayHold(name, "", since);
    if (MayExist(name, since)) expected[name] = {.is_due = has_lasted, .may_repeat = !has_lasted};
  }
  return expected;
}

std::vector<std::string> KeyLedger::Names() const {
  std::vector<std::string> names;
  for (const auto& [name, writes] : writes_) names.push_back(name);
  return names;
}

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
