paxosstore_library(sim_replica
  SOURCES attested.cc native_replica.cc world_options.cc small_engines.cc wire_size.cc
  LINK core_forward core_replica net_shard_host sim_shadow storage)
paxosstore_library(sim_world
  SOURCES data_formats.cc disk_verbs.cc operator.cc replica_host.cc world.cc planned_stops.cc
  LINK core_forward core_wire paxsim_test sim_history sim_oracles sim_replica)
