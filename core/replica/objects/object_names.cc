#include "core/replica/objects/object_names.h"

#include <algorithm>

#include "core/base/place.h"
#include "core/cluster/members_object.h"

namespace paxosstore {
namespace {

constexpr size_t kNamesPerReply = 512;
// Replies are kept small, because a reply that arrives after the asker's timeout is useless.
constexpr size_t kBytesPerReply = 256 << 10;
constexpr size_t kLookedAtPerReply = 8192;

bool IsAskedFor(const ListQuery& query, const EntryStore::Summary& s) {
  const bool may_have_keys =
      (s.live_keys > 0 || s.pending || s.recovering) && !IsInternalObject(s.object);
  return !query.with_keys || may_have_keys;
}

// Lists object names in the order of their places (PlaceOfObject). A reply never ends between two
// objects of one place, because the asker could not resume there.
ListReply NamesHeldByPlace(const EntryStore& store, const ListQuery& query,
                           absl::FunctionRef<bool(std::string_view object)> counts,
                           size_t looked_at_max) {
  ListReply reply;
  reply.round = query.round;
  reply.next_place = kObjectPlaces;
  const size_t limit = query.limit == 0 ? kNamesPerReply : query.limit;
  size_t looked_at = 0, bytes = 0;
  uint32_t last_place = 0;
  store.VisitByPlace(*query.from_place, [&](const EntryStore::Summary& s) {
    const uint32_t place = PlaceOfObject(s.object);
    const bool is_full =
        reply.objects.size() >= limit || bytes >= kBytesPerReply || looked_at >= looked_at_max;
    if (is_full && place != last_place) {
      reply.next_place = place;
      return false;
    }
    last_place = place;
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
                    absl::FunctionRef<bool(std::string_view object)> counts,
                    const ShardOptions& options) {
  const size_t looked_at_max = options.Capped(kLookedAtPerReply);
  if (query.from_place.has_value()) return NamesHeldByPlace(store, query, counts, looked_at_max);
  ListReply reply;
  reply.round = query.round;
  reply.upto = query.after;
  // The limit is at least 2. A single object could be the one with the empty name, and a query
  // cannot resume after that name.
  const size_t limit =
      std::clamp<size_t>(query.limit == 0 ? kNamesPerReply : query.limit, 2, looked_at_max);
  size_t looked_at = 0, bytes = 0;
  const auto is_full = [&] { return reply.objects.size() >= limit || bytes >= kBytesPerReply; };
  while (!reply.finished && !is_full() && looked_at < looked_at_max) {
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
  return reply;
}

ListReply ListShared(const EntryStore& store, const Members& members, const Objects& objects,
                     NodeId other, const ListQuery& query, const ShardOptions& options) {
  ListReply reply = NamesHeld(
      store, query, [&](std::string_view object) { return members.groups.Share(other, object); },
      options);
  reply.live_keys = objects.writer.CountKeys(Slots());
  if (!query.with_keys) return reply;
  for (const SlotGroup& group : members.configuration.groups)
    reply.keys_by_group.push_back(group.Has(other) ? objects.writer.CountKeys(group.slots) : 0);
  return reply;
}

}  // namespace paxosstore
