paxosstore_library(sim_store_faults
  SOURCES aimed_faults.cc diagnosis.cc disk_losses.cc member_changes.cc report_milestones.cc store_injector.cc store_planner.cc
  LINK sim_faults sim_world)
