set(PAXOSLOG_CLUSTER cluster.cc log_disk.cc oracle.cc schedule.cc show.cc)

paxosstore_test(core_paxoslog_test
  SOURCES ${PAXOSLOG_CLUSTER} golden_script.cc object_log_test.cc recovery_test.cc request_window_test.cc row_rules_test.cc
    schedule_test.cc script.cc scripts_test.cc
  LIBRARIES core_paxoslog core_messages rapidcheck
  LABELS unit property)

paxosstore_test(core_paxoslog_planted_test
  SOURCES ${PAXOSLOG_CLUSTER} planted_bugs_test.cc
  LIBRARIES core_paxoslog
  LABELS property)
