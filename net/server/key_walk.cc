#include "net/server/key_walk.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

#include "core/base/place.h"
#include "core/cluster/declared_objects.h"
#include "core/model/command.h"
#include "net/server/outcome.h"
#include "net/server/submit_all.h"

namespace paxosstore::net {
namespace {

// Collects the keys of one page as the reads of its objects complete.
struct KeyJoin {
  struct Part {
    std::string object;
    std::vector<KeyPage::Key> keys;
    std::optional<std::string> rest;  // the first key that did not fit, if any
  };
  Backend* backend;
  uint32_t shard;
  KeyPageFn done;
  KeyPage page;
  std::vector<Part> parts = {};
  size_t waiting = 0;

  void Take(Part& part, Result result) {
    if (result.outcome == Outcome::kOk) {
      std::vector<model::Reply>& items = result.replies.at(0).items;
      const uint32_t place = PlaceOfObject(part.object);
      for (size_t i = 0; i < items.size(); i += 2) {
        if (part.keys.size() == kKeysOfObject || i + 1 == items.size()) {
          part.rest = std::move(items[i].text);
          break;
        }
        part.keys.push_back({std::move(items[i].text), std::move(items[i + 1].text), place});
      }
    } else {
      page.error = OutcomeError(result, backend->QuorumReachable());
    }
    if (--waiting == 0) Finish();
  }

  void Finish() {
    for (Part& part : parts) {
      std::ranges::move(part.keys, std::back_inserter(page.keys));
      if (!part.rest.has_value()) continue;
      // The objects after this one are read again for a later page.
      page.next = KeyPosition{shard, std::move(part.object), std::move(part.rest)};
      break;
    }
    std::move(done)(std::move(page));
  }
};

void ReadObjects(std::shared_ptr<KeyJoin> join, std::vector<std::string> objects,
                 const std::string& from) {
  if (objects.empty()) return std::move(join->done)(std::move(join->page));
  join->waiting = objects.size();
  std::vector<Request> requests;
  for (std::string& object : objects) {
    Request& request = requests.emplace_back();
    request.object = object;
    request.commands.push_back(model::ListKeys(object, from, kKeysOfObject + 1));
    join->parts.push_back({std::move(object), {}, {}});
  }
  SubmitAll(*join->backend, std::move(requests),
            [join](size_t i, Result result) { join->Take(join->parts[i], std::move(result)); });
}

}  // namespace

KeyPosition StartOfDatabase(uint32_t database) {
  return database == 0 ? KeyPosition() : KeyPosition{0, ObjectOfDatabase(database), ""};
}

void ReadKeys(Backend& backend, const KeyPosition& from, uint32_t objects, KeyPageFn done,
              ObjectWalk* walk) {
  const uint32_t shard = from.shard;
  auto join = std::make_shared<KeyJoin>(KeyJoin{&backend, shard, std::move(done), {}});
  if (from.key.has_value()) {
    if (DatabaseOfObject(from.object) == 0) join->page.next = KeyPosition{shard, from.object};
    return ReadObjects(std::move(join), {from.object}, *from.key);
  }
  auto read = [join, shard](ObjectPage page) {
    if (!page.refused.empty()) {
      const Result refused{Outcome::kRefused, {}, EntryId(), page.refused};
      join->page.error = OutcomeError(refused, join->backend->QuorumReachable());
      return std::move(join->done)(std::move(join->page));
    }
    if (!page.finished) {
      join->page.next = KeyPosition{shard, std::move(page.upto)};
    } else if (shard + 1 < join->backend->shards()) {
      join->page.next = KeyPosition{shard + 1, ""};
    }
    KeepDatabaseZero(page.objects);
    ReadObjects(join, std::move(page.objects), "");
  };
  if (walk != nullptr) return walk->List(backend, shard, from.object, objects, std::move(read));
  backend.ListObjects(shard, from.object, objects, std::move(read));
}

void ReadKeysOf(Backend& backend, uint32_t shard, std::vector<std::string> objects,
                KeyPageFn done) {
  ReadObjects(std::make_shared<KeyJoin>(KeyJoin{&backend, shard, std::move(done), {}}),
              std::move(objects), "");
}

}  // namespace paxosstore::net
