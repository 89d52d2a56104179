// Oracle "size limit": no log entry grows beyond ShardOptions::object_bytes_max, and a write to a
// string is refused as too large only if it is too large for a state that the object had during
// the request.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SIZE_LIMIT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SIZE_LIMIT_H_

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "core/messages/request.h"
#include "core/paxos/value.h"
#include "sim/store/oracles/judge.h"

namespace paxosstore::sim {

class SizeLimit {
 public:
  static constexpr char kName[] = "size limit";

  // The oracle does nothing if `bytes_max` is the default, which simulated clients never reach.
  SizeLimit(Judge* judge, uint64_t bytes_max);

  // Some replica has learnt that `value` is chosen.
  void OnChosen(std::string_view object, EntryId entry, const Value& value);
  // Returns `done` with a check of the result. Call it when the request arrives at a node.
  ResultFn Checked(const Request& request, ResultFn done);

 private:
  Judge* const judge_;
  const uint64_t bytes_max_;
  const bool active_;
  // The size in bytes of each chosen entry, by object.
  std::map<std::string, std::map<EntryId, uint64_t>, std::less<>> bytes_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SIZE_LIMIT_H_
