#include "core/model/rebuild.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <variant>

#include "core/base/threshold.h"
#include "core/model/element_name.h"
#include "core/model/hashes/hash.h"
#include "core/model/scattered.h"
#include "core/model/sorted_sets/sorted_set.h"
#include "core/model/streams/stream_group.h"
#include "core/model/strings/string_value.h"
#include "core/model/tables/open_table.h"
#include "core/model/tables/table_codec.h"
#include "core/model/tables/table_schema.h"

namespace paxosstore::model {
namespace {

// One command carries up to about this many elements, or this many bytes.
constexpr auto kElementsAtOnce = THRESHOLD(kRebuiltElements, size_t{100});
constexpr auto kBytesAtOnce = THRESHOLD(kRebuiltBytes, size_t{1} << 20);

// Forwards commands to the visitor until it returns false.
class Emit {
 public:
  explicit Emit(VisitWords visit) : visit_(visit) {}
  bool operator()(const Words& words) { return wanted_ = wanted_ && visit_(words); }
  bool wanted() const { return wanted_; }

 private:
  VisitWords visit_;
  bool wanted_ = true;
};

void ForEachElement(Keyspace& keys, uint64_t collection, ElementOverlay::Visit visit) {
  keys.elements().Scan(
      CollectionBegin(collection), CollectionEnd(collection),
      [&](std::string_view name, std::string_view value) { return visit(OwnName(name), value); });
}

// Describes the command that recreates the elements of a collection type.
struct Rebuild {
  const char* command;
  size_t words;  // arguments per element
  void (*add)(std::string_view name, std::string_view value, Words& words);
};

Rebuild RebuildOf(KeyType type) {
  if (type == KeyType::kList) {
    return {"RPUSH", 1, [](std::string_view, std::string_view value, Words& words) {
              words.emplace_back(value);
            }};
  }
  if (type == KeyType::kSet) {
    return {"SADD", 1, [](std::string_view name, std::string_view, Words& words) {
              words.emplace_back(FromScattered(name));
            }};
  }
  if (type == KeyType::kSortedSet) {
    return {"ZADD", 2, [](std::string_view name, std::string_view value, Words& words) {
              if (!IsMember(name)) return;
              words.push_back(ToString(DecodeScore(value)));
              words.emplace_back(MemberIn(name));
            }};
  }
  return {"HSET", 2, [](std::string_view name, std::string_view value, Words& words) {
            words.emplace_back(name);
            words.emplace_back(value);
          }};
}

void VisitElements(Keyspace& keys, const std::string& key, const KeyEntry& entry, Emit& emit) {
  const Rebuild rebuild = RebuildOf(entry.type);
  const Words start = {rebuild.command, key};
  Words words = start;
  size_t bytes = 0;
  const auto flush = [&] {
    if (words.size() > start.size()) emit(words);
    words = start;
    bytes = 0;
  };
  const auto add = [&](std::string_view name, std::string_view value) {
    // A large element gets a command of its own: with others it could exceed the limit of a write.
    const size_t size = name.size() + value.size();
    if (CROSSES(kRebuiltElements, words.size() >= rebuild.words * kElementsAtOnce) ||
        bytes + size > kBytesAtOnce)
      flush();
    rebuild.add(name, value, words);
    bytes += size;
    return emit.wanted();
  };
  if (entry.type == KeyType::kHash) {
    Hash(keys, key).ScanAll(add);
  } else {
    ForEachElement(keys, entry.collection, add);
  }
  flush();
}

std::string TextOf(const Datum& datum) {
  const auto* number = std::get_if<int64_t>(&datum);
  return number != nullptr ? std::to_string(*number) : std::get<std::string>(datum);
}

Words CreateTable(const std::string& key, const TableSchema& schema) {
  Words words = {"TABLE.CREATE", key};
  for (const Column& column : schema.columns) {
    words.push_back(column.name);
    words.emplace_back(ToString(column.type));
    // INDEX comes first. Directly before a column named like a type ("text"), it would be parsed as
    // a column name.
    if (column.id == schema.index) words.emplace_back("INDEX");
    if (column.key) words.emplace_back("KEY");
    if (!column.key && column.not_null) words.insert(words.end(), {"NOT", "NULL"});
  }
  return words;
}

// Formats a count, capped at INT64_MAX. A client can set a count so high that the next increase
// takes it beyond what commands accept.
std::string CountText(uint64_t count) {
  return std::to_string(std::min<uint64_t>(count, INT64_MAX));
}

void RebuildGroup(Stream& stream, const std::string& key, const std::string& name, Emit& emit) {
  const StreamGroup group(stream, name);
  Words create = {"XGROUP", "CREATE", key, name, ToString(group.head().last)};
  if (const std::optional<uint64_t> read = group.head().entries_read)
    create.insert(create.end(), {"ENTRIESREAD", CountText(*read)});
  emit(create);
  group.ScanConsumers([&](std::string_view consumer, const Consumer&) {
    return emit({"XGROUP", "CREATECONSUMER", key, name, std::string(consumer)});
  });
  group.ScanPending({}, kStreamIdMax, [&](StreamId id, const Delivery& pending) {
    return emit({"XCLAIM", key, name, pending.consumer, "0", ToString(id), "TIME",
                 std::to_string(pending.at_ms), "RETRYCOUNT", CountText(pending.times), "FORCE",
                 "JUSTID"});
  });
  // The consumers' seen times are set last, because XCLAIM overwrites them.
  group.ScanConsumers([&](std::string_view consumer, const Consumer& about) {
    return emit(
        {"XGROUP", "SETSEEN", key, name, std::string(consumer), std::to_string(about.seen_ms)});
  });
}

// Returns the ids that are pending in some group although their entries were deleted or trimmed.
std::set<StreamId> PendingWithoutEntry(Stream& stream, const std::vector<std::string>& groups) {
  std::set<StreamId> ids;
  for (const std::string& name : groups) {
    StreamGroup(stream, name).ScanPending({}, kStreamIdMax, [&](StreamId id, const Delivery&) {
      if (!stream.Get(id).has_value()) ids.insert(id);
      return true;
    });
  }
  return ids;
}

// Adds the entries of the stream, and between them an empty one for each of `placeholders`.
void RebuildEntries(const Stream& stream, const std::string& key,
                    const std::set<StreamId>& placeholders, Emit& emit) {
  auto next = placeholders.begin();
  const auto add_placeholders_upto = [&](StreamId id) {
    for (; next != placeholders.end() && *next <= id; ++next)
      emit({"XADD", key, ToString(*next), "", ""});
  };
  stream.Scan({}, kStreamIdMax, false, [&](StreamId id, Words fields) {
    add_placeholders_upto(id);
    fields.insert(fields.begin(), {"XADD", key, ToString(id)});
    return emit(fields);
  });
  add_placeholders_upto(kStreamIdMax);
}

// Emits the commands that recreate a stream. Only XADD creates a stream with any last id, and
// XCLAIM takes only ids that have entries. So placeholders stand in for missing entries until the
// groups are complete.
void VisitStream(Keyspace& keys, const std::string& key, Emit& emit) {
  Stream stream(keys, key);
  const StreamHead head = stream.head();
  const std::vector<std::string> groups = GroupsOf(stream);
  std::set<StreamId> placeholders = PendingWithoutEntry(stream, groups);
  if (!stream.First().has_value() && placeholders.empty()) placeholders.insert({0, 1});
  RebuildEntries(stream, key, placeholders, emit);
  for (const std::string& name : groups) RebuildGroup(stream, key, name, emit);
  // XTRIM is preferred, because Redis cannot reset the greatest id that XDEL has deleted.
  const StreamId first = stream.First().value_or(kStreamIdMax);
  for (const StreamId id : placeholders) {
    emit(id < first ? Words{"XTRIM", key, "MINID", ToString(id.Next())}
                    : Words{"XDEL", key, ToString(id)});
  }
  emit({"XSETID", key, ToString(std::max(head.last, head.greatest_deleted)), "ENTRIESADDED",
        CountText(head.added), "MAXDELETEDID", ToString(head.greatest_deleted)});
  if (head.last < head.greatest_deleted) emit({"XSETID", key, ToString(head.last)});
}

// Emits the commands that recreate a table. Returns false if its schema or a row is malformed.
bool VisitTable(Keyspace& keys, const std::string& key, const KeyEntry& entry, Emit& emit) {
  const absl::StatusOr<TableSchema> schema = DecodeTableSchema(entry.value);
  if (!schema.ok()) return false;
  emit(CreateTable(key, *schema));
  bool sound = true;
  ForEachElement(keys, entry.collection, [&](std::string_view name, std::string_view value) {
    const std::optional<std::string_view> row_key = RowKeyIn(*schema, name);
    if (!row_key.has_value()) return true;
    const std::optional<Row> row = DecodeRow(*schema, *row_key, value);
    sound = row.has_value();
    if (!sound) return false;
    Words words = {"TABLE.UPSERT", key};
    for (size_t i = 0; i < schema->columns.size(); ++i) {
      if (IsNull((*row)[i])) continue;
      words.push_back(schema->columns[i].name);
      words.push_back(TextOf((*row)[i]));
    }
    return emit(words);
  });
  return sound;
}

}  // namespace

std::vector<Words> HalvesOf(Words words) {
  const bool has_pairs = words[0] == "HSET" || words[0] == "ZADD";
  if (!has_pairs && words[0] != "RPUSH" && words[0] != "SADD") return {std::move(words)};
  const ptrdiff_t width = has_pairs ? 2 : 1, elements = (std::ssize(words) - 2) / width;
  if (elements < 2) return {std::move(words)};
  const auto middle = words.begin() + 2 + elements / 2 * width;
  Words first(words.begin(), middle);
  words.erase(words.begin() + 2, middle);
  return {std::move(first), std::move(words)};
}

bool IsUsedToRebuild(std::string_view command) {
  constexpr std::string_view kUsed[] = {"set",          "hset",         "rpush", "sadd",  "zadd",
                                        "table.create", "table.upsert", "xadd",  "xtrim", "xsetid",
                                        "xgroup",       "xclaim",       "xdel"};
  return std::ranges::count(kUsed, command) > 0;
}

bool VisitRebuild(Keyspace& keys, const std::string& key, VisitWords visit) {
  const KeyEntry entry = *keys.Find(key);
  Emit emit(visit);
  switch (entry.type) {
    case KeyType::kString:
      emit({"SET", key, ReadString(keys.elements(), entry)});
      return true;
    case KeyType::kTable:
      return VisitTable(keys, key, entry, emit);
    case KeyType::kStream:
      VisitStream(keys, key, emit);
      return true;
    default:
      VisitElements(keys, key, entry, emit);
      return true;
  }
}

bool VisitReplacement(Keyspace& keys, const std::string& key, VisitWords visit) {
  const KeyEntry& entry = *keys.Find(key);
  const int64_t expires_at_ms = entry.expires_at_ms;
  Emit emit(visit);
  if (entry.type != KeyType::kString) emit({"DEL", key});
  if (!VisitRebuild(keys, key, [&](const Words& words) { return emit(words); })) return false;
  if (expires_at_ms != 0) emit({"PEXPIREAT", key, std::to_string(expires_at_ms)});
  return true;
}

}  // namespace paxosstore::model
