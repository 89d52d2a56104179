#include "net/admin/remote_keys.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>

#include "core/base/status_macros.h"
#include "core/model/object_dump.h"
#include "core/model/sorted_sets/score.h"
#include "net/admin/remote_stream.h"

namespace paxosstore::admin {
namespace {

constexpr size_t kRemoteKeysOfPage = 256;
constexpr size_t kRemoteElementsAtOnce = 256;
// A command takes no further element if it would then exceed this size.
constexpr size_t kRemoteCommandBytesMax = 256 << 10;

// Returns the command that reads a piece of `key`, or none if its type is unknown. Hashes and sets
// continue at `cursor`, and lists and sorted sets at `index`.
ReadClient::Words PieceQuery(const RemoteKey& key, const std::string& cursor = "0",
                             size_t index = 0) {
  if (key.type == "string") return {"GET", key.name};
  if (key.type == "stream") return {"XINFO", "STREAM", key.name};
  const std::string count = std::to_string(kRemoteElementsAtOnce);
  if (key.type == "hash") return {"HSCAN", key.name, cursor, "COUNT", count};
  if (key.type == "set") return {"SSCAN", key.name, cursor, "COUNT", count};
  const std::string first = std::to_string(index),
                    last = std::to_string(index + kRemoteElementsAtOnce - 1);
  if (key.type == "list") return {"LRANGE", key.name, first, last};
  if (key.type == "zset") return {"ZRANGE", key.name, first, last, "WITHSCORES"};
  return {};
}

size_t WordsOfElement(const RemoteKey& key) {
  return key.type == "hash" || key.type == "zset" ? 2 : 1;
}
bool IsReadByCursor(const RemoteKey& key) { return key.type == "hash" || key.type == "set"; }

absl::Status CheckCursorReply(const model::Reply& reply) {
  return reply.items.size() == 2 ? absl::OkStatus()
                                 : absl::DataLossError("malformed reply to a scan");
}

absl::Status EmitElements(const RemoteKey& key, const std::vector<model::Reply>& items,
                          CommandSink sink) {
  const char* const verb = key.type == "hash"   ? "HSET"
                           : key.type == "set"  ? "SADD"
                           : key.type == "list" ? "RPUSH"
                                                : "ZADD";
  const size_t width = WordsOfElement(key);
  for (size_t i = 0; i + width <= items.size();) {
    ReadClient::Words words = {verb, key.name};
    for (size_t bytes = 0; i + width <= items.size(); i += width) {
      for (size_t j = i; j < i + width; ++j) bytes += items[j].text.size();
      if (bytes > kRemoteCommandBytesMax && words.size() > 2) break;
      if (key.type == "zset") {
        // Servers format the same score differently.
        const std::optional<model::Score> score = model::ParseScore(items[i + 1].text);
        words.push_back(score.has_value() ? ToString(*score) : items[i + 1].text);
      }
      words.push_back(items[i].text);
      if (key.type == "hash") words.push_back(items[i + 1].text);
    }
    RETURN_IF_ERROR(sink(std::move(words)));
  }
  return absl::OkStatus();
}

}  // namespace

bool RemoteKey::HasCommonType() const { return !PieceQuery(*this).empty(); }

absl::Status ScanRemoteKeys(
    ReadClient& server, absl::FunctionRef<absl::Status(const std::vector<std::string>&)> visit) {
  std::string cursor = "0";
  do {
    ASSIGN_OR_RETURN(model::Reply page,
                     server.Ask({"SCAN", cursor, "COUNT", std::to_string(kRemoteKeysOfPage)}));
    RETURN_IF_ERROR(CheckCursorReply(page));
    cursor = page.items[0].text;
    std::vector<std::string> names;
    for (model::Reply& name : page.items[1].items) names.push_back(std::move(name.text));
    RETURN_IF_ERROR(visit(names));
  } while (cursor != "0");
  return absl::OkStatus();
}

absl::StatusOr<std::vector<RemoteKey>> OpenRemoteKeys(ReadClient& server,
                                                      const std::vector<std::string>& names) {
  std::vector<ReadClient::Words> queries;
  for (const std::string& name : names) {
    queries.push_back({"PEXPIRETIME", name});
    queries.push_back({"TYPE", name});
  }
  ASSIGN_OR_RETURN(const std::vector<model::Reply> facts, server.AskAll(queries));
  queries.clear();
  std::vector<RemoteKey> keys;
  for (size_t i = 0; i < names.size(); ++i) {
    keys.push_back({names[i], facts[2 * i + 1].text, facts[2 * i].integer});
    if (keys[i].HasCommonType()) queries.push_back(PieceQuery(keys[i]));
  }
  ASSIGN_OR_RETURN(std::vector<model::Reply> pieces, server.AskAll(queries));
  auto piece = pieces.begin();
  for (RemoteKey& key : keys) {
    if (!key.HasCommonType()) continue;
    key.first_piece = std::move(*piece++);
    const model::Reply::Kind kind = key.first_piece.kind;
    // The key may have expired between the two round trips.
    if (kind == model::Reply::Kind::kNull || kind == model::Reply::Kind::kError) key.type = "none";
  }
  return keys;
}

absl::Status ReadRemoteValue(ReadClient& server, const RemoteKey& key, CommandSink sink) {
  if (key.type == "string") return sink({"SET", key.name, key.first_piece.text});
  if (key.type == "stream") return ReadRemoteStream(server, key, sink);
  model::Reply piece = key.first_piece;
  for (size_t index = kRemoteElementsAtOnce;; index += kRemoteElementsAtOnce) {
    if (IsReadByCursor(key)) {
      RETURN_IF_ERROR(CheckCursorReply(piece));
      RETURN_IF_ERROR(EmitElements(key, piece.items[1].items, sink));
      if (piece.items[0].text == "0") return absl::OkStatus();
    } else {
      RETURN_IF_ERROR(EmitElements(key, piece.items, sink));
      if (piece.items.size() < kRemoteElementsAtOnce * WordsOfElement(key)) return absl::OkStatus();
    }
    ASSIGN_OR_RETURN(piece, server.Ask(PieceQuery(key, piece.items[0].text, index)));
  }
}

absl::StatusOr<uint64_t> DigestRemoteValue(ReadClient& server, const RemoteKey& key) {
  uint64_t digest = 0;
  std::vector<uint64_t> unordered;  // the hashes of the elements of a hash or a set
  RETURN_IF_ERROR(ReadRemoteValue(server, key, [&](ReadClient::Words words) {
    if (IsReadByCursor(key)) {
      const auto width = static_cast<ptrdiff_t>(WordsOfElement(key));
      for (auto word = words.begin() + 2; word != words.end(); word += width)
        unordered.push_back(
            std::accumulate(word, word + width, uint64_t{0}, model::ExtendChecksum));
    } else if (key.type == "zset") {
      // Where one ZADD ends and the next begins depends on how the server formats scores.
      digest = std::accumulate(words.begin() + 2, words.end(), digest, model::ExtendChecksum);
    } else {
      if (EndsWithInexactTime(words)) words.pop_back();
      digest = std::accumulate(words.begin(), words.end(), digest, model::ExtendChecksum);
    }
    return absl::OkStatus();
  }));
  std::ranges::sort(unordered);
  return std::accumulate(unordered.begin(), std::unique(unordered.begin(), unordered.end()),
                         digest);
}

}  // namespace paxosstore::admin
