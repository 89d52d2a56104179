paxosstore_test(sim_campaign_test
  SOURCES campaign_test.cc canary_test.cc results_file_test.cc rotation_test.cc campaign_shard_test.cc
  LIBRARIES scenarios sim_bugs paxsim_campaign sim_store_subject LABELS unit)
