# Nodes that hold no replica of an object pass its requests on.
paxosstore_library(core_forward PLANTED
  SOURCES route.cc
  PLANTED_SOURCES fetches.cc forwarder.cc left_out.cc lines.cc passed.cc probes.cc replay_guard.cc router.cc shard_folder.cc stop_notices.cc tenancy.cc
  LINK core_replica)
