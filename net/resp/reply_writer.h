// The server's side of a connection: encodes replies.
#ifndef PAXOSSTORE_NET_RESP_REPLY_WRITER_H_
#define PAXOSSTORE_NET_RESP_REPLY_WRITER_H_

#include <string>
#include <vector>

#include "core/model/reply.h"

namespace paxosstore::net {

enum class RespVersion : uint8_t { kResp2 = 2, kResp3 = 3 };

// Appends the RESP encoding of `reply` to `out`. RESP2 has no null type and no maps: a null becomes
// a null bulk string, and a map becomes an array of alternating keys and values. A line break in a
// simple string or an error would break the protocol, so it becomes a space.
void AppendReply(const model::Reply& reply, RespVersion version, std::string& out);

// Returns the approximate length of `reply` when it is encoded.
size_t EncodedBytes(const model::Reply& reply);

// Encodes a reply like AppendReply, but incrementally, because a reply may have a million items.
class ReplyWriter {
 public:
  ReplyWriter(model::Reply reply, RespVersion version);

  // Appends items until `out` has at least `bytes` bytes or the reply is complete. Frees the items
  // that it has written.
  void Write(size_t bytes, std::string& out);
  bool done() const { return levels_.empty(); }

 private:
  struct Level {
    std::vector<model::Reply> items;
    bool in_pairs;
    size_t next = 0;
  };

  const RespVersion version_;
  std::vector<Level> levels_;  // one level for each nested reply being written, outermost first
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_RESP_REPLY_WRITER_H_
