// The options of SET and GETEX, and times in commands.
#ifndef PAXOSSTORE_CORE_MODEL_OPTIONS_H_
#define PAXOSSTORE_CORE_MODEL_OPTIONS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::model {

// How a command gives a time: EX, PX, EXAT, PXAT.
struct TimeUnit {
  int64_t ms = 1;  // 1000 for seconds
  bool absolute = false;
  friend bool operator==(const TimeUnit&, const TimeUnit&) = default;
};
inline constexpr TimeUnit kEx{1000, false};
inline constexpr TimeUnit kPx{1, false};
inline constexpr TimeUnit kExat{1000, true};
inline constexpr TimeUnit kPxat{1, true};

struct StringOptions {
  bool if_absent = false;                        // NX
  bool if_present = false;                       // XX
  std::optional<std::string_view> if_equal;      // IFEQ
  std::optional<std::string_view> if_different;  // IFNE; an absent key is different
  bool get = false;
  bool keep_ttl = false;
  bool persist = false;
  std::optional<TimeUnit> unit;  // set if there is an expiry time
  std::string_view time;         // as the client wrote it; a view into the arguments
};

// These parse the options in args[from...], and return nullopt if they are invalid or exclude each
// other. GETEX has PERSIST instead of NX, XX, IFEQ, IFNE, GET and KEEPTTL.
std::optional<StringOptions> ParseSetOptions(const std::vector<std::string>& args, size_t from);
std::optional<StringOptions> ParseGetexOptions(const std::vector<std::string>& args, size_t from);

// Converts `amount` of `unit` to Unix milliseconds. Returns nullopt on overflow.
std::optional<int64_t> ToAbsoluteMs(int64_t amount, TimeUnit unit, int64_t now_ms);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_OPTIONS_H_
