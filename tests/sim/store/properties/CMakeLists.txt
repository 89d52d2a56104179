paxosstore_test(sim_properties_test
  SOURCES campaign_test.cc generators.cc
  LIBRARIES sim_store_run rapidcheck LABELS property)
paxosstore_test(sim_shrinking_test
  SOURCES generators.cc shrinking_test.cc
  LIBRARIES sim_store_run_planted rapidcheck LABELS property)
