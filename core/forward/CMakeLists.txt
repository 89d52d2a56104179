paxosstore_library(core_forward PLANTED
  SOURCES invariants.cc
  PLANTED_SOURCES fetches.cc forwarded_request.cc forwarder.cc ordering_queue.cc probes.cc replay_guard.cc
    replica_lifecycle.cc router.cc shard_directory.cc stop_notices.cc
  LINK core_replica)
