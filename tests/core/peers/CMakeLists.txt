paxosstore_test(core_peers_test
  SOURCES backoff_test.cc cluster_time_test.cc failure_detector_test.cc planted_bugs_test.cc
    rtt_estimator_test.cc ../replica/planted_bug_cases.cc
  LIBRARIES core_peers LABELS unit)
