#include "sim/store/clients/key_ledger.h"

#include <algorithm>
#include <utility>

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

std::optional<std::string> KeyLedger::FindWrongScan(const std::vector<std::string>& found,
                                                    uint64_t since) const {
  for (const std::string& name : found) {
    if (!MayExist(name, since)) return "returned " + name + ", which did not exist at any time";
  }
  for (const std::string& name : Names()) {
    const auto times = std::ranges::count(found, name);
    if (times == 1 || MayHold(name, "", since)) continue;
    return "returned " + name + " " + std::to_string(times) + " times, which existed throughout";
  }
  return std::nullopt;
}

std::vector<std::string> KeyLedger::Names() const {
  std::vector<std::string> names;
  for (const auto& [name, writes] : writes_) names.push_back(name);
  return names;
}

}  // namespace paxosstore::sim::resp
