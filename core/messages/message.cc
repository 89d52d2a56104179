#include "core/messages/message.h"

#include "core/model/command_table.h"

namespace paxosstore {
namespace {

std::string Show(const SentState& state) {
  std::string text = "m=" + ToString(state.promised) + " n=" + ToString(state.accepted);
  if (state.value != nullptr) text += " v=" + ToString(state.value->id);
  return text;
}

std::string Show(const SentChosen& chosen) {
  std::string text = ToString(chosen.entry) + "@" + ToString(chosen.ballot);
  if (chosen.value != nullptr) text += " v=" + ToString(chosen.value->id);
  return text;
}

std::string Show(const PaxosMessage& m) {
  std::string text = "paxos " + m.object;
  if (m.entry != EntryId(0)) {
    text += "[" + ToString(m.entry) + "] state(" + Show(m.state) + ") view(" + Show(m.view) + ")";
  }
  if (m.accept_request.has_value()) text += " accept request(" + Show(*m.accept_request) + ")";
  if (m.chosen.has_value()) text += " chosen(" + Show(*m.chosen) + ")";
  if (m.claim.has_value()) text += " claim(since " + ToString(m.claim->since) + ")";
  return text;
}

std::string Show(const ReadQuery& m) {
  return "read? " + m.object + " round " + std::to_string(m.round) + " at " + ToString(m.chosen) +
         (m.holds.IsNone() ? "" : " holds " + ToString(m.holds));
}

std::string Show(const ReadReply& m) {
  std::string text = "read! " + m.object + " round " + std::to_string(m.round) + " at " +
                     ToString(m.chosen) + " pending(" + Show(m.pending) + ")";
  if (m.newer.has_value()) text += " newer(" + Show(*m.newer) + ")";
  if (m.writing) text += " writing";
  return m.recovering ? text + " recovering" : text;
}

std::string Show(const std::vector<ReadQuery>& queries) {
  std::string text;
  for (const ReadQuery& query : queries)
    text += (text.empty() ? "" : ", ") + query.object + " at " + ToString(query.chosen);
  return text;
}
std::string Show(const ReadBundle& m) { return "read? " + Show(m.queries); }
std::string Show(const UnchangedBundle& m) { return "read! unchanged: " + Show(m.queries); }

std::string Show(const Bitmap& m) {
  std::string text = m.kind == Bitmap::Kind::kVoted      ? "voted"
                     : m.kind == Bitmap::Kind::kChosen   ? "chosen"
                     : m.kind == Bitmap::Kind::kPromised ? "promised"
                                                         : "current";
  text += " in bundle " + std::to_string(m.number) + ":";
  ForEachItem(m.items, [&](size_t i) { text += " " + std::to_string(i); });
  return m.items == 0 ? text + " none" : text;
}

std::string Show(const Bundle& m) {
  const char* const kind = m.prepares ? " of prepares at " : " of accepts at ";
  std::string text = "bundle " + std::to_string(m.number) +
                     (m.reads() ? " of reads:" : kind + ToString(m.ballot) + ":");
  std::vector<BundleItem> items;
  if (!ParseItems(m, &items)) return text + " malformed";
  for (const BundleItem& item : items) {
    text += " " + std::string(item.object) + "[" +
            ToString(m.reads() ? item.chosen : item.chosen.Next()) + "]";
  }
  return text;
}

std::string Show(const RowMessage& m) {
  std::string text;
  for (const Bitmap& bitmap : m.bitmaps) text += (text.empty() ? "" : "; ") + Show(bitmap);
  if (m.bundle.has_value()) text += (text.empty() ? "" : "; ") + Show(*m.bundle);
  return text;
}

std::string Show(const VersionDigest& m) {
  return "versions (" + m.after + ", " + m.upto + "] " + std::to_string(m.items.size()) +
         " objects";
}

std::string Show(const VersionDigestReply& m) {
  return "versions! " + std::to_string(m.differ) + " differ";
}

std::string Show(const RangeQuery& m) {
  return "ranges? " + std::to_string(m.ranges.size()) + " ranges, " +
         std::to_string(m.versions.size()) + " versions" + (m.confirms ? ", to confirm" : "");
}

std::string Show(const RangeReply& m) {
  return "ranges! " + std::to_string(m.differing.size()) + " differ, " +
         std::to_string(m.entries.size()) + " entries, " + std::to_string(m.unsettled.size()) +
         " unsettled, before place " + std::to_string(m.end);
}

std::string Show(const ListQuery& m) {
  return m.from_place.has_value() ? "list? from place " + std::to_string(*m.from_place)
                                  : "list? after " + m.after;
}

std::string Show(const ListReply& m) {
  return "list! " + std::to_string(m.objects.size()) + " objects" + (m.finished ? ", end" : "");
}

std::string Show(const ElementsQuery& m) {
  return "elements? " + m.object + " round " + std::to_string(m.round) + " at " +
         ToString(m.chosen) + " since " + ToString(m.since) + " after " +
         std::to_string(m.after.size()) + " bytes";
}

std::string Show(const ElementsReply& m) {
  std::string text = "elements! " + m.object + " round " + std::to_string(m.round);
  if (m.newer.has_value()) text += " newer(" + Show(*m.newer) + ")";
  if (!m.entries.empty()) {
    return text + " entries " + ToString(m.entries.front().entry) + ".." +
           ToString(m.entries.back().entry);
  }
  if (m.version == EntryId()) return text + " nothing";
  return text + (m.image ? " image" : " changes") + " of " + ToString(m.version) + ": " +
         std::to_string(m.changes.size()) + (m.finished ? ", end" : "");
}

std::string Show(const RejoinQuery& m) { return "rejoin? generation " + ToString(m.generation); }

std::string Show(const RejoinReply& m) {
  return "rejoin! generation " + ToString(m.known) + (m.refused ? ", refused" : "");
}

std::string Show(const CompareQuery& m) {
  return "compare? " + m.object + " round " + std::to_string(m.round) + " of " + ToString(m.entry);
}

std::string Show(const CompareReply& m) { return "compare! round " + std::to_string(m.round); }

std::string Show(const ForwardQuery& m) {
  if (m.fetch.has_value()) {
    if (m.request.forward_id == 0) return "probe";
    const bool drops = m.fetch->offset == ForwardQuery::Fetch::kNoMore;
    return "fetch " + std::to_string(m.round) +
           (drops ? ": no more" : " from " + std::to_string(m.fetch->offset));
  }
  std::string text = "pass on " + std::to_string(m.round) + " " + m.request.object + ":";
  for (const model::Command& command : m.request.commands) {
    text += " ";
    text += command.spec->name;
  }
  return text;
}

std::string Show(const ForwardReply& m) {
  if (m.at_work) return "forwarded " + std::to_string(m.round) + ": in progress";
  if (m.piece.has_value()) {
    if (m.round == 0) return "probe!";
    return "forwarded " + std::to_string(m.round) + ": " + std::to_string(m.piece->bytes.size()) +
           " of " + std::to_string(m.piece->total) + " bytes, from " +
           std::to_string(m.piece->offset);
  }
  return "forwarded " + std::to_string(m.round) + ": " + std::string(ToString(m.result.outcome)) +
         " as of " + ToString(m.result.version);
}

std::string Show(const WaiterNotice& m) {
  return m.object + ": " + std::to_string(m.waiters.size()) + " waiters at node " +
         ToString(m.node);
}

std::string Show(const MembersNotice& m) {
  return "members of " + ToString(m.configuration) + (m.taken_over ? ", has taken over" : "");
}

std::string Show(const Heartbeat& m) {
  std::string text = "heartbeat log " + std::to_string(m.log_upto) + ", knows generation " +
                     ToString(m.known) + " log " + std::to_string(m.known_upto);
  if (!m.hears) text += ", hears nothing";
  if (!m.votes) text += ", does not vote";
  if (!m.has_room) text += ", has no room";
  return m.first ? text + ", first" : text;
}

}  // namespace

const std::string* ObjectOf(const Message& message) {
  const auto object_of = [](const auto& body) -> const std::string* {
    if constexpr (requires { body.object; }) return &body.object;
    return nullptr;
  };
  return std::visit(object_of, message.body);
}

std::string ToString(const Message& message) {
  std::string text = std::visit([](const auto& body) { return Show(body); }, message.body);
  if (!message.excluded.empty())
    text += " (excludes " + std::to_string(message.excluded.size()) + ")";
  if (message.configuration == ConfigurationId()) return text;
  return text + " (configuration " + ToString(message.configuration) + ")";
}

Message MessageOfItem(const Bundle& bundle, const BundleItem& item) {
  if (bundle.reads())
    return Message(ReadQuery{std::string(item.object), bundle.number, item.chosen});
  PaxosMessage request;
  request.object = item.object;
  request.entry = item.chosen.Next();
  // g++ 12 loses the value if it is assigned to the conditional expression directly.
  SentState& state = bundle.prepares ? request.state : request.accept_request.emplace();
  state = {bundle.ballot, bundle.accepted(),
           bundle.accepted().IsNone() ? nullptr : CopyValue(item.value)};
  if (!item.chosen_at.IsNone()) request.chosen = {item.chosen, item.chosen_at, nullptr};
  return Message(std::move(request));
}

Message MessageOfBit(Bitmap::Kind kind, const Bundle& bundle, const BundleItem& item) {
  if (kind == Bitmap::Kind::kCurrent)
    return Message(Unchanged({std::string(item.object), bundle.number, item.chosen}));
  PaxosMessage message;
  message.object = item.object;
  if (kind == Bitmap::Kind::kChosen) {
    message.chosen = {item.chosen.Next(), bundle.ballot, nullptr};
  } else {
    message.entry = item.chosen.Next();
    message.state = {bundle.ballot, bundle.accepted(), nullptr};
  }
  return Message(std::move(message));
}

bool IsBundle(const Message& message) {
  return std::holds_alternative<ReadBundle>(message.body) ||
         std::holds_alternative<UnchangedBundle>(message.body) ||
         std::holds_alternative<RowMessage>(message.body);
}

}  // namespace paxosstore
