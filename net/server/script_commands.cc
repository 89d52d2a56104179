// SCRIPT EXISTS, FLUSH, KILL and LOAD. These commands affect only this node.
#include "core/model/errors.h"
#include "core/model/script/script.h"
#include "net/server/server_command.h"

namespace paxosstore::net {

using model::Reply;

OptionalReply ScriptExists(ServerCall& call) {
  std::vector<Reply> known;
  for (size_t i = 2; i < call.argv.size(); ++i) {
    known.push_back(Reply::Integer(call.core.shared->scripts.Has(call.argv[i]) ? 1 : 0));
  }
  return Reply::Array(std::move(known));
}

OptionalReply ScriptFlush(ServerCall& call) {
  const auto& argv = call.argv;
  const bool good = argv.size() == 2 ||
                    (argv.size() == 3 && (SameWord(argv[2], "sync") || SameWord(argv[2], "async")));
  if (!good) return Reply::Error("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
  call.core.shared->scripts.Clear();
  return Reply::Ok();
}

OptionalReply ScriptKill(ServerCall&) {
  return Reply::Error("NOTBUSY No scripts in execution right now.");
}

OptionalReply ScriptLoad(ServerCall& call) {
  if (auto error = model::CheckScript(call.argv[2])) return error;
  return Reply::Bulk(call.core.shared->scripts.Add(call.argv[2]));
}

}  // namespace paxosstore::net
