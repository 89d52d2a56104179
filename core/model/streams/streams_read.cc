// XLEN, XRANGE, XREVRANGE, XREAD.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/reply_budget.h"
#include "core/model/streams/stream_options.h"
#include "core/model/streams/stream_reply.h"

namespace paxosstore::model {
namespace {

Reply EvaluateXlen(const Command& command, Keyspace& keys) {
  const Stream stream(keys, command.args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  return Reply::Integer(static_cast<int64_t>(stream.head().length));
}

Reply EntriesInRange(const Command& command, Keyspace& keys, bool reverse) {
  const auto& args = command.args;
  const auto from = ParseRangeStart(args[reverse ? 2 : 1]),
             to = ParseRangeEnd(args[reverse ? 1 : 2]);
  if (!from.has_value() || !to.has_value()) return InvalidStreamIdError();
  std::optional<int64_t> count;
  for (size_t i = 3; i < args.size(); i += 2) {
    if (i + 1 == args.size() || !EqualsIgnoreCase(args[i], "count")) return SyntaxError();
    count = ParseInt64(ArgAt(args, i + 1));
    if (!count.has_value()) return NotAnIntegerError();
  }
  const Stream stream(keys, args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  if (!stream.exists()) return Reply::Array({});
  if (count.value_or(1) <= 0) return Reply::NullArray();
  return Reply::Array(
      StreamEntries(stream, *from, *to, static_cast<uint64_t>(count.value_or(0)), reverse));
}

Reply EvaluateXread(const Command& command, Keyspace& keys) {
  StreamReadOptions options;
  if (std::optional<Reply> error = ParseStreamRead(command.args, false, options)) {
    return *std::move(error);
  }
  std::vector<std::optional<StreamId>> after;  // nullopt for $, which matches no existing entry
  for (const std::string& text : options.ids) {
    after.push_back(text == "$" ? std::nullopt : ParseStreamId(text, 0));
    if (text != "$" && !after.back().has_value()) return InvalidStreamIdError();
  }
  std::vector<Reply> streams;
  ReplyBudget budget;
  for (size_t i = 0; i < options.keys.size(); ++i) {
    const Stream stream(keys, options.keys[i]);
    if (stream.wrong_type() && command.has_blocked) continue;
    if (stream.wrong_type()) return WrongTypeError();
    if (!after[i].has_value() || stream.head().last <= *after[i]) continue;
    if (budget.exceeded()) return ReplyBudget::Error();
    std::vector<Reply> entries =
        StreamEntries(stream, after[i]->Next(), kStreamIdMax, options.count);
    if (entries.empty()) continue;
    streams.push_back(Reply::Bulk(options.keys[i]));
    streams.push_back(Reply::Array(std::move(entries)));
    budget.Take(streams.back());
  }
  return streams.empty() ? Reply::NullArray() : Reply::Keyed(std::move(streams));
}

}  // namespace

std::span<const CommandSpec> StreamReads() {
  static constexpr CommandSpec kRows[] = {
      {"xlen", 2, kReadFast, 1, 1, 1, CommandGroup::kStream, "5.0.0", "Counts the entries",
       EvaluateXlen},
      {"xrange", -4, kRead, 1, 1, 1, CommandGroup::kStream, "5.0.0",
       "Returns the entries from one id to another",
       EvaluateWith<EntriesInRange, /*reverse=*/false>},
      {"xread", -4, kRead | kFlagWaits, 0, 0, 0, CommandGroup::kStream, "5.0.0",
       "Returns the entries after an id; may wait for one", EvaluateXread, kKeysAfterStreams},
      {"xrevrange", -4, kRead, 1, 1, 1, CommandGroup::kStream, "5.0.0",
       "Returns the entries from one id back to another",
       EvaluateWith<EntriesInRange, /*reverse=*/true>},
  };
  return kRows;
}

}  // namespace paxosstore::model
