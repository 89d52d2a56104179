// Parses the replies of a server on the client's side of a connection. Clients that read RESP3 use
// it, because Debian 12's hiredis knows only RESP2.
//
// The parser is incremental, like the request parser. RESP3 types that Reply lacks map to the most
// similar kind: a double, big number or verbatim string becomes a bulk string, a boolean 0 or 1, a
// set or push an array, and a null array a null. Attributes and streamed types are not supported.
#ifndef PAXOSSTORE_NET_RESP_REPLY_PARSER_H_
#define PAXOSSTORE_NET_RESP_REPLY_PARSER_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/reply.h"
#include "net/resp/protocol_line.h"

namespace paxosstore::net {

class ReplyParser {
 public:
  ReplyParser() = default;
  // A client that sends MONITOR needs a higher limit, because a line then holds a whole command.
  explicit ReplyParser(size_t line_bytes_max) : line_bytes_max_(line_bytes_max) {}

  // Parses the next reply from the front of `bytes`, and consumes what it has parsed. On kDone,
  // `reply` is set. On kNeedMore, pass the rest of `bytes` again, followed by new input; that rest
  // may be most of a bulk string. On kError, see error(); all later calls fail too.
  ParseStatus Next(std::string_view& bytes, model::Reply& reply);

  // Returns why the input is not a valid reply. REQUIRES: Next has returned kError.
  const std::string& error() const { return error_; }

 private:
  // An array or map whose items have not all been parsed yet.
  struct Open {
    model::Reply reply;
    uint64_t missing = 0;
  };

  // Parses a reply without items, or the header of a reply with items, which is pushed onto open_.
  ParseStatus TakeOne(std::string_view& bytes, model::Reply& reply);
  // TakeScalar, TakeBulk and TakeHead parse a one-line reply, a bulk string, and the header of an
  // array or map. The second argument is the line after its `type` byte, and `rest` is the input
  // after that line.
  ParseStatus TakeScalar(char type, std::string_view text, model::Reply& reply);
  ParseStatus TakeBulk(char type, std::string_view length, std::string_view& rest,
                       model::Reply& reply);
  ParseStatus TakeHead(char type, std::string_view count, model::Reply& reply);
  ParseStatus Fail(std::string_view what);

  // The reason why parsing has failed; empty if it has not.
  size_t line_bytes_max_ = kLineBytesMax;
  std::string error_;
  // The nested arrays and maps that are still being parsed, outermost first.
  std::vector<Open> open_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_RESP_REPLY_PARSER_H_
