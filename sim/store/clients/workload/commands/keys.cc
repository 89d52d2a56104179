// The commands for keys of any type, other than DEL and those for expiry.
#include <string>

#include "sim/store/clients/workload/commands/forms.h"
#include "sim/store/model/reference/scripts.h"

namespace paxosstore::sim {
namespace {

void AddCopyTarget(const Occurrence& at, RandomStream& random, Words& words) {
  words.push_back(at.other_key);
  if (random.Below(2) == 0) words.push_back("REPLACE");
}

void AddUndoneScript(const Occurrence& at, RandomStream&, Words& words) {
  words.insert(words.end(), {std::string(reference::kUndoneScript), "1", at.key, at.unique});
}

}  // namespace

std::span<const CommandForm> KeyForms() {
  static constexpr CommandForm kForms[] = {
      {"type"},
      {"exists", 0, AddOtherKey, "both"},
      {"unlink", 0, AddOtherKey},
      {"rename", 0, AddOtherKey},
      {"renamenx", 0, AddOtherKey},
      {"copy", 0, AddCopyTarget},
      {"eval", 0, AddUndoneScript, "undone", /*places_key=*/true},
  };
  return kForms;
}

}  // namespace paxosstore::sim
