paxosstore_test(core_cluster_test
  SOURCES declared_objects_test.cc layout_test.cc placement_test.cc ../replica/planted_bug_cases.cc
  LIBRARIES core_cluster LABELS unit)
