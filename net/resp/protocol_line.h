// Parses the line with which each RESP value begins. A line ends with a carriage return and one
// more byte. Like Redis, we do not check that byte.
#ifndef PAXOSSTORE_NET_RESP_PROTOCOL_LINE_H_
#define PAXOSSTORE_NET_RESP_PROTOCOL_LINE_H_

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace paxosstore::net {

// The result of one call to an incremental RESP parser.
enum class ParseStatus : uint8_t {
  // One complete item was parsed.
  kDone,
  kNeedMore,  // the bytes are valid but incomplete
  kError,     // the input is invalid: reply, then close the connection
};

// The usual maximum length of a protocol line in bytes. A longer line is an error, even if its
// terminator has not arrived yet.
inline constexpr size_t kLineBytesMax = size_t{64} << 10;

// Takes one line from the front of `bytes`. On kDone, `line` is the line without its terminator and
// `bytes` begins after it. Otherwise `bytes` does not change. kError means that the line is too
// long. The result does not depend on how many bytes follow the line.
ParseStatus TakeLine(std::string_view& bytes, std::string_view& line,
                     size_t bytes_max = kLineBytesMax);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_RESP_PROTOCOL_LINE_H_
