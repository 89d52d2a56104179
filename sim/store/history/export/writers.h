// Writes calls as text in each format. sim/check/formats/formats.h describes the formats and reads
// them back.
#ifndef PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_WRITERS_H_
#define PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_WRITERS_H_

#include <string>
#include <string_view>

#include "sim/store/history/export/register_call.h"

namespace paxosstore::sim {

// Each function appends to `notes` what the text does not contain.
std::string WriteKv(RegisterCalls calls, std::vector<std::string>* notes);
std::string WriteEtcd(RegisterCalls calls, std::vector<std::string>* notes);
std::string WriteJepsen(const RegisterCalls& calls);

// Removes operations that were not done, for formats that cannot express them. They had no effect,
// and their answers do not matter.
void LeaveOutNotDone(RegisterCalls* calls, std::vector<std::string>* notes);
// Returns the name of the call's operation in Jepsen histories, including those of etcd.
inline const char* JepsenVerbOf(const RegisterCall& call) {
  if (call.verb == RegisterVerb::kRead) return "read";
  return call.verb == RegisterVerb::kCas ? "cas" : "write";
}
// Returns `text` in double quotes, with the escapes of EDN.
std::string QuoteEdn(std::string_view text);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_HISTORY_EXPORT_WRITERS_H_
