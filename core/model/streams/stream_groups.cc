// XGROUP, XREADGROUP, XACK, XPENDING: the commands of consumer groups. XCLAIM and XAUTOCLAIM are in
// stream_claims.cc.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/reply_budget.h"
#include "core/model/streams/stream_group.h"
#include "core/model/streams/stream_options.h"
#include "core/model/streams/stream_reply.h"

namespace paxosstore::model {
namespace {

// Parses the id at which a group starts. "$" is the stream's last id; SETID also takes "-" and "+".
std::optional<StreamId> ParseGroupStart(std::string_view text, const Stream& stream, bool create) {
  if (!create && (text == "-" || text == "+")) return ParseRangeStart(text);
  return text == "$" ? stream.head().last : ParseStreamId(text, 0);
}

// Evaluates XGROUP CREATE key group id [MKSTREAM] [ENTRIESREAD n], or SETID without MKSTREAM.
Reply CreateOrSet(const std::vector<std::string>& args, Keyspace& keys, bool create) {
  if (args.size() < 4) return WrongArityError(create ? "xgroup|create" : "xgroup|setid");
  bool make_stream = false;
  std::optional<uint64_t> entries_read;
  for (size_t i = 4; i < args.size(); ++i) {
    if (create && EqualsIgnoreCase(args[i], "mkstream")) {
      make_stream = true;
    } else if (EqualsIgnoreCase(args[i], "entriesread") && i + 1 < args.size()) {
      const std::optional<int64_t> read = ParseInt64(ArgAt(args, ++i));
      if (!read.has_value()) return NotAnIntegerError();
      if (*read < -1) return Reply::Error("ERR value for ENTRIESREAD must be positive or -1");
      entries_read = *read < 0 ? std::nullopt : std::optional<uint64_t>(*read);
    } else {
      return SyntaxError();
    }
  }
  Stream stream(keys, args[1]);
  if (stream.wrong_type()) return WrongTypeError();
  if (!stream.exists() && !make_stream) return NoStreamForGroupError();
  const std::optional<StreamId> start = ParseGroupStart(args[3], stream, create);
  if (!start.has_value()) return InvalidStreamIdError();
  if (!stream.exists()) stream.SetHead({});
  StreamGroup group(stream, args[2]);
  if (create && group.exists()) {
    return Reply::Error("BUSYGROUP Consumer Group name already exists");
  }
  if (!create && !group.exists()) return NoSuchGroupError(args[1], args[2]);
  GroupHead head = group.head();
  head.last = *start;
  head.entries_read = entries_read;
  group.SetHead(head);
  return Reply::Ok();
}

// Evaluates XGROUP SETSEEN key group consumer unix-ms, which sets when the consumer was last seen.
// Redis has no such command; a restore needs it.
Reply SetSeen(const std::vector<std::string>& args, Keyspace& keys) {
  if (args.size() != 5) return WrongArityError("xgroup|setseen");
  const std::optional<int64_t> seen_ms = ParseInt64(args[4]);
  if (seen_ms.value_or(-1) < 0) return NotAnIntegerError();
  Stream stream(keys, args[1]);
  if (stream.wrong_type()) return WrongTypeError();
  StreamGroup group(stream, args[2]);
  if (!group.exists()) return NoSuchKeyOrGroupError(args[1], args[2]);
  group.TouchConsumer(args[3], *seen_ms);
  return Reply::Ok();
}

Reply EvaluateXgroup(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  const bool create = EqualsIgnoreCase(args[0], "create");
  if (create || EqualsIgnoreCase(args[0], "setid")) return CreateOrSet(args, keys, create);
  if (EqualsIgnoreCase(args[0], "setseen")) return SetSeen(args, keys);
  const bool destroy = EqualsIgnoreCase(args[0], "destroy");
  const bool add = EqualsIgnoreCase(args[0], "createconsumer");
  if (!destroy && !add && !EqualsIgnoreCase(args[0], "delconsumer")) {
    return Reply::Error("ERR unknown subcommand '" + Quotable(args[0]) + "'. Try XGROUP HELP.");
  }
  if (args.size() != (destroy ? 3 : 4)) {
    return WrongArityError(destroy ? "xgroup|destroy"
                           : add   ? "xgroup|createconsumer"
                                   : "xgroup|delconsumer");
  }
  Stream stream(keys, args[1]);
  if (stream.wrong_type()) return WrongTypeError();
  if (!stream.exists()) return NoStreamForGroupError();
  StreamGroup group(stream, args[2]);
  if (destroy) {
    if (!group.exists()) return Reply::Integer(0);
    group.Destroy();
    return Reply::Integer(1);
  }
  if (!group.exists()) return NoSuchGroupError(args[1], args[2]);
  if (!add) return Reply::Integer(static_cast<int64_t>(group.DeleteConsumer(args[3])));
  if (group.FindConsumer(args[3]).has_value()) return Reply::Integer(0);
  group.TouchConsumer(args[3], keys.now_ms().value_or(0));
  return Reply::Integer(1);
}

// Delivers the entries that were not yet delivered to any consumer of the group.
std::vector<Reply> DeliverNew(Stream& stream, StreamGroup& group, const StreamReadOptions& options,
                              Keyspace& keys) {
  const int64_t now_ms = *keys.now_ms();
  std::vector<StreamId> ids;
  std::vector<Reply> told;
  if (group.head().last < stream.head().last) {
    stream.Scan(group.head().last.Next(), kStreamIdMax, false,
                [&](StreamId id, std::vector<std::string> fields) {
                  ids.push_back(id);
                  told.push_back(StreamEntry(id, std::move(fields)));
                  return ids.size() != options.count;
                });
  }
  if (ids.empty()) return told;
  group.TouchConsumer(options.consumer, now_ms);
  GroupHead head = group.head();
  for (const StreamId id : ids) {
    head.last = MUTATE(kGroupSkipsEntries, id, stream.head().last);
    head.entries_read = EntriesReadAfterOne(stream, head);
  }
  DECISION(CurrentObject(), "delivers the entries {} to consumer {}, and moves its group to {}",
           ids, options.consumer, head.last);
  group.SetHead(head);
  if (!options.no_acknowledgement && !PLANTED_BUG(kDeliveredNotPending))
    group.SetPending(ids, {std::string(options.consumer), now_ms, 1});
  return told;
}

// Delivers again the entries that this consumer has received but not acknowledged.
std::vector<Reply> DeliverAgain(const Stream& stream, StreamGroup& group,
                                const StreamReadOptions& options, StreamId after, int64_t now_ms) {
  std::vector<StreamId> ids;
  if (after < kStreamIdMax) {
    group.ScanPendingOf(options.consumer, after.Next(), [&](StreamId id) {
      ids.push_back(id);
      return ids.size() != options.count;
    });
  }
  if (!ids.empty()) group.TouchConsumer(options.consumer, now_ms);
  std::vector<Reply> told;
  for (const StreamId id : ids) {
    std::optional<std::vector<std::string>> fields = stream.Get(id);
    if (!fields.has_value()) {
      told.push_back(Reply::Array({Reply::Bulk(ToString(id)), Reply::NullArray()}));
      continue;
    }
    Delivery delivery = group.FindPending(id).value_or(Delivery());
    delivery.at_ms = now_ms;
    ++delivery.times;
    group.SetPending(id, delivery);
    told.push_back(StreamEntry(id, *std::move(fields)));
  }
  return told;
}

Reply EvaluateXreadgroup(const Command& command, Keyspace& keys) {
  StreamReadOptions options;
  if (std::optional<Reply> error = ParseStreamRead(command.args, true, options)) {
    return *std::move(error);
  }
  if (!keys.now_ms().has_value()) return NoTimeError();
  // Validate all streams first, so that a command that fails delivers nothing.
  for (size_t i = 0; i < options.keys.size(); ++i) {
    Stream stream(keys, options.keys[i]);
    if (stream.wrong_type()) return WrongTypeError();
    if (!StreamGroup(stream, options.group).exists()) {
      return Reply::Error("NOGROUP No such key '" + Quotable(options.keys[i]) +
                          "' or consumer group '" + Quotable(options.group) +
                          "' in XREADGROUP with GROUP option");
    }
    if (options.ids[i] == "$") {
      return Reply::Error(
          "ERR The $ ID is meaningless in the context of XREADGROUP: you want to read the history "
          "of this consumer by specifying a proper ID, or use the > ID to get new messages. The $ "
          "ID would just return an empty result set.");
    }
    if (options.ids[i] != ">" && !ParseStreamId(options.ids[i], 0)) return InvalidStreamIdError();
  }
  std::vector<Reply> streams;
  ReplyBudget budget;
  for (size_t i = 0; i < options.keys.size(); ++i) {
    Stream stream(keys, options.keys[i]);
    StreamGroup group(stream, options.group);
    const bool fresh = options.ids[i] == ">";
    // As in Redis, a consumer that finds no new entries is not created.
    if (fresh && stream.CountAfter(group.head().last, 1) == 0) continue;
    if (budget.exceeded()) return keys.GiveUp();
    if (!group.FindConsumer(options.consumer).has_value()) {
      group.TouchConsumer(options.consumer, *keys.now_ms());
    }
    std::vector<Reply> entries =
        fresh ? DeliverNew(stream, group, options, keys)
              : DeliverAgain(stream, group, options, *ParseStreamId(options.ids[i], 0),
                             *keys.now_ms());
    if (fresh && entries.empty()) continue;
    streams.push_back(Reply::Bulk(options.keys[i]));
    streams.push_back(Reply::Array(std::move(entries)));
    budget.Take(streams.back());
  }
  return streams.empty() ? Reply::NullArray() : Reply::Keyed(std::move(streams));
}

Reply EvaluateXack(const Command& command, Keyspace& keys) {
  std::vector<StreamId> ids;
  for (size_t i = 2; i < command.args.size(); ++i) {
    const std::optional<StreamId> id = ParseStreamId(command.args[i], 0);
    if (!id.has_value()) return InvalidStreamIdError();
    ids.push_back(*id);
  }
  Stream stream(keys, command.args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  StreamGroup group(stream, command.args[1]);
  int64_t acknowledged = 0;
  for (const StreamId id : ids) acknowledged += group.exists() && group.Acknowledge(id) ? 1 : 0;
  return Reply::Integer(acknowledged);
}

// Returns the summary form of XPENDING: the number of pending entries, their least and greatest id,
// and the number for each consumer.
Reply SummaryOf(const StreamGroup& group) {
  if (group.head().pending == 0) {
    return Reply::Array({Reply::Integer(0), Reply::Null(), Reply::Null(), Reply::NullArray()});
  }
  const StreamId first = group.FirstPending(/*reverse=*/false);
  const StreamId last = group.FirstPending(/*reverse=*/true);
  std::vector<Reply> consumers;
  group.ScanConsumers([&](std::string_view name, const Consumer& consumer) {
    if (consumer.pending > 0) {
      consumers.push_back(Reply::Array(
          {Reply::Bulk(std::string(name)), Reply::Bulk(std::to_string(consumer.pending))}));
    }
    return true;
  });
  return Reply::Array({Reply::Integer(static_cast<int64_t>(group.head().pending)),
                       Reply::Bulk(ToString(first)), Reply::Bulk(ToString(last)),
                       Reply::Array(std::move(consumers))});
}

// Evaluates XPENDING key group [[IDLE ms] start end count [consumer]].
Reply EvaluateXpending(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  size_t at = 2;
  std::optional<int64_t> idle_ms = 0;
  if (args.size() > 3 && EqualsIgnoreCase(args[2], "idle")) {
    idle_ms = ParseInt64(args[3]);
    at = 4;
  }
  const bool whole = args.size() == 2;
  if (!whole && args.size() != at + 3 && args.size() != at + 4) return SyntaxError();
  std::optional<StreamId> from = StreamId(), to = kStreamIdMax;
  std::optional<int64_t> count = 0;
  if (!whole) {
    count = ParseInt64(ArgAt(args, at + 2));
    from = ParseRangeStart(args[at]);
    to = ParseRangeEnd(ArgAt(args, at + 1));
  }
  if (!idle_ms.has_value() || !count.has_value()) return NotAnIntegerError();
  if (!from.has_value() || !to.has_value()) return InvalidStreamIdError();
  Stream stream(keys, args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  const StreamGroup group(stream, args[1]);
  if (!group.exists()) return NoSuchKeyOrGroupError(args[0], args[1]);
  if (whole) return SummaryOf(group);
  const int64_t now_ms = keys.now_ms().value_or(0);
  std::vector<Reply> entries;
  if (*count <= 0) return Reply::Array({});
  const auto take = [&](StreamId id, const Delivery& delivery) {
    const int64_t idle = std::max<int64_t>(now_ms - delivery.at_ms, 0);
    if (idle < *idle_ms) return true;
    entries.push_back(
        Reply::Array({Reply::Bulk(ToString(id)), Reply::Bulk(delivery.consumer),
                      Reply::Integer(idle), Reply::Integer(static_cast<int64_t>(delivery.times))}));
    return std::ssize(entries) < *count;
  };
  if (args.size() == at + 4) {
    group.ScanPendingOf(args.back(), *from, [&](StreamId id) {
      return id <= *to && take(id, group.FindPending(id).value_or(Delivery()));
    });
  } else {
    group.ScanPending(*from, *to, take);
  }
  return Reply::Array(std::move(entries));
}

}  // namespace

std::span<const CommandSpec> StreamGroups() {
  static constexpr CommandSpec kRows[] = {
      {"xack", -4, kWriteFast, 1, 1, 1, CommandGroup::kStream, "5.0.0",
       "Acknowledges entries for a consumer group", EvaluateXack},
      {"xgroup", -3, kGrow, 2, 2, 1, CommandGroup::kStream, "5.0.0",
       "Creates, changes and removes consumer groups and consumers", EvaluateXgroup, 0,
       "Also SETSEEN key group consumer unix-ms, which sets when a consumer was last seen",
       "CREATE <key> <group> <id|$> [MKSTREAM] [ENTRIESREAD <n>]\n    Makes a group.\n"
       "CREATECONSUMER <key> <group> <consumer>\n    Makes a consumer.\n"
       "DELCONSUMER <key> <group> <consumer>\n    Removes a consumer, and what is pending for it.\n"
       "DESTROY <key> <group>\n    Removes a group.\n"
       "SETID <key> <group> <id|$> [ENTRIESREAD <n>]\n    Sets what was delivered last.\n"
       "SETSEEN <key> <group> <consumer> <unix-ms>\n    Sets when a consumer was last seen."},
      {"xpending", -3, kRead, 1, 1, 1, CommandGroup::kStream, "5.0.0",
       "Returns what was delivered to a consumer group and not acknowledged", EvaluateXpending},
      {"xreadgroup", -7, kGrow | kFlagWaits, 0, 0, 0, CommandGroup::kStream, "5.0.0",
       "Delivers entries to a consumer of a group; may wait for one", EvaluateXreadgroup,
       kKeysAfterStreams, "A read that delivers nothing does not update the consumer's seen time"},
  };
  return kRows;
}

}  // namespace paxosstore::model
