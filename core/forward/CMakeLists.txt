# Nodes that hold no replica of an object pass its requests on.
paxosstore_library(core_forward PLANTED
  PLANTED_SOURCES forwarder.cc left_out.cc
  LINK core_replica)
