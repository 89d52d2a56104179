#include "sim/store/shards/guest/terms.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "core/base/check.h"
#include "core/model/command_table.h"
#include "core/replica/context/shard_stats.h"
#include "core/wire/frame.h"

namespace paxosstore::sim {
namespace {

void FillBallot(Ballot ballot, guest::Ballot* out) {
  out->set_round(ballot.round);
  out->set_replica(ballot.replica.value());
}

Ballot BallotFrom(const guest::Ballot& in) {
  Ballot ballot;
  ballot.round = in.round();
  ballot.replica = NodeId(in.replica());
  return ballot;
}

void FillReply(const model::Reply& reply, guest::Reply* out) {
  out->set_kind(static_cast<uint32_t>(reply.kind));
  out->set_integer(reply.integer);
  out->set_text(reply.text);
  for (const model::Reply& item : reply.items) FillReply(item, out->add_items());
}

model::Reply ReplyFrom(const guest::Reply& in) {
  model::Reply reply;
  reply.kind = static_cast<model::Reply::Kind>(in.kind());
  reply.integer = in.integer();
  reply.text = in.text();
  for (const guest::Reply& item : in.items()) reply.items.push_back(ReplyFrom(item));
  return reply;
}

}  // namespace

void ToMessage(const absl::Status& status, guest::Status* out) {
  out->set_code(static_cast<uint32_t>(status.code()));
  out->set_message(std::string(status.message()));
}

absl::Status FromMessage(const guest::Status& in) {
  return absl::Status(static_cast<absl::StatusCode>(in.code()), in.message());
}

void ToMessage(const AcceptorState& state, guest::State* out) {
  FillBallot(state.promised, out->mutable_promised());
  FillBallot(state.accepted, out->mutable_accepted());
  if (state.value != nullptr) EncodeValue(*state.value, *out->mutable_value());
}

void ToMessage(const LogState& state, guest::Object* out) {
  out->set_chosen(state.chosen.value());
  if (state.chosen_value != nullptr) EncodeValue(*state.chosen_value, *out->mutable_chosen_value());
  ToMessage(state.pending, out->mutable_pending());
  out->set_recovering(state.recovering);
  out->set_unrecorded(state.unrecorded);
}

void ToMessage(const Result& result, guest::Result* out) {
  out->set_outcome(static_cast<uint32_t>(result.outcome));
  for (const model::Reply& reply : result.replies) FillReply(reply, out->add_replies());
  out->set_version(result.version.value());
  out->set_reason(result.reason);
  out->set_for_good(result.for_good);
  out->set_token(result.token);
}

void ToMessage(const Request& request, guest::Submit* out) {
  out->set_object(request.object);
  out->set_client(request.id.client.value());
  out->set_sequence(request.id.sequence);
  out->set_since(request.id.since.value());
  out->set_first(request.id.first);
  out->set_token(request.id.token);
  out->set_waiter(request.waiter);
  out->set_connection(request.connection);
  for (const model::Command& command : request.commands) {
    guest::Submit::Command* const words = out->add_commands();
    words->add_argv(std::string(command.spec->name));
    for (const std::string& arg : command.args) words->add_argv(arg);
  }
}

void ToMessage(const ShardStats& stats, guest::Done* out) {
  for (const ShardCounter& counter : kShardCounters) {
    guest::Counter* const added = out->add_counters();
    added->set_name(counter.name);
    added->set_value(stats.*counter.value);
  }
}

uint16_t CommonWireVersion(uint32_t speaks_upto) {
  return static_cast<uint16_t>(std::min<uint32_t>(speaks_upto, kProtocolVersion));
}

std::string BytesOf(const Configuration& members) {
  return members.changed() ? Encode(members) : std::string();
}

Configuration MembersFrom(const std::string& bytes, Configuration initial_members) {
  if (bytes.empty()) return initial_members;
  absl::StatusOr<Configuration> members = DecodeConfiguration(bytes);
  CHECK_MSG(members.ok(), "members: " + std::string(members.status().message()));
  return *std::move(members);
}

ValuePtr ValueFrom(const std::string& bytes) {
  absl::StatusOr<ValuePtr> value = DecodeValue(bytes);
  CHECK_MSG(value.ok(),
            "cannot decode a value from a guest: " + std::string(value.status().message()));
  return *std::move(value);
}

AcceptorState FromMessage(const guest::State& in) {
  AcceptorState state;
  state.promised = BallotFrom(in.promised());
  state.accepted = BallotFrom(in.accepted());
  if (in.has_value()) state.value = ValueFrom(in.value());
  return state;
}

LogState FromMessage(const guest::Object& in) {
  LogState state;
  state.chosen = EntryId(in.chosen());
  if (in.has_chosen_value()) state.chosen_value = ValueFrom(in.chosen_value());
  state.pending = FromMessage(in.pending());
  state.recovering = in.recovering();
  state.unrecorded = in.unrecorded();
  return state;
}

Result FromMessage(const guest::Result& in) {
  Result result;
  result.outcome = static_cast<Outcome>(in.outcome());
  for (const guest::Reply& reply : in.replies()) result.replies.push_back(ReplyFrom(reply));
  result.version = EntryId(in.version());
  result.reason = in.reason();
  result.for_good = in.for_good();
  result.token = in.token();
  return result;
}

Request FromMessage(const guest::Submit& in) {
  Request request;
  request.object = in.object();
  request.id = {ClientId(in.client()), in.sequence(), EntryId(in.since()), in.first(), in.token()};
  request.waiter = in.waiter();
  request.connection = in.connection();
  for (const guest::Submit::Command& words : in.commands()) {
    auto parsed = model::ParseCommand({words.argv().begin(), words.argv().end()});
    auto* const command = std::get_if<model::Command>(&parsed);
    CHECK_MSG(command != nullptr, "an unknown command: " + words.argv(0));
    request.commands.push_back(std::move(*command));
  }
  return request;
}

ShardStats StatsFrom(const guest::Done& in) {
  ShardStats stats;
  for (const guest::Counter& counter : in.counters()) {
    for (const ShardCounter& known : kShardCounters) {
      if (known.name == counter.name()) stats.*known.value = counter.value();
    }
  }
  return stats;
}

}  // namespace paxosstore::sim
