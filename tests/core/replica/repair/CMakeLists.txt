paxosstore_test(core_replica_repair_test
  SOURCES anti_entropy_test.cc damaged_files_test.cc inventory_test.cc planted_bugs_test.cc recovery_test.cc
    range_confirmation_test.cc range_copy_test.cc rejoining_test.cc scrubber_test.cc ../planted_bug_cases.cc
  LIBRARIES lone_replica rapidcheck LABELS unit property)
