add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_store_faults
  SOURCES aimed_faults.cc diagnosis.cc fault_table.cc member_changes.cc report_milestones.cc store_injector.cc store_planner.cc
  LINK paxsim_faults sim_store_mistakes sim_world)
