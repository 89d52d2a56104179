#include "core/model/streams/stream_options.h"

#include <algorithm>
#include <limits>
#include <vector>

#include "core/model/arguments.h"
#include "core/model/errors.h"
#include "core/model/limits.h"
#include "core/model/number.h"

namespace paxosstore::model {
namespace {

constexpr uint64_t kTrimmedTogether = 100;
constexpr uint64_t kTrimLimitUsual = 100 * kTrimmedTogether;

// Returns the index of the word STREAMS, or args.size() if it is missing.
size_t StreamsAt(std::span<const std::string> args) {
  for (size_t i = 0; i < args.size();) {
    if (EqualsIgnoreCase(ArgAt(args, i), "streams")) return i;
    i += EqualsIgnoreCase(args[i], "group") ? 3 : EqualsIgnoreCase(args[i], "noack") ? 1 : 2;
  }
  return args.size();
}

std::optional<Reply> ParseWait(std::string_view text, StreamReadOptions& out) {
  const std::optional<int64_t> wait = ParseInt64(text);
  if (!wait.has_value()) return Reply::Error("ERR timeout is not an integer or out of range");
  if (*wait < 0) return Reply::Error("ERR timeout is negative");
  out.wait_ms = std::min(*wait, kWaitMsMax);
  return std::nullopt;
}

}  // namespace

std::span<const std::string> StreamKeysOf(std::span<const std::string> args) {
  const size_t at = StreamsAt(args) + 1;
  return at >= args.size() ? std::span<const std::string>()
                           : args.subspan(at, (args.size() - at) / 2);
}

std::optional<Reply> ParseStreamRead(std::span<const std::string> args, bool of_group,
                                     StreamReadOptions& out) {
  size_t i = 0;
  for (; i < args.size() && !EqualsIgnoreCase(ArgAt(args, i), "streams"); ++i) {
    const size_t left = args.size() - i - 1;
    if (EqualsIgnoreCase(args[i], "count") && left >= 1) {
      const std::optional<int64_t> count = ParseInt64(ArgAt(args, ++i));
      if (!count.has_value()) return NotAnIntegerError();
      out.count = static_cast<uint64_t>(std::max<int64_t>(*count, 0));
    } else if (EqualsIgnoreCase(args[i], "block") && left >= 1) {
      if (std::optional<Reply> error = ParseWait(ArgAt(args, ++i), out)) return error;
    } else if (EqualsIgnoreCase(args[i], "group") && left >= 2) {
      if (!of_group) {
        return Reply::Error(
            "ERR The GROUP option is only supported by XREADGROUP. You called XREAD instead.");
      }
      out.group = ArgAt(args, i + 1);
      out.consumer = ArgAt(args, i + 2);
      i += 2;
    } else if (EqualsIgnoreCase(args[i], "noack")) {
      if (!of_group) {
        return Reply::Error(
            "ERR The NOACK option is only supported by XREADGROUP. You called XREAD instead.");
      }
      out.no_acknowledgement = true;
    } else {
      return SyntaxError();
    }
  }
  if (i == args.size()) return SyntaxError();
  const std::span<const std::string> rest = args.subspan(i + 1);
  if (rest.empty() || rest.size() % 2 != 0) {
    return Reply::Error(std::string("ERR Unbalanced ") + (of_group ? "XREADGROUP" : "XREAD") +
                        " list of streams: for each stream key an ID or '" +
                        (of_group ? ">" : "$") + "' must be specified.");
  }
  if (of_group && out.group.data() == nullptr) {
    return Reply::Error("ERR Missing GROUP option for XREADGROUP");
  }
  out.keys = rest.first(rest.size() / 2);
  out.ids = rest.subspan(rest.size() / 2);
  return std::nullopt;
}

bool ParseTrim(std::span<const std::string> args, size_t& at, TrimOptions& out,
               std::optional<Reply>& error) {
  if (EqualsIgnoreCase(ArgAt(args, at), "limit") && at + 1 < args.size()) {
    const std::optional<int64_t> limit = ParseInt64(ArgAt(args, at + 1));
    if (!limit.has_value()) error = NotAnIntegerError();
    if (limit.value_or(0) < 0) error = Reply::Error("ERR The LIMIT argument must be >= 0.");
    out.limit = static_cast<uint64_t>(limit.value_or(0));
    at += 2;
    return true;
  }
  const bool by_length = EqualsIgnoreCase(ArgAt(args, at), "maxlen");
  if (!by_length && !EqualsIgnoreCase(ArgAt(args, at), "minid")) return false;
  if (out.length.has_value() || out.least.has_value()) {
    error = Reply::Error(
        "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
    return true;
  }
  ++at;
  out.about = at < args.size() && ArgAt(args, at) == "~";
  if (out.about || (at < args.size() && ArgAt(args, at) == "=")) ++at;
  if (at == args.size()) {
    error = SyntaxError();
    return true;
  }
  if (by_length) {
    const std::optional<int64_t> length = ParseInt64(ArgAt(args, at));
    if (!length.has_value()) error = NotAnIntegerError();
    if (length.value_or(0) < 0) error = Reply::Error("ERR The MAXLEN argument must be >= 0.");
    out.length = static_cast<uint64_t>(length.value_or(0));
  } else {
    out.least = ParseStreamId(ArgAt(args, at), 0);
    if (!out.least.has_value()) error = InvalidStreamIdError();
  }
  ++at;
  return true;
}

uint64_t Trim(Stream& stream, const TrimOptions& options) {
  uint64_t excess = std::numeric_limits<uint64_t>::max();
  const uint64_t length = stream.head().length;
  if (options.length.has_value()) excess = length > *options.length ? length - *options.length : 0;
  uint64_t most = excess;
  if (options.about) {
    const uint64_t limit = options.limit.value_or(kTrimLimitUsual);
    if (limit > 0) most = std::min(most, limit);
  }
  const auto round_down = [&](uint64_t count) -> uint64_t {
    if (!options.about) return count;
    // This many entries of the first block were removed earlier.
    const uint64_t before = (stream.head().added - length) % kTrimmedTogether;
    const uint64_t full = (before + count) / kTrimmedTogether * kTrimmedTogether;
    return full > before ? full - before : 0;
  };
  most = round_down(std::min(most, length));
  if (most == 0) return 0;
  std::vector<StreamId> gone;
  stream.Scan({}, kStreamIdMax, false, [&](StreamId id, const std::vector<std::string>&) {
    if (options.least.has_value() && id >= *options.least) return false;
    gone.push_back(id);
    return gone.size() < most;
  });
  gone.resize(round_down(gone.size()));
  stream.Trim(gone);
  return gone.size();
}

Reply InvalidStreamIdError() {
  return Reply::Error("ERR Invalid stream ID specified as stream command argument");
}

}  // namespace paxosstore::model
