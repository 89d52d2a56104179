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

// Answers with the number of committed moves, from a linearizable read.
OptionalReply CountKeyMoves(ServerCall& call) {
  Request request;
  request.object = kDeclarationsObject;
  request.commands.push_back(std::get<model::Command>(model::ParseCommand({"GET", "record"})));
  Backend* const backend = call.core.backend;
  backend->Submit(
      std::move(request), [backend, answer = call.client.Defer()](Result result) mutable {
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
  const DeclarationStatus* const status = &call.core.node.declarations;
  return [status, outcome, moves = status->committed_moves,
          answer = call.client.Defer()](Reply reply) mutable {
    if (status->committed_moves != moves || status->state == "moving")
      reply = OutcomeError({outcome, {}, EntryId(), "keys were moving to another object"}, true);
    std::move(answer)(std::move(reply));
  };
}

}  // namespace paxosstore::net
