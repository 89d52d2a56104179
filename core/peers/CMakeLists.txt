paxosstore_library(core_peers PLANTED
  PLANTED_SOURCES circuit_breaker.cc cluster_time.cc probes.cc repair_pace.cc
  LINK core_cluster)
