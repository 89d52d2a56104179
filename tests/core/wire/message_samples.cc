#include "tests/core/wire/message_samples.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "core/model/command_table.h"
#include "core/paxos/group.h"

namespace paxosstore {

ValuePtr SomeValue(uint32_t proposer, std::string payload) {
  auto value = std::make_shared<Value>();
  value->id = {NodeId(proposer), Incarnation(7), 42};
  value->live_keys = 3;
  value->window = std::string("w\0w", 3);
  value->payload = std::move(payload);
  return value;
}

namespace {

// One message of every kind, each with every field set, and the empty ones.
ElementsReply SomeEntries() {
  auto value = std::make_shared<Value>(*SomeValue(4, "head"));
  value->elements = Value::Elements::kChanged;
  value->effects = "what it does";
  ElementsReply reply;
  reply.object = "k";
  reply.round = 5;
  reply.since = EntryId(2);
  reply.newer = SentChosen{EntryId(4), kLow, SomeValue(3, "")};
  reply.entries = {{EntryId(3), SomeValue(3, "")}, {EntryId(4), value}};
  return reply;
}

ElementsReply SomePiece() {
  ElementsReply reply;
  reply.object = "k";
  reply.round = 6;
  reply.version = EntryId(12);
  reply.after = "a";
  reply.image = true;
  reply.changes = {{"b", ""}, {"c", std::nullopt}, {"d", std::string("\0x", 2)}};
  reply.finished = true;
  return reply;
}

bool Same(const SentChosen& a, const SentChosen& b) {
  return a.entry == b.entry && a.ballot == b.ballot && SameValue(a.value, b.value) &&
         (a.value == nullptr ||
          (a.value->payload == b.value->payload && a.value->window == b.value->window &&
           a.value->live_keys == b.value->live_keys));
}
bool Same(const std::optional<SentChosen>& a, const std::optional<SentChosen>& b) {
  return a.has_value() == b.has_value() && (!a.has_value() || Same(*a, *b));
}
bool Same(const PaxosMessage& a, const PaxosMessage& b) {
  return a.object == b.object && a.entry == b.entry && a.state == b.state && a.view == b.view &&
         a.accept_request == b.accept_request && Same(a.chosen, b.chosen) && a.claim == b.claim;
}
bool Same(const ReadQuery& a, const ReadQuery& b) {
  return a.object == b.object && a.round == b.round && a.chosen == b.chosen && a.holds == b.holds;
}
bool Same(const ReadReply& a, const ReadReply& b) {
  return a.object == b.object && a.round == b.round && a.chosen == b.chosen &&
         a.pending == b.pending && Same(a.newer, b.newer) && a.recovering == b.recovering &&
         a.writing == b.writing;
}
bool Same(const std::vector<ReadQuery>& a, const std::vector<ReadQuery>& b) {
  return std::ranges::equal(a, b, [](const auto& x, const auto& y) { return Same(x, y); });
}
bool Same(const ReadBundle& a, const ReadBundle& b) { return Same(a.queries, b.queries); }
bool Same(const UnchangedBundle& a, const UnchangedBundle& b) { return Same(a.queries, b.queries); }
bool Same(const RowMessage& a, const RowMessage& b) {
  const auto bits = [](const Bitmap& m) { return std::tuple(m.kind, m.number, m.items); };
  const auto items = [](const Bundle& m) { return std::tuple(m.number, m.ballot, *m.items); };
  return std::ranges::equal(a.bitmaps, b.bitmaps, {}, bits, bits) &&
         a.bundle.has_value() == b.bundle.has_value() &&
         (!a.bundle.has_value() || items(*a.bundle) == items(*b.bundle));
}
bool Same(const VersionDigest& a, const VersionDigest& b) {
  auto same_item = [](const auto& x, const auto& y) {
    return x.object == y.object && x.chosen == y.chosen;
  };
  return a.round == b.round && a.checksums == b.checksums && a.after == b.after &&
         a.upto == b.upto &&
         std::equal(a.items.begin(), a.items.end(), b.items.begin(), b.items.end(), same_item);
}
bool Same(const VersionDigestReply& a, const VersionDigestReply& b) {
  return a.round == b.round && a.differ == b.differ && a.upto == b.upto;
}
bool Same(const ListQuery& a, const ListQuery& b) {
  return a.round == b.round && a.after == b.after && a.limit == b.limit &&
         a.with_keys == b.with_keys && a.from_place == b.from_place;
}
bool Same(const ListReply& a, const ListReply& b) {
  return a.round == b.round && a.objects == b.objects && a.finished == b.finished &&
         a.upto == b.upto && a.live_keys == b.live_keys && a.keys_by_group == b.keys_by_group &&
         a.next_place == b.next_place;
}
bool Same(const ElementsQuery& a, const ElementsQuery& b) {
  return a.object == b.object && a.round == b.round && a.chosen == b.chosen && a.since == b.since &&
         a.at_least == b.at_least && a.after == b.after;
}
bool Same(const ElementsReply& a, const ElementsReply& b) {
  auto same_entry = [](const auto& x, const auto& y) {
    return x.entry == y.entry && SameValue(x.value, y.value) &&
           x.value->elements == y.value->elements && x.value->effects == y.value->effects;
  };
  return a.object == b.object && a.round == b.round && a.since == b.since &&
         Same(a.newer, b.newer) && a.version == b.version && a.after == b.after &&
         a.image == b.image && a.finished == b.finished && a.changes == b.changes &&
         std::equal(a.entries.begin(), a.entries.end(), b.entries.begin(), b.entries.end(),
                    same_entry);
}
bool Same(const RejoinQuery& a, const RejoinQuery& b) {
  return a.round == b.round && a.generation == b.generation && a.known == b.known &&
         a.known_upto == b.known_upto && a.process == b.process;
}
bool Same(const RejoinReply& a, const RejoinReply& b) {
  return a.round == b.round && a.known == b.known && a.own == b.own && a.outdated == b.outdated &&
         a.others == b.others && a.refused == b.refused && a.process == b.process &&
         a.known_upto == b.known_upto && a.data_format == b.data_format;
}
bool Same(const CompareQuery& a, const CompareQuery& b) {
  return a.object == b.object && a.round == b.round && a.entry == b.entry && a.after == b.after &&
         a.upto == b.upto;
}
bool Same(const Heartbeat& a, const Heartbeat& b) {
  return a.log_upto == b.log_upto && a.known == b.known && a.known_upto == b.known_upto &&
         a.hears == b.hears && a.votes == b.votes && a.has_room == b.has_room &&
         a.shown == b.shown && a.echo == b.echo && a.first == b.first && a.repair == b.repair;
}

bool Same(const CompareReply& a, const CompareReply& b) {
  return a.round == b.round && a.digest == b.digest;
}
std::string All(const Request& request) {
  const RequestId& id = request.id;
  std::string all = absl::StrCat(request.object, " ", request.waiter, " ", id.client.value(), " ",
                                 id.sequence, " ", id.since.value(), " ", id.first, " ", id.token,
                                 " ", request.forward_id, " ", request.restores);
  for (const model::Command& command : request.commands) {
    absl::StrAppend(&all, "|", std::string(command.spec->name), " ",
                    absl::StrJoin(command.args, " "));
  }
  for (const auto& [key, content, version] : request.unchanged) {
    absl::StrAppend(&all, "|", key, " ", content, " ", version.value());
  }
  return all;
}
bool Same(const ForwardQuery& a, const ForwardQuery& b) {
  return a.round == b.round && All(a.request) == All(b.request) && a.newer_than == b.newer_than &&
         a.fetch == b.fetch && a.ticket == b.ticket;
}
bool Same(const WaiterNotice& a, const WaiterNotice& b) { return a == b; }
bool Same(const MembersNotice& a, const MembersNotice& b) {
  return a.configuration == b.configuration && a.taken_over == b.taken_over;
}
bool Same(const ForwardReply& a, const ForwardReply& b) {
  const auto all = [](const Result& r) {
    return std::tuple(r.outcome, r.replies, r.version, r.reason, r.for_good, r.token);
  };
  return a.round == b.round && all(a.result) == all(b.result) && a.at_work == b.at_work &&
         a.piece == b.piece && a.ticket == b.ticket;
}

}  // namespace

std::vector<Message> AllKinds() {
  // Field by field: g++ 12 warns falsely about nested initialisers here.
  PaxosMessage paxos;
  paxos.object = "obj{e}\xff";
  paxos.entry = EntryId(9);
  paxos.state = {kHigh, kLow, SomeValue(1, "v1")};
  paxos.view = {kHigh, kLow, nullptr};
  paxos.accept_request = SentState{kHigh, kHigh, SomeValue(2, "v2")};
  paxos.chosen = SentChosen{EntryId(8), kLow, SomeValue(3, std::string(1000, 'z'))};
  ReadReply reply;
  reply.object = "k";
  reply.round = 77;
  reply.chosen = EntryId(5);
  reply.pending = {kHigh, kLow, nullptr};
  reply.newer = SentChosen{EntryId(5), Ballot{}, SomeValue(1, "")};
  reply.recovering = true;
  std::vector<Message> all;
  all.emplace_back(paxos);
  all.emplace_back(ReadQuery{"k", 1, EntryId(2)});
  all.emplace_back(reply);
  all.emplace_back(VersionDigest{7, "a", "z", {{"b", EntryId(1)}, {"c", EntryId(1ull << 60)}}});
  all.emplace_back(ListQuery{UINT64_MAX, "after"});
  all.emplace_back(ListReply{3, {"x", "", "y"}, true, ""});
  all.emplace_back(
      ElementsQuery{"k", 4, EntryId(9), EntryId(7), EntryId(8), std::string("\0a", 2)});
  all.emplace_back(SomeEntries());
  all.emplace_back(SomePiece());
  all.emplace_back(RejoinQuery{UINT64_MAX, Generation(7)});
  all.back().generation = Generation(6);
  all.emplace_back(RejoinReply{5, Generation(3), Generation(UINT32_MAX)});
  all.emplace_back(CompareQuery{"k", 8, EntryId(9), std::string("\0a", 2), "b"});
  all.emplace_back(CompareReply{8, UINT64_MAX});
  all.emplace_back(Heartbeat{7, Generation(2), UINT64_MAX, true, true, true, WallTime{-5}, true});
  all.emplace_back(PaxosMessage{});
  all.emplace_back(ReadQuery{});
  all.emplace_back(ReadReply{});
  all.emplace_back(VersionDigest{});
  all.emplace_back(VersionDigestReply{});
  all.emplace_back(VersionDigestReply{UINT64_MAX, 3, "q"});
  all.emplace_back(ListQuery{});
  all.emplace_back(ListReply{});
  all.emplace_back(ElementsQuery{});
  all.emplace_back(ElementsReply{});
  all.emplace_back(RejoinQuery{});
  all.emplace_back(RejoinReply{});
  all.emplace_back(CompareQuery{});
  all.emplace_back(CompareReply{});
  all.emplace_back(Heartbeat{});
  all.emplace_back(Heartbeat{.known = {}, .shown = {}, .repair = {true, 16}});
  Request request;
  request.object = "k";
  request.commands.push_back(std::get<model::Command>(model::ParseCommand({"SET", "k", "v\n"})));
  request.commands.push_back(model::LookAt("k"));
  request.id = {ClientId(UINT64_MAX), 3, EntryId(4), true};
  request.waiter = 5;
  request.unchanged = {{"k", std::string("\0c", 2), EntryId(6)}};
  all.emplace_back(ForwardQuery{UINT64_MAX, request});
  all.emplace_back(ForwardReply{
      7, {Outcome::kOk, {model::Reply::Bulk("v"), model::Reply::Null()}, EntryId(8), {}}});
  all.emplace_back(ForwardReply{9, {Outcome::kRefused, {}, {}, "too late", true}});
  all.emplace_back(ForwardQuery{1, request, EntryId(9)});
  all.emplace_back(ListReply{3, {"x"}, false, "y", UINT64_MAX});
  Configuration members = Configuration::OfFounders({NodeId(1), NodeId(3), NodeId(4)});
  members.id = ConfigurationId(2);
  all.emplace_back(MembersNotice{members, true}).configuration = members.id;
  PaxosMessage claim;
  claim.claim = {EntryId(7), UINT32_MAX};
  all.emplace_back(claim);
  members.members.back() = {NodeId(4), "host", 8001, 7001, 6, FirstGeneration(members.id),
                            "eu/north"};
  all.emplace_back(MembersNotice{members, false}).configuration = members.id;
  members.has_had_groups = true;
  members.groups = {{{0, 99}, members.Nodes(), ConfigurationId(1)},
                    {{200, kSlots - 1}, members.Nodes(), members.id}};
  all.emplace_back(MembersNotice{members, false}).configuration = members.id;
  all.emplace_back(ListReply{3, {"x"}, false, "y", 7, {0, 7}});
  paxos.state = {UnanimousBallot(NodeId(2), ConfigurationId(3), Incarnation(4)), {}, nullptr};
  all.emplace_back(paxos);
  const std::vector<ReadQuery> queries = {{"k", 1, EntryId(2)}, {}, {"l", UINT64_MAX, EntryId(3)}};
  all.emplace_back(ReadBundle{queries}).generation = Generation(6);
  all.emplace_back(UnchangedBundle{queries}).configuration = members.id;
  ForwardQuery fetch;
  fetch.request.forward_id = UINT64_MAX;
  fetch.fetch = {2, ForwardQuery::Fetch::kNoMore};
  all.emplace_back(fetch);
  all.emplace_back(ForwardReply{3, {}, /*at_work=*/true});
  all.emplace_back(ForwardReply{4, {}, /*at_work=*/false, {{5, 7, 6, "x"}}});
  all.emplace_back(ReadQuery{"k", 1, EntryId(2), kLow});
  reply.writing = true;
  all.emplace_back(reply);
  request.id.token = UINT64_MAX;
  all.emplace_back(ForwardQuery{2, request, {}, {}, {{UINT64_MAX, 3}}});
  all.emplace_back(
      ForwardReply{2, {Outcome::kRefused, {}, {}, "new", false, 4}, false, {}, {{5, 6}}});
  all.emplace_back(RejoinQuery{5, Generation(3), 0, Generation(2), UINT64_MAX});
  RejoinReply rejoin{5, Generation(3), Generation(1)};
  rejoin.outdated = true;
  rejoin.others = {{NodeId(2), Generation(4), UINT64_MAX}, {NodeId(3), Generation(), 1}};
  rejoin.data_format = 13;
  all.emplace_back(rejoin);
  auto skip = std::make_shared<Value>(*SomeValue(2, ""));
  skip->live_keys = 0;
  skip->skip_to = EntryId(300);
  PaxosMessage of_default;
  of_default.object = "{default}0";
  of_default.chosen = SentChosen{skip->skip_to, Ballot(), skip};
  all.emplace_back(of_default).excluded = {"k", ""};
  all.emplace_back(RowMessage{{}, SomeReads()}).generation = Generation(6);
  all.emplace_back(RowMessage{{{Bitmap::Kind::kChosen, 1, 5}}, SomeAccepts()}).configuration =
      members.id;
  all.emplace_back(RowMessage{
      {{Bitmap::Kind::kVoted, UINT64_MAX, UINT64_MAX}, {Bitmap::Kind::kCurrent, 2, 0}}, {}});
  all.emplace_back(WaiterNotice{"q", NodeId(4), {{7, EntryId(9), {1, UINT64_MAX}}}, true});
  all.emplace_back(VersionDigest{7, "", "", {}, {{"k", EntryId(3), UINT32_MAX}}});
  all.emplace_back(RejoinQuery{.generation = Generation(3), .process = UINT64_MAX});
  all.emplace_back(
      RejoinReply{.known = {}, .own = {}, .refused = true, .process = 7, .known_upto = 8});
  return all;
}

Bundle SomeReads() {
  auto items = std::make_shared<std::string>();
  AppendReadItem("k", EntryId(5), *items);
  AppendReadItem("l", EntryId(), *items);
  return {8, Ballot(), items};
}

Bundle SomeAccepts() {
  std::string value;
  EncodeValue(*SomeValue(2, "v"), value);
  auto items = std::make_shared<std::string>();
  AppendAcceptItem("k", EntryId(5), {3, NodeId(2)}, value, *items);
  AppendAcceptItem("l", EntryId(1), Ballot(), value, *items);
  return {9, FastBallot(NodeId(2)), items};
}

bool Same(const Message& a, const Message& b) {
  return a.generation == b.generation && a.configuration == b.configuration &&
         a.excluded == b.excluded && a.body.index() == b.body.index() &&
         std::visit(
             [&b](const auto& body) {
               return Same(body, std::get<std::decay_t<decltype(body)>>(b.body));
             },
             a.body);
}

}  // namespace paxosstore
