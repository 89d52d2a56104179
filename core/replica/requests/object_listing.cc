#include "core/replica/requests/object_listing.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "core/base/check.h"
#include "core/base/place.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"

namespace paxosstore {

ObjectListing::~ObjectListing() {
  for (auto& [round, listing] : listings_) context_.executor->Cancel(listing.timer);
}

ListQuery ObjectListing::QueryFor(uint64_t round, const ListFrom& from, uint32_t limit) {
  ListQuery query{round, {}, limit, /*with_keys=*/true};
  if (const auto* after = std::get_if<std::string>(&from)) query.after = *after;
  if (const auto* first = std::get_if<FromPlace>(&from)) query.from_place = first->place;
  return query;
}

void ObjectListing::Next(ListQuery query, std::optional<Own> own, ObjectPageFn done) {
  CHECK(!listings_.contains(query.round));
  const uint64_t round = query.round;
  Listing& listing = listings_[round];
  listing.query = std::move(query);
  listing.done = std::move(done);
  listing.deadline = context_.clock->Now() + context_.timeout;
  if (own.has_value()) listing.replies[own->node] = std::move(own->reply);
  if (own.has_value() && own->has_all) listing.has_all = own->node;
  if (own.has_value()) listing.types = std::move(own->types);
  Ask(listing);
  EndIfComplete(round);
}

void ObjectListing::Ask(Listing& listing) {
  std::set<NodeId> replicas;
  for (const Group& group : context_.groups)
    replicas.insert(group.Nodes().begin(), group.Nodes().end());
  for (const NodeId node : replicas) {
    if (!listing.replies.contains(node)) context_.ask(node, listing.query);
  }
  // The interval grows, because each repetition makes a slow replica list its objects again.
  const Duration waited = context_.clock->Now() - (listing.deadline - context_.timeout);
  const Duration interval =
      std::max(context_.resend_after, std::min(waited, context_.timeout / 12));
  listing.timer =
      context_.executor->After(interval, [this, round = listing.query.round] { OnTimer(round); });
}

void ObjectListing::OnTimer(uint64_t round) {
  Listing& listing = listings_.at(round);
  if (context_.clock->Now() < listing.deadline) return Ask(listing);
  End(round, ObjectPage::Refused("no quorum answered"));
}

void ObjectListing::Receive(NodeId from, const ListReply& reply) {
  const auto found = listings_.find(reply.round);
  if (found == listings_.end()) return;
  if (found->second.query.from_place.has_value() && !reply.next_place.has_value()) return;
  found->second.replies[from] = reply;
  EndIfComplete(reply.round);
}

void ObjectListing::Regroup(Groups groups, NodeId self) {
  context_.groups = std::move(groups);
  for (auto& [round, listing] : listings_) {
    std::erase_if(listing.replies, [self](const auto& reply) { return reply.first != self; });
    listing.types.clear();
  }
}

void ObjectListing::RefuseAll(const std::string& why) {
  while (!listings_.empty()) End(listings_.begin()->first, ObjectPage::Refused(why));
}

void ObjectListing::EndIfComplete(uint64_t round) {
  Listing& listing = listings_.at(round);
  auto& replies = listing.replies;
  const auto has_answered = [&replies](const Group& group) {
    return group.IsQuorum(
        group.Where([&](ReplicaIndex i) { return replies.contains(group.nodes[i]); }));
  };
  if (!MUTATE(kListedByOneGroup, std::ranges::all_of(context_.groups, has_answered),
              std::ranges::any_of(context_.groups, has_answered))) {
    return;
  }
  // The page extends only as far as all replicas that answered have scanned.
  ObjectPage page;
  page.finished = true;
  page.next_place = kObjectPlaces;
  page.live_keys = CountKeys(listing);
  std::erase_if(replies, [](const auto& reply) { return reply.second.matches; });
  for (const auto& [node, names] : replies) {
    if (names.finished) continue;
    page.upto = page.finished ? names.upto : std::min(page.upto, names.upto);
    page.next_place = std::min(page.next_place, names.next_place.value_or(kObjectPlaces));
    page.finished = false;
  }
  if (!listing.types.empty() && replies.size() == 1) {
    SOMETIMES(kPageConfirmed);
    page.objects = std::move(replies.begin()->second.objects);
    page.types = std::move(listing.types);
    return End(round, std::move(page));
  }
  const auto is_on_page = [&, by_place =
                                  listing.query.from_place.has_value()](const std::string& name) {
    return by_place ? PlaceOfObject(name) < page.next_place : name <= page.upto;
  };
  for (auto& [node, reply] : replies) {
    std::vector<std::string>& names = reply.objects;
    if (!page.finished) std::erase_if(names, std::not_fn(is_on_page));
    if (!std::ranges::is_sorted(names)) std::ranges::sort(names);
    names.erase(std::unique(names.begin(), names.end()), names.end());
    std::vector<std::string> earlier = std::exchange(page.objects, {});
    page.objects.reserve(names.size());
    std::set_union(std::move_iterator(earlier.begin()), std::move_iterator(earlier.end()),
                   std::move_iterator(names.begin()), std::move_iterator(names.end()),
                   std::back_inserter(page.objects));
  }
  End(round, std::move(page));
}

// Returns the total number of keys. A replica may still be in its state transfer, so each group
// counts by the replica `listing.has_all`, or else by its largest count.
uint64_t ObjectListing::CountKeys(const Listing& listing) const {
  uint64_t keys = 0;
  for (size_t i = 0; i < context_.groups.size(); ++i) {
    uint64_t of_group = 0;
    for (const NodeId node : context_.groups[i].Nodes()) {
      const auto found = listing.replies.find(node);
      if (found == listing.replies.end()) continue;
      const ListReply& reply = found->second;
      const uint64_t told =
          i < reply.keys_by_group.size() ? reply.keys_by_group[i] : reply.live_keys;
      of_group = node == listing.has_all ? told : std::max(of_group, told);
      if (node == listing.has_all) break;
    }
    keys += of_group;
  }
  return keys;
}

void ObjectListing::End(uint64_t round, ObjectPage page) {
  const auto found = listings_.find(round);
  context_.executor->Cancel(found->second.timer);
  context_.executor->Post([done = std::move(found->second.done), page = std::move(page)]() mutable {
    std::move(done)(std::move(page));
  });
  listings_.erase(found);
}

}  // namespace paxosstore
