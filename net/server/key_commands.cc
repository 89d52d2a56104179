// KEYS, SCAN, RANDOMKEY and HSCAN: commands that enumerate the keys of the whole cluster, or the
// fields of a hash.
#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/cluster/placement.h"
#include "core/model/cursor.h"
#include "core/model/errors.h"
#include "core/model/glob.h"
#include "net/server/key_scan.h"
#include "net/server/key_walk.h"
#include "net/server/outcome.h"
#include "net/server/page_selector.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

using model::Reply;

constexpr auto kObjectsAtOnce = THRESHOLD(kKeysPageObjects, uint32_t{1024});

// Defers the reply of a command that reads the client's database. Only keys of database 0 can move.
Answer DeferListing(ServerCall& call, std::optional<uint32_t> scan_epoch = std::nullopt) {
  if (call.client.session().database != 0) return call.client.Defer();
  return DeferUnlessKeysMove(call, Outcome::kRefused, scan_epoch);
}

// KEYS reads one page at a time, so that other commands can run in between.
struct KeyCollector : std::enable_shared_from_this<KeyCollector> {
  Backend* backend;
  std::string pattern;
  Answer answer;
  std::vector<Reply> found;
  ObjectWalk walk;

  void Continue(const KeyPosition& from) {
    auto collect = [self = shared_from_this()](KeyPage page) {
      if (page.error.has_value()) return std::move(self->answer)(*std::move(page.error));
      for (KeyPage::Key& key : page.keys) {
        if (!model::MatchesGlob(key.name, self->pattern)) continue;
        self->found.push_back(Reply::Bulk(std::move(key.name)));
      }
      if (page.next.has_value() && !PLANTED_BUG(kKeysEndsAfterOnePage))
        return self->Continue(*page.next);
      DECISION(kWholeNode, "ends KEYS with {} keys (pages remain: {})", self->found.size(),
               page.next.has_value());
      std::move(self->answer)(Reply::Array(std::move(self->found)));
    };
    ReadKeys(*backend, from, kObjectsAtOnce, std::move(collect), &walk);
  }
};

// RANDOMKEY picks a key from the next page of a cyclic walk over all keys. So every key is
// eventually returned, and the keys need not be counted.
struct KeyPicker : std::enable_shared_from_this<KeyPicker> {
  ServerCore* core;
  Answer answer;
  uint32_t database = 0;
  int ends = 0;

  void Continue() {
    constexpr auto kObjects = THRESHOLD(kRandomKeyObjects, uint32_t{16});
    const KeyPosition& from =
        core->random_from.try_emplace(database, StartOfDatabase(database)).first->second;
    ReadKeys(*core->backend, from, kObjects, [self = shared_from_this()](KeyPage page) {
      if (page.error.has_value()) return std::move(self->answer)(*std::move(page.error));
      if (!CROSSES(kRandomKeyObjects, page.next.has_value())) ++self->ends;
      self->core->random_from[self->database] =
          std::move(page.next).value_or(StartOfDatabase(self->database));
      if (!page.keys.empty()) {
        const uint64_t pick = self->core->random->Below(Draw::kClient, page.keys.size());
        return std::move(self->answer)(Reply::Bulk(std::move(page.keys[pick].name)));
      }
      // RANDOMKEY reports an empty database only after its scan has reached the end twice, because
      // the scan resumes at a saved position, which may be after the last key.
      if (self->ends == 2) return std::move(self->answer)(Reply::Null());
      self->Continue();
    });
  }
};

// Turns the result of model::FieldsPage into the reply of HSCAN.
Reply HashScanReply(Result result, std::string_view pattern, const Backend& backend) {
  static_assert(kFieldPlaceBits == model::kFieldsPageBits);
  if (result.outcome != Outcome::kOk) return OutcomeError(result, backend.QuorumReachable());
  Reply& page = result.replies.at(0);
  if (page.kind == Reply::Kind::kError) return std::move(page);
  std::optional<uint64_t> next;
  if (page.items.size() % 2 == 1) next = static_cast<uint64_t>(page.items.back().integer);
  std::vector<Reply> found;
  for (size_t i = 0; i + 1 < page.items.size(); i += 2) {
    if (!model::MatchesGlob(page.items[i].text, pattern)) continue;
    found.push_back(std::move(page.items[i]));
    found.push_back(std::move(page.items[i + 1]));
  }
  return model::CursorReply(FieldCursorOf(next), std::move(found));
}

// While some node may not know model::FieldsPage, one call of HSCAN reads the whole hash in pieces,
// and replies with one page of its fields.
struct FieldScan : std::enable_shared_from_this<FieldScan> {
  Backend* backend;
  std::string object, key;
  std::string pattern;
  std::optional<PageSelector> selector;
  Answer answer;

  void ReadFrom(std::string field) {
    Request request;
    request.object = object;
    request.commands.push_back(model::FieldsFrom(key, std::move(field)));
    backend->Submit(std::move(request),
                    [self = shared_from_this()](Result result) { self->Take(std::move(result)); });
  }

  void Take(Result result) {
    if (result.outcome != Outcome::kOk) {
      return std::move(answer)(OutcomeError(result, backend->QuorumReachable()));
    }
    Reply& piece = result.replies.at(0);
    if (piece.kind == Reply::Kind::kError) return std::move(answer)(std::move(piece));
    std::vector<Reply>& items = piece.items;
    if (items.empty()) return Finish();
    std::string next_field = items[items.size() - 2].text + '\0';
    size_t bytes = 0;
    for (size_t i = 0; i < items.size(); i += 2) {
      bytes += items[i].text.size() + items[i + 1].text.size();
      selector->Offer(std::move(items[i].text), std::move(items[i + 1].text));
    }
    if (items.size() / 2 < model::kFieldsOfPiece && bytes < model::kBytesOfPiece) return Finish();
    ReadFrom(std::move(next_field));
  }

  void Finish() {
    PageSelector::Page page = std::move(*selector).Finish();
    std::vector<Reply> found;
    for (PageSelector::Item& item : page.items) {
      if (!model::MatchesGlob(item.name, pattern)) continue;
      found.push_back(Reply::Bulk(std::move(item.name)));
      found.push_back(Reply::Bulk(std::move(item.value)));
    }
    std::move(answer)(model::CursorReply(FieldCursorOf(page.next), std::move(found)));
  }
};

}  // namespace

OptionalReply RandomKey(ServerCall& call) {
  if (!call.core.backend->QuorumReachable()) return ClusterDownError();
  auto picker = std::make_shared<KeyPicker>();
  picker->core = &call.core;
  picker->database = call.client.session().database;
  picker->answer = DeferListing(call);
  picker->Continue();
  return std::nullopt;
}

OptionalReply Keys(ServerCall& call) {
  if (!call.core.backend->QuorumReachable()) return ClusterDownError();
  auto collector = std::make_shared<KeyCollector>();
  collector->backend = call.core.backend;
  collector->pattern = call.argv[1];
  collector->answer = DeferListing(call);
  collector->Continue(StartOfDatabase(call.client.session().database));
  return std::nullopt;
}

OptionalReply Scan(ServerCall& call) {
  Backend& backend = *call.core.backend;
  std::optional<ScanPosition> from = ParseScanCursor(call.argv[1], backend.shards());
  // With this bug, the top byte of a cursor names the only node that knows it.
  const uint64_t owner =
      MUTATE(kUnknownCursorRestarts, 0, uint64_t{call.core.node.self.value()} << 56);
  if (PLANTED_BUG(kUnknownCursorRestarts)) {
    const uint64_t own = model::ParseCursor(call.argv[1]).value_or(0) ^ owner;
    from = ParseScanCursor(std::to_string(own), backend.shards()).value_or(ScanPosition());
  }
  if (!from.has_value()) return model::CursorError();
  DECISION(kWholeNode, "continues the scan of cursor {} at place {} of shard {}", call.argv[1],
           from->object_place, from->shard);
  std::optional<Reply> error;
  const model::CursorOptions options = model::ParseCursorOptions(call.argv, 2, error, true);
  if (error.has_value()) return error;
  if (!backend.QuorumReachable()) return ClusterDownError();
  const auto count = kObjectsAtOnce.Cap(options.count);
  const bool begins = model::ParseCursor(call.argv[1]) == 0;
  if (begins)
    from->epoch = ScanEpochOf(call.core.node.declarations.committed_moves, backend.shards());
  auto reply = [shards = backend.shards(), owner, epoch = from->epoch,
                answer = begins ? DeferListing(call) : DeferListing(call, from->epoch),
                pattern = std::string(options.pattern.value_or("*")),
                type = std::string(options.type.value_or(""))](ScanPage page) mutable {
    if (page.error.has_value()) return std::move(answer)(*std::move(page.error));
    std::vector<Reply> found;
    for (KeyPage::Key& key : page.keys) {
      if (!type.empty() && !SameWord(type, key.type)) continue;
      if (model::MatchesGlob(key.name, pattern)) {
        found.push_back(Reply::Bulk(std::move(key.name)));
      }
    }
    page.next.epoch = epoch;
    uint64_t cursor = ScanCursorOf(page.next, shards);
    if (PLANTED_BUG(kUnknownCursorRestarts) && cursor != 0) cursor ^= owner;
    std::move(answer)(model::CursorReply(cursor, std::move(found)));
  };
  ScanKeys(backend, call.client.session().database, *from, count, std::move(reply));
  return std::nullopt;
}

OptionalReply HashScan(ServerCall& call) {
  const std::optional<uint64_t> from = ParseFieldCursor(call.argv[2]);
  if (!from.has_value()) return model::CursorError();
  std::optional<Reply> error;
  const model::CursorOptions options = model::ParseCursorOptions(call.argv, 3, error);
  if (error.has_value()) return error;
  if (!call.core.backend->QuorumReachable(call.ObjectOf(call.argv[1]))) return ClusterDownError();
  if (call.core.node.data_formats.now >= model::kDataFormatOfLayouts) {
    Request request;
    request.object = call.ObjectOf(call.argv[1]);
    request.commands.push_back(model::FieldsPage(call.argv[1], *from, options.count));
    auto reply = [backend = call.core.backend, pattern = std::string(options.pattern.value_or("*")),
                  answer = call.client.Defer()](Result result) mutable {
      std::move(answer)(HashScanReply(std::move(result), pattern, *backend));
    };
    call.core.backend->Submit(std::move(request), std::move(reply));
    return std::nullopt;
  }
  auto scan = std::make_shared<FieldScan>();
  scan->backend = call.core.backend;
  scan->object = call.ObjectOf(call.argv[1]);
  scan->key = call.argv[1];
  scan->pattern = options.pattern.value_or("*");
  scan->selector.emplace(PageSelector::Options{PlaceOfField, *from, options.count});
  scan->answer = call.client.Defer();
  scan->ReadFrom("");
  return std::nullopt;
}

}  // namespace paxosstore::net
