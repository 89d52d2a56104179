#include "net/admin/remote_stream.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "core/base/status_macros.h"
#include "core/model/number.h"
#include "core/model/streams/stream_id.h"

namespace paxosstore::admin {
namespace {

constexpr size_t kRemoteEntriesAtOnce = 256;

// Returns the value of `field` in a reply of XINFO, or a null reply.
model::Reply XinfoField(const model::Reply& info, std::string_view field) {
  for (size_t i = 0; i + 1 < info.items.size(); i += 2) {
    if (info.items[i].text == field) return info.items[i + 1];
  }
  return {};
}

model::StreamId StreamIdIn(const model::Reply& reply) {
  return model::ParseStreamId(reply.text, 0).value_or(model::StreamId());
}

// XCLAIM takes only ids that have entries, and only XADD creates a stream without a group. So, as
// in core/model/rebuild.cc, placeholders stand in for missing entries until the groups are
// complete.
class RemoteStreamReader {
 public:
  RemoteStreamReader(ReadClient& server, const RemoteKey& key, CommandSink sink)
      : server_(server), key_(key.name), info_(key.first_piece), sink_(sink) {}

  absl::Status Read() {
    ASSIGN_OR_RETURN(const model::Reply groups, server_.Ask({"XINFO", "GROUPS", key_}));
    for (const model::Reply& group : groups.items) RETURN_IF_ERROR(ReadGroup(group));
    RETURN_IF_ERROR(EmitEntries());
    for (Words& command : after_entries_) RETURN_IF_ERROR(sink_(std::move(command)));
    const model::StreamId last = StreamIdIn(XinfoField(info_, "last-generated-id"));
    const model::StreamId deleted = StreamIdIn(XinfoField(info_, "max-deleted-entry-id"));
    RETURN_IF_ERROR(sink_({"XSETID", key_, ToString(std::max(last, deleted)), "ENTRIESADDED",
                           std::to_string(XinfoField(info_, "entries-added").integer),
                           "MAXDELETEDID", ToString(deleted)}));
    return last < deleted ? sink_({"XSETID", key_, ToString(last)}) : absl::OkStatus();
  }

 private:
  using Words = ReadClient::Words;

  // Sends `query`, and notes the server's time of the reply.
  absl::StatusOr<model::Reply> AskWithTime(const Words& query) {
    ASSIGN_OR_RETURN(std::vector<model::Reply> replies, server_.AskAll({query, Words{"TIME"}}));
    const std::vector<model::Reply>& time = replies[1].items;
    if (time.size() != 2) return absl::DataLossError("malformed reply to TIME");
    now_ms_ = model::ParseInt64(time[0].text).value_or(0) * 1000 +
              model::ParseInt64(time[1].text).value_or(0) / 1000;
    return std::move(replies[0]);
  }

  // Repeats `query` with the next id as its word `start`, and visits the rows of all replies. A row
  // has `width` items, of which the first is an id.
  absl::Status VisitRows(Words query, size_t start, size_t width,
                         absl::FunctionRef<absl::Status(const std::vector<model::Reply>&)> visit) {
    query.push_back(std::to_string(kRemoteEntriesAtOnce));
    for (model::StreamId last;; query[start] = ToString(last.Next())) {
      ASSIGN_OR_RETURN(const model::Reply rows, AskWithTime(query));
      for (const model::Reply& row : rows.items) {
        if (row.items.size() < width) return absl::DataLossError("malformed reply to " + query[0]);
        last = StreamIdIn(row.items[0]);
        RETURN_IF_ERROR(visit(row.items));
      }
      if (rows.items.size() < kRemoteEntriesAtOnce || last == model::kStreamIdMax)
        return absl::OkStatus();
    }
  }

  absl::Status ReadGroup(const model::Reply& group) {
    const std::string name = XinfoField(group, "name").text;
    const model::Reply read = XinfoField(group, "entries-read");
    after_entries_.push_back(
        {"XGROUP", "CREATE", key_, name, XinfoField(group, "last-delivered-id").text, "ENTRIESREAD",
         std::to_string(read.kind == model::Reply::Kind::kInteger ? read.integer : -1)});
    RETURN_IF_ERROR(VisitRows({"XPENDING", key_, name, "-", "+"}, 3, 4, [&](const auto& row) {
      pending_.insert(StreamIdIn(row[0]));
      after_entries_.push_back({"XCLAIM", key_, name, row[1].text, "0", row[0].text, "FORCE",
                                "JUSTID", "RETRYCOUNT", std::to_string(row[3].integer), "TIME",
                                std::to_string(now_ms_ - row[2].integer)});
      return absl::OkStatus();
    }));
    ASSIGN_OR_RETURN(const model::Reply consumers, AskWithTime({"XINFO", "CONSUMERS", key_, name}));
    for (const model::Reply& consumer : consumers.items) {
      const std::string who = XinfoField(consumer, "name").text;
      after_entries_.push_back({"XGROUP", "CREATECONSUMER", key_, name, who});
      after_entries_.push_back({"XGROUP", "SETSEEN", key_, name, who,
                                std::to_string(now_ms_ - XinfoField(consumer, "idle").integer)});
    }
    return absl::OkStatus();
  }

  absl::Status EmitEntries() {
    bool is_empty = pending_.empty();
    const auto emit_entry = [&](const auto& row) -> absl::Status {
      is_empty = false;
      pending_.erase(StreamIdIn(row[0]));
      RETURN_IF_ERROR(EmitPlaceholdersUpto(StreamIdIn(row[0])));
      Words add = {"XADD", key_, row[0].text};
      for (const model::Reply& word : row[1].items) add.push_back(word.text);
      return sink_(std::move(add));
    };
    RETURN_IF_ERROR(VisitRows({"XRANGE", key_, "-", "+", "COUNT"}, 2, 2, emit_entry));
    if (is_empty) pending_.insert(model::StreamId{0, 1});
    return EmitPlaceholdersUpto(model::kStreamIdMax);
  }

  absl::Status EmitPlaceholdersUpto(model::StreamId last) {
    for (auto id = pending_.begin(); id != pending_.end() && *id <= last; id = pending_.erase(id)) {
      after_entries_.push_back({"XDEL", key_, ToString(*id)});
      RETURN_IF_ERROR(sink_({"XADD", key_, ToString(*id), "", ""}));
    }
    return absl::OkStatus();
  }

  ReadClient& server_;
  const std::string& key_;
  const model::Reply& info_;
  const CommandSink sink_;
  int64_t now_ms_ = 0;
  std::set<model::StreamId> pending_;  // the pending ids for which no entry has been emitted yet
  std::vector<Words> after_entries_;
};

}  // namespace

absl::Status ReadRemoteStream(ReadClient& server, const RemoteKey& key, CommandSink sink) {
  return RemoteStreamReader(server, key, sink).Read();
}

bool EndsWithInexactTime(const ReadClient::Words& command) {
  return command[0] == "XCLAIM" || (command[0] == "XGROUP" && command[1] == "SETSEEN");
}

}  // namespace paxosstore::admin
