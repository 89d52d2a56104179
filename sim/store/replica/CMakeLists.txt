paxosstore_library(sim_replica
  SOURCES native_replica.cc small_engines.cc
  LINK core_forward core_replica net_shard_host sim_shadow storage)
