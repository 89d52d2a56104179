paxosstore_library(sim_replica
  SOURCES native_replica.cc small_engines.cc
  LINK core_forward core_replica net_shard_host sim_shadow storage)
paxosstore_library(sim_world
  SOURCES attested.cc claim_reporter.cc data_formats.cc disk_verbs.cc wire_size.cc operator.cc replica_host.cc replica_host_disk.cc replica_host_recovery.cc world.cc world_options.cc world_state.cc
    command_watch.cc
    fault_free.cc planned_stops.cc world_bounds.cc
  LINK core_forward core_wire paxsim_test sim_history sim_oracles sim_replica)
