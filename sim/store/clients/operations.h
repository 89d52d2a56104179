// The operations of a RESP client, one function for each OperationKind. Each begins at `node`, ends
// within bounded time, and then calls Caller::End, never inside the call itself.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_OPERATIONS_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_OPERATIONS_H_

#include <functional>
#include <string>
#include <vector>

#include "sim/store/clients/caller.h"

namespace paxosstore::sim::resp {

// These three record their commands in the history (object_operations.cc). RunPlain calls `then`
// with the ended operation in place of Caller::End.
void RunPlain(Caller& caller, const ScriptedOperation& operation,
              std::function<void(const Operation&)> then);
void RunTransaction(Caller& caller, const ScriptedOperation& operation);
void RunPipeline(Caller& caller, const std::vector<ScriptedOperation>& operations);

void RunCount(Caller& caller, NodeId node);           // own_keys.cc
void RunSplit(Caller& caller, NodeId node);           // own_keys.cc
void RunScan(Caller& caller, NodeId node);            // scans.cc
void RunJob(Caller& caller, NodeId node);             // blocking.cc
void RunBlock(Caller& caller, NodeId node);           // blocking.cc
void RunPublish(Caller& caller, NodeId node);         // messages.cc
void RunScripts(Caller& caller, NodeId node);         // server_commands.cc
void RunScriptMessages(Caller& caller, NodeId node);  // script_messages.cc, a form of kScripts
void RunRoute(Caller& caller, NodeId node);           // server_commands.cc
void RunServerCommands(Caller& caller, NodeId node);  // server_commands.cc
void RunLogin(Caller& caller, NodeId node);           // misbehaviour.cc
void RunFlood(Caller& caller, NodeId node);           // flood.cc, a form of OperationKind::kLogin
void RunLimitedUser(Caller& caller, NodeId node);     // limited_users.cc, the end of RunLogin
void RunGarbage(Caller& caller, NodeId node);         // misbehaviour.cc
void RunSlowReader(Caller& caller, NodeId node);      // misbehaviour.cc

// Checks the counts of PUBLISH and PUBSUB, as a form of OperationKind::kPublish
// (subscriber_counts.cc).
void RunSubscriberCounts(Caller& caller, NodeId node);

// Reads all objects of the history, the keys of the ledger and the job queue (end_checks.cc).
void RunFinalReads(Caller& caller);
// Sends FLUSHALL, and checks that the keys of the ledger are gone (end_checks.cc).
void RunFlush(Caller& caller);

// Judges `reply`, the value of the ledger's key `name` in a read that began at the moment `since`.
void CheckValue(SharedState& shared, const std::string& name, const model::Reply& reply,
                uint64_t since);

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_OPERATIONS_H_
