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

std::string Pack(KeyType type, std::string_view key, std::string_view group = {},
                 std::string_view after = {}) {
  std::string bytes;
  PutVarint(bytes, static_cast<uint64_t>(type));
  PutBytes(bytes, key);
  PutBytes(bytes, group);
  PutBytes(bytes, after);
  return bytes;
}

SourceLevel LevelOfStream(const std::string& key, std::string_view group, std::string_view after,
                          Keyspace& keys) {
  Stream stream(keys, key);
  SourceLevel level{0, ToString(stream.head().last)};
  // XREADGROUP on a missing stream must fail at once, so report an item to keep it from blocking.
  if (!stream.exists()) return group.empty() ? level : SourceLevel{1, {}};
  std::optional<StreamId> from = ParseStreamId(after, 0);  // nullopt for $ or >
  if (!group.empty()) {
    // The command need not block if it reads a consumer's pending entries, or if the group is
    // missing, which is an error.
    const StreamGroup its_group(stream, group);
    if (!its_group.exists() || from.has_value()) return {1, level.last_id};
    from = its_group.head().last;
  }
  if (from.has_value()) {
    level.count = static_cast<int64_t>(stream.CountAfter(*from, kCountedMax));
    (void)CROSSES(kCountedStreamEntries, std::cmp_equal(level.count, kCountedMax.value()));
  }
  return level;
}

SourceLevel LevelOf(std::string_view source, Keyspace& keys) {
  Decoder in(source);
  const auto type = static_cast<KeyType>(in.Varint());
  const std::string key(in.Bytes());
  const std::string_view group = in.Bytes(), after = in.Bytes();
  const KeyEntry* entry = keys.Find(key);
  if (HoldsOther(entry, type)) return {-1, {}};
  if (type == KeyType::kStream) return LevelOfStream(key, group, after, keys);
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
