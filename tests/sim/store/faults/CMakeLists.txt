paxosstore_test(sim_store_faults_test
  SOURCES injector_test.cc planner_test.cc
  LIBRARIES sim_store_faults LABELS unit)
