// One RESP client. It runs one operation after the other, either drawn (plan.h) or taken from
// WorkloadSpec::script.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_CLIENT_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_CLIENT_H_

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "sim/store/clients/caller.h"

namespace paxosstore::sim::resp {

class Client {
 public:
  // Creates the client `number`, from 1. `shared` must outlive it.
  Client(SharedState* shared, uint32_t number);

  // Begins to run operations, until SharedState::stopped is set.
  void ScheduleNext();
  // Continues if the client has stopped because of SharedState::paused.
  void Resume();
  // Runs `operation`, which is on no tape, and describes it as `what`. REQUIRES: idle(), and the
  // clients have been stopped.
  void RunAtEnd(std::string what, void (*operation)(Caller&));

  bool idle() const { return open_.empty(); }
  // Describes the operation in progress.
  const std::string& open() const { return open_; }

 private:
  std::vector<ScriptedOperation> TakeFromScript();
  void BeginNext();
  void Run(const std::vector<ScriptedOperation>& operations);
  // Resumes the Lua step, and carries out what it waits for. `ended` is its last request, or null.
  void ContinueLuaStep(const Operation* ended);

  SharedState* const shared_;
  Caller caller_;
  std::deque<ScriptedOperation> script_;
  uint64_t last_number_ = 0;  // the number of the operation that began last
  bool is_parked_ = false;    // True if the client waits for Resume.
  std::string open_;
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_CLIENT_H_
