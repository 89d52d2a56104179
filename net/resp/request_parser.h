// The server's side of a connection: parses the requests of clients, RESP arrays of bulk strings or
// inline commands. Error texts are exactly those of Redis 7.0.
//
// Incremental: bytes may arrive in pieces of any size, and the result does not depend on the
// pieces. The parser never trusts an announced size: its memory grows only with the bytes that have
// arrived.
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
  size_t bulk_bytes_max = size_t{512} << 20;  // one argument
  // All arguments of a request, including the memory overhead.
  size_t request_bytes_max = size_t{1} << 30;
};

class RequestParser {
 public:
  explicit RequestParser(RequestLimits limits = {}) : limits_(limits) {}
  // For the arguments from now on.
  void set_limits(RequestLimits limits) { limits_ = limits; }

  // Removes bytes from the front of `bytes`. kDone: `argv` is the next request, never empty; call
  // again, because there may be more. kNeedMore: pass the rest of `bytes` (less than kLineBytesMax
  // + 2) again, followed by the next bytes. kError: see error(); the parser stays failed. To read a
  // pipeline, call this until the result is not kDone. Between calls you may reuse `argv` or move
  // from it.
  ParseStatus Next(std::string_view& bytes, std::vector<std::string>& argv);

  // The answer to send before closing. REQUIRES: Next has returned kError.
  const model::Reply& error() const { return error_; }

 private:
  // Each parses one part of a request; kDone: the part is complete.
  ParseStatus TakeInline(std::string_view& bytes);
  ParseStatus TakeCount(std::string_view& bytes);
  ParseStatus TakeArgument(std::string_view& bytes);
  ParseStatus TakeBulkHeader(std::string_view& bytes);
  ParseStatus TakeBulkBytes(std::string_view& bytes);
  ParseStatus Fail(std::string_view what);

  RequestLimits limits_;
  model::Reply error_;  // null: not failed
  // The first `args_taken_` are of the current request. The rest are kept for their memory.
  std::vector<std::string> args_;
  size_t args_taken_ = 0;
  uint64_t args_missing_ = 0;        // includes the last one taken while it is incomplete
  std::optional<size_t> bulk_left_;  // its missing bytes; empty: between arguments
  size_t request_bytes_ = 0;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_RESP_REQUEST_PARSER_H_
