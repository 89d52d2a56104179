paxosstore_test(sim_real_test
  SOURCES abilities_test.cc etcd_requests_test.cc link_table_test.cc machine_state_test.cc packet_test.cc process_test.cc
    same_questions_test.cc verdict_test.cc vitals_test.cc waits_test.cc
  LIBRARIES sim_real LABELS unit)
