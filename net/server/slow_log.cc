#include "net/server/slow_log.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

SlowCommand* SlowLog::Add() {
  const uint64_t id = next_id_++;
  commands_.resize(std::min(commands_.size(), size_max));
  if (size_max == 0) return nullptr;
  if (commands_.size() < size_max) commands_.emplace_back();
  commands_.splice(commands_.begin(), commands_, std::prev(commands_.end()));
  commands_.front().id = id;
  return &commands_.front();
}

OptionalReply SlowLogGet(ServerCall& call) {
  constexpr int64_t kUsualCount = 10;
  int64_t count = kUsualCount;
  if (call.argv.size() > 3) return model::WrongArityError("slowlog|get");
  if (call.argv.size() == 3) {
    const std::optional<int64_t> asked = ParseInteger(call.argv[2]);
    if (!asked.has_value() || *asked < -1) {
      return Reply::Error("ERR count should be greater than or equal to -1");
    }
    count = *asked;
  }
  std::vector<Reply> found;
  const auto slow_log = call.core.shared->slow_log.Lock();
  for (const SlowCommand& command : slow_log->commands()) {
    if (std::ssize(found) == count) break;
    found.push_back(Reply::Array(
        {Reply::Integer(static_cast<int64_t>(command.id)), Reply::Integer(command.unix_s),
         Reply::Integer(command.took.ns / 1000), Reply::Array(model::Bulks(command.words)),
         Reply::Bulk(command.client), Reply::Bulk(command.client_name)}));
  }
  return Reply::Array(std::move(found));
}

OptionalReply SlowLogLen(ServerCall& call) {
  return Reply::Integer(std::ssize(call.core.shared->slow_log.Lock()->commands()));
}

OptionalReply SlowLogReset(ServerCall& call) {
  call.core.shared->slow_log.Lock()->Clear();
  return Reply::Ok();
}

}  // namespace paxosstore::net
