paxosstore_library(paxsim_faults
  SOURCES aimed_faults.cc families.cc fault.cc injector.cc link_faults.cc machine_faults.cc network_faults.cc
    planner.cc process_faults.cc storage_faults.cc
  LINK paxsim_machines)
