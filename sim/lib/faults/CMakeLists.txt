paxosstore_library(paxsim_faults
  SOURCES families.cc fault.cc injector.cc
    planner.cc
  LINK paxsim_machines)
