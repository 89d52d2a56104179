paxosstore_test(sim_bugs_test SOURCES seed_search_test.cc table_test.cc LIBRARIES sim_bugs LABELS unit)
