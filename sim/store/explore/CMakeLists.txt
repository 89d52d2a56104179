paxosstore_library(sim_explore
  SOURCES explorer.cc schedule.cc small_collector.cc small_replica.cc state_space.cc
  LINK sim_oracles core_replica absl::flat_hash_map absl::flat_hash_set absl::function_ref)
