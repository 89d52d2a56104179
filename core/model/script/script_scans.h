// KEYS, SCAN and HSCAN as scripts call them. `argv` begins with the command's name.
//
// A script sees one object. KEYS and SCAN refuse a pattern whose beginning does not select that
// object, because the script would take a partial list for a complete one. A cursor is a position
// in the order of a hash function. It is valid in any later script, but not outside of scripts.
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_SCANS_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_SCANS_H_

#include <string>
#include <vector>

#include "core/model/script/script_call.h"

namespace paxosstore::model {

Reply KeysInScript(ScriptRun& run, std::vector<std::string>& argv);
Reply ScanInScript(ScriptRun& run, std::vector<std::string>& argv);
Reply HashScanInScript(ScriptRun& run, std::vector<std::string>& argv);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_SCRIPT_SCANS_H_
