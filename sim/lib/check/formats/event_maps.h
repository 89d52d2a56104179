// Parsing code shared by the kv and Jepsen history formats, in which each event is an EDN map.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_FORMATS_EVENT_MAPS_H_
#define PAXOSSTORE_SIM_LIB_CHECK_FORMATS_EVENT_MAPS_H_

#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "sim/lib/check/formats/edn.h"

namespace paxsim {

struct MapEvent {
  const Edn* whole = nullptr;
  const Edn* process = nullptr;
  std::string_view type;       // the event's :type, which is invoke, ok, fail or info
  const Edn* verb = nullptr;   // the event's :f, which names the operation, such as :read
  const Edn* value = nullptr;  // the event's :value; nullptr if it has none
};

// Parses `text` as a sequence of EDN maps, which may be inside a vector, and calls `visit` for each
// event in order. `file` is the name used in error messages.
absl::Status ForEachMap(std::string_view text, const std::string& file,
                        absl::FunctionRef<absl::Status(const MapEvent&)> visit);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_FORMATS_EVENT_MAPS_H_
