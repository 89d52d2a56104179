// The operations at the end of a run, when no other client is active. Each stops at the first
// request that gets no answer.
#include <utility>

#include "sim/store/clients/operations.h"
#include "sim/store/clients/retries.h"

namespace paxosstore::sim::resp {
namespace {

void ReadJobs(Caller& caller) {
  const Query read = {{"LRANGE", kJobQueue, "0", "-1"}, "*"};
  CallWithRetries(caller, caller.DrawNode(), read, [&caller](const Answer& answer) {
    Words queued;
    for (const model::Reply& job : answer.reply.items) queued.push_back(job.text);
    // The books are closed in a copy, so that the queue can be read more than once.
    JobLedger books = caller.shared().jobs;
    if (answer.ok()) caller.shared().Report(kJobsAreKeptName, books.Close(queued));
    caller.End();
  });
}

// Reads the ledger's keys `names`, and then the job queue if `reads_jobs`.
void ReadLedger(Caller& caller, Words names, bool reads_jobs) {
  if (names.empty() && reads_jobs) return ReadJobs(caller);
  if (names.empty()) return caller.After({}, [&caller] { caller.End(); });
  const std::string name = std::move(names.back());
  names.pop_back();
  const uint64_t since = caller.shared().keys.Mark();
  CallWithRetries(caller, caller.DrawNode(), {{"GET", name}, "$|_"},
                  [&caller, name, names, reads_jobs, since](const Answer& answer) {
                    if (!answer.ok()) return caller.End();
                    CheckValue(caller.shared(), name, answer.reply, since);
                    ReadLedger(caller, names, reads_jobs);
                  });
}

void ReadObjectsFrom(Caller& caller, uint32_t object) {
  const SharedState& shared = caller.shared();
  const History& history = *shared.context.history;
  while (object < history.objects() && history.of(object).empty()) ++object;
  if (object == history.objects())
    return ReadLedger(caller, shared.keys.Names(), !shared.jobs.empty());
  ScriptedOperation read;
  read.object = object;
  read.commands = shared.commands.MakeRead(object);
  read.node = caller.DrawNode();
  RunPlain(caller, read, [&caller, object](const Operation& ended) {
    ended.fate == Fate::kOk ? ReadObjectsFrom(caller, object + 1) : caller.End();
  });
}

}  // namespace

void RunFinalReads(Caller& caller) { ReadObjectsFrom(caller, 0); }

void RunFlush(Caller& caller) {
  KeyLedger& keys = caller.shared().keys;
  for (const std::string& name : keys.Names()) keys.BeginWrite(name, "");
  CallWithRetries(caller, caller.DrawNode(), {{"FLUSHALL"}, "+OK"},
                  [&caller, &keys](const Answer& answer) {
                    for (const std::string& name : keys.Names()) keys.EndWrite(name, answer.fate);
                    ReadLedger(caller, keys.Names(), /*reads_jobs=*/false);
                  });
}

}  // namespace paxosstore::sim::resp
