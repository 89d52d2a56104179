#include "core/replica/objects/object_names.h"

#include <algorithm>

#include "core/base/place.h"
#include "core/base/threshold.h"
#include "core/cluster/members_object.h"

namespace paxosstore {
namespace {

constexpr auto kNamesPerReply = THRESHOLD(kListedNames, size_t{512});
// Replies are kept small, because a reply that arrives after the asker's timeout is useless.
constexpr auto kBytesPerReply = THRESHOLD(kListedBytes, size_t{256} << 10);
constexpr auto kLookedAtPerReply = THRESHOLD(kListingLooks, size_t{8192});

bool IsAskedFor(const ListQuery& query, const EntryStore::Summary& s) {
  const bool may_have_keys =
      (s.live_keys > 0 || s.pending || s.recovering) && !IsInternalObject(s.object);
  return !query.with_keys || may_have_keys;
}

// Lists object names in the order of their places (PlaceOfObject). A reply never ends between two
// objects of one place, because the asker could not resume there.
ListReply NamesHeldByPlace(const EntryStore& store, const ListQuery& query,
                           absl::FunctionRef<bool(std::string_view object)> counts) {
  ListReply reply;
  reply.round = query.round;
  reply.next_place = kObjectPlaces;
  const size_t limit = query.limit == 0 ? kNamesPerReply : query.limit;
  size_t looked_at = 0, bytes = 0;
  std::string_view last;
  store.VisitByPlace(*query.from_place, [&](const EntryStore::Summary& s) {
    const bool is_full =
        reply.objects.size() >= limit || bytes >= kBytesPerReply || looked_at >= kLookedAtPerReply;
    if (is_full && PlaceOfObject(s.object) != PlaceOfObject(last)) {
      reply.next_place = PlaceOfObject(s.object);
      return false;
    }
    last = s.object;
    ++looked_at;
    if (IsAskedFor(query, s) && counts(s.object))
      bytes += reply.objects.emplace_back(s.object).size();
    return true;
  });
  reply.finished = reply.next_place == kObjectPlaces;
  return reply;
}

}  // namespace

ListReply NamesHeld(const EntryStore& store, const ListQuery& query,
                    absl::FunctionRef<bool(std::string_view object)> counts) {
  if (query.from_place.has_value()) return NamesHeldByPlace(store, query, counts);
  ListReply reply;
  reply.round = query.round;
  reply.upto = query.after;
  // The limit is at least 2. A single object could be the one with the empty name, and a query
  // cannot resume after that name.
  const size_t limit =
      std::clamp<size_t>(query.limit == 0 ? kNamesPerReply : query.limit, 2, kLookedAtPerReply);
  size_t looked_at = 0, bytes = 0;
  const auto is_full = [&] { return reply.objects.size() >= limit || bytes >= kBytesPerReply; };
  while (!reply.finished && !is_full() && looked_at < kLookedAtPerReply) {
    const size_t wanted = limit - reply.objects.size();
    size_t seen = 0;
    store.Visit(reply.upto, wanted, [&](const EntryStore::Summary& s) {
      if (is_full()) return;
      ++seen;
      reply.upto = s.object;
      if (IsAskedFor(query, s) && counts(s.object))
        bytes += reply.objects.emplace_back(s.object).size();
    });
    looked_at += seen;
    reply.finished = seen < wanted && !is_full();
  }
  (void)CROSSES(kListedNames, query.limit == 0 && reply.objects.size() == kNamesPerReply.value());
  return reply;
}

std::optional<uint64_t> FingerprintForReads(const EntryStore& store, const Members& members,
                                            Places range) {
  const auto& generations = members.generations;
  if (!generations->knows_all || generations.rejoining() || generations.bootstrapping())
    return std::nullopt;
  const RangeSummary summary = store.SummaryOfRange(range);
  // A replica ends a recovery by repeating a promise, and must not confirm reads until that promise
  // is durable. The summary does not show whether it is, so any promise is disqualifying.
  if (summary.unknown > 0 || summary.recovering > 0 || summary.promises > 0) return std::nullopt;
  return summary.fingerprint;
}

ListReply ListShared(const EntryStore& store, const Members& members, const Objects& objects,
                     NodeId other, const ListQuery& query) {
  ListReply reply;
  const Places range{query.from_place.value_or(0), std::min(query.end_place, kObjectPlaces)};
  if (!range.empty() && FingerprintForReads(store, members, range) == query.fingerprint) {
    reply.round = query.round;
    reply.next_place = range.end;
    reply.matches = true;
  } else {
    reply = NamesHeld(store, query,
                      [&](std::string_view object) { return members.groups.Share(other, object); });
  }
  reply.live_keys = objects.writer.CountKeys(Slots());
  if (!query.with_keys) return reply;
  for (const SlotGroup& group : members.configuration.groups)
    reply.keys_by_group.push_back(group.Has(other) ? objects.writer.CountKeys(group.slots) : 0);
  return reply;
}

}  // namespace paxosstore
