// Oracle "size limit": no log entry grows beyond ShardOptions::object_bytes_max, and a write to a
// string is refused as too large only if it is too large for a state that the object had during
// the request.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SIZE_LIMIT_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SIZE_LIMIT_H_

#include <paxsim/judge.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "core/messages/request.h"
#include "core/paxos/value.h"
#include "sim/store/library.h"

namespace paxosstore::sim {

class SizeLimit {
 public:
  static constexpr char kName[] = "size limit";

  // Creates the oracle for objects of at most `bytes_max` bytes. It checks nothing if that is the
  // store's default limit, which simulated clients never reach.
  SizeLimit(Judge* judge, uint64_t bytes_max);

  // Records the size of `value`, which is chosen at `entry`, and fails if the object has just grown
  // beyond the limit.
  void OnChosen(std::string_view object, EntryId entry, const Value& value);
  // Wraps `done` in a check that `request` is refused as too large only if it really is. Call it
  // when the request arrives at a node.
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
