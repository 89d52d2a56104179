#include "sim/store/oracles/same_message.h"

#include <algorithm>
#include <tuple>
#include <utility>
#include <variant>

#include "core/model/command_table.h"

namespace paxosstore::sim {
namespace {

// The binding does not compile if a field is missing from the list.
#define SENT_FIELDS(Type, ...)     \
  auto SentFields(const Type& m) { \
    const auto& [__VA_ARGS__] = m; \
    return std::tie(__VA_ARGS__);  \
  }
SENT_FIELDS(Value, id, live_keys, expiry, window, payload, elements, effects, skip_to)
SENT_FIELDS(SentState, promised, accepted, value)
SENT_FIELDS(SentChosen, entry, ballot, value)
SENT_FIELDS(PaxosMessage, object, entry, state, view, accept_request, chosen, claim)
SENT_FIELDS(ReadQuery, object, round, chosen, holds)
SENT_FIELDS(ReadReply, object, round, chosen, pending, recovering, newer, writing)
SENT_FIELDS(ReadBundle, queries)
SENT_FIELDS(UnchangedBundle, queries)
SENT_FIELDS(Bitmap, kind, number, items)
SENT_FIELDS(Bundle, number, ballot, items, prepares, earlier_vote)
SENT_FIELDS(RowMessage, bitmaps, bundle)
SENT_FIELDS(VersionDigest, round, after, upto, items, checksums, kind)
SENT_FIELDS(VersionDigestReply, round, differ, upto, chosen_votes)
SENT_FIELDS(ListQuery, round, after, limit, with_keys, from_place, end_place, fingerprint)
SENT_FIELDS(ListReply, round, objects, finished, upto, live_keys, keys_by_group, next_place,
            matches)
SENT_FIELDS(ElementsQuery, object, round, chosen, since, at_least, after)
SENT_FIELDS(ElementsReply::Entry, entry, value)
SENT_FIELDS(ElementsReply, object, round, since, newer, entries, version, after, image, changes,
            finished)
SENT_FIELDS(CompareQuery, object, round, entry, after, upto)
SENT_FIELDS(CompareReply, round, digest)
SENT_FIELDS(Heartbeat, log_upto, known, known_upto, hears, votes, has_room, shown, first, echo,
            probe, answers_probe, disk_delay)
SENT_FIELDS(RejoinQuery, round, generation, blank, known, known_upto, process)
SENT_FIELDS(RejoinReply, round, known, own, blank, may_be_new, outdated, others, data_format,
            refused, process, known_upto)
SENT_FIELDS(RequestId, client, sequence, since, first, token)
SENT_FIELDS(SeenKey, key, content, version)
SENT_FIELDS(ForwardQuery, round, request, newer_than, fetch, ticket)
SENT_FIELDS(ForwardReply, round, result, at_work, piece, ticket)
SENT_FIELDS(MembersNotice, configuration, taken_over)
#undef SENT_FIELDS
// These types also have fields that stay with the sender.
auto SentFields(const model::Command& m) {
  return std::tie(m.spec->name, m.args, m.submission, m.has_blocked);
}
auto SentFields(const Request& m) {
  return std::tie(m.object, m.commands, m.id, m.waiter, m.unchanged, m.forward_id, m.restores,
                  m.delegated);
}
auto SentFields(const Result& m) {
  return std::tie(m.outcome, m.replies, m.version, m.reason, m.for_good, m.token);
}

template <typename T>
bool SamePart(const T& a, const T& b) {
  if constexpr (requires { SentFields(a); }) {
    return [&]<size_t... i>(std::index_sequence<i...>) {
      return (SamePart(std::get<i>(SentFields(a)), std::get<i>(SentFields(b))) && ...);
    }
    (std::make_index_sequence<std::tuple_size_v<decltype(SentFields(a))>>());
  } else if constexpr (requires { *a; }) {
    return a && b ? SamePart(*a, *b) : !a && !b;
  } else if constexpr (requires { SentFields(a.front()); }) {
    return std::ranges::equal(a, b, SamePart<typename T::value_type>);
  } else {
    return a == b;
  }
}

}  // namespace

bool SameMessage(const Message& a, const Message& b) {
  const auto same_body = [&b]<typename Body>(const Body& body) {
    return SamePart(body, std::get<Body>(b.body));
  };
  return a.generation == b.generation && a.configuration == b.configuration &&
         a.excluded == b.excluded && a.body.index() == b.body.index() &&
         std::visit(same_body, a.body);
}

}  // namespace paxosstore::sim
