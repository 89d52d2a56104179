// Gets a call for each fault of a plan when it happens. Observing changes nothing.
#ifndef PAXOSSTORE_SIM_LIB_FAULTS_FAULT_OBSERVER_H_
#define PAXOSSTORE_SIM_LIB_FAULTS_FAULT_OBSERVER_H_

#include "sim/lib/faults/fault.h"

namespace paxosstore::sim {

class FaultObserver {
 public:
  virtual ~FaultObserver() = default;

  // Called for each injected fault, just before it takes effect.
  virtual void OnFault(const Fault& fault) = 0;
  // Called just before Injector::Heal ends all faults.
  virtual void OnHeal() = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_FAULTS_FAULT_OBSERVER_H_
