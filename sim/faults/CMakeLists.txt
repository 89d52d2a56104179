paxosstore_library(sim_faults PLANTED
  SOURCES condition.cc fault.cc link_faults.cc machine_faults.cc network_faults.cc process_faults.cc storage_faults.cc
    aimed_faults.cc diagnosis.cc injector.cc member_changes.cc
  PLANTED_SOURCES planner.cc
  LINK sim_world)
