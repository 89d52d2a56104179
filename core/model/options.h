// The options of SET, GETEX, LMPOP and ZMPOP, and times and timeouts in commands.
#ifndef PAXOSSTORE_CORE_MODEL_OPTIONS_H_
#define PAXOSSTORE_CORE_MODEL_OPTIONS_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"

namespace paxosstore::model {

// The unit of a time argument, and whether it is absolute or relative, as selected by the Redis
// options EX, PX, EXAT and PXAT.
struct TimeUnit {
  int64_t ms = 1;  // milliseconds per unit: 1, or 1000 for seconds
  bool absolute = false;
  friend bool operator==(const TimeUnit&, const TimeUnit&) = default;
};
inline constexpr TimeUnit kEx{1000, false};
inline constexpr TimeUnit kPx{1, false};
inline constexpr TimeUnit kExat{1000, true};
inline constexpr TimeUnit kPxat{1, true};

struct StringOptions {
  // NX: write only if the key does not exist.
  bool if_absent = false;
  // XX: write only if the key exists.
  bool if_present = false;
  // IFEQ: write only if the key has this value.
  std::optional<std::string_view> if_equal;
  // IFNE: write only if the key does not have this value, or does not exist.
  std::optional<std::string_view> if_different;
  bool get = false;
  bool keep_ttl = false;
  bool persist = false;
  std::optional<TimeUnit> unit;  // the unit of `time`; nullopt if no expiry time was given
  std::string_view time;         // the unparsed expiry time; a view into the arguments
};

// These parse the options in args[from...], and return nullopt if they are invalid or exclude each
// other. GETEX has PERSIST instead of NX, XX, IFEQ, IFNE, GET and KEEPTTL.
std::optional<StringOptions> ParseSetOptions(const std::vector<std::string>& args, size_t from);
std::optional<StringOptions> ParseGetexOptions(const std::vector<std::string>& args, size_t from);

// Converts `amount` of `unit` to Unix milliseconds. Returns nullopt on overflow.
std::optional<int64_t> ToAbsoluteMs(int64_t amount, TimeUnit unit, int64_t now_ms);

// The arguments of LMPOP and ZMPOP: numkeys key [key ...] END [COUNT count].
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

#endif  // PAXOSSTORE_CORE_MODEL_OPTIONS_H_
