paxosstore_library(sim_explore PLANTED
  SOURCES explorer.cc schedule.cc schedule_recorder.cc state_space_text.cc
  PLANTED_SOURCES small_collector.cc small_replica.cc state_space.cc
  LINK sim_oracles core_replica absl::flat_hash_map absl::flat_hash_set absl::function_ref)
