paxosstore_library(sim_machines
  SOURCES disk_faults.cc host.cc network_faults.cc node_observer.cc power_cut.cc simulation.cc
  LINK sim_base absl::strings)
