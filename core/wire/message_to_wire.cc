#include "core/wire/message_to_wire.h"

#include <cstdint>
#include <string>
#include <variant>

#include "core/base/planted_bug.h"
#include "core/model/command_table.h"
#include "core/model/reply.h"

namespace paxosstore {

namespace {

void AddVersions(const std::vector<ObjectVersion>& in,
                 google::protobuf::RepeatedPtrField<wire::ObjectVersion>& out) {
  for (const ObjectVersion& version : in) {
    wire::ObjectVersion& added = *out.Add();
    added.set_object(version.object);
    added.set_chosen(version.chosen.value());
    added.set_vote(version.vote);
  }
}

// Callers omit a default ballot: an absent ballot means "none".
void Set(Ballot ballot, wire::Ballot* out) {
  out->set_round(MUTATE(kBallotFieldsSwapped, ballot.round, ballot.replica.value()));
  out->set_replica(
      MUTATE(kBallotFieldsSwapped, ballot.replica.value(), static_cast<uint32_t>(ballot.round)));
}

void Set(const SentState& state, wire::SentState* out) {
  if (!state.promised.IsNone()) Set(state.promised, out->mutable_promised());
  if (!state.accepted.IsNone()) Set(state.accepted, out->mutable_accepted());
  if (state.value != nullptr) {
    out->mutable_value()->clear();
    EncodeValue(*state.value, *out->mutable_value());
  }
}

void Set(const SentChosen& chosen, wire::SentChosen* out) {
  out->set_entry(chosen.entry.value());
  if (!chosen.ballot.IsNone()) Set(chosen.ballot, out->mutable_ballot());
  if (chosen.value != nullptr) {
    out->mutable_value()->clear();
    EncodeValue(*chosen.value, *out->mutable_value());
  }
}

void Set(const ReadQuery& in, wire::ReadQuery* out) {
  out->set_object(in.object);
  out->set_round(in.round);
  out->set_chosen(in.chosen.value());
  if (!in.holds.IsNone()) Set(in.holds, out->mutable_holds());
}

void Set(const std::vector<ReadQuery>& in, wire::Bundle* out) {
  for (const ReadQuery& query : in) Set(query, out->add_queries());
}

struct BodyToWire {
  wire::Message& out;

  void operator()(const PaxosMessage& in) const {
    wire::PaxosMessage& to = *out.mutable_paxos();
    to.set_object(in.object);
    to.set_entry(in.entry.value());
    Set(in.state, to.mutable_state());
    Set(in.view, to.mutable_view());
    if (in.accept_request.has_value()) Set(*in.accept_request, to.mutable_accept_request());
    if (in.chosen.has_value()) Set(*in.chosen, to.mutable_chosen());
    if (!in.claim.has_value()) return;
    to.mutable_claim()->set_since(in.claim->since.value());
    to.mutable_claim()->set_pause_us(in.claim->pause_us);
  }
  void operator()(const ReadQuery& in) const { Set(in, out.mutable_read_query()); }
  void operator()(const ReadBundle& in) const { Set(in.queries, out.mutable_read_bundle()); }
  void operator()(const UnchangedBundle& in) const {
    Set(in.queries, out.mutable_unchanged_bundle());
  }
  void operator()(const RowMessage& in) const {
    wire::RowMessage& to = *out.mutable_rows();
    for (const Bitmap& bitmap : in.bitmaps) {
      wire::RowMessage::Bitmap& added = *to.add_bitmaps();
      added.set_kind(static_cast<uint32_t>(bitmap.kind));
      added.set_number(bitmap.number);
      added.set_items(bitmap.items);
    }
    if (!in.bundle.has_value()) return;
    wire::RowMessage::Bundle& bundle = *to.mutable_bundle();
    bundle.set_number(in.bundle->number);
    if (!in.bundle->reads()) Set(in.bundle->ballot, bundle.mutable_ballot());
    bundle.set_items(*in.bundle->items);
    bundle.set_prepares(in.bundle->prepares);
    if (!in.bundle->earlier_vote.IsNone())
      Set(in.bundle->earlier_vote, bundle.mutable_earlier_vote());
  }
  void operator()(const ReadReply& in) const {
    wire::ReadReply& to = *out.mutable_read_reply();
    to.set_object(in.object);
    to.set_round(in.round);
    to.set_chosen(in.chosen.value());
    Set(in.pending, to.mutable_pending());
    if (in.newer.has_value()) Set(*in.newer, to.mutable_newer());
    to.set_recovering(in.recovering);
    to.set_writing(in.writing);
  }
  void operator()(const VersionDigest& in) const {
    wire::VersionDigest& to = *out.mutable_version_digest();
    to.set_round(in.round);
    to.set_after(in.after);
    to.set_upto(in.upto);
    to.set_kind(static_cast<uint32_t>(in.kind));
    AddVersions(in.items, *to.mutable_items());
    for (const VersionDigest::Checksum& checksum : in.checksums) {
      wire::VersionDigest::Checksum& added = *to.add_checksums();
      added.set_object(checksum.object);
      added.set_entry(checksum.entry.value());
      added.set_value(checksum.value);
    }
  }
  void operator()(const VersionDigestReply& in) const {
    out.mutable_version_digest_reply()->set_round(in.round);
    out.mutable_version_digest_reply()->set_differ(in.differ);
    out.mutable_version_digest_reply()->set_upto(in.upto);
    AddVersions(in.chosen_votes, *out.mutable_version_digest_reply()->mutable_chosen_votes());
  }
  void operator()(const RangeQuery& in) const {
    wire::RangeQuery& to = *out.mutable_range_query();
    to.set_round(in.round);
    for (const RangeQuery::Range& range : in.ranges) {
      wire::RangeQuery::Range& added = *to.add_ranges();
      added.set_begin(range.places.begin);
      added.set_end(range.places.end);
      if (range.fingerprint.has_value()) added.set_fingerprint(*range.fingerprint);
    }
    AddVersions(in.versions, *to.mutable_versions());
    to.set_limit(in.limit);
    to.set_confirms(in.confirms);
  }
  void operator()(const RangeReply& in) const {
    wire::RangeReply& to = *out.mutable_range_reply();
    to.set_round(in.round);
    to.set_end(in.end);
    for (const uint32_t index : in.differing) to.add_differing(index);
    std::string& entries = *to.mutable_entries();
    for (const RangeReply::Entry& entry : in.entries) {
      PutBytes(entries, entry.object);
      PutVarint(entries, entry.entry.value());
      PutBytes(entries, entry.value);
      PutBytes(entries, entry.elements);
    }
    for (const std::string& object : in.unsettled) to.add_unsettled(object);
    to.set_knows_all(in.knows_all);
    to.set_forced(in.forced);
  }
  void operator()(const ListQuery& in) const {
    out.mutable_list_query()->set_round(in.round);
    out.mutable_list_query()->set_after(in.after);
    out.mutable_list_query()->set_limit(in.limit);
    out.mutable_list_query()->set_with_keys(in.with_keys);
    if (in.from_place.has_value()) out.mutable_list_query()->set_from_place(*in.from_place);
    out.mutable_list_query()->set_end_place(in.end_place);
    out.mutable_list_query()->set_fingerprint(in.fingerprint);
  }
  void operator()(const ListReply& in) const {
    wire::ListReply& to = *out.mutable_list_reply();
    to.set_round(in.round);
    for (const std::string& object : in.objects) to.add_objects(object);
    to.set_finished(in.finished);
    to.set_upto(in.upto);
    to.set_live_keys(in.live_keys);
    for (const uint64_t keys : in.keys_by_group) to.add_keys_by_group(keys);
    if (in.next_place.has_value()) to.set_next_place(*in.next_place);
    to.set_matches(in.matches);
  }
  void operator()(const ElementsQuery& in) const {
    wire::ElementsQuery& to = *out.mutable_elements_query();
    to.set_object(in.object);
    to.set_round(in.round);
    to.set_chosen(in.chosen.value());
    to.set_since(in.since.value());
    to.set_at_least(in.at_least.value());
    to.set_after(in.after);
  }
  void operator()(const ElementsReply& in) const {
    wire::ElementsReply& to = *out.mutable_elements_reply();
    to.set_object(in.object);
    to.set_round(in.round);
    to.set_since(in.since.value());
    if (in.newer.has_value()) Set(*in.newer, to.mutable_newer());
    for (const ElementsReply::Entry& entry : in.entries) {
      wire::ElementsReply::Entry& added = *to.add_entries();
      added.set_entry(entry.entry.value());
      added.mutable_value()->clear();
      EncodeValue(*entry.value, *added.mutable_value());
    }
    to.set_version(in.version.value());
    to.set_after(in.after);
    to.set_image(in.image);
    for (const StorageEngine::Change& change : in.changes) {
      wire::ElementsReply::Change& added = *to.add_changes();
      added.set_name(change.name);
      if (change.value.has_value()) added.set_value(*change.value);
    }
    to.set_finished(in.finished);
  }
  void operator()(const RejoinQuery& in) const {
    out.mutable_rejoin_query()->set_round(in.round);
    out.mutable_rejoin_query()->set_generation(in.generation.value());
    out.mutable_rejoin_query()->set_blank(in.blank);
    out.mutable_rejoin_query()->set_known(in.known.value());
    out.mutable_rejoin_query()->set_known_upto(in.known_upto);
    out.mutable_rejoin_query()->set_process(in.process);
  }
  void operator()(const RejoinReply& in) const {
    wire::RejoinReply& to = *out.mutable_rejoin_reply();
    to.set_round(in.round);
    to.set_known(in.known.value());
    to.set_own(in.own.value());
    to.set_blank(in.blank);
    to.set_may_be_new(in.may_be_new);
    to.set_outdated(in.outdated);
    to.set_refused(in.refused);
    to.set_process(in.process);
    to.set_known_upto(in.known_upto);
    for (const RejoinReply::Remembered& other : in.others) {
      wire::RejoinReply::Remembered& added = *to.add_others();
      added.set_node(other.node.value());
      added.set_generation(other.generation.value());
      added.set_log_upto(other.log_upto);
    }
    to.set_data_format(in.data_format);
  }
  void operator()(const CompareQuery& in) const {
    wire::CompareQuery& to = *out.mutable_compare_query();
    to.set_object(in.object);
    to.set_round(in.round);
    to.set_entry(in.entry.value());
    to.set_after(in.after);
    to.set_upto(in.upto);
  }
  void operator()(const CompareReply& in) const {
    out.mutable_compare_reply()->set_round(in.round);
    out.mutable_compare_reply()->set_digest(in.digest);
  }
  void operator()(const ForwardQuery& in) const {
    wire::ForwardQuery& to = *out.mutable_forward_query();
    const Request& request = in.request;
    to.set_round(in.round);
    to.set_object(request.object);
    for (const model::Command& command : request.commands) {
      wire::ForwardQuery::Command& added = *to.add_commands();
      added.add_argv(command.spec->name.data(), command.spec->name.size());
      for (const std::string& arg : command.args) added.add_argv(arg);
      added.set_submission(command.submission);
      added.set_has_blocked(command.has_blocked);
    }
    to.set_client(request.id.client.value());
    to.set_sequence(request.id.sequence);
    to.set_since(request.id.since.value());
    to.set_first(request.id.first);
    to.set_token(request.id.token);
    if (in.ticket.has_value()) {
      to.mutable_ticket()->set_session(in.ticket->session);
      to.mutable_ticket()->set_serial(in.ticket->serial);
    }
    to.set_waiter(request.waiter);
    to.set_restores(request.restores);
    to.set_delegated(request.delegated);
    for (const SeenKey& seen : request.unchanged) {
      wire::ForwardQuery::SeenKey& added = *to.add_unchanged();
      added.set_key(seen.key);
      added.set_content(seen.content);
      added.set_version(seen.version.value());
    }
    if (in.newer_than.has_value()) to.set_newer_than(in.newer_than->value());
    to.set_forward_id(request.forward_id);
    if (!in.fetch.has_value()) return;
    to.mutable_fetch()->set_answer(in.fetch->answer);
    to.mutable_fetch()->set_offset(in.fetch->offset);
  }
  void operator()(const ForwardReply& in) const {
    wire::ForwardReply& to = *out.mutable_forward_reply();
    to.set_round(in.round);
    to.set_outcome(static_cast<uint32_t>(in.result.outcome));
    to.set_replies(model::EncodeReplies(in.result.replies));
    to.set_version(in.result.version.value());
    to.set_reason(in.result.reason);
    to.set_for_good(in.result.for_good);
    to.set_token(in.result.token);
    if (in.ticket.has_value()) {
      to.mutable_ticket()->set_session(in.ticket->session);
      to.mutable_ticket()->set_serial(in.ticket->serial);
    }
    to.set_at_work(in.at_work);
    if (!in.piece.has_value()) return;
    wire::ForwardReply::Piece& piece = *to.mutable_piece();
    piece.set_answer(in.piece->answer);
    piece.set_total(in.piece->total);
    piece.set_offset(in.piece->offset);
    piece.set_bytes(in.piece->bytes);
  }
  void operator()(const WaiterNotice& in) const {
    wire::WaiterNotice& to = *out.mutable_waiter_notice();
    to.set_object(in.object);
    to.set_node(in.node.value());
    to.set_subscribes(in.subscribes);
    for (const WaiterNotice::Waiter& waiter : in.waiters) {
      wire::WaiterNotice::Waiter& added = *to.add_waiters();
      added.set_number(waiter.number);
      added.set_since(waiter.since.value());
      added.mutable_sources()->Assign(waiter.sources.begin(), waiter.sources.end());
    }
  }
  void operator()(const MembersNotice& in) const {
    out.mutable_members_notice()->set_configuration(Encode(in.configuration));
    out.mutable_members_notice()->set_taken_over(in.taken_over);
  }
  void operator()(const Heartbeat& in) const {
    wire::Heartbeat& to = *out.mutable_heartbeat();
    to.set_log_upto(in.log_upto);
    to.set_known(in.known.value());
    to.set_known_upto(in.known_upto);
    to.set_hears(in.hears);
    to.set_votes(in.votes);
    to.set_has_room(in.has_room);
    to.set_shown_ms(in.shown.ms);
    to.set_first(in.first);
    if (in.echo.has_value()) to.set_echo_ms(in.echo->ms);
    to.set_probe_ns(in.probe.ns);
    to.set_answers_probe_ns(in.answers_probe.ns);
    to.set_disk_delay_ms(static_cast<uint32_t>(in.disk_delay.ns / Milliseconds(1).ns));
  }
};

}  // namespace

void ToWire(const Message& message, wire::Message& out) {
  out.set_generation(message.generation.value());
  out.set_configuration(message.configuration.value());
  for (const std::string& object : message.excluded) out.add_excluded(object);
  std::visit(BodyToWire{out}, message.body);
}

}  // namespace paxosstore
