// The commands DUMP and RESTORE. A payload is "PXD1", the commands that create the value, and a
// CRC32C. Any payload is a right reply of DUMP if it creates the key's value in the model.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

uint64_t TakeVarint(std::string_view& bytes) {
  uint64_t number = 0;
  for (int shift = 0; shift < 64 && !bytes.empty(); shift += 7) {
    const uint64_t byte = static_cast<uint8_t>(bytes[0]);
    bytes.remove_prefix(1);
    number |= byte % 128 << shift;
    if (byte < 128) return number;
  }
  return UINT64_MAX;
}

bool EndsWithItsChecksum(std::string_view bytes) {
  constexpr uint32_t kPolynomial = 0x82f63b78, kResidue = 0xb798b438;
  uint32_t sum = UINT32_MAX;
  for (const char byte : bytes) {
    sum ^= static_cast<uint8_t>(byte);
    for (int bit = 0; bit < 8; ++bit) sum = sum >> 1 ^ (sum & 1) * kPolynomial;
  }
  return sum == kResidue;
}

// Returns the value that `payload` creates at `time`, or nullopt if it is invalid.
std::optional<Value> ValueInPayload(Call& call, std::string_view payload, const TimeBounds& time) {
  constexpr std::string_view kAllowed[] = {"set",          "hset",         "rpush", "sadd", "zadd",
                                           "table.create", "table.upsert", "xadd",  "xdel", "xtrim",
                                           "xsetid",       "xgroup",       "xclaim"};
  if (payload.size() < 8 || !payload.starts_with("PXD1") || !EndsWithItsChecksum(payload))
    return std::nullopt;
  Execution scratch{State(), time, call.execution().choices};
  for (std::string_view rest = payload.substr(4, payload.size() - 8); !rest.empty();) {
    List words;
    for (uint64_t left = TakeVarint(rest); left > 0; --left) {
      const uint64_t size = TakeVarint(rest);
      if (size > rest.size()) return std::nullopt;
      words.emplace_back(rest.substr(0, size));
      rest.remove_prefix(size);
    }
    const std::string name = words.empty() ? "" : InLowerCase(words[0]);
    if (std::ranges::count(kAllowed, name) == 0 ||
        Execute(name, std::span(words).subspan(1), nullptr, &scratch).kind == Reply::Kind::kError) {
      return std::nullopt;
    }
  }
  if (!scratch.state.contains("")) return std::nullopt;
  return std::move(*scratch.state[""].value);
}

// A payload has exact times where the model has ranges, and its counts end at INT64_MAX. This
// function gives `dumped` the model's figures wherever they agree in that sense.
void AlignFigures(StreamValue model, StreamValue* dumped) {
  const auto align_time = [](TimeRange range, TimeRange& time) {
    if (time.min >= range.min && time.max <= range.max) time = range;
  };
  const auto align_count = [](auto exact, auto& count) {
    if (count == uint64_t{INT64_MAX}) count = std::max(count, exact);
  };
  align_count(model.added, dumped->added);
  for (auto& [name, group] : dumped->groups) {
    StreamValue::Group& known = model.groups[name];
    align_count(known.entries_read, group.entries_read);
    for (auto& [consumer, seen] : group.consumers) align_time(known.consumers[consumer], seen);
    for (auto& [id, delivery] : group.pending) {
      align_time(known.pending[id].at, delivery.at);
      align_count(known.pending[id].count, delivery.count);
    }
  }
}

Reply Dump(Call& call) {
  const Entry* const entry = call.Find(call[0]);
  if (entry == nullptr) return Reply::Null();
  const std::string payload = call.seen() == nullptr ? "" : call.seen()->text;
  std::optional<Value> dumped =
      ValueInPayload(call, payload, {.now_min = kFarMs, .may_be_unknown = false});
  const auto* const stream = std::get_if<StreamValue>(entry->value.get());
  if (stream != nullptr && dumped.has_value() && std::holds_alternative<StreamValue>(*dumped)) {
    AlignFigures(*stream, &std::get<StreamValue>(*dumped));
  }
  return Reply::Bulk(dumped == *entry->value ? payload : "(a payload that creates this value)");
}

Reply Restore(Call& call) {
  const CallOptions options(call, 3, {{"replace"}, {"absttl"}, {"idletime", 1}, {"freq", 1}});
  options.Integer("idletime", 0, 0);
  options.Integer("freq", 0, 0, 255);
  if (!options.Has("replace") && call.Find(call[0]) != nullptr)
    return call.Fail("BUSYKEY Target key name already exists.");
  const bool expires = call[1] != "0";
  const NewDeadline deadline =
      expires ? ParseDeadline(call, 1, options.Has("absttl") ? "pxat" : "px") : NewDeadline();
  std::optional<Value> value = ValueInPayload(call, call[2], call.execution().time);
  if (call.Require(value.has_value())) call.Put(call[0], *std::move(value));
  if (expires) SetDeadline(call, call[0], deadline);
  return Reply::Ok();
}

}  // namespace

std::span<const CommandRow> DumpCommands() {
  static constexpr CommandRow kRows[] = {
      {"dump", kReads, 1, 1, Dump},
      {"restore", kWrites, 3, CommandRow::kAny, Restore},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
