#include "tests/core/wire/message_samples.h"

#include <optional>
#include <utility>
#include <variant>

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
  // In the kept messages of protocols 7 and 8, this heartbeat has fields that are now reserved.
  all.emplace_back(Heartbeat{});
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
  all.emplace_back(Heartbeat{.known = {},
                             .shown = {},
                             .probe = Instant{7},
                             .answers_probe = Instant{8},
                             .disk_delay = Milliseconds(9)});
  const Ballot unanimous = UnanimousBallot(NodeId(2), ConfigurationId(3), Incarnation(4));
  all.emplace_back(RowMessage{{{Bitmap::Kind::kPromised, 1, 5}},
                              Bundle{9, {1, NodeId(2)}, SomeAccepts().items, true, unanimous}});
  request.waiter = 0;
  request.unchanged.clear();
  all.emplace_back(ForwardQuery{2, request, {}, {}, {{UINT64_MAX, 3}}});
  const ObjectVersion voted{"k", EntryId(3), UINT64_MAX};
  all.emplace_back(VersionDigest{7, "", "", {voted}, {}, VersionDigest::Kind::kVotes});
  all.emplace_back(VersionDigestReply{7, 0, "", {voted}});
  all.emplace_back(
      RangeQuery{8, {{{1, 5}, 0}, {{5, kObjectPlaces}, std::nullopt}}, {voted}, 9, true});
  all.emplace_back(
      RangeReply{8, 6, {0, 2}, {{"k", EntryId(4), "v", "e"}, {"", EntryId(1)}}, {"l"}, true, true});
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

}  // namespace paxosstore
