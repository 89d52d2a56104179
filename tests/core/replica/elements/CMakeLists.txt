paxosstore_test(core_replica_elements_test
  SOURCES applier_test.cc comparer_test.cc copier_test.cc donor_test.cc element_copy_test.cc planted_bugs_test.cc
    ../planted_bug_cases.cc
  LIBRARIES lone_replica rapidcheck LABELS unit property)
