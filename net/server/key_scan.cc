#include "net/server/key_scan.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/cluster/declared_objects.h"
#include "net/server/outcome.h"
#include "net/server/page_selector.h"

namespace paxosstore::net {
namespace {

struct KeyScan : std::enable_shared_from_this<KeyScan> {
  void OnListed(ObjectPage listed) {
    if (!listed.refused.empty()) {
      return Fail(OutcomeError({Outcome::kRefused, {}, EntryId(), listed.refused},
                               backend->QuorumReachable()));
    }
    DECISION(kWholeNode, "lists {} objects of shard {} from place {}", listed.objects.size(),
             from.shard, from.object_place);
    objects = std::move(listed.objects);
    types = std::move(listed.types);
    if (types.empty()) std::ranges::stable_sort(objects, {}, PlaceOfObject);
    types.resize(objects.size());
    page.next = {from.shard, listed.next_place};
    if (PLANTED_BUG(kScanSkipsLastObject) && !listed.finished && !objects.empty())
      objects.pop_back();
    DECISION(kWholeNode, "scans the {} objects {}, and continues at place {}", objects.size(),
             objects, listed.next_place);
    if (from.key_place > 0) return SelectKeysAt(from.object_place, from.key_place);
    std::vector<std::string> unread;
    for (size_t i = 0; i < objects.size(); ++i) {
      if (types[i].empty()) unread.push_back(objects[i]);
    }
    ReadKeysOf(*backend, from.shard, std::move(unread),
               [self = shared_from_this()](KeyPage read) { self->OnRead(std::move(read)); });
  }

  void OnRead(KeyPage read) {
    if (read.error.has_value()) return Fail(*std::move(read.error));
    page.keys = std::move(read.keys);
    if (!read.next.has_value()) {
      AddListedKeys(objects.size());
      return std::move(done)(std::move(page));
    }
    // One object has too many keys for one read. The page ends at its place.
    const uint32_t place = PlaceOfObject(read.next->object);
    std::erase_if(page.keys,
                  [place](const KeyPage::Key& key) { return key.object_place == place; });
    const auto end = std::ranges::lower_bound(objects, place, {}, PlaceOfObject);
    AddListedKeys(static_cast<size_t>(end - objects.begin()));
    SelectKeysAt(place, 0);
  }

  // Removes the first `count` objects, and adds those of their keys that the listing has read.
  void AddListedKeys(size_t count) {
    page.keys.reserve(page.keys.size() + count);
    for (size_t i = 0; i < count; ++i) {
      if (!types[i].empty()) page.keys.push_back({std::move(objects[i]), std::string(types[i])});
    }
    objects.erase(objects.begin(), objects.begin() + static_cast<ptrdiff_t>(count));
  }

  // Adds some keys of the objects at `object_place` to the page, and ends the page there.
  void SelectKeysAt(uint32_t object_place, uint32_t key_place) {
    std::erase_if(objects,
                  [=](const std::string& name) { return PlaceOfObject(name) != object_place; });
    selector.emplace(PageSelector::Options{PlaceOfKey, key_place, kKeysOfObject});
    page.next = {from.shard, object_place};
    OfferNextObject();
  }

  void OfferNextObject() {
    if (objects.empty()) return FinishSelection();
    const KeyPosition first{from.shard, std::move(objects.back()), ""};
    objects.pop_back();
    OfferKeys(first);
  }

  void OfferKeys(const KeyPosition& position) {
    ReadKeys(*backend, position, 1, [self = shared_from_this()](KeyPage read) {
      if (read.error.has_value()) return self->Fail(*std::move(read.error));
      for (KeyPage::Key& key : read.keys)
        self->selector->Offer(std::move(key.name), std::move(key.type));
      if (read.next.has_value() && read.next->key.has_value()) return self->OfferKeys(*read.next);
      self->OfferNextObject();
    });
  }

  void FinishSelection() {
    PageSelector::Page selected = std::move(*selector).Finish();
    for (PageSelector::Item& item : selected.items)
      page.keys.push_back({std::move(item.name), std::move(item.value)});
    if (!selected.next.has_value()) ++page.next.object_place;
    page.next.key_place = static_cast<uint32_t>(selected.next.value_or(0));
    std::move(done)(std::move(page));
  }

  void Fail(model::Reply error) { std::move(done)({{}, {}, std::move(error)}); }

  Backend* backend = nullptr;
  ScanPosition from;
  ScanPageFn done;
  std::vector<std::string> objects;     // in the order of their places
  std::vector<std::string_view> types;  // as in ObjectPage, with a text for each listed object
  std::optional<PageSelector> selector;
  ScanPage page;
};

}  // namespace

void ScanKeys(Backend& backend, uint32_t database, ScanPosition from, uint32_t count,
              ScanPageFn done) {
  const auto scan = std::make_shared<KeyScan>();
  scan->backend = &backend;
  scan->from = from;
  scan->done = std::move(done);
  if (database != 0) {
    // The database is scanned as if it were the only object of the last shard.
    const std::string& object = ObjectOfDatabase(database);
    ObjectPage only;
    if (from.object_place <= PlaceOfObject(object)) only.objects = {object};
    only.next_place = kObjectPlaces;
    only.finished = true;
    scan->from.shard = backend.shards() - 1;
    return scan->OnListed(std::move(only));
  }
  const FromPlace first{from.object_place, /*with_types=*/from.key_place == 0};
  backend.ListObjects(from.shard, first, count, [scan](ObjectPage listed) {
    for (size_t i = listed.types.size(); i-- > 0;) {
      if (DatabaseOfObject(listed.objects[i]) != 0)
        listed.types.erase(listed.types.begin() + static_cast<ptrdiff_t>(i));
    }
    KeepDatabaseZero(listed.objects);
    scan->OnListed(std::move(listed));
  });
}

}  // namespace paxosstore::net
