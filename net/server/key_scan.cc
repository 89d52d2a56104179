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

// Builds a page of a scan, ordered by PlaceOfObject, from a listing of the whole shard in name
// order.
struct ListingByName : std::enable_shared_from_this<ListingByName> {
  static constexpr uint32_t kNamesAtOnce = 8192;
  static constexpr uint64_t kObjectsOfPageMax = 1024;  // the caller reads them all at once

  ListingByName(Backend* its_backend, uint32_t its_shard, FromPlace from, uint32_t count,
                ObjectPageFn then)
      : backend(its_backend),
        shard(its_shard),
        selector({[](std::string_view name) -> uint64_t { return PlaceOfObject(name); }, from.place,
                  count, kObjectsOfPageMax}),
        done(std::move(then)) {}

  void ListAfter(std::string name) {
    backend->ListObjects(
        shard, std::move(name), kNamesAtOnce,
        [self = shared_from_this()](ObjectPage page) { self->Take(std::move(page)); });
  }

  void Take(ObjectPage listed) {
    if (!listed.refused.empty()) return std::move(done)(std::move(listed));
    for (std::string& object : listed.objects) selector.Offer(std::move(object), {});
    if (!listed.finished) return ListAfter(std::move(listed.upto));
    PageSelector::Page selected = std::move(selector).Finish();
    ObjectPage page;
    for (PageSelector::Item& item : selected.items) page.objects.push_back(std::move(item.name));
    page.next_place = static_cast<uint32_t>(selected.next.value_or(kObjectPlaces));
    page.finished = !selected.next.has_value();
    std::move(done)(std::move(page));
  }

  Backend* backend;
  uint32_t shard;
  PageSelector selector;
  ObjectPageFn done;
};

struct KeyScan : std::enable_shared_from_this<KeyScan> {
  void OnListed(ObjectPage listed) {
    if (!listed.refused.empty()) {
      return Fail(OutcomeError({Outcome::kRefused, {}, EntryId(), listed.refused},
                               backend->QuorumReachable()));
    }
    DECISION(kWholeNode, "lists {} objects of shard {} from place {}", listed.objects.size(),
             from.shard, from.object_place);
    objects = std::move(listed.objects);
    std::ranges::stable_sort(objects, {}, PlaceOfObject);
    page.next = {from.shard, listed.next_place};
    if (PLANTED_BUG(kScanSkipsLastObject) && !listed.finished && !objects.empty())
      objects.pop_back();
    DECISION(kWholeNode, "scans the {} objects {}, and continues at place {}", objects.size(),
             objects, listed.next_place);
    if (from.key_place > 0) return SelectKeysAt(from.object_place, from.key_place);
    ReadKeysOf(*backend, from.shard, objects,
               [self = shared_from_this()](KeyPage read) { self->OnRead(std::move(read)); });
  }

  void OnRead(KeyPage read) {
    if (read.error.has_value()) return Fail(*std::move(read.error));
    page.keys = std::move(read.keys);
    if (!read.next.has_value()) return std::move(done)(std::move(page));
    // One object has too many keys for one read. The page ends at its place.
    const uint32_t place = PlaceOfObject(read.next->object);
    std::erase_if(page.keys,
                  [place](const KeyPage::Key& key) { return key.object_place == place; });
    SelectKeysAt(place, 0);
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
  std::vector<std::string> objects;  // in the order of their places
  std::optional<PageSelector> selector;
  ScanPage page;
};

}  // namespace

void ListObjectsByPlace(Backend& backend, uint32_t shard, FromPlace from, uint32_t count,
                        ObjectPageFn done) {
  auto listed = [&backend, shard, from, count, done = std::move(done)](ObjectPage page) mutable {
    if (page.refused != kListsOnlyByName) return std::move(done)(std::move(page));
    std::make_shared<ListingByName>(&backend, shard, from, count, std::move(done))->ListAfter("");
  };
  backend.ListObjects(shard, from, count, std::move(listed));
}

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
  ListObjectsByPlace(backend, from.shard, {from.object_place}, count, [scan](ObjectPage listed) {
    KeepDatabaseZero(listed.objects);
    scan->OnListed(std::move(listed));
  });
}

}  // namespace paxosstore::net
