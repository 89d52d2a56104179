// The commands that `paxosctl backup` and `paxosctl restore` send to a node. Each object is dumped
// by one linearizable read (core/model/object_dump.h).
#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <utility>
#include <variant>

#include "core/base/object_of_key.h"
#include "core/base/threshold.h"
#include "core/model/cursor.h"
#include "core/model/errors.h"
#include "core/model/limits.h"
#include "core/model/object_dump.h"
#include "net/server/outcome.h"
#include "net/server/scan_cursor.h"
#include "net/server/server_command.h"
#include "net/server/submit_all.h"

namespace paxosstore::net {
namespace {

using model::Reply;

constexpr auto kObjectsOfBackupPage = THRESHOLD(kBackupPageObjects, uint32_t{256});
// A larger object is left to CLUSTER DUMP, so that a page stays small.
constexpr auto kBytesOfObjectOnPage = THRESHOLD(kBackupObjectBytes, uint64_t{128} << 10);

OptionalReply WhyNoBackup(const ServerCore& core) {
  if (!core.backend->QuorumReachable()) return ClusterDownError();
  if (core.node.data_formats.now >= model::kDataFormatOfObjectDumps) return std::nullopt;
  return OutcomeError({Outcome::kRefused,
                       {},
                       EntryId(),
                       "a backup needs all nodes to run a version that reads data format " +
                           std::to_string(model::kDataFormatOfObjectDumps)},
                      true);
}

Request DumpRequest(const std::string& object, uint64_t first, uint64_t bytes_max) {
  Request request;
  request.object = object;
  request.commands.push_back(model::DumpObject(object, first, bytes_max));
  return request;
}

Reply DumpReply(const Backend& backend, const std::string& object, Result result) {
  if (result.outcome == Outcome::kOk) return std::move(result.replies.at(0));
  result.reason += " (object '" + model::Quotable(object) + "')";
  return OutcomeError(result, backend.QuorumReachable());
}

// Collects the dumps of the objects of one page.
struct BackupPage {
  void Add(std::string object, Reply dump) {
    if (dump.kind == Reply::Kind::kError && !error.has_value()) error = dump;
    (void)CROSSES(kBackupObjectBytes, !dump.items.empty() && dump.items[0].integer != 0);
    items.push_back(Reply::Bulk(std::move(object)));
    items.push_back(std::move(dump));
    AnswerIfComplete();
  }
  void AnswerIfComplete() {
    if (items.size() < 2 * objects) return;
    std::move(answer)(error.has_value() ? *error : model::CursorReply(cursor, std::move(items)));
  }

  Answer answer;
  uint64_t cursor;
  size_t objects;
  std::vector<Reply> items = {};
  OptionalReply error = {};
};

// Parses a batch of a dump. Returns nullopt if it is malformed, or has keys of several objects.
std::optional<Request> RequestOfBatch(ServerCall& call, std::string_view batch) {
  auto commands = model::DecodeBatch(batch);
  if (!commands.has_value()) return std::nullopt;
  Request request;
  for (std::vector<std::string>& words : *commands) {
    auto parsed = model::ParseCommand(std::move(words));
    auto* const command = std::get_if<model::Command>(&parsed);
    if (command == nullptr) return std::nullopt;
    if (request.commands.empty()) request.object = call.ObjectOf(command->Key(0));
    for (size_t i = 0; i < command->KeyCount(); ++i) {
      if (call.ObjectOf(command->Key(i)) != request.object) return std::nullopt;
    }
    request.commands.push_back(std::move(*command));
  }
  return request;
}

// Collects the results of one CLUSTER RESTORE with batches.
struct RestoredBatches {
  void operator()(size_t request, const Result& result) {
    if (result.outcome != Outcome::kOk ||
        std::ranges::count(result.replies, Reply::Kind::kError, &Reply::kind) > 0) {
      for (const int64_t batch : batches_of[request]) failed.push_back(Reply::Integer(batch));
    }
    if (++results == batches_of.size()) std::move(answer)(Reply::Array(std::move(failed)));
  }

  Answer answer;
  std::vector<std::vector<int64_t>> batches_of;  // the indexes of the batches in each request
  std::vector<Reply> failed;
  size_t results = 0;
};

// All requests have the same id, so the batches of one object have to share a request.
OptionalReply RestoreBatches(ServerCall& call) {
  const std::optional<RequestId> id = std::exchange(call.client.session().request_id, std::nullopt);
  if (!id.has_value() || !id->IsNamedByClient())
    return Reply::Error("ERR not done: CLUSTER RESTORE with batches must follow CLIENT ONCE");
  if (!call.core.backend->QuorumReachable()) return ClusterDownError();
  RestoredBatches restored;
  std::vector<Request> requests;
  requests.reserve(call.argv.size());
  std::map<std::string, size_t> request_of;
  for (size_t i = 2; i < call.argv.size(); ++i) {
    const auto batch = static_cast<int64_t>(i - 2);
    std::optional<Request> request = RequestOfBatch(call, call.argv[i]);
    if (!request.has_value()) {
      restored.failed.push_back(Reply::Integer(batch));
      continue;
    }
    const auto [place, is_new] = request_of.try_emplace(request->object, requests.size());
    if (is_new) {
      request->id = *id;
      requests.push_back(*std::move(request));
      restored.batches_of.emplace_back();
    } else {
      std::ranges::move(request->commands, std::back_inserter(requests[place->second].commands));
    }
    restored.batches_of[place->second].push_back(batch);
  }
  if (requests.empty()) return Reply::Array(std::move(restored.failed));
  restored.answer = call.client.Defer();
  SubmitAll(*call.core.backend, std::move(requests), std::move(restored));
  return std::nullopt;
}

}  // namespace

// CLUSTER BACKUP cursor. Like the reply to SCAN, the reply has the next cursor and an array. The
// array alternates between the name of an object and its dump.
OptionalReply ClusterBackup(ServerCall& call) {
  Backend& backend = *call.core.backend;
  const std::optional<ScanPosition> from = ParseScanCursor(call.argv[2], backend.shards());
  if (!from.has_value()) return model::CursorError();
  if (OptionalReply refusal = WhyNoBackup(call.core)) return refusal;
  auto dump_all = [&backend, shard = from->shard,
                   answer = call.client.Defer()](ObjectPage listed) mutable {
    if (!listed.refused.empty()) {
      return std::move(answer)(OutcomeError({Outcome::kRefused, {}, EntryId(), listed.refused},
                                            backend.QuorumReachable()));
    }
    (void)CROSSES(kBackupPageObjects, listed.next_place < kObjectPlaces);
    const uint64_t cursor = ScanCursorOf({shard, listed.next_place}, backend.shards());
    const auto page =
        std::make_shared<BackupPage>(BackupPage{std::move(answer), cursor, listed.objects.size()});
    page->AnswerIfComplete();
    std::vector<Request> requests;
    for (const std::string& object : listed.objects)
      requests.push_back(DumpRequest(object, 0, kBytesOfObjectOnPage));
    SubmitAll(backend, std::move(requests),
              [&backend, page, objects = std::move(listed.objects)](size_t i, Result result) {
                page->Add(objects[i], DumpReply(backend, objects[i], std::move(result)));
              });
  };
  backend.ListObjects(from->shard, FromPlace{from->object_place}, kObjectsOfBackupPage,
                      std::move(dump_all));
  return std::nullopt;
}

// CLUSTER DUMP object first-batch [backup-id checksum]. With the last two arguments, all pages come
// from one snapshot (model::DumpPage), unless some node is too old for that.
OptionalReply ClusterDump(ServerCall& call) {
  const bool has_id = call.argv.size() == 6;
  if (!has_id && call.argv.size() != 4) return model::SyntaxError();
  const int64_t first = ParseInteger(call.argv[3]).value_or(-1);
  const auto backup = ParseInteger(has_id ? call.argv[4] : "0");
  const auto checksum = ParseInteger(has_id ? call.argv[5] : "0");
  if (first < 0 || !backup.has_value() || !checksum.has_value()) return model::NotAnIntegerError();
  if (ObjectOfKey(call.argv[2]) != call.argv[2] && !IsDeclaredObject(call.argv[2]))
    return Reply::Error("ERR no object has this name");
  if (OptionalReply refusal = WhyNoBackup(call.core)) return refusal;
  Backend& backend = *call.core.backend;
  Request request = DumpRequest(call.argv[2], static_cast<uint64_t>(first), model::kMadeBytesMax);
  if (has_id && call.core.node.data_formats.now >= model::kDataFormatOfDumpPages)
    request.commands[0] = model::DumpPage(call.argv[2], *backup, static_cast<uint64_t>(*checksum));
  backend.Submit(std::move(request), [&backend, object = call.argv[2],
                                      answer = call.client.Defer()](Result result) mutable {
    std::move(answer)(DumpReply(backend, object, std::move(result)));
  });
  return std::nullopt;
}

// CLUSTER RESTORE. Scripts and appends can make values that are longer than a client's arguments
// may be, so a connection needs higher limits to write them back.
//
// CLUSTER RESTORE batch... executes each batch of a dump atomically, under the usual size limits.
// The reply lists the indexes of the batches that are not known to have succeeded.
OptionalReply ClusterRestore(ServerCall& call) {
  if (call.argv.size() > 2) return RestoreBatches(call);
  call.client.session().restores = true;
  return Reply::Ok();
}

}  // namespace paxosstore::net
