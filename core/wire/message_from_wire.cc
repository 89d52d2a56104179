#include <algorithm>
#include <utility>
#include <variant>

#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/model/command.h"
#include "core/model/reply.h"
#include "core/wire/message_to_wire.h"

namespace paxosstore {

namespace {

absl::Status Malformed(const char* what) { return absl::InvalidArgumentError(what); }

absl::Status MalformedIf(const char* fault) {
  return fault == nullptr ? absl::OkStatus() : Malformed(fault);
}

Ballot From(const wire::Ballot& in) {
  const Ballot ballot{in.round(), NodeId(in.replica())};
  const Ballot swapped{in.replica(), NodeId(static_cast<uint32_t>(in.round()))};
  return MUTATE(kBallotFieldsSwapped, ballot, swapped);
}

std::vector<ObjectVersion> From(const google::protobuf::RepeatedPtrField<wire::ObjectVersion>& in) {
  std::vector<ObjectVersion> versions;
  versions.reserve(static_cast<size_t>(in.size()));
  for (const wire::ObjectVersion& version : in)
    versions.push_back({version.object(), EntryId(version.chosen()), version.vote()});
  return versions;
}

absl::Status Read(const wire::SentState& in, SentState& out) {
  out.promised = From(in.promised());
  out.accepted = From(in.accepted());
  if (in.has_value()) {
    ASSIGN_OR_RETURN(out.value, DecodeValue(in.value()));
  }
  return MalformedIf(FaultOf(out));
}

absl::Status Read(const wire::SentChosen& in, std::optional<SentChosen>& out) {
  SentChosen& chosen = out.emplace();
  chosen.entry = EntryId(in.entry());
  chosen.ballot = From(in.ballot());
  if (in.has_value()) {
    ASSIGN_OR_RETURN(chosen.value, DecodeValue(in.value()));
  }
  return MalformedIf(FaultOf(chosen));
}

absl::Status Read(const wire::PaxosMessage& in, PaxosMessage& out) {
  out.object = in.object();
  out.entry = EntryId(in.entry());
  RETURN_IF_ERROR(Read(in.state(), out.state));
  RETURN_IF_ERROR(Read(in.view(), out.view));
  if (in.has_accept_request())
    RETURN_IF_ERROR(Read(in.accept_request(), out.accept_request.emplace()));
  if (in.has_chosen()) RETURN_IF_ERROR(Read(in.chosen(), out.chosen));
  if (in.has_claim()) out.claim = {EntryId(in.claim().since()), in.claim().pause_us()};
  return absl::OkStatus();
}

absl::Status Read(const wire::ReadQuery& in, ReadQuery& out) {
  out = {in.object(), in.round(), EntryId(in.chosen()), From(in.holds())};
  return absl::OkStatus();
}

absl::Status Read(const wire::RowMessage& in, RowMessage& out) {
  for (const wire::RowMessage::Bitmap& bitmap : in.bitmaps()) {
    if (!IsBitmapKind(bitmap.kind())) return Malformed("unknown kind of bitmap");
    out.bitmaps.push_back(
        {static_cast<Bitmap::Kind>(bitmap.kind()), bitmap.number(), bitmap.items()});
  }
  if (in.has_bundle()) {
    out.bundle = {in.bundle().number(), From(in.bundle().ballot()),
                  std::make_shared<const std::string>(in.bundle().items()), in.bundle().prepares(),
                  From(in.bundle().earlier_vote())};
  }
  return absl::OkStatus();
}

template <typename Queries>
absl::Status Read(const wire::Bundle& in, Queries& out) {
  out.queries.reserve(static_cast<size_t>(in.queries_size()));
  for (const wire::ReadQuery& query : in.queries())
    RETURN_IF_ERROR(Read(query, out.queries.emplace_back()));
  return absl::OkStatus();
}

absl::Status Read(const wire::ReadReply& in, ReadReply& out) {
  out.object = in.object();
  out.round = in.round();
  out.chosen = EntryId(in.chosen());
  RETURN_IF_ERROR(Read(in.pending(), out.pending));
  if (in.has_newer()) RETURN_IF_ERROR(Read(in.newer(), out.newer));
  out.recovering = in.recovering();
  out.writing = in.writing();
  return absl::OkStatus();
}

absl::Status Read(const wire::VersionDigest& in, VersionDigest& out) {
  out.round = in.round();
  out.after = in.after();
  out.upto = in.upto();
  if (in.kind() > static_cast<uint32_t>(VersionDigest::Kind::kExceptions))
    return Malformed("unknown kind of digest");
  out.kind = static_cast<VersionDigest::Kind>(in.kind());
  out.items = From(in.items());
  for (const wire::VersionDigest::Checksum& checksum : in.checksums())
    out.checksums.push_back({checksum.object(), EntryId(checksum.entry()), checksum.value()});
  return absl::OkStatus();
}

absl::Status Read(const wire::VersionDigestReply& in, VersionDigestReply& out) {
  out = {in.round(), in.differ(), in.upto(), From(in.chosen_votes())};
  return absl::OkStatus();
}

absl::Status Read(const wire::RangeQuery& in, RangeQuery& out) {
  out = {in.round(), {}, From(in.versions()), in.limit(), in.confirms()};
  uint32_t end = 0;
  for (const wire::RangeQuery::Range& range : in.ranges()) {
    if (range.begin() < end || range.end() <= range.begin() || range.end() > kObjectPlaces)
      return Malformed("ranges out of order");
    end = range.end();
    out.ranges.push_back({{range.begin(), end}, std::nullopt});
    if (range.has_fingerprint()) out.ranges.back().fingerprint = range.fingerprint();
  }
  return absl::OkStatus();
}

absl::Status Read(const wire::RangeReply& in, RangeReply& out) {
  out.round = in.round();
  out.end = in.end();
  out.differing.assign(in.differing().begin(), in.differing().end());
  if (std::ranges::adjacent_find(out.differing, std::greater_equal()) != out.differing.end())
    return Malformed("ranges out of order");
  for (Decoder entries(in.entries()); !entries.Finished();) {
    RangeReply::Entry& entry = out.entries.emplace_back();
    entry.object = entries.Bytes();
    entry.entry = EntryId(entries.Varint());
    entry.value = entries.Bytes();
    entry.elements = entries.Bytes();
    if (!entries.ok()) return Malformed("truncated entry in a page");
  }
  out.unsettled.assign(in.unsettled().begin(), in.unsettled().end());
  out.knows_all = in.knows_all();
  out.forced = in.forced();
  return absl::OkStatus();
}

absl::Status Read(const wire::ListQuery& in, ListQuery& out) {
  out = {in.round(), in.after(), in.limit(), in.with_keys()};
  if (in.has_from_place()) out.from_place = in.from_place();
  out.end_place = in.end_place();
  out.fingerprint = in.fingerprint();
  return absl::OkStatus();
}

absl::Status Read(const wire::ListReply& in, ListReply& out) {
  out.round = in.round();
  out.objects.assign(in.objects().begin(), in.objects().end());
  out.finished = in.finished();
  out.upto = in.upto();
  out.live_keys = in.live_keys();
  out.keys_by_group.assign(in.keys_by_group().begin(), in.keys_by_group().end());
  if (in.has_next_place()) out.next_place = in.next_place();
  out.matches = in.matches();
  return absl::OkStatus();
}

absl::Status Read(const wire::ElementsQuery& in, ElementsQuery& out) {
  out = {in.object(), in.round(), EntryId(in.chosen()), EntryId(in.since()), EntryId(in.at_least()),
         in.after()};
  return absl::OkStatus();
}

absl::Status Read(const wire::ElementsReply::Entry& in, EntryId before, ElementsReply::Entry& out) {
  out.entry = EntryId(in.entry());
  if (out.entry <= before) return Malformed("entries out of order");
  ASSIGN_OR_RETURN(out.value, DecodeValue(in.value()));
  return absl::OkStatus();
}

absl::Status Read(const wire::ElementsReply& in, ElementsReply& out) {
  out.object = in.object();
  out.round = in.round();
  out.since = EntryId(in.since());
  if (in.has_newer()) RETURN_IF_ERROR(Read(in.newer(), out.newer));
  out.entries.reserve(static_cast<size_t>(in.entries_size()));
  for (const wire::ElementsReply::Entry& entry : in.entries()) {
    const EntryId before = out.entries.empty() ? out.since : out.entries.back().entry;
    RETURN_IF_ERROR(Read(entry, before, out.entries.emplace_back()));
  }
  out.version = EntryId(in.version());
  out.after = in.after();
  out.image = in.image();
  out.changes.reserve(static_cast<size_t>(in.changes_size()));
  for (const wire::ElementsReply::Change& change : in.changes()) {
    if (change.name().empty()) return Malformed("element without a name");
    StorageEngine::Change& added = out.changes.emplace_back();
    added.name = change.name();
    if (change.has_value()) added.value = change.value();
  }
  out.finished = in.finished();
  return absl::OkStatus();
}

absl::Status Read(const wire::RejoinQuery& in, RejoinQuery& out) {
  out = {in.round(),      Generation(in.generation()),
         in.blank(),      Generation(in.known()),
         in.known_upto(), in.process()};
  return absl::OkStatus();
}

absl::Status Read(const wire::RejoinReply& in, RejoinReply& out) {
  out = {in.round(), Generation(in.known()), Generation(in.own()), in.blank(), in.may_be_new()};
  out.outdated = in.outdated();
  out.refused = in.refused();
  out.process = in.process();
  out.known_upto = in.known_upto();
  for (const wire::RejoinReply::Remembered& other : in.others())
    out.others.push_back({NodeId(other.node()), Generation(other.generation()), other.log_upto()});
  out.data_format = in.data_format();
  return absl::OkStatus();
}

absl::Status Read(const wire::CompareQuery& in, CompareQuery& out) {
  out = {in.object(), in.round(), EntryId(in.entry()), in.after(), in.upto()};
  return absl::OkStatus();
}

absl::Status Read(const wire::CompareReply& in, CompareReply& out) {
  out = {in.round(), in.digest()};
  return absl::OkStatus();
}

absl::Status Read(const wire::Heartbeat& in, Heartbeat& out) {
  out = {in.log_upto(), Generation(in.known()), in.known_upto(),         in.hears(),
         in.votes(),    in.has_room(),          WallTime{in.shown_ms()}, in.first()};
  if (in.echo_ms() != 0) out.echo = WallTime{in.echo_ms()};
  out.probe = Instant{in.probe_ns()};
  out.answers_probe = Instant{in.answers_probe_ns()};
  out.disk_delay = Milliseconds(in.disk_delay_ms());
  return absl::OkStatus();
}

absl::Status Read(const wire::ForwardQuery& in, ForwardQuery& out) {
  out.round = in.round();
  Request& request = out.request;
  request.object = in.object();
  request.id = {ClientId(in.client()), in.sequence(), EntryId(in.since()), in.first(), in.token()};
  if (in.has_ticket()) out.ticket = {in.ticket().session(), in.ticket().serial()};
  request.waiter = in.waiter();
  request.restores = in.restores();
  request.delegated = in.delegated();
  request.forward_id = in.forward_id();
  if (in.has_fetch()) out.fetch = {in.fetch().answer(), in.fetch().offset()};
  for (const wire::ForwardQuery::Command& words : in.commands()) {
    if (words.argv().empty()) return Malformed("command without a name");
    auto command = model::ParseForwarded({words.argv().begin(), words.argv().end()});
    if (!std::holds_alternative<model::Command>(command)) return Malformed("no valid command");
    request.commands.push_back(std::get<model::Command>(std::move(command)));
    request.commands.back().submission = words.submission();
    request.commands.back().has_blocked = words.has_blocked();
  }
  if (request.commands.empty() && !in.has_fetch()) return Malformed("request without commands");
  for (const wire::ForwardQuery::SeenKey& seen : in.unchanged()) {
    request.unchanged.push_back({seen.key(), seen.content(), EntryId(seen.version())});
  }
  if (in.has_newer_than()) out.newer_than = EntryId(in.newer_than());
  return absl::OkStatus();
}

absl::Status Read(const wire::ForwardReply& in, ForwardReply& out) {
  out.round = in.round();
  if (in.outcome() > static_cast<uint32_t>(Outcome::kUnknown)) return Malformed("unknown outcome");
  out.result.outcome = static_cast<Outcome>(in.outcome());
  ASSIGN_OR_RETURN(out.result.replies, model::DecodeReplies(in.replies()));
  out.result.version = EntryId(in.version());
  out.result.reason = in.reason();
  out.result.for_good = in.for_good();
  out.result.token = in.token();
  if (in.has_ticket()) out.ticket = {in.ticket().session(), in.ticket().serial()};
  out.at_work = in.at_work();
  if (in.has_piece())
    out.piece = {in.piece().answer(), in.piece().total(), in.piece().offset(), in.piece().bytes()};
  return absl::OkStatus();
}

absl::Status Read(const wire::WaiterNotice& in, WaiterNotice& out) {
  out = {in.object(), NodeId(in.node()), {}, in.subscribes()};
  for (const wire::WaiterNotice::Waiter& waiter : in.waiters()) {
    if (out.waiters.size() == WaiterNotice::kWaitersMax ||
        static_cast<size_t>(waiter.sources_size()) > WaiterNotice::kSourcesMax)
      return absl::InvalidArgumentError("too many waiters or sources");
    out.waiters.push_back({waiter.number(),
                           EntryId(waiter.since()),
                           {waiter.sources().begin(), waiter.sources().end()}});
  }
  return absl::OkStatus();
}

absl::Status Read(const wire::MembersNotice& in, MembersNotice& out) {
  ASSIGN_OR_RETURN(out.configuration, DecodeConfiguration(in.configuration()));
  out.taken_over = in.taken_over();
  return absl::OkStatus();
}

template <typename Body, typename Wire>
absl::Status ReadAs(const Wire& in, Message& out) {
  return Read(in, out.body.emplace<Body>());
}

int BodiesOf(const wire::Message& in) {
  return int{in.has_paxos()} + int{in.has_read_query()} + int{in.has_read_reply()} +
         int{in.has_version_digest()} + int{in.has_list_query()} + int{in.has_list_reply()} +
         int{in.has_elements_query()} + int{in.has_elements_reply()} + int{in.has_rejoin_query()} +
         int{in.has_rejoin_reply()} + int{in.has_compare_query()} + int{in.has_compare_reply()} +
         int{in.has_heartbeat()} + int{in.has_version_digest_reply()} +
         int{in.has_forward_query()} + int{in.has_forward_reply()} + int{in.has_members_notice()} +
         int{in.has_read_bundle()} + int{in.has_unchanged_bundle()} + int{in.has_rows()} +
         int{in.has_waiter_notice()} + int{in.has_range_query()} + int{in.has_range_reply()};
}

absl::Status ReadBody(const wire::Message& in, Message& out) {
  if (in.has_paxos()) return ReadAs<PaxosMessage>(in.paxos(), out);
  if (in.has_rows()) return ReadAs<RowMessage>(in.rows(), out);
  if (in.has_read_query()) return ReadAs<ReadQuery>(in.read_query(), out);
  if (in.has_read_reply()) return ReadAs<ReadReply>(in.read_reply(), out);
  if (in.has_read_bundle()) return ReadAs<ReadBundle>(in.read_bundle(), out);
  if (in.has_unchanged_bundle()) return ReadAs<UnchangedBundle>(in.unchanged_bundle(), out);
  if (in.has_version_digest()) return ReadAs<VersionDigest>(in.version_digest(), out);
  if (in.has_list_query()) return ReadAs<ListQuery>(in.list_query(), out);
  if (in.has_list_reply()) return ReadAs<ListReply>(in.list_reply(), out);
  if (in.has_elements_query()) return ReadAs<ElementsQuery>(in.elements_query(), out);
  if (in.has_elements_reply()) return ReadAs<ElementsReply>(in.elements_reply(), out);
  if (in.has_rejoin_query()) return ReadAs<RejoinQuery>(in.rejoin_query(), out);
  if (in.has_rejoin_reply()) return ReadAs<RejoinReply>(in.rejoin_reply(), out);
  if (in.has_compare_query()) return ReadAs<CompareQuery>(in.compare_query(), out);
  if (in.has_compare_reply()) return ReadAs<CompareReply>(in.compare_reply(), out);
  if (in.has_forward_query()) return ReadAs<ForwardQuery>(in.forward_query(), out);
  if (in.has_forward_reply()) return ReadAs<ForwardReply>(in.forward_reply(), out);
  if (in.has_members_notice()) return ReadAs<MembersNotice>(in.members_notice(), out);
  if (in.has_waiter_notice()) return ReadAs<WaiterNotice>(in.waiter_notice(), out);
  if (in.has_range_query()) return ReadAs<RangeQuery>(in.range_query(), out);
  if (in.has_range_reply()) return ReadAs<RangeReply>(in.range_reply(), out);
  if (in.has_heartbeat()) return ReadAs<Heartbeat>(in.heartbeat(), out);
  return ReadAs<VersionDigestReply>(in.version_digest_reply(), out);
}

}  // namespace

const char* FaultOf(const SentState& state) {
  if (state.accepted > state.promised) return "accepted ballot above the promised one";
  if (state.value != nullptr && state.accepted.IsNone()) return "value without an accepted ballot";
  return nullptr;
}

const char* FaultOf(const SentChosen& chosen) {
  if (chosen.entry == EntryId(0)) return "chosen entry 0";
  if (chosen.value == nullptr && chosen.ballot.IsNone())
    return "chosen entry with neither ballot nor value";
  return nullptr;
}

absl::StatusOr<std::shared_ptr<const Message>> FromWire(const wire::Message& in) {
  if (BodiesOf(in) != 1) return Malformed("not exactly one known body");
  auto message = std::make_shared<Message>();
  message->generation = Generation(in.generation());
  message->configuration = ConfigurationId(in.configuration());
  message->excluded.assign(in.excluded().begin(), in.excluded().end());
  RETURN_IF_ERROR(ReadBody(in, *message));
  return std::shared_ptr<const Message>(std::move(message));
}

}  // namespace paxosstore
