// The text of sim/store/run/bugs/table.json, as it was when this program was built.
#ifndef PAXOSSTORE_SIM_STORE_RUN_BUGS_TABLE_JSON_H_
#define PAXOSSTORE_SIM_STORE_RUN_BUGS_TABLE_JSON_H_

#include <string_view>

namespace paxosstore::sim {

extern const std::string_view kBugTableJson;

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_BUGS_TABLE_JSON_H_
