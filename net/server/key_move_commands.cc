// The server's part in moving existing keys into a declared object. The move itself is described in
// net/node/declaration_agreement.h.
#include <string>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "core/cluster/declaration_record.h"
#include "core/cluster/members_object.h"
#include "core/model/errors.h"
#include "net/server/outcome.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

using model::Reply;

Request DeclarationRecordRead() {
  Request request;
  request.object = kDeclarationsObject;
  request.commands.push_back(std::get<model::Command>(model::ParseCommand({"GET", "record"})));
  return request;
}

bool IsMemberOfFirstShard(const NodeFacts& node) {
  if (node.holders.members.empty())
    return node.placement->InitialMembersOf(ShardId()).Find(node.self) != nullptr;
  return node.holders.Find(node.self) != nullptr;
}

Reply KeysMovedError(Outcome outcome) {
  return OutcomeError({outcome, {}, EntryId(), "keys were moving to another object"}, true);
}

// Answers with `reply` if a linearizable read shows `moves` committed moves, and no copy under way.
void AnswerUnlessRecordShowsMove(Backend* backend, uint64_t moves, Outcome outcome, Reply reply,
                                 Answer answer) {
  auto done = [backend, moves, outcome, reply = std::move(reply),
               answer = std::move(answer)](Result result) mutable {
    if (result.outcome != Outcome::kOk) {
      result.outcome = outcome;
      return std::move(answer)(OutcomeError(result, backend->QuorumReachable()));
    }
    const DeclarationRecord record =
        DecodeDeclarationRecord(result.replies.at(0).text).value_or(DeclarationRecord());
    if (record.committed_moves != moves || (record.move.has_value() && record.next.has_value()))
      reply = KeysMovedError(outcome);
    std::move(answer)(std::move(reply));
  };
  backend->Submit(DeclarationRecordRead(), std::move(done));
}

// Answers with the number of committed moves, from a linearizable read.
OptionalReply CountKeyMoves(ServerCall& call) {
  Backend* const backend = call.core.backend;
  backend->Submit(
      DeclarationRecordRead(), [backend, answer = call.client.Defer()](Result result) mutable {
        if (result.outcome != Outcome::kOk)
          return std::move(answer)(OutcomeError(result, backend->QuorumReachable()));
        const auto record = DecodeDeclarationRecord(result.replies.at(0).text);
        std::move(answer)(
            Reply::Integer(record.has_value() ? static_cast<int64_t>(record->committed_moves) : 0));
      });
  return std::nullopt;
}

}  // namespace

// CLUSTER MOVEKEYS START | STATUS | COUNT. The first two answer with lines like those of INFO.
OptionalReply ClusterMoveKeys(ServerCall& call) {
  if (SameWord(call.argv[2], "count")) return CountKeyMoves(call);
  const bool starts = SameWord(call.argv[2], "start");
  if (!starts && !SameWord(call.argv[2], "status")) return model::SyntaxError();
  const DeclarationStatus& status = call.core.node.declarations;
  const auto request = call.core.shared->key_move.Lock();
  if (starts && !request->is_open) request.value = {.is_open = true};
  return Reply::Bulk(absl::StrCat("state:", status.state, "\r\nfile:", ToString(status.requested),
                                  "\r\nopen:", request->is_open ? 1 : 0,
                                  "\r\ncopied_objects:", request->copied_objects,
                                  "\r\nfailure:", request->failure, "\r\n"));
}

Answer DeferUnlessKeysMove(ServerCall& call, Outcome outcome) {
  const NodeFacts* const node = &call.core.node;
  return [node, outcome, backend = call.core.backend, moves = node->declarations.committed_moves,
          was_member = IsMemberOfFirstShard(*node),
          answer = call.client.Defer()](Reply reply) mutable {
    if (node->declarations.committed_moves != moves || node->declarations.state == "moving")
      reply = KeysMovedError(outcome);
    if (reply.kind == Reply::Kind::kError || (was_member && IsMemberOfFirstShard(*node)))
      return std::move(answer)(std::move(reply));
    // A move waits only for the members, so it may begin and end between two polls of another node.
    AnswerUnlessRecordShowsMove(backend, moves, outcome, std::move(reply), std::move(answer));
  };
}

}  // namespace paxosstore::net
