#include "sim/store/oracles/listed_places.h"

#include <algorithm>
#include <variant>

namespace paxosstore::sim {

std::vector<RangeQuery::Range> AnsweredRanges(const RangeQuery& query, const RangeReply& reply) {
  std::vector<RangeQuery::Range> answered;
  for (uint32_t i = 0; i < query.ranges.size() && query.ranges[i].places.begin < reply.end; ++i) {
    if (std::ranges::count(reply.differing, i) > 0) continue;
    Places& places = answered.emplace_back(query.ranges[i]).places;
    places.end = std::min(places.end, reply.end);
  }
  return answered;
}

void ListedPlaces::OnSent(const Message& message) {
  if (const auto* query = std::get_if<RangeQuery>(&message.body)) {
    if (query->confirms) range_queries_[query->round] = *query;
  } else if (const auto* list = std::get_if<ListQuery>(&message.body)) {
    if (!list->with_keys && list->from_place.has_value())
      list_queries_[list->round] = *list->from_place;
  }
}

void ListedPlaces::OnSentBy(NodeId from, const Message& message) {
  if (const auto* reply = std::get_if<RangeReply>(&message.body)) {
    const RangeQuery* const query = FindQuery(reply->round);
    if (query == nullptr || !(reply->knows_all || reply->forced)) return;
    for (const RangeQuery::Range& range : AnsweredRanges(*query, *reply)) Add(from, range.places);
  } else if (const auto* list = std::get_if<ListReply>(&message.body)) {
    if (list->next_place.has_value() && list_queries_.contains(list->round))
      Add(from, {list_queries_.at(list->round), *list->next_place});
  }
}

void ListedPlaces::Add(NodeId from, Places places) {
  std::vector<Places> apart;
  for (const Places& other : listed_[from]) {
    if (other.end < places.begin || places.end < other.begin) {
      apart.push_back(other);
    } else {
      places = {std::min(places.begin, other.begin), std::max(places.end, other.end)};
    }
  }
  apart.push_back(places);
  listed_[from] = std::move(apart);
}

const RangeQuery* ListedPlaces::FindQuery(uint64_t round) const {
  const auto found = range_queries_.find(round);
  return found == range_queries_.end() ? nullptr : &found->second;
}

bool ListedPlaces::HaveQuorum(const MembersTrack& members, ConfigurationId configuration,
                              NodeId also) const {
  const Places all = PlacesOf(members.slots);
  // A quorum can only be lost at a place where a listed range ends.
  std::vector<uint32_t> critical = {all.begin};
  for (const auto& [node, ranges] : listed_) {
    for (const Places& range : ranges) {
      if (all.Contains(range.end)) critical.push_back(range.end);
    }
  }
  return std::ranges::all_of(critical, [&](uint32_t place) {
    const auto contains = [place](const Places& range) { return range.Contains(place); };
    return members.IsQuorum(configuration.value(), [&](NodeId node) {
      return node == also ||
             (listed_.contains(node) && std::ranges::any_of(listed_.at(node), contains));
    });
  });
}

}  // namespace paxosstore::sim
