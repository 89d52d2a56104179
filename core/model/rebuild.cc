#include "core/model/rebuild.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <variant>

#include "core/model/element_name.h"
#include "core/model/open_table.h"
#include "core/model/scattered.h"
#include "core/model/sorted_set.h"
#include "core/model/stream_group.h"
#include "core/model/table_codec.h"
#include "core/model/table_schema.h"

namespace paxosstore::model {
namespace {

// So many are written elements at a time, or bytes.
constexpr size_t kElementsAtOnce = 100;
constexpr size_t kBytesAtOnce = 1 << 20;

using VisitWords = absl::FunctionRef<void(const Words&)>;

void ForEachElement(Keyspace& keys, uint64_t collection, ElementOverlay::Visit visit) {
  keys.elements().Scan(
      CollectionBegin(collection), CollectionEnd(collection),
      [&](std::string_view name, std::string_view value) { return visit(OwnName(name), value); });
}

// How the elements of each type are written again.
struct Rebuild {
  const char* command;
  size_t words;  // for each element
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

void VisitElements(Keyspace& keys, const std::string& key, const KeyEntry& entry,
                   VisitWords visit) {
  const Rebuild rebuild = RebuildOf(entry.type);
  const Words start = {rebuild.command, key};
  Words words = start;
  size_t bytes = 0;
  const auto flush = [&] {
    if (words.size() > start.size()) visit(words);
    words = start;
    bytes = 0;
  };
  ForEachElement(keys, entry.collection, [&](std::string_view name, std::string_view value) {
    rebuild.add(name, value, words);
    bytes += name.size() + value.size();
    if (words.size() >= rebuild.words * kElementsAtOnce || bytes >= kBytesAtOnce) flush();
    return true;
  });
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
    // First: before a column named "text" it would be taken for the name of a column.
    if (column.id == schema.index) words.emplace_back("INDEX");
    if (column.key) words.emplace_back("KEY");
    if (!column.key && column.not_null) words.insert(words.end(), {"NOT", "NULL"});
  }
  return words;
}

// A client can set a count so high that the next increase takes it beyond what commands accept.
std::string CountText(uint64_t count) {
  return std::to_string(std::min<uint64_t>(count, INT64_MAX));
}

void VisitGroup(Stream& stream, const std::string& key, const std::string& name, VisitWords visit) {
  const StreamGroup group(stream, name);
  visit({"XGROUP", "CREATE", key, name, ToString(group.head().last)});
  group.ScanConsumers([&](std::string_view consumer, const Consumer&) {
    visit({"XGROUP", "CREATECONSUMER", key, name, std::string(consumer)});
    return true;
  });
  group.ScanPending({}, kStreamIdMax, [&](StreamId id, const Delivery& pending) {
    visit({"XCLAIM", key, name, pending.consumer, "0", ToString(id), "TIME",
           std::to_string(pending.at_ms), "RETRYCOUNT", CountText(pending.times), "FORCE",
           "JUSTID"});
    return true;
  });
}

void VisitStream(Keyspace& keys, const std::string& key, VisitWords visit) {
  Stream stream(keys, key);
  const StreamHead head = stream.head();
  // An empty stream begins with an entry too: it has to remember its last id.
  if (head.length == 0) visit({"XADD", key, ToString(std::max(head.last, {0, 1})), "", ""});
  stream.Scan({}, kStreamIdMax, false, [&](StreamId id, Words fields) {
    fields.insert(fields.begin(), {"XADD", key, ToString(id)});
    visit(fields);
    return true;
  });
  if (head.length == 0) visit({"XTRIM", key, "MAXLEN", "0"});
  if (head.last != StreamId()) {
    visit({"XSETID", key, ToString(head.last), "ENTRIESADDED", CountText(head.added),
           "MAXDELETEDID", ToString(std::min(head.greatest_deleted, head.last))});
  }
  std::vector<std::string> groups;
  ScanGroups(stream, [&](std::string_view name) {
    groups.emplace_back(name);
    return true;
  });
  for (const std::string& name : groups) VisitGroup(stream, key, name, visit);
}

// False: a row is malformed.
bool VisitTable(Keyspace& keys, const std::string& key, const KeyEntry& entry, VisitWords visit) {
  const absl::StatusOr<TableSchema> schema = DecodeTableSchema(entry.value);
  if (!schema.ok()) return false;
  visit(CreateTable(key, *schema));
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
    visit(words);
    return true;
  });
  return sound;
}

}  // namespace

bool IsUsedToRebuild(std::string_view command) {
  constexpr std::string_view kUsed[] = {"set",   "hset",         "rpush",        "sadd",
                                        "zadd",  "table.create", "table.upsert", "xadd",
                                        "xtrim", "xsetid",       "xgroup",       "xclaim"};
  return std::ranges::count(kUsed, command) > 0;
}

bool VisitRebuild(Keyspace& keys, const std::string& key, VisitWords visit) {
  const KeyEntry entry = *keys.Find(key);
  switch (entry.type) {
    case KeyType::kString:
      visit({"SET", key, entry.value});
      return true;
    case KeyType::kTable:
      return VisitTable(keys, key, entry, visit);
    case KeyType::kStream:
      VisitStream(keys, key, visit);
      return true;
    default:
      VisitElements(keys, key, entry, visit);
      return true;
  }
}

}  // namespace paxosstore::model
