// XCLAIM, XAUTOCLAIM: a consumer takes over entries that another consumer has not acknowledged.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/ascii.h"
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

struct Claim {
  std::string consumer;
  int64_t idle_min_ms = 0;
  std::optional<int64_t> at_ms;   // the delivery time to record; nullopt means now
  std::optional<uint64_t> times;  // the new delivery count; nullopt increments it
  bool force = false;             // also claims entries that are not pending
  bool only_id = false;           // returns only ids, and does not count as a delivery
  std::optional<StreamId> last;
};

std::optional<Reply> ParseClaimOptions(const std::vector<std::string>& args, size_t at,
                                       int64_t now_ms, Claim& claim) {
  for (; at < args.size(); ++at) {
    const std::string& word = args[at];
    const bool has_value = at + 1 < args.size();
    if (EqualsIgnoreCase(word, "force")) {
      claim.force = true;
    } else if (EqualsIgnoreCase(word, "justid")) {
      claim.only_id = true;
    } else if (EqualsIgnoreCase(word, "lastid") && has_value) {
      claim.last = ParseStreamId(ArgAt(args, ++at), 0);
      if (!claim.last.has_value()) return InvalidStreamIdError();
    } else if (has_value && (EqualsIgnoreCase(word, "idle") || EqualsIgnoreCase(word, "time") ||
                             EqualsIgnoreCase(word, "retrycount"))) {
      const std::optional<int64_t> value = ParseInt64(ArgAt(args, ++at));
      if (!value.has_value()) {
        const std::string upper = absl::AsciiStrToUpper(word);
        return Reply::Error("ERR Invalid " + upper + " option argument for XCLAIM");
      }
      if (EqualsIgnoreCase(word, "idle")) claim.at_ms = now_ms - std::max<int64_t>(*value, 0);
      if (EqualsIgnoreCase(word, "time")) claim.at_ms = *value;
      if (EqualsIgnoreCase(word, "retrycount")) {
        claim.times = *value < 0 ? std::nullopt : std::optional<uint64_t>(*value);
      }
    } else {
      return Reply::Error("ERR Unrecognized XCLAIM option '" + Quotable(word) + "'");
    }
  }
  return std::nullopt;
}

// Claims one entry and returns its reply item, or nullopt if the entry was not claimed.
std::optional<Reply> TakeOver(const Stream& stream, StreamGroup& group, StreamId id,
                              const Claim& claim, int64_t now_ms) {
  std::optional<std::vector<std::string>> fields = stream.Get(id);
  std::optional<Delivery> delivery = group.FindPending(id);
  if (!fields.has_value()) {  // the entry was deleted, so no consumer can process it
    group.Acknowledge(id);
    return std::nullopt;
  }
  if (!delivery.has_value() && !claim.force) return std::nullopt;
  // The delivery lies in the future if a node with a faster clock has recorded it.
  if (delivery.has_value() && std::max<int64_t>(now_ms - delivery->at_ms, 0) < claim.idle_min_ms)
    return std::nullopt;
  group.TouchConsumer(claim.consumer, now_ms);
  const int64_t at_ms = claim.at_ms.value_or(now_ms);
  Delivery taken{claim.consumer, at_ms < 0 || at_ms > now_ms ? now_ms : at_ms,
                 delivery.has_value() ? delivery->times : 1};
  if (claim.times.has_value()) {
    taken.times = *claim.times;
  } else if (!claim.only_id) {
    ++taken.times;
  }
  group.SetPending(id, taken);
  return claim.only_id ? Reply::Bulk(ToString(id)) : StreamEntry(id, *std::move(fields));
}

// Evaluates XCLAIM key group consumer min-idle-time id [id ...] [options].
Reply EvaluateXclaim(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  Claim claim{.consumer = args[2], .at_ms = {}, .times = {}, .last = {}};
  const std::optional<int64_t> idle_min = ParseInt64(args[3]);
  Stream stream(keys, args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  StreamGroup group(stream, args[1]);
  if (!group.exists()) return NoSuchKeyOrGroupError(args[0], args[1]);
  if (!idle_min.has_value()) {
    return Reply::Error("ERR Invalid min-idle-time argument for XCLAIM");
  }
  if (!keys.now_ms().has_value()) return NoTimeError();
  claim.idle_min_ms = std::max<int64_t>(*idle_min, 0);
  std::vector<StreamId> ids;
  size_t at = 4;
  for (; at < args.size(); ++at) {
    const std::optional<StreamId> id = ParseStreamId(args[at], 0);
    if (!id.has_value()) break;
    ids.push_back(*id);
  }
  if (std::optional<Reply> error = ParseClaimOptions(args, at, *keys.now_ms(), claim)) {
    return *std::move(error);
  }
  if (claim.last.has_value() && *claim.last > group.head().last) {
    GroupHead head = group.head();
    head.last = *claim.last;
    group.SetHead(head);
  }
  std::vector<Reply> taken;
  ReplyBudget budget;
  for (const StreamId id : ids) {
    if (auto entry = TakeOver(stream, group, id, claim, *keys.now_ms())) {
      if (!budget.Take(*entry)) return keys.GiveUp();
      taken.push_back(*std::move(entry));
    }
  }
  return Reply::Array(std::move(taken));
}

// Evaluates XAUTOCLAIM key group consumer min-idle-time start [COUNT count] [JUSTID].
Reply EvaluateXautoclaim(const Command& command, Keyspace& keys) {
  const auto& args = command.args;
  Claim claim{.consumer = args[2], .at_ms = {}, .times = {}, .last = {}};
  const std::optional<int64_t> idle_min = ParseInt64(args[3]);
  if (!idle_min.has_value()) {
    return Reply::Error("ERR Invalid min-idle-time argument for XAUTOCLAIM");
  }
  const std::optional<StreamId> start = ParseRangeStart(args[4]);
  if (!start.has_value()) return InvalidStreamIdError();
  std::optional<int64_t> count = 100;
  for (size_t i = 5; i < args.size(); ++i) {
    if (EqualsIgnoreCase(args[i], "justid")) {
      claim.only_id = true;
    } else if (EqualsIgnoreCase(args[i], "count") && i + 1 < args.size()) {
      count = ParseInt64(ArgAt(args, ++i));
      constexpr int64_t kCountMax = INT64_MAX / 16;  // the same limit as in Redis
      if (count.value_or(0) < 1 || *count > kCountMax) return Reply::Error("ERR COUNT must be > 0");
    } else {
      return SyntaxError();
    }
  }
  Stream stream(keys, args[0]);
  if (stream.wrong_type()) return WrongTypeError();
  StreamGroup group(stream, args[1]);
  if (!group.exists()) return NoSuchKeyOrGroupError(args[0], args[1]);
  if (!keys.now_ms().has_value()) return NoTimeError();
  claim.idle_min_ms = std::max<int64_t>(*idle_min, 0);
  // Examine at most ten times `count` entries, to bound the work. One more id is read to serve as
  // the next cursor.
  const uint64_t looked_at_max = static_cast<uint64_t>(std::min<int64_t>(*count, 1'000'000)) * 10;
  std::vector<StreamId> pending;
  group.ScanPending(*start, kStreamIdMax, [&](StreamId id, const Delivery&) {
    pending.push_back(id);
    return pending.size() <= looked_at_max;
  });
  std::vector<Reply> taken, deleted;
  size_t next = 0;
  for (; next < std::min<size_t>(pending.size(), looked_at_max) && *count > 0; ++next) {
    const StreamId id = pending[next];
    const bool gone = !stream.Get(id).has_value();
    auto entry = TakeOver(stream, group, id, claim, *keys.now_ms());
    if (gone) deleted.push_back(Reply::Bulk(ToString(id)));
    if (entry.has_value()) taken.push_back(*std::move(entry));
    if (gone || entry.has_value()) --*count;
  }
  const StreamId go_on = next < pending.size() ? pending[next] : StreamId();
  return Reply::Array({Reply::Bulk(ToString(go_on)), Reply::Array(std::move(taken)),
                       Reply::Array(std::move(deleted))});
}

}  // namespace

std::span<const CommandSpec> StreamClaims() {
  static constexpr CommandSpec kRows[] = {
      {"xautoclaim", -6, kWriteFast, 1, 1, 1, CommandGroup::kStream, "6.2.0",
       "Takes over entries that were delivered long ago", EvaluateXautoclaim},
      {"xclaim", -6, kWriteFast, 1, 1, 1, CommandGroup::kStream, "5.0.0",
       "Takes over entries that were delivered to other consumers", EvaluateXclaim},
  };
  return kRows;
}

}  // namespace paxosstore::model
