paxosstore_library(net_shard_host
  SOURCES shard_host.cc
  LINK core_forward core_replica storage)
