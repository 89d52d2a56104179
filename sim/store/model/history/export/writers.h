// Writes calls as text in each format. sim/lib/check/formats/formats.h describes the formats and
// reads them back.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_WRITERS_H_
#define PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_WRITERS_H_

#include <string>
#include <string_view>

#include "sim/store/model/history/export/register_call.h"

namespace paxosstore::sim {

// These return the text of `calls` in the format kv, etcd or jepsen. Where there is a parameter
// `notes`, a note is appended for each kind of information that the text omits.
std::string WriteKv(RegisterCalls calls, std::vector<std::string>* notes);
std::string WriteEtcd(RegisterCalls calls, std::vector<std::string>* notes);
std::string WriteJepsen(const RegisterCalls& calls);

// Removes the calls that certainly had no effect (Fate::kNotDone), for formats that cannot express
// them, and appends a note if there were any.
void LeaveOutNotDone(RegisterCalls* calls, std::vector<std::string>* notes);
// Returns the name of the call's operation in Jepsen histories, including those of etcd.
inline const char* JepsenVerbOf(const RegisterCall& call) {
  if (call.verb == RegisterVerb::kRead) return "read";
  return call.verb == RegisterVerb::kCas ? "cas" : "write";
}
// Returns `text` as a quoted and escaped string in EDN, the notation of Jepsen histories.
std::string QuoteEdn(std::string_view text);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_MODEL_HISTORY_EXPORT_WRITERS_H_
