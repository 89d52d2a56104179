// Parses the arguments of LMPOP and ZMPOP (numkeys key [key ...] END [COUNT count]) and the
// timeouts of blocking commands.
#ifndef PAXOSSTORE_CORE_MODEL_POP_OPTIONS_H_
#define PAXOSSTORE_CORE_MODEL_POP_OPTIONS_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/model/reply.h"

namespace paxosstore::model {

struct PopFromFirst {
  std::span<const std::string> keys;  // the keys to try; the first non-empty one is popped from
  bool second_end = false;            // true for RIGHT or MAX, false for LEFT or MIN
  uint64_t count = 1;
};

// Parses the arguments of LMPOP or ZMPOP into `out`. `first_end` and `second_end` are the keywords
// for the end to pop from: left and right, or min and max. Returns an error reply, or nullopt on
// success.
std::optional<Reply> ParsePopFromFirst(std::span<const std::string> args,
                                       std::string_view first_end, std::string_view second_end,
                                       PopFromFirst& out);

// Returns an error reply if the timeout of a blocking command is invalid, or else nullopt.
std::optional<Reply> CheckTimeout(std::string_view seconds);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_POP_OPTIONS_H_
