paxosstore_test(core_forward_test
  SOURCES fetches_test.cc forwarder_test.cc outcomes_test.cc probes_test.cc replay_guard_test.cc
    retry_budget_test.cc ../replica/planted_bug_cases.cc
  LIBRARIES core_forward paxsim_base
  LABELS unit)
