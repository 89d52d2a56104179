// KEYS, SCAN, RANDOMKEY, HSCAN: commands that look for keys in the whole cluster, or for fields of
// a hash.
#include <algorithm>
#include <memory>
#include <utility>

#include "core/model/cursor.h"
#include "core/model/errors.h"
#include "core/model/glob.h"
#include "core/replica/group/placement.h"
#include "net/server/key_walk.h"
#include "net/server/outcome.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

using model::Reply;

constexpr uint32_t kObjectsAtOnce = 256;
constexpr uint64_t kFieldsAtOnce = 10'000;

// KEYS goes from page to page, so that others have their turn between them.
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
      if (page.next.has_value()) return self->Continue(*page.next);
      std::move(self->answer)(Reply::Array(std::move(self->found)));
    };
    ReadKeys(*backend, from, kObjectsAtOnce, std::move(collect), &walk);
  }
};

// RANDOMKEY takes one of the next keys of a walk that goes round and round. So each comes up in
// time, and nobody has to count them.
struct KeyPicker : std::enable_shared_from_this<KeyPicker> {
  ServerCore* core;
  Answer answer;
  int ends = 0;

  void Continue() {
    constexpr uint32_t kObjects = 16;
    ReadKeys(*core->backend, core->random_from, kObjects,
             [self = shared_from_this()](KeyPage page) {
               if (page.error.has_value()) return std::move(self->answer)(*std::move(page.error));
               if (!page.next.has_value()) ++self->ends;
               self->core->random_from = std::move(page.next).value_or(KeyPosition());
               if (!page.keys.empty()) {
                 const uint64_t pick = SystemRandom().Next(Draw::kKnob) % page.keys.size();
                 return std::move(self->answer)(Reply::Bulk(std::move(page.keys[pick].name)));
               }
               // The first walk may have begun behind the last key.
               if (self->ends == 2) return std::move(self->answer)(Reply::Null());
               self->Continue();
             });
  }
};

}  // namespace

OptionalReply RandomKey(Call& call) {
  if (!call.core.backend->QuorumReachable()) return ClusterDownError();
  auto picker = std::make_shared<KeyPicker>();
  picker->core = &call.core;
  picker->answer = call.client.Defer();
  picker->Continue();
  return std::nullopt;
}

OptionalReply Keys(Call& call) {
  if (!call.core.backend->QuorumReachable()) return ClusterDownError();
  auto collector = std::make_shared<KeyCollector>();
  collector->backend = call.core.backend;
  collector->pattern = call.argv[1];
  collector->answer = call.client.Defer();
  collector->Continue({});
  return std::nullopt;
}

OptionalReply Scan(Call& call) {
  const std::optional<uint64_t> cursor = model::ParseCursor(call.argv[1]);
  if (!cursor.has_value()) return model::CursorError();
  std::optional<Reply> error;
  const model::CursorOptions options = model::ParseCursorOptions(call.argv, 2, error, true);
  if (error.has_value()) return error;
  if (!call.core.backend->QuorumReachable()) return ClusterDownError();
  ServerCore* core = &call.core;
  const auto count = static_cast<uint32_t>(std::min<uint64_t>(options.count, kObjectsAtOnce));
  const KeyPosition from = core->shared->scan_cursors.Lock()->Find(*cursor);
  ReadKeys(
      *core->backend, from, count,
      [core, answer = call.client.Defer(), pattern = std::string(options.pattern.value_or("*")),
       type = std::string(options.type.value_or(""))](KeyPage page) mutable {
        if (page.error.has_value()) return std::move(answer)(*std::move(page.error));
        std::vector<Reply> found;
        for (KeyPage::Key& key : page.keys) {
          if (!type.empty() && !SameWord(type, key.type)) continue;
          if (model::MatchesGlob(key.name, pattern)) {
            found.push_back(Reply::Bulk(std::move(key.name)));
          }
        }
        const uint64_t next =
            page.next ? core->shared->scan_cursors.Lock()->Add(*std::move(page.next)) : 0;
        std::move(answer)(model::CursorReply(next, std::move(found)));
      });
  return std::nullopt;
}

// A cursor stands for the field from which to go on. The store has no numbers for fields.
OptionalReply HashScan(Call& call) {
  const std::optional<uint64_t> cursor = model::ParseCursor(call.argv[2]);
  if (!cursor.has_value()) return model::CursorError();
  std::optional<Reply> error;
  const model::CursorOptions options = model::ParseCursorOptions(call.argv, 3, error);
  if (error.has_value()) return error;
  ServerCore* core = &call.core;
  Request request;
  request.object = ObjectOfKey(call.argv[1]);
  request.connection = call.client.session().id;
  if (!core->backend->QuorumReachable(request.object)) return ClusterDownError();
  const uint64_t count = std::min<uint64_t>(options.count, kFieldsAtOnce);
  request.commands.push_back(model::FieldsFrom(
      call.argv[1], core->shared->scan_cursors.Lock()->Find(*cursor).key.value_or(""), count + 1));
  core->backend->Submit(std::move(request), [core, count, answer = call.client.Defer(),
                                             pattern = std::string(options.pattern.value_or("*"))](
                                                Result result) mutable {
    if (result.outcome != Outcome::kOk) {
      return std::move(answer)(OutcomeError(result, core->backend->QuorumReachable()));
    }
    Reply& told = result.replies.at(0);
    if (told.kind == Reply::Kind::kError) return std::move(answer)(std::move(told));
    uint64_t next = 0;
    if (told.items.size() > 2 * count) {
      next = core->shared->scan_cursors.Lock()->Add({0, "", std::move(told.items[2 * count].text)});
      told.items.resize(2 * count);
    }
    std::vector<Reply> found;
    for (size_t i = 0; i < told.items.size(); i += 2) {
      if (!model::MatchesGlob(told.items[i].text, pattern)) continue;
      found.push_back(std::move(told.items[i]));
      found.push_back(std::move(told.items[i + 1]));
    }
    std::move(answer)(model::CursorReply(next, std::move(found)));
  });
  return std::nullopt;
}

}  // namespace paxosstore::net
