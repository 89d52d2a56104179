// Tells the world's Health whom a fault makes ail, and when that is over. Of crashes and pauses the
// world tells it itself: they also come about without a fault, or long after it.
#ifndef PAXOSSTORE_SIM_FAULTS_DIAGNOSIS_H_
#define PAXOSSTORE_SIM_FAULTS_DIAGNOSIS_H_

#include "sim/faults/fault.h"
#include "sim/world/world.h"

namespace paxosstore::sim {

class Diagnosis {
 public:
  // `world` must outlive this.
  explicit Diagnosis(World* world) : world_(world) {}

  // Both after the world has been changed.
  void OnFault(const Fault& fault);
  void OnHeal();

 private:
  void OnFault(const Fault& fault, NodeId node);
  // When `ailment` is over if its cause ends now.
  Instant EndOf(NodeId node, Ailment ailment) const;

  World* const world_;
  Duration slowest_sync_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_FAULTS_DIAGNOSIS_H_
