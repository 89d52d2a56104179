paxosstore_library(core_forward
  SOURCES fetches.cc forwarder.cc invariants.cc ordering_queue.cc probes.cc replay_guard.cc
    retry_budget.cc shard_directory.cc stop_notices.cc
  SEPARATE forwarded_request.cc replica_lifecycle.cc router.cc
  LINK core_replica)
