#include "core/model/sources.h"

#include <optional>
#include <utility>

#include "core/base/codec.h"
#include "core/base/threshold.h"
#include "core/model/command_table.h"
#include "core/model/streams/stream_group.h"
#include "core/model/streams/stream_options.h"

namespace paxosstore::model {
namespace {

// Stream entries are counted only up to this number, as no caller needs more at once.
constexpr auto kCountedMax = THRESHOLD(kCountedStreamEntries, uint64_t{100});
// This suffix of a source distinguishes a group with an empty name from no group. Version 1.0
// ignores it.
constexpr std::string_view kEmptyGroupMark = "g";

std::string Pack(KeyType type, std::string_view key, std::string_view group = {},
                 std::string_view after = {}) {
  std::string bytes;
  PutVarint(bytes, static_cast<uint64_t>(type));
  PutBytes(bytes, key);
  PutBytes(bytes, group);
  PutBytes(bytes, after);
  return bytes;
}

struct UnpackedSource {
  KeyType type;
  std::string_view key;
  std::optional<std::string_view> group;
  std::string_view after;
};

UnpackedSource UnpackSource(std::string_view source) {
  Decoder in(source);
  UnpackedSource parts{static_cast<KeyType>(in.Varint()), in.Bytes(), in.Bytes(), in.Bytes()};
  if (parts.group->empty() && in.rest() != kEmptyGroupMark) parts.group.reset();
  return parts;
}

SourceLevel LevelOfStream(const std::string& key, std::optional<std::string_view> group,
                          std::string_view after, Keyspace& keys) {
  Stream stream(keys, key);
  SourceLevel level{0, ToString(stream.head().last)};
  std::optional<StreamId> from = ParseStreamId(after, 0);  // nullopt for $ or >
  // A command that fails, or that reads a consumer's pending entries, must be answered at once. An
  // item is reported to keep it from blocking.
  if (group.has_value() ? after != ">" : !from.has_value() && after != "$")
    return {1, level.last_id};
  if (!stream.exists()) return group.has_value() ? SourceLevel{1, {}} : level;
  if (group.has_value()) {
    const StreamGroup its_group(stream, *group);
    if (!its_group.exists()) return {1, level.last_id};
    from = its_group.head().last;
  }
  if (from.has_value()) {
    level.count = static_cast<int64_t>(stream.CountAfter(*from, kCountedMax));
    (void)CROSSES(kCountedStreamEntries, std::cmp_equal(level.count, kCountedMax.value()));
  }
  return level;
}

SourceLevel LevelOf(std::string_view source, Keyspace& keys) {
  const auto [type, key, group, after] = UnpackSource(source);
  const KeyEntry* entry = keys.Find(key);
  if (HoldsOther(entry, type)) return {-1, {}};
  if (type == KeyType::kStream) return LevelOfStream(std::string(key), group, after, keys);
  return {entry == nullptr ? 0 : static_cast<int64_t>(entry->elements), {}};
}

Reply EvaluateLevels(const Command& command, Keyspace& keys) {
  std::vector<Reply> levels;
  for (const std::string& source : command.args) {
    SourceLevel level = LevelOf(source, keys);
    levels.push_back(
        Reply::Array({Reply::Integer(level.count), Reply::Bulk(std::move(level.last_id))}));
  }
  return Reply::Array(std::move(levels));
}

}  // namespace

std::vector<std::string> SourcesOf(const Command& command) {
  std::vector<std::string> sources;
  if (command.spec->group == CommandGroup::kStream) {
    StreamReadOptions options;
    const bool of_group = command.MayWrite();
    if (ParseStreamRead(command.args, of_group, options).has_value()) return {};
    for (size_t i = 0; i < options.keys.size(); ++i) {
      sources.push_back(Pack(KeyType::kStream, options.keys[i], options.group, options.ids[i]));
      if (of_group && options.group.empty()) sources.back() += kEmptyGroupMark;
    }
    return sources;
  }
  const KeyType type =
      command.spec->group == CommandGroup::kList ? KeyType::kList : KeyType::kSortedSet;
  // A command that moves an element (BLMOVE) waits only on its first key; the second is the
  // destination.
  const size_t count = command.MayGrow() ? 1 : command.KeyCount();
  for (size_t i = 0; i < count; ++i) sources.push_back(Pack(type, command.Key(i)));
  return sources;
}

std::string_view KeyOfSource(std::string_view source) { return UnpackSource(source).key; }

bool IsSourceOfGroup(std::string_view source) { return UnpackSource(source).group.has_value(); }

bool TakesWhatItFinds(const Command& command) { return command.MayWrite(); }

Command LevelsOf(std::vector<std::string> sources) {
  static constexpr CommandSpec kSpec = {"(levels of sources)",
                                        -2,
                                        kFlagReadOnly,
                                        1,
                                        -1,
                                        1,
                                        CommandGroup::kGeneric,
                                        "0.3.0",
                                        "Counts what there is to take",
                                        EvaluateLevels};
  return {&kSpec, std::move(sources)};
}

SourceLevel ParseLevel(const Reply& item) {
  return {item.items.at(0).integer, item.items.at(1).text};
}

void PinStart(Command& command, const std::vector<SourceLevel>& levels) {
  if (command.spec->group != CommandGroup::kStream || TakesWhatItFinds(command)) return;
  const size_t first = command.args.size() - levels.size();
  for (size_t i = 0; i < levels.size(); ++i) {
    std::string& id = command.args[first + i];
    if (id == "$") id = levels[i].last_id;
  }
}

}  // namespace paxosstore::model
