paxosstore_test(core_replica_group_test
  SOURCES anti_entropy_test.cc cluster_time_test.cc damaged_files_test.cc heartbeats_test.cc inventory_test.cc layout_test.cc
    members_test.cc patience_test.cc placement_test.cc planted_bugs_test.cc recovery_test.cc rejoining_test.cc repair_pace_test.cc scrubber_test.cc unanimity_test.cc
    ../planted_bug_cases.cc
  LIBRARIES lone_replica_planted LABELS unit)
