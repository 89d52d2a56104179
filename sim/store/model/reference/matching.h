// Compares a reply that a client has seen with the reply of the reference model.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_MATCHING_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_MATCHING_H_

#include <cstdint>

#include "core/model/reply.h"

namespace paxosstore::sim::reference {

// How a reply has reached the client.
enum class Transport : uint8_t {
  kDirect,
  // The reply was encoded as RESP3 and parsed by net/resp/reply_parser.h, which distinguishes fewer
  // kinds of replies than the model does.
  kResp3,
};

// Returns true if the client's reply `seen` equals the model's reply `expected`, apart from
// unspecified details: the order of a set or map, the number of digits of a score, and the position
// in a script that an error names.
bool Matches(const model::Reply& expected, const model::Reply& seen, Transport transport);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_MATCHING_H_
