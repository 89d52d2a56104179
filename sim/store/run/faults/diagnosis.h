// Notifies the cluster's Health of which nodes a fault makes faulty, and of when they are healthy
// again. The cluster reports crashes and pauses itself, because they also happen without an
// injected fault, or long after one.
#ifndef PAXOSSTORE_SIM_STORE_RUN_FAULTS_DIAGNOSIS_H_
#define PAXOSSTORE_SIM_STORE_RUN_FAULTS_DIAGNOSIS_H_

#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/run/faults/store_faults.h"

namespace paxosstore::sim {

class Diagnosis {
 public:
  // Creates an object that records in `cluster->health()` which nodes the injected faults affect.
  // `cluster` must outlive this object.
  explicit Diagnosis(ObservedCluster* cluster) : cluster_(cluster) { cluster->SetFaultsKnown(); }

  // OnFault marks the nodes that `fault` affects as faulty, or as recovering if it ends a fault.
  // OnHeal ends all network, slow-disk and full-disk faults. Call each after the change has been
  // applied to the cluster.
  void OnFault(const Fault& fault);
  void OnHeal();

 private:
  void OnFault(const Fault& fault, NodeId node);
  // Returns the time at which `node` will have recovered from `node_fault`, if the cause of that
  // fault ends now.
  Instant EndOf(NodeId node, NodeFault node_fault) const;

  ObservedCluster* const cluster_;
  Duration slowest_sync_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_RUN_FAULTS_DIAGNOSIS_H_
