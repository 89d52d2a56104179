// The text of tools/paxsim/bugs/table.json, as it was when this program was built.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_BUGS_TABLE_JSON_H_
#define PAXOSSTORE_TOOLS_PAXSIM_BUGS_TABLE_JSON_H_

#include <string_view>

namespace paxosstore::paxsim {

extern const std::string_view kBugTableJson;

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_BUGS_TABLE_JSON_H_
