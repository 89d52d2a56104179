// How a connection records its commands in the command statistics and in the slow log.
#include <utility>

#include "net/server/connection.h"

namespace paxosstore::net {

void Connection::Reject(std::string_view name, model::Reply&& error) {
  core_->command_stats.CountRejected(name);
  Fill(Reserve(), std::move(error));
}

void Connection::AnswerNow(model::Reply&& reply) {
  counts_->latency.Record(core_->clock->Now() - session_.last_command);
  if (reply.kind == model::Reply::Kind::kError) ++counts_->failed;
  Fill(Reserve(), std::move(reply));
}

void Connection::OnAnswered(const PendingCommand& pending, bool failed) {
  if (held_back_ && !closed_) SchedulePump();
  const Duration took = core_->clock->Now() - pending.arrived;
  pending.counts->latency.Record(took);
  if (failed) ++pending.counts->failed;
  NoteIfSlow(pending, took);
}

void Connection::NoteIfSlow(const PendingCommand& pending, Duration took) {
  const Duration threshold = core_->shared->slow_above;
  if (threshold < Duration() || took <= threshold) return;
  const auto slow_log = core_->shared->slow_log.Lock();
  SlowCommand* const command = slow_log->Add();
  if (command == nullptr) return;
  command->unix_s = core_->clock->WallNow().ms / 1000;
  command->took = took;
  command->words.resize(pending.key.empty() ? 1 : 2);
  command->words[0] = pending.name;
  if (!pending.key.empty()) command->words[1] = pending.key;
  command->client = session_.address;
  command->client_name = session_.name;
}

}  // namespace paxosstore::net
