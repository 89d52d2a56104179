paxosstore_library(sim_monitors
  SOURCES fencing.cc forwarding.cc large_values.cc monitors.cc prompt_answers.cc rebuildable_elements.cc
    repair_pace.cc storage_use.cc turns.cc
  LINK sim_world)
