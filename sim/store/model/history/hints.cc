#include "sim/store/model/history/hints.h"

#include <algorithm>
#include <cstdint>
#include <tuple>

#include "sim/store/model/history/sequential.h"

namespace paxosstore::sim {
namespace {

struct Hinted {
  EntryId entry;
  bool loose;
  uint64_t rank;
  const Operation* operation;
  friend bool operator<(const Hinted& a, const Hinted& b) {
    return std::tie(a.entry, a.loose, a.rank) < std::tie(b.entry, b.loose, b.rank);
  }
};

}  // namespace

std::vector<HintedVersion> SortByHints(const std::vector<Operation>& operations) {
  std::vector<Hinted> hinted;
  hinted.reserve(operations.size());
  for (const Operation& operation : operations) {
    // One attempt of a read may have removed an expired key, and another one got the answer.
    const bool read_elsewhere = operation.effect_entry != EntryId() &&
                                operation.version != operation.effect_entry && !MayWrite(operation);
    if (operation.effect_entry != EntryId() && !read_elsewhere) {
      hinted.push_back({operation.effect_entry, false, operation.effect_position, &operation});
    } else if (operation.fate == Fate::kOk) {
      hinted.push_back({operation.version, true, operation.start, &operation});
    }
  }
  std::sort(hinted.begin(), hinted.end());
  std::vector<HintedVersion> versions;
  for (size_t i = 0; i < hinted.size(); ++i) {
    if (i == 0 || hinted[i].entry != hinted[i - 1].entry) versions.emplace_back();
    HintedVersion& version = versions.back();
    (hinted[i].loose ? version.loose : version.logged).push_back(hinted[i].operation);
  }
  return versions;
}

bool IsUnseenWrite(const Operation& operation) {
  return operation.fate == Fate::kUnknown && operation.effect_entry == EntryId() &&
         MayWrite(operation);
}

}  // namespace paxosstore::sim
