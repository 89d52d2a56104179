paxosstore_library(paxsim_machines
  SOURCES disk_faults.cc host.cc network_faults.cc node_observer.cc simulation.cc
  LINK paxsim_base absl::strings)
