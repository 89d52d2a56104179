paxosstore_test(sim_run_test
  SOURCES conditions_test.cc determinism_test.cc event_budget_test.cc
  LIBRARIES sim_store_run LABELS scenario)

paxosstore_test(sim_run_planted_test
  SOURCES buggify_test.cc end_phases_test.cc sometimes_test.cc thresholds_test.cc
  LIBRARIES sim_store_run LABELS scenario)

paxosstore_test(sim_self_test
  SOURCES self_test.cc
  LIBRARIES sim_store_run LABELS scenario)
