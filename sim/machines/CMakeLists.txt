paxosstore_library(sim_machines PLANTED
  SOURCES disk_faults.cc host.cc network_faults.cc node_observer.cc simulation.cc
  LINK sim_base)
