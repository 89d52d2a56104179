// Most of these oracles check how nodes use their messages. A violation usually gives no wrong
// answer. It makes the store slower or less available, but by too little to exceed the time bounds
// of the oracle "no gap". Each source file of this directory states its rules at its top.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_MONITORS_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_MONITORS_H_

#include <memory>
#include <vector>

#include "sim/store/oracles/promise.h"
#include "sim/store/shards/monitor.h"
#include "sim/store/shards/world.h"

namespace paxosstore::sim {

ORACLE_PROMISE(kForwardingName, "forwarding rules",
               "A forwarded request goes to a replica that can serve it, and is sent to another "
               "replica in time if the first does not answer.");
ORACLE_PROMISE(kFencingName, "old generations are fenced",
               "No replica counts a message that another replica sent before it lost its disk, and "
               "no two disks vote under one generation.");
ORACLE_PROMISE(kPromptAnswersName, "answers are prompt",
               "A replica that can answer a message at once does not wait for a timer.");
ORACLE_PROMISE(kRebuildableName, "elements can be rebuilt",
               "Any quorum of undamaged disks has the elements and log entries that are needed to "
               "rebuild an object.");
ORACLE_PROMISE(
    kRepairPaceName, "repair keeps its pace",
    "Background repair covers all groups, obeys its rate limits, and slows down for clients.");
ORACLE_PROMISE(kTurnsName, "writers take turns",
               "A write that waits for a busy object neither expires nor starves.");

// Each of these functions creates the monitor that the source file of the same name describes, such
// as fencing.cc. `world` must outlive the monitor.
std::unique_ptr<Monitor> MakeFencingMonitor(World* world);
std::unique_ptr<Monitor> MakeForwardingMonitor(World* world);
std::unique_ptr<Monitor> MakeLargeValuesMonitor(World* world);
std::unique_ptr<Monitor> MakePromptAnswersMonitor(World* world);
std::unique_ptr<Monitor> MakeRebuildableElementsMonitor(World* world);
std::unique_ptr<Monitor> MakeRepairPaceMonitor(World* world);
std::unique_ptr<Monitor> MakeStorageUseMonitor(World* world);
std::unique_ptr<Monitor> MakeTurnsMonitor(World* world);

// Creates all monitors and adds them to `world`. The caller must keep the result while the world
// runs. Adds none if the world has guests (replicas of other builds), which may follow older rules.
// REQUIRES: an Injector causes all faults.
std::vector<std::unique_ptr<Monitor>> AttachMonitors(World* world);

// Returns true if the receiver will accept the message: the receiver is a member, it uses the same
// configuration as the sender, and it knows the sender's generation (its count of data losses).
bool IsCurrent(World& world, const Hop& hop, const Message& message);

// Reports a violation of `oracle`: the sender of `hop` has done `what` by sending `message`.
void FailSend(World& world, const char* oracle, const Hop& hop, const std::string& what,
              const Message& message);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_MONITORS_H_
