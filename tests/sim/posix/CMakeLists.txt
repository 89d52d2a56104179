paxosstore_test(sim_posix_test
  SOURCES files_test.cc kernel_test.cc process_calls_test.cc
  LIBRARIES paxsim_posix paxsim_test_cases LABELS unit)
