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
  uint64_t count = 0;  // maximum entries per stream; 0 means all
  // The BLOCK timeout in milliseconds. 0 means forever, and nullopt means that the command does not
  // block.
  std::optional<int64_t> wait_ms;
  bool no_acknowledgement = false;
  // The names of the consumer group and the consumer; empty for XREAD.
  std::string_view group, consumer;
  // The keys of the streams and, for each of them, the id after which to read.
  std::span<const std::string> keys, ids;
};
// Parses the arguments of XREAD, or of XREADGROUP if `of_group` is true, into `out`, which then has
// views into `args`. Returns an error reply, or nullopt on success.
std::optional<Reply> ParseStreamRead(std::span<const std::string> args, bool of_group,
                                     StreamReadOptions& out);
// Returns the keys among the arguments of XREAD or XREADGROUP, or an empty span if they cannot be
// determined.
std::span<const std::string> StreamKeysOf(std::span<const std::string> args);

struct TrimOptions {
  std::optional<uint64_t> length;  // MAXLEN: the number of newest entries to keep
  std::optional<StreamId> least;   // MINID: entries with smaller ids are removed
  bool about = false;              // "~": trimming may be approximate and keep more entries
  std::optional<uint64_t> limit;   // LIMIT: the most entries to remove; only with "~"
};
// Parses the trimming options (MAXLEN or MINID ...) at args[at] into `out`. Returns false if none
// begin there. Otherwise returns true, and advances `at` past them or sets `error`.
bool ParseTrim(std::span<const std::string> args, size_t& at, TrimOptions& out,
               std::optional<Reply>& error);
// Trims the stream and returns the number of entries removed. Approximate trimming ("~") removes
// only whole blocks of 100 entries, as Redis does.
uint64_t Trim(Stream& stream, const TrimOptions& options);

Reply InvalidStreamIdError();

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_OPTIONS_H_
