paxosstore_test(sim_streams_test
  SOURCES ordered_links_test.cc stream_faults_test.cc stream_stack_test.cc
  LIBRARIES paxsim_streams LABELS unit)
