// The server's side of a connection: parses the requests of clients, RESP arrays of bulk strings or
// inline commands. Error texts are exactly those of Redis 7.0.
//
// The parser is incremental: bytes may arrive in chunks of any size, and the result does not depend
// on the chunk boundaries. It never trusts an announced size: its memory grows only with the bytes
// that have arrived.
#ifndef PAXOSSTORE_NET_RESP_REQUEST_PARSER_H_
#define PAXOSSTORE_NET_RESP_REQUEST_PARSER_H_

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "net/resp/protocol_line.h"

namespace paxosstore::net {

struct RequestLimits {
  // The maximum size of one argument of a request, in bytes.
  size_t bulk_bytes_max = size_t{512} << 20;
  // The limit for all arguments of a request together, including their memory overhead.
  size_t request_bytes_max = size_t{1} << 30;
};

class RequestParser {
 public:
  explicit RequestParser(RequestLimits limits = {}) : limits_(limits) {}
  // Replaces the request size limits. The new limits apply to arguments that are parsed from now
  // on.
  void set_limits(RequestLimits limits) { limits_ = limits; }

  // Parses the next request from the front of `bytes`, and consumes what it has parsed. On kDone,
  // `argv` is the request and is never empty. On kNeedMore, pass the rest of `bytes` (less than
  // kLineBytesMax + 2) again, followed by new input. On kError, see error(); all later calls fail
  // too. To read a pipeline, call this until the result is not kDone. Between calls you may reuse
  // `argv` or move from it.
  ParseStatus Next(std::string_view& bytes, std::vector<std::string>& argv);

  // Returns the error reply to send before closing. REQUIRES: Next has returned kError.
  const model::Reply& error() const { return error_; }
  // Returns the size of the part of an incomplete request that has been consumed.
  size_t held_bytes() const {
    return args_missing_ == 0 ? 0 : request_bytes_ - bulk_left_.value_or(0);
  }

 private:
  // Each Take function consumes one part of a request from `bytes`, and returns kDone when that
  // part is complete.
  ParseStatus TakeInline(std::string_view& bytes);
  ParseStatus TakeCount(std::string_view& bytes);
  ParseStatus TakeArgument(std::string_view& bytes);
  ParseStatus TakeBulkHeader(std::string_view& bytes);
  ParseStatus TakeBulkBytes(std::string_view& bytes);
  // Takes the next arguments as long as they are complete and valid. This is the fast path, which
  // leaves all other input to TakeArgument.
  void TakeWholeArguments(std::string_view& bytes);
  ParseStatus Fail(std::string_view what);

  RequestLimits limits_;
  // The error reply for invalid input; a null reply unless parsing has failed.
  model::Reply error_;
  // The parsed arguments. The first `args_taken_` strings belong to the current request; the others
  // are kept so that their memory can be reused.
  std::vector<std::string> args_;
  size_t args_taken_ = 0;
  // The number of arguments that the current request still lacks, including a partly received one.
  uint64_t args_missing_ = 0;
  // The number of bytes that the current argument still lacks; nullopt between arguments.
  std::optional<size_t> bulk_left_;
  size_t request_bytes_ = 0;
};

// Parses an inline command, as a person types it into a raw connection: `SET key "two words"`.
// Splits `line` (without its terminator) into words at whitespace. Double quotes may contain
// whitespace and the escapes \n \r \t \b \a \xHH; single quotes allow only the escape \'. A closing
// quote ends its word. Returns nullopt if a quote is not closed, or if the closing quote is
// followed by anything but whitespace.
std::optional<std::vector<std::string>> SplitInlineRequest(std::string_view line);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_RESP_REQUEST_PARSER_H_
