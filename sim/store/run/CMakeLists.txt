paxosstore_library(sim_store_run
  SOURCES background_times.cc code_points.cc failover_phase.cc fault_plan.cc final_reads.cc
    idle_phase.cc interruption_phase.cc
    load/expensive_request.cc load/load_clients.cc load/load_phase.cc load/overload.cc swarm_focus_load.cc
    node_run.cc paths_phase.cc planted.cc repair_phase.cc run.cc scenario_run.cc shard_run.cc swarm.cc
    swarm_bundles.cc swarm_clients.cc swarm_cluster.cc swarm_faults.cc swarm_focus.cc
    swarm_focus_members.cc swarm_focus_repair.cc swarm_focus_requests.cc swarm_stalls.cc swarm_storage.cc
    swarm_whole_nodes.cc thresholds.cc throttle_phase.cc waiters_phase.cc
  LINK sim_store_faults sim_history sim_probe sim_store_clients sim_store_mistakes sim_store_operator
    sim_store_trace sim_workload sim_world absl::cleanup)
# A program that reads scenarios must know the names of all oracles, even if it runs none.
paxosstore_link_whole(sim_store_run)
