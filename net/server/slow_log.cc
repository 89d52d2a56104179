#include "net/server/slow_log.h"

#include <utility>

#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

void SlowLog::Add(SlowCommand command) {
  command.id = next_id_++;
  commands_.push_front(std::move(command));
  while (commands_.size() > size_max) commands_.pop_back();
}

OptionalReply SlowLogGet(Call& call) {
  constexpr int64_t kUsualCount = 10;
  int64_t count = kUsualCount;
  if (call.argv.size() > 3)
    return Reply::Error("ERR wrong number of arguments for 'slowlog|get' command");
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

OptionalReply SlowLogLen(Call& call) {
  return Reply::Integer(std::ssize(call.core.shared->slow_log.Lock()->commands()));
}

OptionalReply SlowLogReset(Call& call) {
  call.core.shared->slow_log.Lock()->Clear();
  return Reply::Ok();
}

}  // namespace paxosstore::net
