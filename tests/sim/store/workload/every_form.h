// A mix with all data commands of the grammar.
#ifndef PAXOSSTORE_TESTS_SIM_STORE_WORKLOAD_EVERY_FORM_H_
#define PAXOSSTORE_TESTS_SIM_STORE_WORKLOAD_EVERY_FORM_H_

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "sim/store/clients/workload/command_maker.h"

namespace paxosstore::sim {

inline std::vector<CommandWeight> MixOfEveryForm(std::set<std::string> except = {}) {
  std::vector<CommandWeight> mix;
  for (size_t type = 0; type < model::kKeyTypes; ++type) {
    for (const CommandForm* form : FormsFor(static_cast<model::KeyType>(type))) {
      if (!except.insert(form->name).second) continue;
      mix.push_back({form->name, std::max(form->weight, IsForAnyType(form->name) ? 1u : 4u)});
    }
  }
  return mix;
}

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_TESTS_SIM_STORE_WORKLOAD_EVERY_FORM_H_
