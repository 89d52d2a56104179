paxosstore_library(sim_faults PLANTED
  SOURCES aimed_faults.cc condition.cc families.cc fault.cc injector.cc link_faults.cc machine_faults.cc network_faults.cc
    process_faults.cc storage_faults.cc
  PLANTED_SOURCES planner.cc
  LINK sim_machines)
