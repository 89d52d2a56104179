// Converts stream entries to replies.
#ifndef PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_REPLY_H_
#define PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_REPLY_H_

#include <string>
#include <utility>
#include <vector>

#include "core/model/reply.h"
#include "core/model/streams/stream.h"

namespace paxosstore::model {

inline Reply StreamEntry(StreamId id, std::vector<std::string> fields) {
  return Reply::Array({Reply::Bulk(ToString(id)), Reply::Array(Bulks(std::move(fields)))});
}

// Returns up to `count` entries in [from, to], or all of them if `count` is 0.
inline std::vector<Reply> StreamEntries(const Stream& stream, StreamId from, StreamId to,
                                        uint64_t count, bool reverse = false) {
  std::vector<Reply> entries;
  stream.Scan(from, to, reverse, [&](StreamId id, std::vector<std::string> fields) {
    entries.push_back(StreamEntry(id, std::move(fields)));
    return entries.size() != count;
  });
  return entries;
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_REPLY_H_
