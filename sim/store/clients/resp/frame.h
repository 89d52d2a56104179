// A reply with the exact types that it has on the wire. net/resp/reply_parser.h merges some of
// them.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_FRAME_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_FRAME_H_

#include <string_view>

#include "core/model/reply.h"

namespace paxosstore::sim::resp {

struct Frame {
  // Returns true if all types in the frame exist in version `protocol` of RESP, 2 or 3.
  bool Fits(int protocol) const { return protocol == 2 ? !needs_resp3 : !needs_resp2; }

  model::Reply reply;
  bool is_push = false;
  bool needs_resp2 = false, needs_resp3 = false;
};

// Decodes `bytes`. REQUIRES: they are one complete and valid reply.
Frame DecodeFrame(std::string_view bytes);

// Returns `seen`, the reply of a Frame, with the kinds of `expected` wherever `protocol` encodes
// those as `seen` has them. For example, an array becomes a map in RESP2, but not in RESP3.
model::Reply WithKindsOf(const model::Reply& expected, model::Reply seen, int protocol);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_FRAME_H_
