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
  // Consumes bytes from the front of `bytes`. On kDone, `reply` is the next reply, and more may
  // follow. On kNeedMore, pass the rest of `bytes` again, followed by new input; that rest may be
  // most of a bulk string. On kError, see error(); all later calls fail too.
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
  // Each of these parses one group of types. `text` is the line after its type byte, and `rest` is
  // the input after that line.
  ParseStatus TakeScalar(char type, std::string_view text, model::Reply& reply);
  ParseStatus TakeBulk(char type, std::string_view length, std::string_view& rest,
                       model::Reply& reply);
  ParseStatus TakeHead(char type, std::string_view count, model::Reply& reply);
  ParseStatus Fail(std::string_view what);

  std::string error_;       // empty unless parsing has failed
  std::vector<Open> open_;  // outermost first
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_RESP_REPLY_PARSER_H_
