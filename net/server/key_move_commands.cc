// The server's part in moving existing keys into a declared object. The move itself is described in
// net/node/declaration_agreement.h.
#include <atomic>
#include <string>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "core/cluster/declaration_record.h"
#include "core/cluster/members_object.h"
#include "core/model/errors.h"
#include "net/server/outcome.h"
#include "net/server/scan_cursor.h"
#include "net/server/server_command.h"

namespace paxosstore::net {
namespace {

using model::Reply;

// Reads the number of committed key moves linearizably, and answers with the reply that `finish`
// makes of it. If the read fails, the answer is an error with `outcome`.
void AnswerByKeyMoves(Backend* backend, Outcome outcome, Answer answer,
                      absl::AnyInvocable<Reply(uint64_t committed_moves) &&> finish) {
  Request request;
  request.object = kDeclarationsObject;
  request.commands.push_back(std::get<model::Command>(model::ParseCommand({"GET", "record"})));
  auto done = [backend, outcome, answer = std::move(answer),
               finish = std::move(finish)](Result result) mutable {
    if (result.outcome != Outcome::kOk) {
      result.outcome = outcome;
      return std::move(answer)(OutcomeError(result, backend->QuorumReachable()));
    }
    const auto record = DecodeDeclarationRecord(result.replies.at(0).text);
    std::move(answer)(std::move(finish)(record.has_value() ? record->committed_moves : 0));
  };
  backend->Submit(std::move(request), std::move(done));
}

OptionalReply CountKeyMoves(ServerCall& call) {
  AnswerByKeyMoves(call.core.backend, Outcome::kRefused, call.client.Defer(),
                   [](uint64_t moves) { return Reply::Integer(static_cast<int64_t>(moves)); });
  return std::nullopt;
}

}  // namespace

// CLUSTER MOVEKEYS START | STATUS | COUNT. START and STATUS answer with lines like those of INFO,
// and COUNT with the number of key moves that the cluster has committed.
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

// A key move waits only for the members, and a node cannot know that it still is one. So every node
// asks the cluster. The number of moves that it knew at the start is at most the true one, so if
// the cluster has that number at the end, no move was committed in between.
Answer DeferUnlessKeysMove(ServerCall& call, Outcome outcome, std::optional<uint32_t> scan_epoch) {
  const ServerCore* const core = &call.core;
  return [core, outcome, scan_epoch, known_moves = core->node.declarations.committed_moves,
          answer = call.client.Defer()](Reply reply) mutable {
    if (reply.kind == Reply::Kind::kError) return std::move(answer)(std::move(reply));
    auto judge = [=, shards = core->backend->shards(),
                  reply = std::move(reply)](uint64_t moves) mutable {
      if (scan_epoch.has_value() ? *scan_epoch == ScanEpochOf(moves, shards) : known_moves == moves)
        return std::move(reply);
      if (!scan_epoch.has_value())
        return OutcomeError({outcome, {}, EntryId(), "keys were moving to another object"}, true);
      return Reply::Error(
          "ERR not done: keys have moved to another object since this scan began; start again with "
          "cursor 0");
    };
    // The members of a cluster that has moved keys announce its declarations in their handshakes.
    // So this flag is set by now if the command has read anything from them.
    const std::atomic<bool>* const may_have_moved = core->node.reads_declarations;
    if (may_have_moved == nullptr || !*may_have_moved) return std::move(answer)(judge(0));
    AnswerByKeyMoves(core->backend, outcome, std::move(answer), std::move(judge));
  };
}

}  // namespace paxosstore::net
