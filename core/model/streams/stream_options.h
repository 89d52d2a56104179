// Parses the arguments of XREAD and XREADGROUP, and the trimming options of XADD and XTRIM.
#ifndef PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_OPTIONS_H_
#define PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_OPTIONS_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/model/reply.h"
#include "core/model/streams/stream.h"

namespace paxosstore::model {

struct StreamReadOptions {
  uint64_t count = 0;              // maximum entries per stream; 0 means all
  std::optional<int64_t> wait_ms;  // 0 means forever; nullopt means do not block
  bool no_acknowledgement = false;
  std::string_view group, consumer;        // only for XREADGROUP
  std::span<const std::string> keys, ids;  // one id for each key
};
// Returns an error reply, or nullopt on success. `out` has views into `args`.
std::optional<Reply> ParseStreamRead(std::span<const std::string> args, bool of_group,
                                     StreamReadOptions& out);
// Returns the keys among the arguments of XREAD or XREADGROUP, or an empty span if they cannot be
// determined.
std::span<const std::string> StreamKeysOf(std::span<const std::string> args);

struct TrimOptions {
  std::optional<uint64_t> length;  // MAXLEN
  std::optional<StreamId> least;   // MINID
  bool about = false;              // ~
  std::optional<uint64_t> limit;   // maximum entries removed at once, only with ~
};
// Returns whether trimming options begin at args[at]. If so, advances `at` past them or sets
// `error`.
bool ParseTrim(std::span<const std::string> args, size_t& at, TrimOptions& out,
               std::optional<Reply>& error);
// Trims the stream and returns the number of entries removed. With ~ it removes only whole blocks
// of 100 entries, as Redis does.
uint64_t Trim(Stream& stream, const TrimOptions& options);

Reply InvalidStreamIdError();

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_OPTIONS_H_
