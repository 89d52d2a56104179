paxosstore_test(sim_cluster_test
  SOURCES bundles_test.cc cluster_test.cc cold_keys_test.cc lost_memory_test.cc network_verbs_test.cc storage_damage_test.cc
  LIBRARIES sim_world LABELS scenario)
paxosstore_test(sim_cluster_bugs_test SOURCES planted_bugs_test.cc LIBRARIES sim_store_run LABELS scenario)
paxosstore_test(sim_members_test
  SOURCES backlog_test.cc failover_test.cc groups_test.cc members_test.cc moves_test.cc regions_test.cc repair_test.cc
    slow_readers_test.cc tombstones_test.cc listed_types_test.cc waiting_order_test.cc without_anti_entropy_test.cc
    ../../../core/replica/planted_bug_cases.cc
  LIBRARIES sim_store_run LABELS scenario)
