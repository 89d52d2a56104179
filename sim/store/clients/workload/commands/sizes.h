// The sizes of what simulated clients store. The defaults are small, so that clients conflict.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_SIZES_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_SIZES_H_

#include <cstdint>

#include "core/runtime/runtime.h"

namespace paxosstore::sim {

struct Sizes {
  // The length in bytes of the padding that lengthens the names of fields, members and keys with a
  // {tag}. All names share this padding.
  uint32_t name_bytes = 0;
  // If this is not 0, one value in four is padded to a drawn length of up to this many bytes.
  uint32_t value_bytes = 0;
  // The number of different fields or members of a collection. Lists, streams and tables grow in
  // proportion. Above the default, some commands name many elements at once.
  uint32_t elements = 8;
  // The number of keys in each object whose keys share a {tag}.
  uint32_t keys_per_tag = 2;
  // The longest time to live that clients give a key. The shortest is one millisecond.
  Duration time_to_live = Seconds(1);
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_WORKLOAD_COMMANDS_SIZES_H_
