paxosstore_library(core_peers
  SOURCES cluster_time.cc failure_detector.cc
  LINK core_cluster)
