// XADD, XDEL, XTRIM, XSETID. All keep the key's expiry. A stream stays when it is empty.
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/streams/stream.h"
#include "core/model/streams/stream_options.h"

namespace paxosstore::model {
namespace {

Reply SmallerIdError() {
  return Reply::Error(
      "ERR The ID specified in XADD is equal or smaller than the target stream top item");
}

Reply ExactTrimWithLimitError() {
  return Reply::Error("ERR syntax error, LIMIT cannot be used without the special ~ option");
}

// Parses the id argument of XADD. For "5-*" it returns 5-0, and for "*" 0-0.
std::optional<StreamId> ParseAddedId(std::string_view text) {
  if (text == "*") return StreamId();
  if (!text.ends_with("-*")) return ParseStreamId(text, 0);
  const std::optional<uint64_t> ms = ParseUint64(text.substr(0, text.size() - 2));
  return ms.has_value() ? std::optional(StreamId{*ms, 0}) : std::nullopt;
}

// Returns the id for a new entry, which must be greater than `last`. `text` is "*", "5-*" or a
// complete id, and `id` is its parsed form.
std::variant<StreamId, Reply> NewId(std::string_view text, StreamId id, StreamId last,
                                    std::optional<int64_t> now_ms) {
  if (last == kStreamIdMax) {
    return Reply::Error(
        "ERR The stream has exhausted the last possible ID, unable to add more items");
  }
  if (text == "*") {
    if (!now_ms.has_value()) return NoTimeError();
    return std::max(last.Next(), StreamId{static_cast<uint64_t>(*now_ms), 0});
  }
  // After the largest sequence number, the next one wraps around to 0 and is refused.
  if (text.ends_with('*') && id.ms == last.ms) id.sequence = last.sequence + 1;
  if (id <= last) return SmallerIdError();
  return id;
}

Reply EvaluateXadd(const Command& command, Keyspace& keys) {
  const std::span<const std::string> args = command.args;
  TrimOptions trim;
  bool may_create = true;
  size_t at = 1;
  std::optional<Reply> error;
  while (at < args.size() && !error.has_value()) {
    if (EqualsIgnoreCase(ArgAt(args, at), "nomkstream")) {
      may_create = false;
      ++at;
    } else if (!ParseTrim(args, at, trim, error)) {
      break;
    }
  }
  if (error.has_value()) return *std::move(error);
  if (trim.limit.has_value() && !trim.about) return ExactTrimWithLimitError();
  if (at + 3 > args.size() || (args.size() - at) % 2 == 0) return WrongArityError("xadd");
  const std::optional<StreamId> given = ParseAddedId(ArgAt(args, at));
  if (!given.has_value()) return InvalidStreamIdError();
  if (given == StreamId() && !args[at].ends_with('*'))
    return Reply::Error("ERR The ID specified in XADD must be greater than 0-0");
  Stream stream(keys, args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  if (!stream.exists() && !may_create) return Reply::Null();
  const StreamId last =
      MUTATE(kTrimmedIdsGivenAgain, stream.head().last, stream.Last().value_or(StreamId()));
  auto id = NewId(args[at], *given, last, keys.now_ms());
  if (auto* refused = std::get_if<Reply>(&id)) return std::move(*refused);
  DECISION(CurrentObject(), "appends entry {} to stream {}, after {}", std::get<StreamId>(id),
           args[0], last);
  stream.Append(std::get<StreamId>(id), args.subspan(at + 1));
  if (trim.length.has_value() || trim.least.has_value()) Trim(stream, trim);
  return Reply::Bulk(ToString(std::get<StreamId>(id)));
}

Reply EvaluateXdel(const Command& command, Keyspace& keys) {
  std::vector<StreamId> ids;
  for (size_t i = 1; i < command.args.size(); ++i) {
    const std::optional<StreamId> id = ParseStreamId(command.args[i], 0);
    if (!id.has_value()) return InvalidStreamIdError();
    ids.push_back(*id);
  }
  Stream stream(keys, command.args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  int64_t deleted = 0;
  for (const StreamId id : ids) deleted += stream.exists() && stream.Delete(id) ? 1 : 0;
  return Reply::Integer(deleted);
}

Reply EvaluateXtrim(const Command& command, Keyspace& keys) {
  const std::span<const std::string> args = command.args;
  TrimOptions trim;
  size_t at = 1;
  std::optional<Reply> error;
  while (at < args.size() && !error.has_value()) {
    if (!ParseTrim(args, at, trim, error)) return SyntaxError();
  }
  if (error.has_value()) return *std::move(error);
  if (trim.limit.has_value() && !trim.about) return ExactTrimWithLimitError();
  Stream stream(keys, args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  return Reply::Integer(stream.exists() ? static_cast<int64_t>(Trim(stream, trim)) : 0);
}

// Evaluates XSETID key last-id [ENTRIESADDED n MAXDELETEDID id].
Reply EvaluateXsetid(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  const std::optional<StreamId> last = ParseStreamId(args[1], 0);
  if (!last.has_value()) return InvalidStreamIdError();
  std::optional<uint64_t> added;
  std::optional<StreamId> deleted;
  for (size_t i = 2; i < args.size(); i += 2) {
    if (i + 1 == args.size()) return SyntaxError();
    if (EqualsIgnoreCase(args[i], "entriesadded")) {
      const std::optional<int64_t> number = ParseInt64(ArgAt(args, i + 1));
      if (!number.has_value()) return NotAnIntegerError();
      if (*number < 0) return Reply::Error("ERR entries_added must be positive");
      added = static_cast<uint64_t>(*number);
    } else if (EqualsIgnoreCase(args[i], "maxdeletedid")) {
      deleted = ParseStreamId(ArgAt(args, i + 1), 0);
      if (!deleted.has_value()) return InvalidStreamIdError();
      if (*deleted > *last) {
        return Reply::Error(
            "ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
      }
    } else {
      return SyntaxError();
    }
  }
  Stream stream(keys, args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  if (!stream.exists()) return NoSuchKeyError();
  StreamHead head = stream.head();
  const std::optional<StreamId> top = stream.Last();
  if (top.has_value() && *last < *top) {
    return Reply::Error(
        "ERR The ID specified in XSETID is smaller than the target stream top item");
  }
  if (added.has_value() && *added < head.length) {
    return Reply::Error(
        "ERR The entries_added specified in XSETID is smaller than the target stream length");
  }
  head.last = *last;
  head.added = added.value_or(head.added);
  head.greatest_deleted = deleted.value_or(head.greatest_deleted);
  stream.SetHead(head);
  return Reply::Ok();
}

}  // namespace

std::span<const CommandSpec> StreamWrites() {
  static constexpr CommandSpec kRows[] = {
      {"xadd", -5, kGrowFast, 1, 1, 1, CommandGroup::kStream, "5.0.0",
       "Adds an entry; creates the key", EvaluateXadd},
      {"xdel", -3, kWriteFast, 1, 1, 1, CommandGroup::kStream, "5.0.0", "Removes entries",
       EvaluateXdel},
      {"xsetid", -3, kGrowFast, 1, 1, 1, CommandGroup::kStream, "5.0.0",
       "Sets the id after which the next one comes", EvaluateXsetid},
      {"xtrim", -4, kWrite, 1, 1, 1, CommandGroup::kStream, "5.0.0", "Removes the oldest entries",
       EvaluateXtrim},
  };
  return kRows;
}

}  // namespace paxosstore::model
