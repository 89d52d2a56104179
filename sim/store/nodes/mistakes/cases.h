// The mistakes. Each function makes one, judges the cluster's reaction, corrects the mistake, and
// returns true when the cluster is whole again. It returns false if the mistake does not apply. All
// but InterruptFounding require at least three settled members, and a victim that has started once.
#ifndef PAXOSSTORE_SIM_STORE_NODES_MISTAKES_CASES_H_
#define PAXOSSTORE_SIM_STORE_NODES_MISTAKES_CASES_H_

#include "sim/store/nodes/mistakes/mistake.h"

namespace paxosstore::sim {

// --- wrong_files.cc: the node is refused until it gets its own files back. ---

bool SwapDisks(Mistake& mistake);
bool SwapShardDirectories(Mistake& mistake);
bool UseForeignDirectory(Mistake& mistake);
bool UseWrongConfiguration(Mistake& mistake);
bool UseWrongSecret(Mistake& mistake);

// --- wrong_certificate.cc: the node shows a certificate that others must refuse, or none. ---

bool UseWrongCertificate(Mistake& mistake);

// --- wrong_addresses.cc: configuration files name an address that the node no longer has. ---

bool UseStaleAddress(Mistake& mistake);
bool ReuseAddress(Mistake& mistake);

// --- wrong_declarations.cc: files declare objects that the cluster must not adopt. ---

bool UseWrongDeclarations(Mistake& mistake);
// Returns whether no file has declarations, and all nodes could adopt some.
bool MayDeclare(NodeCluster& cluster);
// Puts `declarations` into the file of `node`, and restarts the node.
void EditDeclarations(Mistake& mistake, NodeId node, const std::string& declarations);

// --- late_declaration.cc: a prefix is declared after its keys exist, and they are moved. ---

bool DeclareLate(Mistake& mistake);

// --- lost_data.cc: the node forgets data, and has to recover it from the others. ---

bool LoseDataDirectory(Mistake& mistake);
bool RestoreDeclaredSnapshot(Mistake& mistake);
bool RestoreUndeclaredSnapshot(Mistake& mistake);
bool InterruptFounding(Mistake& mistake);

// --- second_processes.cc: a process runs that should not run. ---

bool BootReplacedMachine(Mistake& mistake);
bool BootReplacedMachineAndWipeAnother(Mistake& mistake);
bool BootRemovedMachine(Mistake& mistake);
bool BootClone(Mistake& mistake);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_NODES_MISTAKES_CASES_H_
